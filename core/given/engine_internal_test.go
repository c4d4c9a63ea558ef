package given

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
)

func logsOnDisk(t *testing.T, c *core.Cluster) []Log {
	logs := make([]Log, len(c.Nodes()))
	for node, n := range c.Nodes() {
		last, err := n.Disk().LastIndex()
		require.NoError(t, err)
		for i := range last {
			term, _ := n.Disk().Term(i + 1)
			logs[node] = append(logs[node], core.Term(term))
		}
	}
	return logs
}

// randomEvents favours elections and lost appends, so that logs fork. The cluster refuses the events that aren't possible.
func randomEvents(random *rand.Rand, c *core.Cluster) []core.Event {
	id := idOf(random.IntN(len(c.Nodes())))
	switch random.IntN(20 * len(c.Nodes())) {
	case 0:
		return []core.Event{core.Campaign{Node: id}}
	case 1:
		return []core.Event{core.Crash{Node: id}, core.Restart{Node: id}}
	case 2, 3:
		return []core.Event{core.Propose{Node: id, Request: "set x 1"}, core.Tick{Node: id, Count: 50}}
	}
	messages := c.InFlight()
	if len(messages) == 0 || random.IntN(2) == 0 {
		return []core.Event{core.AppendThread{Node: id, Now: true}, core.ApplyThread{Node: id, Now: true}, core.Ready{Node: id}}
	}
	m := messages[random.IntN(len(messages))]
	if len(m.Raft.GetEntries()) > 0 && random.IntN(2) == 0 {
		return []core.Event{core.Drop{Msg: m.ID}}
	}
	return []core.Event{core.Deliver{Msg: m.ID, Now: true}, core.Ready{Node: m.To()}}
}

func TestLogsOfRandomRunsNeverGetNo(t *testing.T) {
	t.Parallel()
	states, forked := 0, 0
	for seed := range suite.Size(18, 180) {
		random := rand.New(rand.NewPCG(uint64(seed), 1))
		config := core.Defaults()
		config.Options.AsyncStorageWrites = random.IntN(2) == 0
		config.Options.MaxSizePerMsg = 1 + 1000*random.Uint64N(2)
		c, err := core.NewCluster(config)
		require.NoError(t, err)
		nodes := 1 + seed%NodesMax
		_, err = c.Do(core.AddNodes{Count: nodes, Voters: firstNodes(nodes).ids()})
		require.NoError(t, err)

		var logs []Log
		for range 300 * nodes {
			for _, e := range randomEvents(random, c) {
				_, _ = c.Do(e)
			}
			now := logsOnDisk(t, c)
			if reflect.DeepEqual(now, logs) {
				continue
			}
			logs = now
			states++
			if slices.ContainsFunc(logs, func(log Log) bool { return log.Shared(logs[0]) < min(len(log), len(logs[0])) }) {
				forked++
			}
			for _, typed := range []int{nodes, 1 + random.IntN(nodes)} {
				a, _ := Question{Logs: slices.Concat(logs[:typed], make([]Log, nodes-typed)), Typed: typed}.decide()
				require.NotEqual(t, No, a.Verdict, "the first %d of %v: %s", typed, logs, a.Sentence)
			}
		}
		requireElectionsAgree(t, questionOf(logs), answerTo(t, questionOf(logs)))
	}
	t.Logf("%d states, %d with a fork", states, forked)
	require.Greater(t, 4*forked, states, "the runs are too tame")
}

// Without the rule, S1 wins with S2 and S4, commits index 2 and crashes. Then S5 wins without that entry.
func TestTheHarmOfFigure8(t *testing.T) {
	t.Parallel()
	for without, outcome := range map[string][2]string{
		"none":            {"expect S1.commit < 2", "expect safe"},
		"own-term-commit": {"expect S1.commit = 2", "expect not safe"},
	} {
		a := answerTo(t, parsed(t, figure8, 0), "max-size-per-msg=1", "without="+without)
		continueWith(t, a, "partition 1,2,4", "campaign 1")
		for range 4 { // the votes, and three rounds of appends
			if len(logsOnDisk(t, a.Run.Cluster())[3]) < 2 {
				continueWith(t, a, "process-ready 1", "stabilize 2 4", "stabilize 1")
			}
		}
		continueWith(t, a, "expect S4.log = [1 2]", outcome[0], "crash 1", "partition 3,4,5")
		continueWith(t, a, "campaign 5", "stabilize", "campaign 5", "stabilize", "expect leader = S5", outcome[1])
	}
}
