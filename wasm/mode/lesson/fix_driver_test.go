package lesson_test

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/web"
)

// Every script with a broken driver can be replayed with a fixed one. Then nothing is
// violated, no node panics, and the page says which events were refused. The script and its run stay.
func TestTheDriverIsMended(t *testing.T) {
	t.Parallel()
	plays, err := filepath.Glob("../../../core/testdata/play/play_break_*.txt")
	require.NoError(t, err)
	mended := 0
	for _, play := range plays {
		t.Run(filepath.Base(play), func(t *testing.T) {
			text, err := os.ReadFile(play)
			require.NoError(t, err)
			m := pagetest.Opened(t, string(text))
			require.NoError(t, m.Update(app.Act{ID: action.ScriptRunToEnd}))
			mend, _ := m.Dispatcher.ByID("mend")
			if len(m.Commands.DriverBreaks()) == 0 { // the script about a wiped disk has no driver bug
				require.False(t, mend.Enabled())
				return
			}
			mended++
			events, trace, broken, p, at := m.Session.Total(), m.Trace(), len(m.Session.Checks().Violations()), m.Lessons.Player(), m.Lessons.Player().Cursor()
			id := p.ID()
			pagetest.Press(t, m, action.FixDriver)
			require.Empty(t, m.Commands.DriverBreaks())
			require.False(t, mend.Enabled())
			require.Empty(t, m.Session.Checks().Violations())
			for _, n := range m.Session.Frame.Nodes {
				require.Empty(t, n.DownReason, n.Name)
			}
			require.LessOrEqual(t, m.Session.Total(), events+1)
			require.Greater(t, m.Session.Total(), events*8/10)
			require.Equal(t, m.Session.Total() < events+1, strings.Contains(m.Notices.Output, "passed over"), m.Notices.Output)
			require.Contains(t, m.Session.Script(), "\nmend\nadd-nodes ")
			pagetest.Press(t, m, action.First)
			require.NotEmpty(t, m.Session.Frame.Nodes, "the first visible event")
			start, _ := m.Dispatcher.ByID("start")
			require.False(t, start.Enabled())

			require.Equal(t, id, p.ID())
			require.Equal(t, at, p.Cursor(), "the script stays where it was")
			require.True(t, p.LeftScript())
			pagetest.Press(t, m, action.ReturnToScript)
			require.False(t, p.LeftScript())
			require.Equal(t, trace, m.Trace())
			require.Len(t, m.Session.Checks().Violations(), broken)
			require.Equal(t, events, m.Session.Total())
		})
	}
	require.Equal(t, len(core.AllBreaks()), mended)
}

// A run without a script can be replayed in the same way.
func TestARunWithoutAScriptIsMended(t *testing.T) {
	t.Parallel()
	m, err := app.New(core.Defaults(), 3)
	require.NoError(t, err)
	_, err = m.Command("again")
	require.ErrorIs(t, err, core.ErrNothingNew)
	f, err := script.Parse("glassraft 1\nconfig break=vote-not-persisted\n")
	require.NoError(t, err)
	m, err = app.New(f.Config, 3)
	require.NoError(t, err)
	require.NoError(t, m.Do("campaign 1"))
	require.NoError(t, m.Do("stabilize"))
	trace := m.Trace()
	pagetest.Press(t, m, action.FixDriver)
	require.Equal(t, "The same "+strconv.Itoa(m.Session.Total()-1)+" events, with a driver that keeps its contract.", m.Notices.Output)
	require.Empty(t, m.Commands.DriverBreaks())
	forks := m.Timeline.Forks()
	require.Len(t, forks, 1, "the run so far is on the timeline")
	require.Zero(t, forks[0].Index)
	require.NoError(t, m.Seek(0))
	require.NoError(t, m.Update(app.Act{ID: action.ChooseEvent, Arg: "add-nodes 3 voters=(1,2,3)"}))
	require.NoError(t, m.Update(app.Act{ID: action.Last}))
	require.Equal(t, trace, m.Trace())
	pagetest.Press(t, m, action.FixDriver)
	pagetest.Act(t, m, action.GoToBranch, strconv.Itoa(int(forks[0].To)))
	require.Equal(t, trace, m.Trace())
}

// Going forwards and backwards through the lessons that replay their run, each step
// always has the same run and the same violations.
func TestLessonsThatDoAllAgain(t *testing.T) {
	t.Parallel()
	found := 0
	for _, lesson := range web.Lessons() {
		if !strings.Contains(lesson.Text, "\nagain\n") {
			continue
		}
		found++
		t.Run(lesson.Name, func(t *testing.T) {
			t.Parallel()
			m := pagetest.Opened(t, lesson.Text)
			p := m.Lessons.Player()
			type step struct {
				trace      string
				violations int
				mended     bool
			}
			is := func() step {
				return step{m.Trace(), len(m.Session.Checks().Violations()), len(m.Commands.DriverBreaks()) == 0}
			}
			steps := []step{is()}
			for p.Slide().Step < p.Slide().Steps {
				pagetest.Act(t, m, action.LessonNext, "")
				require.Empty(t, p.Slide().Errors)
				require.False(t, p.LeftScript())
				steps = append(steps, is())
			}
			require.False(t, steps[0].mended)
			require.True(t, steps[len(steps)-1].mended)
			require.Zero(t, steps[len(steps)-1].violations)
			for i := len(steps) - 1; ; i-- {
				require.Equal(t, i+1, p.Slide().Step)
				require.Equal(t, steps[i], is())
				require.False(t, p.LeftScript())
				if i == 0 {
					break
				}
				pagetest.Act(t, m, action.LessonBack, "")
			}
			pagetest.Act(t, m, action.LessonGoTo, strconv.Itoa(len(steps)))
			require.Equal(t, steps[len(steps)-1], is())
		})
	}
	require.Equal(t, len(core.AllBreaks())-1, found, "the guard catches applied-unset-guarded")
}

func TestAnyWayThroughALessonThatDoesAllAgain(t *testing.T) {
	suite.CheckCostly(t, anyWayThroughALessonThatDoesAllAgain(t))
}

// Wherever the user goes in such a lesson, returning to a command leads to the place
// where it ended, and the end of the lesson is always the same.
func anyWayThroughALessonThatDoesAllAgain(t *testing.T) func(*rapid.T) {
	texts := map[string][]string{} // by the lesson's text: the run after each command
	var names []string
	for _, lesson := range web.Lessons() {
		if lesson.Name != "vote-not-on-disk" && lesson.Name != "confchange-not-applied" {
			continue
		}
		f, err := script.Parse(lesson.Text)
		require.NoError(t, err)
		r, err := script.NewRunner(f)
		require.NoError(t, err)
		runs := []string{""}
		for _, more := r.Step(); more; _, more = r.Step() {
			runs = append(runs, string(r.History().Trace()))
		}
		texts[lesson.Text] = runs
		names = append(names, lesson.Text)
	}
	return func(t *rapid.T) {
		text := rapid.SampledFrom(names).Draw(t, "lesson")
		m := pagetest.Opened(t, text)
		p := m.Lessons.Player()
		last := strings.Count(text, "\n")
		for range rapid.IntRange(0, 25).Draw(t, "moves") {
			if rapid.IntRange(0, 9).Draw(t, "mend") == 0 {
				_ = m.Update(app.Act{ID: action.FixDriver})
			}
			walkScript(t, m, last)
			require.LessOrEqual(t, p.Cursor(), p.CommandsRun())
			require.LessOrEqual(t, p.Slide().Step, p.Slide().Steps)
			if rapid.Bool().Draw(t, "return") && p.LeftScript() {
				at := p.Cursor()
				if p.Exercise() != "" { // The user left the lesson for its exercise.
					at = p.CommandsRun()
				}
				pagetest.Act(t, m, action.ReturnToScript, "")
				require.False(t, p.LeftScript())
				require.Equal(t, at, p.Cursor())
				require.Equal(t, texts[text][at], m.Trace())
			}
		}
		pagetest.Act(t, m, action.ScriptGoTo, strconv.Itoa(last))
		require.Equal(t, p.Len(), p.Cursor())
		require.False(t, p.LeftScript())
		require.Equal(t, texts[text][p.Len()], m.Trace())
		require.Empty(t, p.DifferingLines())
		require.Empty(t, m.Session.Checks().Violations())
	}
}
