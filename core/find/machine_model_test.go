package find_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// store is the key-value store as a machine of your own. If it is lazy, Get keeps the first value that it has seen.
type store struct {
	*fsm.KV
	lazy map[string]string
}

func (s *store) Get(key string) (string, bool) {
	if value, has := s.lazy[key]; has {
		return value, true
	}
	value, has := s.KV.Get(key)
	if has && s.lazy != nil {
		s.lazy[key] = value
	}
	return value, has
}

func storeWorld(lazy bool) find.World {
	w := find.Usual()
	w.Machine = func() fsm.StateMachine {
		if lazy {
			return &store{fsm.NewKV(), map[string]string{}}
		}
		return &store{KV: fsm.NewKV()}
	}
	w.Model = porcupine.Model{
		Partition: func(history []porcupine.Operation) [][]porcupine.Operation {
			byKey := map[string][]porcupine.Operation{}
			for _, o := range history {
				key := strings.Fields(o.Input.(string))[1]
				byKey[key] = append(byKey[key], o)
			}
			return slices.Collect(maps.Values(byKey))
		},
		Init: func() any { return fsm.NewKV() },
		Step: func(state, input, output any) (bool, any) {
			kv := state.(*fsm.KV).Clone()
			response, err := kv.Apply(kv.LastApplied()+1, []byte(input.(string)))
			return err == nil && response == output, kv
		},
		DescribeState: func(state any) string { return fmt.Sprint(maps.Collect(state.(*fsm.KV).All())) },
	}
	return w
}

func TestModelJudgesReads(t *testing.T) {
	t.Parallel()
	find.Never(t, storeWorld(false), 5, failure)
	const start = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose 1 set x 1\nstabilize\nread 1 x\nstabilize\n"
	find.NeverAgain(t, storeWorld(false), start+"propose 1 set x 2\nstabilize\nread 1 x\nstabilize\n")
	require.Contains(t, scriptOf(t, storeWorld(true)), "\nread 1 ")

	// A deposed leader that asks nobody returns a value that was once right.
	test := &listener{T: t}
	find.NeverAgain(test, storeWorld(false), "glassraft 1\nconfig without="+core.RuleReadMajority.String()+`
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
propose 1 set x 1
stabilize
partition 1 | 2,3
campaign 2
stabilize
propose 2 set x 2
stabilize
read 1 x
stabilize
expect violated(Linearizability) > 0
`)
	require.Contains(t, test.errors, "The read of x returned 1, which the model allows at no moment")
}

const singleLeader = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n"

func TestNeverSaysWhenItSkipsTheModel(t *testing.T) {
	suite.FullOnly(t, "does a search for each row")
	t.Parallel()
	const unjudgedRead = "World.Model did not judge a read"
	begin := worldAfter(t, singleLeader+"read 1 x\nstabilize\n").Begin
	for name, row := range map[string]struct {
		change func(*find.World)
		note   string
		fails  bool
	}{
		"nothing is skipped":    {func(*find.World) {}, "", false},
		"the key-value store":   {func(w *find.World) { w.Machine = func() fsm.StateMachine { return fsm.NewKV() } }, "", false},
		"a read of another key": {func(w *find.World) { w.Requests = []string{"get y"} }, unjudgedRead, false},
		"no method Get": {func(w *find.World) {
			w.Machine = func() fsm.StateMachine { return struct{ fsm.StateMachine }{fsm.NewKV()} }
		}, unjudgedRead, true},
	} {
		t.Run(name, func(t *testing.T) {
			w, test := storeWorld(false), &listener{T: t}
			w.Begin, w.Nodes, w.Events, w.Requests, w.Retries = begin, 1, 1, []string{"get x"}, true
			calm(&w)
			row.change(&w)
			find.Never(test, w, 1, failure)
			require.Equal(t, row.fails, test.errors != "", test.errors)
			require.Contains(t, test.logs, row.note)
			require.Equal(t, row.note != "", strings.Contains(test.logs, "note: in "), test.logs)
		})
	}
}

func TestTheKeyValueStoreGetsRetries(t *testing.T) {
	t.Parallel()
	w, test := lockWorld("", withRetries, calm), &listener{T: t}
	w.Machine, w.Requests = func() fsm.StateMachine { return fsm.NewKV() }, []string{"append x a"}
	find.Never(test, w, 3, `any.value(x) = aaaa`) // one more request than there are clients
	require.Contains(t, test.errors, "= aaaa in run ")
}

func TestNeverAgainLogsItsGaps(t *testing.T) {
	t.Parallel()
	const text = singleLeader + "propose 1 lock a\nstabilize\n"
	test := &listener{T: t}
	find.NeverAgain(test, lockWorld("", withModel), text)
	require.Empty(t, test.logs)
	find.NeverAgain(test, lockWorld(""), text)
	require.Contains(t, test.logs, "note: Linearizability and Exactly Once for retried requests were not checked")
	require.Empty(t, test.errors)
	require.Contains(t, againErrors(t, lockWorld("", withModel), text+"read 1 x\nstabilize\n"), "give the state machine a method Get")
	require.Contains(t, againErrors(t, lockWorld("omits a field", withState), text+"expect term > 9\n"), "violates Snapshot Restore")
}

// A machine may know nothing of sessions, so only World.Retries makes a repeated request a retry.
func TestOnlyRetriesDemandsTheFirstAnswerAgain(t *testing.T) {
	t.Parallel()
	const text = singleLeader + "propose 1 @u1/1 lock a\npropose 1 @u1/1 lock a\nstabilize\n"
	test := &listener{T: t}
	find.NeverAgain(test, lockWorld("no sessions", withModel), text)
	require.Empty(t, test.errors)
	find.NeverAgain(test, lockWorld("no sessions", withModel, withRetries), text)
	require.Contains(t, test.errors, "A retry doesn't get the first answer again")
}
