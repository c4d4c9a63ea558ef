package e2e_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
)

// storedLessons is JavaScript for the stored step of each lesson.
const storedLessons = `JSON.parse(localStorage["glassraft.settings"]).lessons`

func TestAnOlderLearnTabKeepsTheStepOfAnotherTab(t *testing.T) {
	t.Parallel()
	learn := openPage(t)
	evaluate[string](learn, `location.hash = "course"`)
	learn.waitText("course-next", "Start")

	other := learn.openSibling(reducedMotion)
	other.openLesson("first-election")
	for range 5 {
		other.call("lessonNext()")
	}
	other.waitText("lesson-step", "step 6 of")
	other.Navigate(t, "about:blank")
	other.Navigate(t, other.URL) // The test's cleanup expects a running page.
	other.WaitReady(t)

	learn.WaitUntil(t, storedLessons+`.includes("first-election:6/")`)
	evaluate[any](learn, query(testID("path.first-election"))+".click()")
	learn.WaitUntil(t, `glassraft.lesson()?.name === "first-election"`)
	require.Equal(t, 6, evaluate[int](learn, "glassraft.lesson().step"))
	require.Contains(t, evaluate[string](learn, storedLessons), "first-election:6/")
}

func TestToolsRightAfterAnAnimationKeepsTheStep(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, frameClock(200))
	p.openLesson("first-election")
	// This steps on until a step has an animation, and presses Tools in the frame in which it ends.
	step := evaluate[int](p, `new Promise((resolve) => {
		let from;
		do {
			from = glassraft.lesson().step;
			glassraft.lessonNext();
		} while (glassraft.lesson().step > from);
		glassraft.on("lesson", ({ step }) => queueMicrotask(() => {
			`+query(`[data-act="tools"]`)+`.click();
			resolve(step);
		}));
	})`)
	require.Contains(t, evaluate[string](p, storedLessons), fmt.Sprintf("first-election:%d/", step))
}

func TestAnEditorTakesTheEditsOfAnotherTab(t *testing.T) {
	t.Parallel()
	text := query(testID("script-input")) + "?.value"
	p := openPage(t)
	newScriptInput(p)
	p.keys("# one")
	q := p.openSibling(reducedMotion)
	q.WaitUntil(t, storedDrafts+`[0]?.endsWith("# one")`)
	q.menu("script-resume")
	q.focus(testID("script-input"))
	q.keys(" two")
	p.WaitUntil(t, text+`.endsWith("# one two")`)

	p.Navigate(t, "about:blank") // The tab's own storage keeps the text so far.
	q.keys(" three")
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.WaitUntil(t, text+`?.endsWith("# one two three")`)
	require.Len(t, evaluate[[]string](p, storedDrafts), 1)
}

func TestOnlyAnEditOfAnOutdatedFieldSplitsADraft(t *testing.T) {
	t.Parallel()
	field := query(testID("script-input"))
	p := openPage(t)
	newScriptInput(p)
	p.keys("# one")
	q := p.openSibling(reducedMotion)
	q.WaitUntil(t, storedDrafts+`[0]?.endsWith("# one")`)
	q.menu("script-resume")
	q.focus(testID("script-input"))
	q.keys(" two")
	p.WaitUntil(t, field+`.value.endsWith("# one two")`)
	p.keys("\b") // The caret has stayed where it was.
	q.WaitUntil(t, field+`.value.endsWith("# on two")`)
	q.WaitUntil(t, storedDrafts+".length === 1")

	// The other tab's text arrives between the two events of an edit.
	shown := evaluate[string](p, field+`.dispatchEvent(new InputEvent("beforeinput", { inputType: "insertText", bubbles: true })), `+field+".value")
	q.keys("!")
	p.WaitUntil(t, field+`.value.includes("!")`)
	theirs := evaluate[string](p, field+".value")
	evaluate[bool](p, field+".value = "+quoted(t, shown+"?")+", "+field+`.dispatchEvent(new InputEvent("input", { bubbles: true }))`)
	require.ElementsMatch(t, []string{theirs, shown + "?"}, evaluate[[]string](p, storedDrafts))
}

// startLongPreview types into the editor, and waits until the preview shows its progress dialog. It returns the text.
func startLongPreview(p *page) string {
	const text = "glassraft 1\nlog-level none\nadd-nodes 5 voters=(1,2,3,4,5)\nrun for 3600s\nsay A"
	p.menu("lesson-new")
	p.focus(testID("script-input"))
	evaluate[any](p, "window.now = Date.now(), Date.now = () => now, 0") // The preview does not give up.
	evaluate[any](p, racingClock+", 0")
	evaluate[string](p, query(testID("script-input"))+".value = "+quoted(p.t, text))
	p.keys("n")
	p.waitWithoutClock(query(testID("pending-stop")))
	return text + "n"
}

// storedDrafts is JavaScript for the texts of the stored drafts.
const storedDrafts = `Object.keys(localStorage).filter((key) => key.includes(".draft-")).map((key) => JSON.parse(localStorage[key]).draft)`

// These tests run alone, like those in pending_test.go.

func TestKeystrokesDuringALongPreviewAreStoredAtOnce(t *testing.T) {
	p := openPage(t)
	text := startLongPreview(p)
	defer evaluate[any](p, "Date.now = () => now += 1000, 0")
	p.keys(" hour")
	require.Equal(t, []string{text + " hour"}, evaluate[[]string](p, storedDrafts))
}

// Undo changes the text and starts a preview in the same update.
func TestLeavingDuringALongPreviewStoresTheText(t *testing.T) {
	p := openPage(t)
	text := startLongPreview(p)
	defer evaluate[any](p, "Date.now = () => now += 1000, 0")
	p.keys("x")
	p.waitWithoutClock(query(testID("pending-stop"))) // After this pause, Undo takes back only the next key.
	p.keys("y")
	drafts := evaluate[[]string](p, query(testID("script-input"))+`.dispatchEvent(new InputEvent("beforeinput", { inputType: "historyUndo", bubbles: true })),
		dispatchEvent(new Event("beforeunload", { cancelable: true })),
		`+storedDrafts)
	require.Equal(t, []string{text + "x"}, drafts)
}
