package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The program has no known fault to trigger, so in these tests, browser functions that it calls throw errors.

const sentenceFault = "Something went wrong inside Glassraft, but your run and your script are safe."

// openPageThatMayFail opens the page for a test that causes errors.
func openPageThatMayFail(t *testing.T) *page {
	t.Helper()
	p := &page{open(t, nil), t}
	p.Resize(t, 1440, 900, false)
	p.WaitReady(t)
	p.call("pause()")
	return p
}

// failNextPatch makes the next patch fail after a few operations.
const failNextPatch = `(() => {
	const apply = glassraftHost.applyPatch;
	glassraftHost.applyPatch = (text) => {
		glassraftHost.applyPatch = apply;
		apply(JSON.stringify(JSON.parse(text).slice(0, 3)));
		throw new Error("torn");
	};
})()`

// After a failed patch, the picture is complete, the focus is where it was, and the page says what happened in one
// sentence.
func TestPageRecoversFromAFailedPatch(t *testing.T) {
	t.Parallel()
	p := openPageThatMayFail(t)
	input := newScriptInput(p)
	p.waitForDraw(func() { p.keys("add-nodes 3") })
	picture := `document.querySelector("main").innerText`
	was := evaluate[string](p, picture)
	value := evaluate[string](p, query(input)+".value")

	evaluate[any](p, failNextPatch)
	p.keys("x")
	p.waitText("banner-text", sentenceFault)
	p.keys("y")
	p.WaitUntil(t, query(input)+".value === "+quoted(t, value+"xy"))
	p.keys("\b\b")
	p.press("banner-dismiss")
	p.WaitUntil(t, picture+" === "+quoted(t, was))
	require.False(t, p.exists("banner"))
	p.press("script-load")
	p.waitText("script-place", "command 1 of 1")
	require.Len(t, p.frame().Nodes, 3)
	require.Len(t, p.ConsoleErrors(), 1, "the console has the error for developers")
}

// If the browser's clock throws, the program and the run continue.
func TestSlowPageRecoversFromAPanic(t *testing.T) {
	t.Parallel()
	p := openPageThatMayFail(t)
	p.callText("load", threeNodes)
	was := p.position()
	p.press("new")
	// The clock breaks only with the click: autosave reads it, too, and its failure would move the button.
	evaluate[any](p, `(globalThis.now = Date.now, addEventListener("click", () => {
		Date.now = () => { throw new Error("no clock"); };
	}, { capture: true, once: true }))`)
	p.press("dialog-submit") // This reads the clock, to record when the run began.
	p.waitText("banner-text", sentenceFault)
	require.Equal(t, was, p.position(), "the run is unchanged")
	require.Contains(t, evaluate[string](p, `(() => { try { glassraft.load(`+quoted(t, threeNodes)+`); } catch (error) { return error.message; } })()`),
		"load: a fault of Glassraft itself")
	require.Equal(t, was, p.position())
	evaluate[any](p, `void (Date.now = now)`)
	p.press("dialog-close")
	p.press("next")
	p.waitText("stop-headline", "asks for votes")
	p.press("banner-dismiss")
	require.False(t, p.exists("banner"))
	p.press("new")
	p.submit()
	require.False(t, p.exists("banner"))
	require.True(t, evaluate[bool](p, query(testID("failure"))+".hidden"))
}
