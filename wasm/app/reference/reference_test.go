package reference_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/wasm/app/reference"
	"glassraft/web"
)

func TestItemsNameLessonsAndEverySwitch(t *testing.T) {
	t.Parallel()
	var lessons, ids, switches, want []string
	for _, l := range web.Lessons() {
		lessons = append(lessons, l.Name)
	}
	for _, s := range reference.Sections() {
		require.NotEmpty(t, s.Summary, s.Title)
		for _, it := range s.Items {
			require.NotContains(t, ids, it.ID)
			ids, switches = append(ids, it.ID), append(switches, it.Switches...)
			if it.IsRule() {
				require.Contains(t, lessons, it.Lesson)
			}
		}
	}
	for _, r := range core.AllRules() {
		want = append(want, r.String())
	}
	require.ElementsMatch(t, want, switches)
}

// In random runs, every mark agrees with what the library logged or with the nodes' state, and every rule of Figure 2 is marked
// at some time.
func TestMarksOfRandomRuns(t *testing.T) {
	t.Parallel()
	seen := map[string]bool{}
	for seed := range uint64(40) {
		config := core.Defaults()
		config.Seed = seed
		config.Options.PreVote, config.Options.CheckQuorum, config.Options.AsyncStorageWrites = seed%4 == 1, seed%5 == 1, seed%3 == 1
		c, err := core.NewCluster(config)
		require.NoError(t, err)
		_, err = c.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
		require.NoError(t, err)
		random, before := rand.New(rand.NewPCG(seed, 0)), view.Capture(c)
		for range 600 {
			e := nextEvent(c, random)
			var message *core.Message
			if d, is := e.(core.Deliver); is {
				message = c.InFlight()[slices.IndexFunc(c.InFlight(), func(m *core.Message) bool { return m.ID == d.Msg })]
			}
			effects, err := c.Do(e)
			if err != nil {
				continue
			}
			after := view.CaptureAfter(before, c)
			step := reference.StepOf(e, effects, before, after)
			for rule, holds := range evidence(step, message, effects, before, after) {
				require.Equal(t, holds, slices.Contains(step.Rules, rule), "%s in seed %d, event %d: %v", rule, seed, after.Event, e)
			}
			for _, rule := range step.Rules {
				seen[rule] = true
			}
			before = after
		}
	}
	sections := reference.Sections()
	for _, s := range sections[:len(sections)-1] {
		for _, it := range s.Items {
			require.Equal(t, it.IsRule(), seen[it.ID], it.ID)
			delete(seen, it.ID)
		}
	}
	require.Empty(t, seen)
}

func nextEvent(c *core.Cluster, random *rand.Rand) core.Event {
	node := core.NodeID(1 + random.IntN(3))
	faults := []core.Event{
		core.Campaign{Node: node}, core.Propose{Node: node, Request: "set x 1"}, core.Propose{Node: node, Request: "set x 2"},
		core.Crash{Node: node}, core.Restart{Node: node}, core.Restart{Node: node}, core.Restart{Node: node},
		core.Partition{Groups: [][]core.NodeID{{node}}}, core.Heal{},
	}
	if flying := c.InFlight(); len(flying) > 0 {
		m := flying[random.IntN(len(flying))].ID
		faults = append(faults, core.Drop{Msg: m}, core.Duplicate{Msg: m}, core.Deliver{Msg: m})
	}
	if e, ok := schedule.Next(c); ok && random.IntN(6) > 0 {
		return e
	}
	return faults[random.IntN(len(faults))]
}

// evidence says for some rules whether the event used them. It relies on the library's log and its own messages, which StepOf
// doesn't read.
func evidence(step reference.Step, m *core.Message, effects core.Effects, before, after *view.Frame) map[string]bool {
	var log strings.Builder
	for _, fx := range effects.Of(core.KindLogged) {
		log.WriteString(fx.(core.Logged).Line + "\n")
	}
	logged := func(words string) bool { return strings.Contains(log.String(), words) }
	found := map[string]bool{
		"higher-term":     logged("message with higher term"),
		"campaign":        logged("became candidate"),
		"win":             logged("became leader"),
		"take-over":       logged("became leader"),
		"append-conflict": logged("found conflict at index"),
	}
	if logged("message with lower term") && m != nil && !m.Local() {
		found["lower-term"] = true
	}
	if !logged("decreased progress") {
		found["back-up"] = false
	}
	if logged("rejected MsgApp [") {
		found["append-check"], found["append-new"], found["append-commit"] = true, false, false
	}
	if !logged("cast MsgVote") && !logged("rejected MsgVote") {
		found["one-vote"], found["vote-log"] = false, false
	}
	if step.Message == nil {
		return found
	}
	was, _ := before.Node(step.Node)
	now, _ := after.Node(step.Node)
	if logged("rejected MsgVote") && slices.Contains(step.Rules, "vote-log") {
		last, r := was.Log.Last(), m.Raft
		found["vote-log"] = uint64(last.Term) > r.GetLogTerm() || uint64(last.Term) == r.GetLogTerm() && uint64(last.Index) > r.GetIndex()
	}
	if logged("cast MsgVote") && was.Vote != now.Vote {
		found["one-vote"], found["vote-log"], found["reset-timer"] = true, true, true
	}
	if now.Role == core.Follower.String() {
		found["append-new"], found["commit"] = was.Log.Last() != now.Log.Last(), false
	} else {
		found["append-commit"], found["commit"] = false, now.Commit > was.Commit
	}
	return found
}

func TestValues(t *testing.T) {
	t.Parallel()
	leader := &view.Node{Up: true, Role: "leader", Term: 3, Vote: 1, Commit: 9, Applied: 8, Progress: []view.Progress{{Node: 2, Match: 4, Next: 6}}}
	for i := range core.Index(10) {
		leader.Log.Entries = append(leader.Log.Entries, view.Entry{ID: core.LogID{Index: i + 1, Term: core.Term(1 + i/4)}})
	}
	values := func(n *view.Node, m *view.Message) string {
		var list []string
		for _, s := range reference.Sections() {
			for _, it := range s.Items {
				if v := reference.Value(it.ID, n, m); v != "" {
					list = append(list, fmt.Sprintf("%s=%s", it.ID, v))
				}
			}
		}
		return strings.Join(list, ", ")
	}
	require.Equal(t, "currentTerm=3, votedFor=S1, log=[… 1 1 2 2 2 2 3 3], role=leader, commitIndex=9, lastApplied=8, nextIndex=S2:6, matchIndex=S2:4", values(leader, nil))
	const down = "currentTerm=0, votedFor=none, log=[], role=down, "
	for want, m := range map[string]view.Message{
		"vote.term=4, candidateId=S2, lastLogIndex=7, lastLogTerm=3":                              {Type: "MsgVote", Term: 4, From: 2, Index: 7, LogTerm: 3},
		"voted.term=4, voteGranted=false":                                                         {Type: "MsgVoteResp", Term: 4, Reject: true},
		"append.term=4, leaderId=S2, prevLogIndex=7, prevLogTerm=3, entries=#8–9, leaderCommit=6": {Type: "MsgApp", Term: 4, From: 2, Index: 7, LogTerm: 3, Entries: 2, Commit: 6},
		"append.term=4, leaderId=S2, entries=none, leaderCommit=6":                                {Type: "MsgHeartbeat", Term: 4, From: 2, Commit: 6},
		"appended.term=4, success=true":                                                           {Type: "MsgAppResp", Term: 4},
	} {
		require.Equal(t, down+want, values(&view.Node{Role: "down"}, &m))
	}
}
