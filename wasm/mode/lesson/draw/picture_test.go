package draw_test

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	lessondraw "glassraft/wasm/mode/lesson/draw"
	"glassraft/wasm/narration"
	"glassraft/wasm/picture/stage"
	stagedraw "glassraft/wasm/picture/stage/draw"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/web"
)

// walk calls visit at each step of a lesson, and at the end of each option.
func walk(t *testing.T, text string, visit func(m *app.Model, place string)) {
	m := pagetest.Opened(t, text)
	m.Appearance.ReducedMotion = true
	pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: stage.Size{Width: 1000, Height: 640}})
	for step := 1; step <= m.Lessons.Player().Steps(); step++ {
		pagetest.Act(t, m, action.LessonGoTo, fmt.Sprint(step))
		visit(m, fmt.Sprint("step ", step))
		for option := 0; m.Atomically(func() error { return m.Lessons.ShowOption(option) }) == nil; option++ {
			visit(m, fmt.Sprintf("step %d, option %c", step, 'A'+option))
		}
	}
}

// describePicture returns the parts, the stops, the card, the bands and the causes.
func describePicture(m *app.Model) string {
	s, lines := scene.Draw(m), []string{fmt.Sprintf("parts: %+v", lessondraw.Look(m).Topics)}
	stops, _ := m.Cards.Stops()
	for _, stop := range stops {
		lines = append(lines, "stop: "+stop.Label)
	}
	for _, key := range []string{"decision", "voter-lists"} {
		if _, isDrawn := scenetest.Find(s, key); isDrawn {
			lines = append(lines, "card: "+scenetest.Words(m, key))
		}
	}
	for _, e := range s.All() {
		switch label := scenetest.Attr(e, "aria-label"); {
		case label == "":
		case strings.HasPrefix(e.Key, "band."):
			lines = append(lines, "band: "+label)
		case strings.HasPrefix(e.Key, "cause."), strings.HasPrefix(e.Key, "log.progress."):
			name, _, _ := strings.Cut(label, ", says “") // A pill has fewer words where it has less room.
			lines = append(lines, name)
		}
	}
	return strings.Join(lines, "\n")
}

// withOtherProse returns a lesson whose texts all name the same things.
func withOtherProse(t *testing.T, text string) string {
	const other = "S2 has voted, so a majority has committed the write in its log, and the client gets a value"
	file, err := script.Parse(text)
	require.NoError(t, err)
	lines := []string{"glassraft 1", regexp.MustCompile(`(?m)^config .*$`).FindString(text)}
	for _, c := range file.Commands {
		switch a := c.Action.(type) {
		case script.Say:
			c.Action = script.Say{Text: other}
		case script.Ask:
			a.Question = other
			for i := range a.Choices {
				a.Choices[i].Text, a.Choices[i].Why = fmt.Sprint("answer ", i), ""
			}
			c.Action = a
		case script.Try:
			a.Question = other
			for i := range a.Options {
				a.Options[i].Text, a.Options[i].Why = fmt.Sprint("option ", i), other
			}
			c.Action = a
		}
		lines = append(lines, c.Action.String())
	}
	return strings.Join(lines, "\n") + "\n"
}

func TestTheProseDoesNotChooseThePicture(t *testing.T) {
	t.Parallel()
	for _, lesson := range suite.Sample(web.Lessons(), 20) {
		t.Run(lesson.Name, func(t *testing.T) {
			t.Parallel()
			pictures := func(text string) (list []string) {
				walk(t, text, func(m *app.Model, place string) { list = append(list, place+"\n"+describePicture(m)) })
				return list
			}
			require.Equal(t, pictures(lesson.Text), pictures(withOtherProse(t, lesson.Text)))
		})
	}
}

func TestBrokenLogMatchingIsMarkedWhereTheLogsDiffer(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Appearance.ReducedMotion = true
	pagetest.Act(t, m, action.OpenLesson, "log-repair")
	for m.Lessons.Player().Step() < 8 {
		pagetest.Act(t, m, action.LessonNext, "")
	}
	require.NoError(t, m.Lessons.ShowOption(1)) // S1 runs without the consistency check.
	var b ui.Builder
	b.BeginScene(ui.UsualLook(m))
	for _, clash := range ui.ClashesOf(&b, m)[1:4] {
		require.EqualValues(t, 2, clash.Index)
	}
}

func TestThePathPointsAtWhatItsTextsSay(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		lesson       string
		step         int
		check        string // the one that the card points out; "" without a card
		cells, trays int    // how many are outlined
		pills        string
	}{
		{lesson: "first-election", step: 11, pills: "I lead"},
		{lesson: "first-election", step: 13, pills: "heartbeat"},
		{lesson: "a-write", step: 12, trays: 3},
		{lesson: "log-repair", step: 3},
		{lesson: "log-repair", step: 11, cells: 2, pills: "after index 1"},
		{lesson: "log-repair", step: 14, cells: 1},
		{lesson: "log-repair", step: 16},
		{lesson: "who-may-lead", step: 11, check: "Candidate’s last term as high", cells: 2},
		{lesson: "who-may-lead", step: 12},
		{lesson: "figure-8-overwritten", step: 15, check: "Entry from the current term", cells: 3},
		{lesson: "leader-completeness", step: 16},
		{lesson: "exactly-once", step: 5, trays: 2},
		{lesson: "read-index", step: 7, check: "Still the leader", trays: 1},
		{lesson: "read-index", step: 8, check: "Committed an entry from this term"},
	} {
		t.Run(fmt.Sprint(row.lesson, row.step), func(t *testing.T) {
			t.Parallel()
			m := scenetest.LessonAt(t, row.lesson, stage.Size{Width: 1000, Height: 640})
			pagetest.Act(t, m, action.LessonGoTo, fmt.Sprint(row.step))
			s := scene.Draw(m)
			var check, pills string
			for _, e := range scenetest.WithAttr(s, "data-testid", "decision-decider") {
				check, _, _ = strings.Cut(scenetest.TextIn(s, e.Key+".question"), "?")
			}
			for _, e := range append(scenetest.WithAttr(s, "data-form", "pill"), scenetest.Drawn(s, "cause.")...) {
				pills += scenetest.TextIn(s, e.Key)
			}
			require.Equal(t, row.check, check)
			require.Contains(t, pills, row.pills)
			require.Len(t, cmp.Or(m.Cards.StepMarks(), &narration.Marks{}).Cells, row.cells)
			require.Len(t, scenetest.WithAttr(s, "class", "tray framed"), row.trays)
			require.NotContains(t, scenetest.Words(m, "log."), "but from term")
		})
	}
}

func TestAWrongAnswersReasonStandsWithTheMistake(t *testing.T) {
	t.Parallel()
	m := scenetest.LessonAt(t, "one-copy", stage.Size{Width: 1000, Height: 640})
	pagetest.Act(t, m, action.LessonGoTo, "2")
	pagetest.Act(t, m, action.LessonChoose, "0")
	pagetest.Act(t, m, action.LessonGoTo, "3")
	s := scene.Draw(m)
	why := scenetest.TextsOf(s, "lesson-why")
	require.Len(t, why, 1, scenetest.Words(m, "lesson."))
	require.Contains(t, scenetest.TextIn(s, "lesson.foretold.3.mistake"), why[0])
}

func TestOnlyANewLeadersEmptyEntrySaysThatItLeads(t *testing.T) {
	t.Parallel()
	const elected = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize 1\nstabilize 2 3\nstabilize 1\n"
	const retried = "tick-heartbeat 1\nstabilize 1\nstabilize 3\nstabilize 1\n"
	for _, row := range []struct {
		commands       string
		inLesson, want bool
	}{
		{"", true, true},
		{"", false, false},
		{"deliver-msgs drop=(2,3)\npropose 1 set x 1\n" + retried, true, false},
		{"deliver-msgs drop=(3)\nstabilize\n" + retried, true, false},
	} {
		m := scenetest.AfterScript(t, elected+row.commands)
		var b ui.Builder
		b.Look.Stage.FollowsText = row.inLesson
		layout := stagedraw.CanvasOf(&b, m).Layout
		last := &m.Session.Frame.Messages[len(m.Session.Frame.Messages)-1]
		require.Positive(t, last.Entries)
		require.Equal(t, row.want, layout.Labels(last)[0] == "I lead", row)
	}
}

func TestOutlinesLieBelowTheTagsOfNodes(t *testing.T) {
	t.Parallel()
	for key, lines := range map[string]string{
		"lesson.target":  "you crash 2\n",
		"lesson.targets": "try Who fails?\n  - S2\n    crash 2\n  - S3\n    crash 3\n",
	} {
		m := pagetest.Opened(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Go ahead.\n"+lines+"say Done.\n")
		m.Appearance.ReducedMotion = true
		if m.Lessons.Move() == nil {
			pagetest.Act(t, m, action.LessonContinue, "")
		}
		outlines, found := scenetest.Find(scene.Draw(m), key)
		require.True(t, found, key)
		require.Equal(t, ui.RootMessages, outlines.Parent, "tags are in the overlay, which is the top layer")
	}
}
