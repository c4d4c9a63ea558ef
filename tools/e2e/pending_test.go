package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/link"
)

// racingClock makes a second pass whenever the program reads its clock, so that a script pauses after every event.
const racingClock = `(() => {
	const now = performance.now.bind(performance);
	let ahead = 0;
	performance.now = () => now() + (ahead += 1000);
})()`

func TestALongScriptIsStoppedOrFinishedByACall(t *testing.T) {
	t.Parallel()
	lesson := func(duration string) (text, fragment string) {
		text = "glassraft 1\nlog-level none\nadd-nodes 5 voters=(1,2,3,4,5)\nrun for " + duration + "\nsay Done.\n"
		packed, err := link.WrapLesson(text)
		require.NoError(t, err)
		return text, quoted(t, packed.At(1))
	}
	stop := query(testID("pending-stop"))
	p := openPage(t)
	before := p.traceHash()
	evaluate[any](p, racingClock+", 0")
	waitUntil := func(condition string) { // The racing clock would end p.WaitUntil at once.
		evaluate[bool](p, "(async () => { while (!("+condition+")) await new Promise(requestAnimationFrame); return true; })()")
	}

	_, long := lesson("3600s")
	evaluate[string](p, "location.hash = "+long)
	waitUntil(query(testID("pending-progress")) + `?.textContent.includes("event ")`)
	require.True(t, evaluate[bool](p, "document.activeElement === "+stop))
	at := p.box(testID("pending-stop")).at(0.5, 0.5)
	p.Click(t, at.X, at.Y)
	waitUntil(stop + " === null")
	require.Equal(t, before, p.traceHash())

	text, short := lesson("300ms")
	finished := evaluate[string](p, `new Promise((resolve) => {
		addEventListener("hashchange", () => resolve(`+stop+` ? glassraft.traceHash() : "not pending"));
		location.hash = `+short+`;
	})`)
	require.False(t, p.exists("pending-stop"))
	p.callText("load", text)
	require.Equal(t, p.traceHash(), finished)
}
