package situation_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
)

// witness checks claims on a copy of the cluster, which it may change.
type witness struct {
	*require.Assertions
	*core.Cluster
}

func number(text string) int {
	n, _ := strconv.Atoi(strings.TrimPrefix(text, "S"))
	return n
}

func (w witness) node(name string) *core.Node { return w.Nodes()[number(name)-1] }

func (w witness) linked(a, b *core.Node) bool {
	_, out, _ := w.Link(core.LinkID{From: a.ID(), To: b.ID()})
	_, back, _ := w.Link(core.LinkID{From: b.ID(), To: a.ID()})
	return a.Up() && b.Up() && !out && !back
}

func (w witness) requireReach(n *core.Node, count, total string) {
	voters := slices.Compact(slices.Sorted(slices.Values(slices.Concat(n.Membership().Voters, n.Membership().Outgoing))))
	w.Len(voters, number(total))
	w.Len(slices.DeleteFunc(voters, func(id core.NodeID) bool { return !w.linked(n, w.Nodes()[id-1]) }), number(count))
}

// commits reports whether a node applies a new write that it is sent.
func (w witness) commits(n *core.Node) bool {
	_, _ = w.Do(core.Propose{Node: n.ID(), Request: "set probe " + n.ID().String()})
	for end := w.Now() + 400*core.Millisecond; w.Now() < end; {
		e, ok := schedule.Options{}.Next(w.Cluster)
		if !ok {
			break
		}
		_, err := w.Do(e)
		w.NoError(err)
	}
	value, _ := n.Get("probe")
	return value == n.ID().String()
}

func last(n *core.Node) core.LogID { _, id := n.Disk().LogState(); return id }

// indexOf returns where a node's disk has a write to x, or 0.
func indexOf(n *core.Node, value string) core.Index {
	first, _ := n.Disk().FirstIndex()
	entries, _ := n.Disk().Entries(first, uint64(last(n).Index)+1, 1<<30)
	for _, e := range slices.Backward(entries) {
		if strings.HasSuffix(string(e.GetData()), "set x "+value) {
			return core.Index(e.GetIndex())
		}
	}
	return 0
}

func (w witness) requireOutcome(value string, outcomes ...core.Outcome) {
	w.True(slices.ContainsFunc(w.Nodes(), func(n *core.Node) bool {
		h := n.Asked()
		return h != nil && h.Request == "set x "+value && slices.Contains(outcomes, h.Result().Outcome)
	}))
}

var nodeName = regexp.MustCompile(`S\d`)

// claims has a check for the words of each situation. s holds the submatches.
var claims = map[string]func(w witness, s []string){
	`^(S\d) is frozen`:    func(w witness, s []string) { w.True(w.node(s[1]).Paused()) },
	`^(S\d)’s disk hangs`: func(w witness, s []string) { w.True(w.node(s[1]).DiskHangs()) },
	`^(\d+) mess.* held`: func(w witness, s []string) {
		w.Len(slices.DeleteFunc(slices.Clone(w.InFlight()), func(m *core.Message) bool { return !m.Held }), number(s[1]))
	},
	`^Nothing can be committed.* with (?:(\d) of (\d))?.*`: func(w witness, s []string) {
		for _, name := range nodeName.FindAllString(s[0], -1) {
			w.False(w.node(name).Up())
		}
		for _, n := range w.Nodes() {
			if voters := len(n.Membership().Voters); s[1] != "" && n.Up() {
				w.Equal([]int{voters/2 + 1, voters}, []int{number(s[1]), number(s[2])})
			}
			w.False(w.commits(n))
		}
	},
	`^Two leaders, and x=(\d+) is stuck. (S\d) reaches only (\d) of (\d).* (S\d) can\.`: func(w witness, s []string) {
		old, leader := w.node(s[2]), w.node(s[5])
		w.True(old.IsLeader() && leader.IsLeader())
		w.True(slices.ContainsFunc(slices.Collect(old.Waiting()), func(h *core.Handle) bool { return h.Request == "set x "+s[1] }))
		w.requireReach(old, s[3], s[4])
		w.False(w.commits(old))
		w.True(w.commits(leader))
	},
	`^(S\d) and (S\d) both think.* term (\d+)`: func(w witness, s []string) {
		w.True(w.node(s[1]).IsLeader() && w.node(s[2]).IsLeader())
		w.EqualValues(number(s[3]), w.node(s[1]).State().Term)
		w.Less(int(w.node(s[2]).State().Term), number(s[3]))
	},
	`^x=(\d+) was overwritten`: func(w witness, s []string) {
		w.requireOutcome(s[1], core.Refused)
		for _, n := range w.Nodes() {
			w.Zero(indexOf(n, s[1]))
		}
	},
	`^x=(\d+) failed`:       func(w witness, s []string) { w.requireOutcome(s[1], core.Refused) },
	`^x=(\d+) got no reply`: func(w witness, s []string) { w.requireOutcome(s[1], core.InDoubt, core.Pending) },
	`^(S\d) needs entries that are gone. (S\d).* index (\d+)`: func(w witness, s []string) {
		first, _ := w.node(s[2]).Disk().FirstIndex()
		w.EqualValues(number(s[3])+1, first)
		w.Less(int(last(w.node(s[1])).Index), number(s[3]))
	},
	`^(S\d) has missed x=(\d+). (S\d)`: func(w witness, s []string) {
		index := indexOf(w.node(s[3]), s[2])
		w.Greater(index, last(w.node(s[1])).Index)
		w.LessOrEqual(index, w.node(s[3]).State().Commit)
	},
	`^(S\d) leads without (.*) It reaches (\d) of (\d)`: func(w witness, s []string) {
		leader := w.node(s[1])
		for _, name := range nodeName.FindAllString(s[2], -1) {
			w.False(w.linked(leader, w.node(name)))
		}
		w.requireReach(leader, s[3], s[4])
		w.True(leader.IsLeader() && w.commits(leader))
	},
	`^(S\d) leads(?:, and (?:all )?| )(alone|both|three|five|\d)`: func(w witness, s []string) {
		leader, count := w.node(s[1]), number(s[2])+map[string]int{"alone": 1, "both": 2, "three": 3, "five": 5}[s[2]]
		for id := range leader.Progress() {
			n := w.Nodes()[id-1]
			w.True(w.linked(leader, n) && !n.Frozen() && !n.DiskHangs())
			w.Equal([]any{last(leader), last(leader).Index, leader.State().Term}, []any{last(n), n.Applied(), n.State().Term})
			count--
		}
		w.Zero(count)
		w.False(slices.ContainsFunc(w.InFlight(), func(m *core.Message) bool { return m.Held }))
		w.True(leader.IsLeader() && w.commits(leader))
	},
	`^(S\d) was removed`: func(w witness, s []string) {
		n := w.node(s[1])
		w.True(n.IsLeader())
		w.NotContains(slices.Concat(n.Membership().Voters, n.Membership().Outgoing, n.Membership().Learners), n.ID())
	},
	`^(S\d) has lost entries.* (S\d) still`: func(w witness, s []string) {
		n := w.node(s[1])
		matches := map[core.NodeID]uint64{}
		for id, progress := range w.node(s[2]).Progress() {
			matches[id] = progress.Match
		}
		w.Less(uint64(last(n).Index), matches[n.ID()])
	},
	`^What next`: func(witness, []string) {},
}

// In troubles, L is the leader, N any node, M a message and V a new value.
var troubles = []string{
	"crash N", "crash L", "power-cut", "partition L", "partition N", "cut L N", "cut N L", "pause N", "disk N hang", "disk N 10%",
	"clock N 50%", "link L N loss=5%", "crash N; wipe-disk N", "propose L set x V; run for 1ms; hold M", "propose L set x V; crash L",
	"crash L; propose N set x V", "propose N set x V", "propose-conf-change L rN", "propose-conf-change L lN",
	"propose-conf-change L rN transition=explicit",
}

func makeTrouble(m *app.Model, random *rand.Rand, value int) {
	node := 1 + random.IntN(len(m.Session.Frame.Nodes))
	for line := range strings.SplitSeq(troubles[random.IntN(len(troubles))], "; ") {
		leader, message := node, ""
		if n, has := m.Session.Frame.Leader(); has {
			leader = int(n.ID)
		}
		if list := m.Session.Frame.Messages; len(list) > 0 {
			message = list[0].Name
		}
		values := strings.NewReplacer("L", fmt.Sprint(leader), "N", fmt.Sprint(node), "M", message, "V", fmt.Sprint(value))
		_ = m.Do(values.Replace(line)) // Not every trouble is possible.
	}
}

func TestEverySituationIsTrueAndItsMovesAreAccepted(t *testing.T) {
	reached := map[string]int{}
	configs := []string{"", "async-storage-writes=true", "prevote=true", "checkquorum=true", "without="}
	for seed := range suite.Size(10, 100) {
		random := rand.New(rand.NewPCG(uint64(seed), 1))
		config := configs[seed%len(configs)]
		if rules := core.AllRules(); config == "without=" {
			config += rules[random.IntN(len(rules))].String()
		}
		m := pagetest.Scripted(t, fmt.Sprintf("config seed=%d %s\n%v\n", seed, config, session.Voters(3+seed%2*2)))
		for round := range 10 {
			for i := 0; i < 40 && m.Session.Situation() == nil; i++ {
				pagetest.Click(t, m, action.Next, "")
				if m.Notices.Output != "" { // A lossy link or a violation.
					break
				}
			}
			if m.Session.Situation() == nil {
				break
			}
			t.Run(fmt.Sprintf("seed %d, round %d", seed, round), func(t *testing.T) { reached[checkSituation(t, m)]++ })
			if random.IntN(2) == 0 {
				makeTrouble(m, random, 100*(round+1))
			} else {
				pagetest.Click(t, m, action.Suggestion, "0")
			}
		}
	}
	for pattern := range suite.Size(nil, claims) { // The rare rows need many seeds.
		require.Contains(t, reached, pattern)
	}
}

// checkSituation returns the key of the claim that it has checked.
func checkSituation(t *testing.T, m *app.Model) string {
	fork := func() witness {
		c, err := m.Session.History().Cluster().Clone()
		require.NoError(t, err)
		return witness{require.New(t), c}
	}
	now := m.Session.Situation()
	words := now.Headline + ". " + now.Sentence
	t.Log(words)
	require.Contains(t, []int{1, 2}, len(now.Moves))
	for _, move := range now.Moves {
		w := fork()
		w.NotEmpty(move.Events)
		for _, e := range move.Events {
			_, err := w.Do(e)
			w.NoError(err)
		}
	}
	for pattern, check := range claims {
		if s := regexp.MustCompile(pattern).FindStringSubmatch(words); s != nil {
			check(fork(), s)
			return pattern
		}
	}
	t.Fatal("nothing checks these words")
	return ""
}
