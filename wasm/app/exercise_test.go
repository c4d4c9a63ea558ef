package app_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// Many lessons end with something to try. The controls that they name lead to what they promise.
func TestExercisesLeadToWhatTheyPromise(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		lesson string // a link to the step where the exercise begins; "end" is the last one
		named  string // the action that the exercise names
		do     string // actions with their arguments or fields, and commands after a colon
		want   string
	}{
		{"first-election.1", "campaign", "select 4; campaign; :run until leader != none", "leader = S4 and term = 1"},
		{"split-vote.1", "timeout", "timeout node=2 timeout=200; :run until leader != none", "leader = S1 and term = 1"},
		{"random-timeouts.end", "align", "select 2; crash; align; :run until term = 4; :run until in-flight = 0 and not any.ready", "leader = none and S1.vote = S1 and S3.vote = S3"},
		{"lease.9", "clock", "clock node=1 speed=10%; :run until leader != S1", "leaders = 2"},
		{"checkquorum.end", "upgrade", "upgrade node=2; :run for 500ms; select 2; isolate; :run for 1s; heal; :run for 500ms", "leader = S3 and every.term = 9"},
		{"lost-and-torn.end", "crash-torn", "propose-key times=4; :run until S2.pending > 0; select 2; crash-torn", "S2.last = 7 and not S2.up"},
		{"added-before-removed.1", "demote", "select 4; demote; :run for 500ms; :propose 1 set x 1; :run for 500ms", "S1.voters = [1 2 3] and S1.answer = ok"},
		{"hand-over.end", "transfer", "select 2; crash; transfer; run-for time=1s; :propose 1 set x 2; :run for 100ms", "S1.answer = ok and S1.value(x) = 2"},
		{"remove-the-leader.end", "transfer", "select 4; transfer; :run until leader = S4; select 3; remove; :run for 1s", "leader = S4 and S3.standing = outside"},
		{"one-way-link.end", "cut", "cut from=3 to=2; :run for 1s", "leader = S2"},
	} {
		t.Run(row.lesson, func(t *testing.T) {
			t.Parallel()
			m := page(t, 3)
			name, _, _ := strings.Cut(row.lesson, ".")
			click(t, m, action.OpenLesson, "lesson."+name+".1")
			press(t, m, action.ScriptRunToEnd)
			said := strings.Join(m.Lessons.Player().Slide().Paragraphs, " ")
			a, _ := m.Dispatcher.ByID(action.ID(row.named))
			require.Contains(t, said, "Try it yourself: ")
			require.Contains(t, said, a.Label)
			if !strings.HasSuffix(row.lesson, ".end") {
				click(t, m, action.OpenLesson, "lesson."+row.lesson)
			}
			for act := range strings.SplitSeq(row.do, "; ") {
				try(t, m, act)
			}
			require.NoError(t, m.Do("expect "+row.want))
		})
	}
}

// try does an action of the page, as a user does: "select 2", or "timeout node=2 timeout=200" in its dialog. After a
// colon comes a command.
func try(t *testing.T, m *app.Model, act string) {
	t.Helper()
	if command, is := strings.CutPrefix(act, ":"); is {
		require.NoError(t, m.Do(command))
		return
	}
	words := strings.Fields(act)
	if len(words) == 2 && !strings.Contains(words[1], "=") {
		click(t, m, action.ID(words[0]), words[1])
		return
	}
	press(t, m, action.ID(words[0]))
	if m.Dialogs.Current == nil {
		return
	}
	for _, word := range words[1:] {
		field, text, _ := strings.Cut(word, "=")
		require.NoError(t, m.Update(app.Input{Field: field, Text: text}))
	}
	require.NoError(t, m.Update(app.Submit{}))
	require.Nil(t, m.Dialogs.Current, act)
}
