package find_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// tallyState is what a tally saves, as JSON.
type tallyState struct {
	Applied  uint64
	Counts   map[string]int
	Sessions fsm.Sessions
}

// tally counts how often it has executed each command. Its Restore gets the saved state, and makes a mistake with it.
type tally struct {
	state   tallyState
	mistake func(old tallyState, restored *tallyState) error
}

func (m *tally) Apply(index uint64, data []byte) (fsm.Response, error) {
	if index <= m.state.Applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	m.state.Applied = index
	request, err := fsm.ParseRequest(data)
	if err != nil {
		return fsm.Response{Status: fsm.StatusError, Value: err.Error()}, nil
	}
	return m.state.Sessions.Once(request, func(command string) fsm.Response {
		if command == "reset" {
			clear(m.state.Counts)
		}
		m.state.Counts[command]++
		return fsm.Response{Status: fsm.StatusValue, Value: fmt.Sprint(m.state.Counts[command])}
	}), nil
}

func (m *tally) Snapshot() ([]byte, error) { return json.Marshal(m.state) }

func (m *tally) Restore(snapshot []byte) error {
	var restored tallyState
	if err := json.Unmarshal(snapshot, &restored); err != nil {
		return fmt.Errorf("%w: %w", fsm.ErrBadSnapshot, err)
	}
	err := m.mistake(m.state, &restored)
	m.state = restored
	return err
}

func (m *tally) LastApplied() uint64 { return m.state.Applied }

func tallyWorld(mistake func(old tallyState, restored *tallyState) error) find.World {
	w := find.Usual()
	w.Machine = func() fsm.StateMachine { return &tally{tallyState{Counts: map[string]int{}}, mistake} }
	w.Requests = []string{"a", "b", "reset"}
	return w
}

// restoreMistakes change what Restore has read.
var restoreMistakes = map[string]func(old tallyState, s *tallyState) error{
	"loses keys":      func(_ tallyState, s *tallyState) error { clear(s.Counts); return nil },
	"loses sessions":  func(_ tallyState, s *tallyState) error { s.Sessions = fsm.Sessions{}; return nil },
	"keeps sessions":  func(old tallyState, s *tallyState) error { s.Sessions = old.Sessions; return nil },
	"loses the index": func(_ tallyState, s *tallyState) error { s.Applied = 0; return nil },
	"does nothing":    func(old tallyState, s *tallyState) error { *s = old; return nil },
	"leaves a nil map": func(_ tallyState, s *tallyState) error {
		s.Counts = nil
		return nil
	},
	"merges": func(old tallyState, s *tallyState) error {
		maps.Copy(old.Counts, s.Counts)
		s.Counts = old.Counts
		return nil
	},
	"fails": func(tallyState, *tallyState) error { return errors.New("unexpected end") },
	"panics": func(_ tallyState, s *tallyState) error {
		var missing *tallyState
		*s = *missing
		return nil
	},
}

func TestAWrongRestoreIsReportedAsSuch(t *testing.T) {
	suite.FullOnly(t, "searches and shrinks a run for each mistake")
	t.Parallel()
	for name, mistake := range restoreMistakes {
		for _, retries := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", retries ", retries), func(t *testing.T) {
				t.Parallel()
				w := tallyWorld(mistake)
				w.Retries = retries
				text := scriptOf(t, w)
				require.Regexp(t, `\nsay [^\n]*Restore.*\nexpect violated\(Snapshot Restore\) > 0\n`, text)
				require.NotContains(t, text, "Exactly Once")

				test := &listener{T: t}
				find.NeverAgain(test, w, text)
				require.Contains(t, test.errors, "Restore")
			})
		}
	}
}

func TestAMachineWithSessionsInJSONIsNotAccused(t *testing.T) {
	t.Parallel()
	w := tallyWorld(func(tallyState, *tallyState) error { return nil })
	w.Retries = true
	find.Never(t, w, 5, failure)
}

func TestAMachineThatRefusesAReusedSequenceNumberIsNotAccused(t *testing.T) {
	t.Parallel()
	w := tallyWorld(func(tallyState, *tallyState) error { return nil })
	w.Retries = true
	find.NeverAgain(t, w, "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n"+
		"propose 1 @u/1 a\npropose 1 @u/1 b\npropose 1 @u/1 a\nstabilize\nexpect "+failure)
}

// catchUp is a script in which S3 gets the last of three requests by a snapshot.
const catchUp = `glassraft 1
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
propose 1 a
stabilize
partition 1,2 | 3
propose 1 a
propose 1 a
stabilize
snapshot 1
heal
send-snapshot 1 3
stabilize
`

func TestNodesThatDisagreeAfterARestorePointAtIt(t *testing.T) {
	t.Parallel()
	test := &listener{T: t}
	w := tallyWorld(func(old tallyState, s *tallyState) error { // Only a node that is far behind shows this mistake.
		if old.Applied > 0 && old.Counts["a"]+1 < s.Counts["a"] {
			clear(s.Counts)
		}
		return nil
	})
	find.NeverAgain(test, w, catchUp+"propose 1 a\nstabilize\nexpect violated(Snapshot Restore) > 0\n")
	require.Contains(t, test.errors, "S3 has restored the snapshot of index 4")
}

// Tests that people have kept must not begin to pass.
func TestExactlyOnceStillCountsAWrongRestore(t *testing.T) {
	t.Parallel()
	test := &listener{T: t}
	find.NeverAgain(test, tallyWorld(restoreMistakes["loses keys"]), catchUp+"expect violated(Exactly Once) > 0\n")
	require.Contains(t, test.errors, "Snapshot and Restore don't preserve the state")
}
