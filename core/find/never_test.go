package find_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/fsm"
)

// listener collects what Never tells a test.
type listener struct {
	*testing.T
	logs, errors string
}

func (l *listener) Logf(format string, args ...any)   { l.logs += fmt.Sprintf(format, args...) }
func (l *listener) Errorf(format string, args ...any) { l.errors += fmt.Sprintf(format, args...) }

// unsaved is a state machine that can't take a snapshot once it has applied a request.
type unsaved struct{ counter }

func (u *unsaved) Snapshot() ([]byte, error) {
	if u.count > 0 {
		return nil, errors.New("too large")
	}
	return u.counter.Snapshot()
}

func TestNeverShrinksARunInWhichTheMachineFails(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	w.Machine = func() fsm.StateMachine { return &unsaved{} }
	test := &listener{T: t}
	find.Never(test, w, 50, "term > 1000")
	reason, text, found := strings.Cut(test.errors, "\n\nglassraft 1\n")
	require.True(t, found, test.errors)
	require.Contains(t, reason, "state machine failed in Snapshot: too large")
	require.NotContains(t, test.logs, "#run")
	require.True(t, strings.HasSuffix(text, "\npropose 1 set x 1\nprocess-ready 1\nprocess-ready 1\nsnapshot 1\n"), text)
}

// A search for something other than a violation only mentions panics.
func TestNeverLogsPanics(t *testing.T) {
	t.Parallel()
	w := find.Usual()
	test := &listener{T: t}
	find.Never(test, w, 5, "term > 1000")
	require.NotContains(t, test.logs, "panicked")
	w.Config.Options.Breaks = core.BreaksOf(core.BreakAppliedTooHigh)
	find.Never(test, w, 5, "term > 1000")
	require.Contains(t, test.logs, "a node panicked in ")
	require.Empty(t, test.errors)
}

func TestNeverReportsWhatWentWrong(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		nodes           int
		condition, want string
	}{
		"the condition holds":  {1, "S1.role = leader", "S1.role = leader in run 1. This script, shrunk from that run or from another, makes the condition hold too:\n\nglassraft 1\n"},
		"an invalid condition": {1, "S1.term =", "S1.term =: "},
		"an invalid world":     {0, "not safe", "the number of nodes must be from 1 to "},
	} {
		t.Run(name, func(t *testing.T) {
			w, l := find.Usual(), &listener{T: t}
			w.Nodes, w.Events = row.nodes, 60
			find.Never(l, w, 1, row.condition)
			require.Contains(t, l.errors, row.want)
		})
	}
}

// transcript collects logs and errors in one text, as go test prints them.
type transcript struct {
	*testing.T
	text string
}

func (t *transcript) Logf(format string, args ...any)   { t.text += fmt.Sprintf(format+"\n", args...) }
func (t *transcript) Errorf(format string, args ...any) { t.Logf(format, args...) }

func TestNeverPrintsTheFailureBeforeTheStatistics(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ condition, want string }{
		"the condition holds": {"S1.role = leader", `^S1.role = leader in run 1\. (?s:.*)\nexpect S1.role = leader\n+To see event .*\nhttp.*#run4\..*\n1 run with `},
		"no run has the node": {"S7.term > 1000", `^.*S7.*\n1 run with `},
	} {
		t.Run(name, func(t *testing.T) {
			w := find.Usual()
			w.Nodes, w.Events = 1, 60
			test := &transcript{T: t}
			find.Never(test, w, 1, row.condition)
			require.Regexp(t, row.want, test.text)
		})
	}
}

func TestNeverSuggestsRetriesAlongWithAModel(t *testing.T) {
	t.Parallel()
	require.Contains(t, never(t, lockWorld(""), failure).logs, "set World.Retries")
	require.NotContains(t, never(t, lockWorld("", withRetries), failure).logs, "set World.Retries")
}
