package draw_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

// Next to the lesson's text, the user can play what they have done themselves. A phone has no other Play there.
func TestABranchOfOnesOwnCanBePlayedNextToTheLesson(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: action.OpenLesson, Arg: "lesson.first-election.3"}))
	_, found := scenetest.Find(scene.Draw(m), "lesson.play")
	require.False(t, found, "Continue plays the lesson")
	require.NoError(t, m.Update(app.Act{ID: action.Crash, Arg: "1"}))
	for _, label := range []string{"Play", "Pause"} {
		button, _ := scenetest.Find(scene.Draw(m), "lesson.play")
		require.Equal(t, label, button.Text)
		require.Equal(t, "lesson.moves", button.Parent)
		require.NoError(t, m.Update(app.Act{ID: action.ID(scenetest.Attr(button, "data-act"))}))
	}
	require.NoError(t, m.Update(app.Act{ID: action.ReturnToScript}))
	_, found = scenetest.Find(scene.Draw(m), "lesson.moves.lesson-back")
	require.True(t, found)
}

func TestALessonCanBeLeftThroughTheMenu(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	pagetest.Act(t, m, action.OpenLesson, "lesson.first-election.3")
	pagetest.Act(t, m, action.ToggleMenu, "Menu")
	require.Len(t, scenetest.WithAttr(scene.Draw(m), "data-act", string(action.LeaveLesson)), 1)
	pagetest.Act(t, m, action.LeaveLesson, "")
	_, found := scenetest.Find(scene.Draw(m), "lesson.text")
	require.False(t, found)
}

// If the user tries something during a question, the page explains the result in place of the question.
func TestAWhatIfTakesThePlaceOfTheQuestion(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: action.OpenLesson, Arg: "lesson.leader-crash.2"}))
	require.NotEmpty(t, m.Lessons.Player().Slide().Question)
	require.NoError(t, m.Do("crash 2"))
	said := scenetest.Words(m, "lesson.")
	require.Contains(t, said, m.Session.Explanation.Sentence)
	require.Contains(t, said, "You left the lesson here")
	require.NotContains(t, said, m.Lessons.Player().Slide().Question)
	require.NoError(t, m.Update(app.Act{ID: action.ReturnToScript}))
	require.Contains(t, scenetest.Words(m, "lesson."), m.Lessons.Player().Slide().Question)
}

// A lesson's text and the previous answer are about the lesson's run, so they would be wrong on the reader's branch.
func TestTheStoryTakesOverOnTheReadersBranch(t *testing.T) {
	t.Parallel()
	for _, presenting := range []bool{false, true} {
		m := pagetest.Page(t, 3)
		require.NoError(t, m.Update(app.Act{ID: action.OpenLesson, Arg: "lesson.a-write.9"}))
		m.Appearance.Presenting = presenting
		require.Equal(t, presenting, scenetest.Words(m, "lesson.foretold") != "", "a reader who follows a link has skipped nothing")
		for _, step := range []int{1, m.Lessons.Position().Step} {
			require.NoError(t, m.Update(app.Act{ID: action.LessonGoTo, Arg: strconv.Itoa(step)}))
		}
		text := m.Lessons.Player().Slide().Paragraphs[0]
		answer := map[bool]string{false: "Skipped. The answer:", true: "The answer:"}[presenting]
		require.Contains(t, scenetest.Words(m, "lesson."), answer)
		require.NoError(t, m.Do("crash 2"))
		said := scenetest.Words(m, "lesson.")
		require.NotContains(t, said, text)
		require.NotContains(t, said, answer)
		require.Contains(t, said, map[bool]string{false: "Undo and continue", true: "Next: what happens"}[presenting])
		require.Contains(t, scenetest.Words(m, "lesson.own.story"), "crashed S2")
		require.NotContains(t, scenetest.Words(m, "lesson.own.story"), "term 1", "that happened before the reader left")
		require.NoError(t, m.Update(app.Act{ID: action.ReturnToScript}))
		require.Contains(t, scenetest.Words(m, "lesson."), text)
	}
}

func TestAnExerciseStaysNextToTheStory(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay That's the whole journey.\n  Try it yourself: propose a write.\n")
	require.NoError(t, m.Do("crash 2"))
	said := scenetest.Words(m, "lesson.")
	require.Contains(t, said, "Try it yourself: propose a write")
	require.Contains(t, said, "crashed S2")
	require.NotContains(t, said, "the whole journey")
}

func TestATaskShowsItsGoals(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay The end.\n  Try it yourself: crash S2.\n"+
		"reach S2 is down | not S2.up\nkeep S3 is up | S3.up\nhint Click it.\n")
	states := func() (list []string) {
		for _, parent := range []string{"lesson.said", "lesson.own"} {
			for _, goal := range []string{"0", "1"} {
				if mark, found := scenetest.Find(scene.Draw(m), parent+".goals.list."+goal+".mark"); found {
					list = append(list, scenetest.Attr(mark, "aria-label")+mark.Text)
				}
			}
		}
		return list
	}
	require.Equal(t, []string{"Not yet:", "All the time:"}, states())
	require.NotContains(t, scenetest.Words(m, "lesson."), "Click it.")
	require.NoError(t, m.Update(app.Act{ID: action.LessonHint}))
	require.Contains(t, scenetest.Words(m, "lesson."), "Click it.")

	require.NoError(t, m.Do("crash 3"))
	require.Equal(t, []string{"Not yet:", "Failed:✗"}, states())
	require.Contains(t, scenetest.Words(m, "lesson."), "try another way")
	require.NoError(t, m.Update(app.Act{ID: action.ReturnToScript}))
	require.NotContains(t, scenetest.Words(m, "lesson."), "Done!")
	require.NoError(t, m.Do("crash 2"))
	require.Equal(t, []string{"Reached:✓", "Reached:✓"}, states())
	require.Contains(t, scenetest.Words(m, "lesson."), "Done!")
}

// The explanation of an answer would give the right one away, so it waits for the verdict.
func TestAWrongAnswerIsExplainedWithTheVerdict(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\nadd-nodes 1 voters=(1)\nask Who leads?\n  - S2\n    why There is no S2.\n  - nobody\n    why Be patient.\n  + S1\n"+
		"run until leader = S1\nsay S1.\n")
	require.NoError(t, m.Update(app.Act{ID: action.LessonAnswer, Arg: "0"}))
	require.Contains(t, m.Lessons.Notes(m.Cards.Description()).Notes, "Be patient.")
	for _, id := range []action.ID{action.LessonNext, action.LessonNext} {
		require.NotContains(t, scenetest.Words(m, "lesson."), "There is no S2.")
		require.NoError(t, m.Update(app.Act{ID: id}))
	}
	require.Contains(t, scenetest.Words(m, "lesson."), "There is no S2.")
	require.NoError(t, m.Update(app.Act{ID: action.LessonBack}))
	require.Contains(t, scenetest.Words(m, "lesson."), "There is no S2.")
	require.NotContains(t, scenetest.Words(m, "lesson."), "Be patient.")
}

func TestTheColumnOfALesson(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\ntitle A <i>quiz\nlevel basic\nsee the paper\nsection First\nadd-nodes 1 voters=(1)\nsay One node.\n"+
		"section Second\nask Who leads?\n  - S2\n  + S1\nrun until leader = S1\nsay S1.\n")
	words := func() string { return scenetest.Words(m, "lesson.") }
	texts := func(testID string) []string { return scenetest.TextsOf(scene.Draw(m), testID) }
	require.Contains(t, words(), "A <i>quiz | First | step 1 of 3 | One node. | Back | Read on | Continue")
	require.Equal(t, `div: .contents 
p: A <i>quiz: basic
button: data-arg=1 aria-current=true First
button: data-arg=2 Second
p: .source 
span: see 
span: the paper
`, scenetest.Outline(m, ui.RootLessonContents))

	pagetest.Act(t, m, action.LessonContinue, "")
	require.Equal(t, []string{"One node."}, texts("lesson-previous"))
	require.Equal(t, []string{"S2", "S1"}, texts("lesson-choice"))
	require.Empty(t, texts("lesson-next"), "habit must not skip a question")
	require.Equal(t, []string{"Skip"}, texts("lesson-skip"))

	pagetest.Act(t, m, action.LessonChoose, "0")
	require.True(t, m.Lessons.Playback().Active(), "one click answers and runs the step")
	require.Equal(t, []string{"S2"}, texts("lesson-choice"), "the right answer has not happened yet")
	pagetest.Act(t, m, action.LessonContinue, "")
	require.Contains(t, words(), "Not right. You chose  | S2 | The answer is  | S1 | S1.")
	require.Empty(t, scenetest.Drawn(scene.Draw(m), "lesson.foretold.3.right.mark"), "a tick means that the reader was right")
	pagetest.Act(t, m, action.LessonBack, "")
	require.Equal(t, []string{"✗ S2", "The answer: S1"}, texts("lesson-choice"))

	require.NoError(t, m.Do("crash 1"))
	require.Contains(t, words(), "Undo and continue")
	pagetest.Act(t, m, action.LessonNext, "")
	require.Contains(t, words(), "That’s the end of this lesson.")
}

func TestAViolationIsRedOnlyInItsOwnSection(t *testing.T) {
	t.Parallel()
	m := scenetest.WithScript(t, "glassraft 1\nconfig without=majority-vote\nsection The fault\nadd-nodes 3 voters=(1,2,3)\n"+
		"campaign 1\ncampaign 2\nprocess-ready 1 2\nsay Two leaders.\nsection The cure\ncrash 2\nsay One leader.\n")
	m.Appearance.ReducedMotion = true
	badge := func() string {
		e, _ := scenetest.Find(scene.Draw(m), "safety.badge")
		return scenetest.Attr(e, "class") + ": " + scenetest.Words(m, "safety.badge.text")
	}
	require.Equal(t, "badge bad: 1 property violated", badge())
	pagetest.Act(t, m, action.LessonNext, "")
	require.Equal(t, "badge earlier: 1 earlier violation", badge())
}

func TestARightAnswerIsASentenceOfItsOwn(t *testing.T) {
	t.Parallel()
	for answer, want := range map[string]string{"no: it waits": "No: it waits.", "x stays 6": "x stays 6.", "key = 2": "key = 2.", "a vote.": "A vote."} {
		m := pageWithLesson(t, "first-election.1")
		require.NoError(t, m.Lessons.OpenScript("", "glassraft 1\nadd-nodes 1 voters=(1)\nask Well?\n  + "+answer+"\n  - other\nsay So.\n"))
		require.NoError(t, m.Update(app.Act{ID: action.LessonChoose, Arg: "0"}))
		require.Contains(t, scenetest.Outline(m, ui.RootLesson), "span: "+want+"\n")
	}
}
