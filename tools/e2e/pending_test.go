package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/app/link"
)

// racingClock makes a second pass whenever the program reads its clock, so that a script pauses after every event.
const racingClock = `(() => {
	const now = performance.now.bind(performance);
	let ahead = 0;
	performance.now = () => now() + (ahead += 1000);
})()`

// These tests run alone: in Firefox, another window takes the focus, and then no key presses a button.

func TestALongScriptIsStoppedOrFinishedByACall(t *testing.T) {
	lesson := func(duration string) (text, fragment string) {
		text = "glassraft 1\nlog-level none\nadd-nodes 5 voters=(1,2,3,4,5)\nrun for " + duration + "\nsay Done.\n"
		packed, err := link.WrapLesson(script.MeaningsToday, text)
		require.NoError(t, err)
		return text, quoted(t, packed.At(1))
	}
	stop := query(testID("pending-stop"))
	p := openPage(t)
	before := p.traceHash()
	evaluate[any](p, racingClock+", 0")

	_, long := lesson("3600s")
	evaluate[string](p, "location.hash = "+long)
	p.waitWithoutClock(query(testID("pending-progress")) + `?.textContent.includes("event ")`)
	p.keys(" ") // Stop has the focus.
	p.waitWithoutClock(stop + " === null")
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

func TestTypingGoesOnDuringALongPreview(t *testing.T) {
	field, stop := query(testID("script-input")), query(testID("pending-stop"))
	p := openPage(t)
	text := startLongPreview(p)
	defer evaluate[any](p, "Date.now = () => now += 1000, 0")
	p.keys(" hour")
	require.Equal(t, text+" hour", evaluate[string](p, field+".value"))

	p.waitWithoutClock(stop) // The new text gets a preview of its own.
	evaluate[any](p, "window.firstStop = "+stop+", 0")
	p.keys(kb.Escape)
	require.False(t, evaluate[bool](p, `firstStop.closest("dialog").open`))
	p.waitWithoutClock("!firstStop.isConnected")
	require.Equal(t, text+" hour", evaluate[string](p, field+".value"))
}

// waitWithoutClock is like WaitUntil, which the racing clock would end at once.
func (p *page) waitWithoutClock(condition string) {
	evaluate[bool](p, "(async () => { while (!("+condition+")) await new Promise(requestAnimationFrame); return true; })()")
}

func TestABusyTabStillAnswersTheSpeakersNotes(t *testing.T) {
	const notes = `open("", "glassraft-notes")`
	long, err := link.WrapLesson(script.MeaningsToday, "glassraft 1\nlog-level none\nadd-nodes 5 voters=(1,2,3,4,5)\nrun for 3600s\nsay Done.\n")
	require.NoError(t, err)
	p := lessonAt(t, "first-election.1", 1280, 720)
	p.menu("notes")
	p.WaitUntil(t, notes+`.document.querySelector("#where")?.textContent.includes("step 1 of")`)

	evaluate[any](p, racingClock+", 0")
	evaluate[string](p, "location.hash = "+quoted(t, long.At(1)))
	p.waitWithoutClock(query(testID("pending-stop")) + " !== null")
	evaluate[any](p, "void "+notes+`.addEventListener("message", ({ data }) => (globalThis.answer = data.where))`)
	p.waitWithoutClock(`globalThis.answer?.includes("step 1 of")`)
	require.True(t, p.exists("pending-stop"))
}
