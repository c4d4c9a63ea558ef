package find_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/fsm"
)

// adder adds 1 for the request "add", which it answers with ok, and answers any other request with the sum.
type adder struct {
	applied  uint64
	sessions fsm.Sessions
	sum      int

	hasSessions bool
	offset      int // a bug if it isn't 0: it is added to each sum in an answer
}

func (a *adder) Apply(index uint64, data []byte) (fsm.Response, error) {
	if index <= a.applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	a.applied = index
	request, err := fsm.ParseRequest(data)
	if !a.hasSessions {
		request = fsm.Request{Command: request.Command}
	}
	return a.sessions.Once(request, func(command string) fsm.Response {
		if command != "add" {
			return fsm.Response{Status: fsm.StatusValue, Value: fmt.Sprint(a.sum + a.offset)}
		}
		a.sum++
		return fsm.Response{Status: fsm.StatusOK}
	}), err
}

func (a *adder) Snapshot() ([]byte, error) {
	return a.sessions.AppendText(fmt.Appendln(nil, a.sum, a.applied))
}

func (a *adder) Restore(snapshot []byte) error {
	numbers, sessions, _ := strings.Cut(string(snapshot), "\n")
	if _, err := fmt.Sscan(numbers, &a.sum, &a.applied); err != nil {
		return err
	}
	return a.sessions.UnmarshalText([]byte(sessions))
}

func (a *adder) LastApplied() uint64 { return a.applied }

// snapshotless can't take a snapshot.
type snapshotless struct{ adder }

func (*snapshotless) Snapshot() ([]byte, error) { return nil, errors.New("not written yet") }

func adderWorld(hasSessions bool, offset int) find.World {
	return find.World{
		Machine: func() fsm.StateMachine { return &adder{hasSessions: hasSessions, offset: offset} },
		Model: porcupine.Model{
			Init: func() any { return 0 },
			Step: func(state, input, output any) (bool, any) {
				if input == "add" {
					return output.(fsm.Response).Status == fsm.StatusOK, state.(int) + 1
				}
				return output.(fsm.Response).Value == fmt.Sprint(state), state
			},
		},
	}
}

func proposals(requests ...string) string {
	return singleLeader + "propose 1 " + strings.Join(requests, "\npropose 1 ") + "\nstabilize\n"
}

// Without Retries, a machine may execute a repeated or a late request, or skip it.
func TestTheModelGoesOnAfterARepeatedOrLateRequest(t *testing.T) {
	t.Parallel()
	for name, text := range map[string]string{
		"repeated":          proposals("@a/1 add", "@a/1 add", "sum"),
		"repeated twice":    proposals("@a/1 add", "@a/1 add", "@a/1 add", "sum", "add", "sum"),
		"late":              proposals("@a/2 add", "@a/1 add", "sum"),
		"repeated and late": proposals("@a/1 add", "@a/2 add", "@a/1 add", "sum"),
		"a reused number":   proposals("@a/1 sum", "@a/1 add", "sum"),
	} {
		for _, hasSessions := range []bool{false, true} {
			require.Empty(t, againErrors(t, adderWorld(hasSessions, 0), text), name)
			require.Contains(t, againErrors(t, adderWorld(hasSessions, 1000), text), "The model doesn't allow", name)
		}
	}
}

func TestAModelThatCannotFollowTheLogFailsTheTest(t *testing.T) {
	t.Parallel()
	repeated := singleLeader + strings.Repeat("propose 1 @a/1 add\n", 70) + "stabilize\n"
	w := adderWorld(true, 0)
	require.Contains(t, againErrors(t, w, repeated), "set Retries")
	w.Retries = true
	require.Empty(t, againErrors(t, w, repeated))

	w = lockWorld("", withModel)
	w.Begin, w.Events = worldAfter(t, proposals("lock z")).Begin, 1
	require.Contains(t, never(t, w, "not safe").errors, `add "lock z" to Requests`)
}

func TestAWorldThatCannotBeCopiedFailsTheTest(t *testing.T) {
	t.Parallel()
	w := worldAfter(t, proposals("add"))
	w.Machine = func() fsm.StateMachine { return &snapshotless{} }
	require.Contains(t, never(t, w, "not safe").errors, "failed in Snapshot")
}

func TestYourModelAlsoJudgesTheKeyValueStore(t *testing.T) {
	t.Parallel()
	w := adderWorld(true, 0)
	w.Machine = func() fsm.StateMachine { return fsm.NewKV() }
	require.Contains(t, againErrors(t, w, proposals("set x 1")), "The model doesn't allow")
}

func TestTheModelMergesPossibilitiesWithEqualStates(t *testing.T) {
	t.Parallel()
	for _, request := range []string{"@a/1 sum", "@a/1 add"} {
		text := proposals(append(slices.Repeat([]string{request}, 9), "sum")...)
		for _, hasSessions := range []bool{false, true} {
			require.Empty(t, againErrors(t, adderWorld(hasSessions, 0), text), request)
			require.Contains(t, againErrors(t, adderWorld(hasSessions, 1000), text), "The model doesn't allow", request)
		}
	}
}

// The model has a partition for each key, so the state after a request for y says nothing about x.
func TestTheModelKeepsPossibilitiesThatDifferInAnotherPartition(t *testing.T) {
	t.Parallel()
	w := storeWorld(false)
	w.Model.Equal = func(a, b any) bool { return w.Model.DescribeState(a) == w.Model.DescribeState(b) }
	requests := slices.Concat([]string{"@a/1 append x 1", "@a/1 append x 1"}, slices.Repeat([]string{"@b/1 set y 1"}, 9), []string{"get x"})
	require.Empty(t, againErrors(t, w, proposals(requests...)))
	w.Machine = func() fsm.StateMachine { return sessionless{fsm.NewKV()} }
	require.Empty(t, againErrors(t, w, proposals(requests...)))
}

// sessionless is a store that executes every repeated request.
type sessionless struct{ *fsm.KV }

func (s sessionless) Apply(index uint64, data []byte) (fsm.Response, error) {
	request, _ := fsm.ParseRequest(data)
	return s.KV.Apply(index, []byte(request.Command))
}
