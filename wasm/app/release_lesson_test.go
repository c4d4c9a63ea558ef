package app_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// stopsOf plays the open lesson to its end. It returns a line for each move at which the lesson waits, and for each card that it chooses.
func stopsOf(t *testing.T, m *app.Model) string {
	m.Appearance.ReducedMotion = true
	var stops strings.Builder
	for {
		p := m.Lessons.Player()
		if scope := p.CardScope(); scope.Node != 0 && !scope.NoCard && !scope.NoStops {
			require.True(t, reachesCard(t, m, scope.Node), "step %d", p.Step())
			fmt.Fprintln(&stops, p.Step(), script.Card{Node: scope.Node, Kind: scope.Topic})
		} else if scope.From == scope.To || scope.NoCard || scope.NoStops {
			require.Nil(t, m.Cards.Shown(), "step %d", p.Step())
			fmt.Fprintln(&stops, p.Step(), script.Card{})
		}
		if move := m.Lessons.Move(); move != nil && move.Event != nil {
			fmt.Fprintln(&stops, p.Step(), "you", move.Event)
		} else if move != nil {
			fmt.Fprintln(&stops, p.Step(), "you deliver", move.Messages)
		}
		switch {
		case p.Cursor() == p.Len():
			return stops.String()
		case m.Lessons.IsAsking():
			pagetest.Act(t, m, action.LessonChoose, "0")
		default:
			pagetest.Act(t, m, action.LessonContinue, "")
		}
	}
}

// reachesCard reports whether the step shows a card of a node, at its end or at one of its stops. It stays at that stop.
func reachesCard(t *testing.T, m *app.Model, node core.NodeID) bool {
	stops, _ := m.Cards.Stops()
	for i := range slices.Backward(stops) {
		pagetest.Act(t, m, action.GoToStop, strconv.Itoa(i))
		if d := m.Cards.Shown(); d != nil && d.Node == node {
			return true
		}
	}
	return false
}

// NAME.stops has what stopsOf returned in release 4.
func TestLessonsOfRelease4KeepTheirMovesAndCards(t *testing.T) {
	suite.FullOnly(t, "plays seven lessons stop by stop")
	t.Parallel()
	requireLessonsPlayAsBefore(t, "release4", 7, ".stops", stopsOf)
}

// requireLessonsPlayAsBefore opens each lesson of a release from its text and from its link, and compares what play returns with the
// lesson's file that has the given extension. Each line of lesson-links.txt has a lesson's name and the link to its first step.
func requireLessonsPlayAsBefore(t *testing.T, release string, count int, extension string, play func(*testing.T, *app.Model) string) {
	links := strings.Split(strings.TrimSpace(frozen(t, release+"/lesson-links.txt")), "\n")
	require.Len(t, links, count)
	for _, line := range links {
		name, fragment, _ := strings.Cut(line, " ")
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text, want := frozen(t, release+"/lessons/"+name+".txt"), frozen(t, release+"/lessons/"+name+extension)
			file, err := script.ParseAs(script.Meanings16, text)
			require.NoError(t, err)
			result, err := script.Run(file)
			require.NoError(t, err)
			require.Empty(t, result.Differences)
			require.Equal(t, want, play(t, pagetest.Opened(t, text)))

			x := pagetest.NewBrowser().Open(t, "", fragment)
			require.Empty(t, x.Notices.Current.Text)
			require.Equal(t, text, x.Lessons.Player().Text())
			require.Equal(t, want, play(t, x.Model))
		})
	}
}

// triesOf plays the open lesson to its end, with every option of every try. It returns the questions, and how each option ends.
func triesOf(t *testing.T, m *app.Model) string {
	m.Appearance.ReducedMotion = true
	var tries strings.Builder
	for {
		switch p := m.Lessons.Player(); {
		case m.Lessons.WaitsForOption():
			fmt.Fprintln(&tries, p.Step(), m.Lessons.Try().Question)
			for i, option := range m.Lessons.Try().Options {
				pagetest.Act(t, m, action.LessonChoose, strconv.Itoa(i))
				require.Empty(t, m.Lessons.Try().Error)
				fmt.Fprintf(&tries, "  %s | event %d | %s\n", option.Text, m.Session.Frame.Event, m.Lessons.Try().Why)
			}
		case p.Cursor() == p.Len():
			fmt.Fprintln(&tries, p.Step(), "ends at event", m.Session.Frame.Event)
			return tries.String()
		case m.Lessons.IsAsking():
			pagetest.Act(t, m, action.LessonChoose, "0")
		default:
			pagetest.Act(t, m, action.LessonContinue, "")
		}
	}
}

// NAME.tries has what triesOf returned in release 5.
func TestLessonsOfRelease5KeepTheirTries(t *testing.T) {
	t.Parallel()
	requireLessonsPlayAsBefore(t, "release5", 6, ".tries", triesOf)
}

// partsOf plays the open lesson to its end. It returns the parts of the table that the lesson has, and what each step points out.
func partsOf(t *testing.T, m *app.Model) string {
	m.Appearance.ReducedMotion = true
	topics := m.Lessons.Player().Topics()
	lines := []string{fmt.Sprintf("logs=%t state-machines=%t requests=%t progress=%t\n", topics.Logs, topics.StateMachines, topics.Clients, topics.Progress)}
	for {
		p := m.Lessons.Player()
		if show, has := p.Show(); has {
			lines = append(lines, fmt.Sprintln(p.Step(), show))
		}
		switch {
		case p.Cursor() == p.Len():
			return strings.Join(slices.Compact(lines), "")
		case m.Lessons.IsAsking() || m.Lessons.WaitsForOption():
			pagetest.Act(t, m, action.LessonChoose, "0")
		default:
			pagetest.Act(t, m, action.LessonContinue, "")
		}
	}
}

// NAME.parts has what partsOf returned in release 6.
func TestLessonsOfRelease6ShowAndHideTheSameParts(t *testing.T) {
	t.Parallel()
	requireLessonsPlayAsBefore(t, "release6", 4, ".parts", partsOf)
}

// stepsOf returns a line for each step of the open lesson, with the run's fingerprint and the step's text.
func stepsOf(t *testing.T, m *app.Model) string {
	var steps strings.Builder
	for step := 1; step <= m.Lessons.Player().Steps(); step++ {
		pagetest.Act(t, m, action.LessonGoTo, strconv.Itoa(step))
		h := m.Session.History()
		fmt.Fprintf(&steps, "%d %016x %q\n", step, h.Fingerprint(h.At()), m.Lessons.Player().Slide().Paragraphs)
	}
	return steps.String()
}

// Release 8 drafted this lesson from a run with a minority leader. draft.steps has what stepsOf returned there.
func TestDraftedLessonOfRelease8KeepsItsSteps(t *testing.T) {
	t.Parallel()
	requireLessonsPlayAsBefore(t, "release8", 1, ".steps", stepsOf)
}
