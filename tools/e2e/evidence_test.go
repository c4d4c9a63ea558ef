package e2e_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// A lesson is a slide: one sentence, and the cluster as its evidence. These tests check that a room can see that evidence.

// presented opens a step of a lesson on a small projector.
func presented(t *testing.T, link string) *page {
	t.Helper()
	p := lessonAt(t, link, 1280, 720)
	p.blur()
	p.key("P")
	p.pictures()
	return p
}

// texts returns the texts of all visible elements that match a selector.
func (p *page) texts(selector string) []string {
	p.t.Helper()
	return evaluate[[]string](p, "[...document.querySelectorAll('"+selector+"')].filter((e) => e.checkVisibility()).map((e) => e.textContent.trim())")
}

func TestTheRoomSeesTheValuesThatTheTextSpeaksOf(t *testing.T) {
	t.Parallel()
	p := presented(t, "exactly-once.1")
	for _, row := range []struct{ text, state string }{{"The cart says “teatea”", "cart=\nteatea"}, {"The log does hold the order twice", "cart=tea"}} {
		for !p.exists("lesson-say") || !strings.Contains(p.text("lesson-say"), row.text) {
			require.False(t, p.lessonEnds(), "no text says %q", row.text)
			p.key(kb.PageDown)
		}
		p.pictures()
		require.Contains(t, p.texts(".log .values"), row.state)
		require.Contains(t, p.texts(".log .label"), "tea")
		require.Empty(t, evaluate[cells](p, wholeCells).Cut)
		require.True(t, evaluate[bool](p, `[...document.querySelectorAll(".log .values")].every((e) => e.scrollWidth <= e.clientWidth + 1)`))
	}
}

// The logs are longest at the end of a lesson.
func TestTheRoomSeesEveryLogOfEveryLesson(t *testing.T) {
	t.Parallel()
	p := presented(t, "first-election.1")
	for _, lesson := range web.Lessons() {
		evaluate[any](p, fmt.Sprintf("location.hash = 'lesson.%s.999'", lesson.Name))
		p.waitText("lesson-title", lesson.Title)
		p.pictures()
		if p.exists("figure") {
			continue // It has the room of the logs.
		}
		require.Equal(t, len(p.frame().Nodes), evaluate[cells](p, wholeCells).Rows, lesson.Name)
		require.LessOrEqual(t, p.box(".log").at(0, 1).Y, 720.0, lesson.Name)
	}
}

func TestAPresentedQuestionOnAPhoneCoversNothing(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "figure-8-overwritten.9", 390, 844)
	p.blur()
	p.key("P")
	p.pictures()
	require.LessOrEqual(t, p.box(".answers").at(0, 1).Y, p.box(".log").Y)
}

func TestWhatTheTextSpeaksOfIsMarked(t *testing.T) {
	t.Parallel()
	p := presented(t, "figure-7.2")
	require.Contains(t, p.text("lesson-say"), "This is follower")
	require.Equal(t, []string{"S7"}, p.texts(".node:has(.halo) .name"))
}

func TestLettersChooseTheAnswersOfAPresentation(t *testing.T) {
	t.Parallel()
	p := presented(t, "figure-8-overwritten.9")
	events := p.frame().Total
	for _, letter := range []string{"a", "b"} {
		p.key(letter)
		require.Len(t, p.texts(`.answers [aria-pressed="true"]`), 1)
	}
	require.Contains(t, p.texts(`.answers [aria-pressed="true"]`)[0], "yes")
	require.Equal(t, events, p.frame().Total)
	require.NotContains(t, p.text("stage"), "refused", "the picture shows the election that the question is about")
}

func TestALessonWithoutANextOneEndsWithStartOver(t *testing.T) {
	t.Parallel()
	p := openPage(t, calm)
	p.menu("lesson-new")
	p.press("share")
	require.Contains(t, p.text("share.editor"), "not part of this")
	p.press("dialog-close")
	p.press("script-load")
	for !p.lessonEnds() {
		p.press("lesson-next")
	}
	p.press("lesson-restart")
	p.waitText("lesson-step", "step 1 of")
}

func TestALinkToAStepThatIsGoneSaysSo(t *testing.T) {
	t.Parallel()
	p := lessonAt(t, "figure-8-overwritten.8", 1280, 720)
	p.waitText("banner-text", "This lesson has changed since the link was made. This is its nearest step.")
}
