package narration_test

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration"
	"glassraft/wasm/narration/stop"
)

var rewrite = flag.Bool("rewrite", false, "rewrite the transcripts")

// lecture is a page that is driven by Next.
type lecture struct {
	*app.Model
	t    testing.TB
	text strings.Builder
}

func newLecture(t testing.TB, nodes int, change func(*core.Config)) *lecture {
	config, _ := app.DefaultCluster()
	config.Seed = 31 // The transcripts depend on its timeouts.
	change(&config)
	m, err := app.New(config, nodes)
	require.NoError(t, err)
	m.Appearance.ReducedMotion = true
	return &lecture{Model: m, t: t}
}

// next presses Next, and reports whether that has led to a stop.
func (l *lecture) next() bool {
	h, from := l.Session.History(), l.Session.History().At()
	require.NoError(l.t, l.Update(app.Act{ID: action.Next}))
	if now := l.Session.Situation(); now != nil && !now.IsQuiet { // Lost elections may follow it.
		require.NoError(l.t, l.Update(app.Act{ID: action.Next}))
	}
	return h.At() != from && l.Session.IsAtStop()
}

// act runs a command as a button would.
func (l *lecture) act(line string) error {
	command, err := script.ParseCommand(line)
	require.NoError(l.t, err)
	return l.Atomically(func() error { return l.Session.Execute(command) })
}

var counted = map[view.DecisionKind]string{
	view.DecideElection: "votes", view.DecidePreElection: "pre-votes", view.DecideCommit: "copies", view.DecideRead: "confirmations", view.DecideQuorum: "active voters",
}

// describe returns all that the page shows of its stop.
func (l *lecture) describe() string {
	s := l.Cards.Description()
	text := fmt.Sprintf("%5d ms  %s. %s\n", l.Session.Frame.Now/core.Millisecond, s.Headline, s.Sentence)
	var details []string
	if d := l.Cards.Shown(); d != nil {
		details = append(details, "card: "+narration.Title(d))
	}
	for _, d := range l.Cards.Counts() {
		details = append(details, fmt.Sprintf("band of %v’s %s: %v", d.Node, counted[d.Kind], narration.Counted(d)))
	}
	for _, c := range s.Marks.Causes {
		details = append(details, fmt.Sprintf("%v→%v %s", c.Message.From, c.Message.To, c.Message.Brief))
	}
	for _, other := range s.Others {
		details = append(details, "+ "+other)
	}
	if details != nil {
		text += "            " + strings.Join(details, " | ") + "\n"
	}
	return text
}

// play runs the steps of a demonstration. "go" presses Next until nothing more happens, and a number that many times. "!" starts
// the transcript. $L is the first leader, $F and $G are its followers, and $N is the newest leader.
func (l *lecture) play(steps string) {
	var first core.NodeID
	for step := range strings.SplitSeq(steps, "; ") {
		presses, err := strconv.Atoi(strings.Replace(step, "go", "40", 1))
		switch {
		case step == "!":
			l.text.Reset()
		case err == nil:
			for ; presses > 0 && l.next(); presses-- {
				l.text.WriteString(l.describe())
			}
		default:
			var newest core.NodeID
			if n, has := l.Session.Frame.Leader(); has {
				newest = n.ID
			}
			first = cmp.Or(first, newest)
			id := func(offset int) string { return strconv.Itoa((int(first)+offset-1)%len(l.Session.Frame.Nodes) + 1) }
			step = strings.NewReplacer("$L", id(0), "$F", id(1), "$G", id(2), "$N", strconv.Itoa(int(newest))).Replace(step)
			require.NoError(l.t, l.act(step), step)
			l.text.WriteString("> " + step + "\n" + l.describe())
		}
	}
}

const lagging = "go; crash $F; propose $L set x 1; propose $L set y 2; go; !; snapshot $L; compact $L 3; restart $F"

// etcd gives a configuration etcd's Raft settings.
func etcd(c *core.Config) {
	for _, setting := range core.ExpandSettings([]string{core.Etcd}) {
		name, value, _ := strings.Cut(setting, "=")
		if err := c.SetOption(name, value); err != nil {
			panic(err)
		}
	}
}

func TestDemonstrationsReadLikeLessons(t *testing.T) {
	usual := func(*core.Config) {}
	without := func(r core.Rule) func(*core.Config) {
		return func(c *core.Config) { c.Options.Without = core.RulesOf(r) }
	}
	const oldLog = "go; crash $F; propose $L set x 1; go; crash $L; restart $F; 1; !; campaign $F; "
	const oldLeader = "go; propose $L set x 1; go; partition $L,$F; go; propose $N set x 2; go; !; read $L x; go"
	var all strings.Builder
	for _, demo := range []struct {
		name, steps string
		change      func(*core.Config)
	}{
		{"an election and a write", "go; propose $L set x 5; go", usual},
		{"a write without threads", "go; !; propose $L set x 5; go", func(c *core.Config) { c.Options.AsyncStorageWrites = false }},
		{"a pre-vote", "5", func(c *core.Config) { c.Options.PreVote = true }},
		{"a pre-candidate behind a wall", "go; !; partition $F; 2; heal; go", func(c *core.Config) { c.Options.PreVote = true }},
		{"a pre-vote is ignored", "go; cut $L $F; !; 2", func(c *core.Config) { c.Options.PreVote, c.Options.CheckQuorum = true, true }},
		{"a split vote", "crash 1; cut 2 4; cut 5 3; !; campaign 2; campaign 5; 5", usual},
		{"a second vote", "cut 2 5; cut 5 2; !; campaign 2; campaign 5; 3", without(core.RuleOneVote)},
		{"no majority", "crash 1; crash 2; crash 3; 7", usual},
		{"the leader crashes and returns", "go; !; crash $L; go; propose $N set x 5; go; restart $L; go", usual},
		{"a leader in the minority", "go; !; partition $L,$F; propose $L set x 3; go; propose $N set x 4; go; heal; go", usual},
		{"an old log loses", oldLog + "3", usual},
		{"an old log wins", oldLog + "4", without(core.RuleVoteLogCheck)},
		{"an entry of an earlier term", "go; partition $L; propose $L set x 1; run for 25ms; crash $L; restart $L; heal; !; campaign $L; go", func(c *core.Config) { c.Options.MaxSizePerMsg = 1 }},
		{"a snapshot", lagging + "; go", usual},
		{"membership", "go; !; add-nodes 1; propose-conf-change $L\nl6; go; propose-conf-change $L\nr$L; go; propose $L set x 1", usual},
		{"reads", "go; propose $L set x 5; go; !; read $L x; go; read $F x; go", usual},
		{"a read with a learner", "go; propose-conf-change $L\nl5; go; !; read $L x; go", usual},
		{"a read at the old leader", oldLeader, usual},
		{"a stale read", oldLeader, without(core.RuleReadMajority)},
		{"a retry through a follower", "go; propose $L @anna/1 append cart tea; go; !; propose $F @anna/1 append cart tea; go", usual},
		{"a burst", "go; propose $L set x 1; propose $L set x 2; !; propose $L set x 3; go", usual},
		{"a write at the commit of another", "go; propose $L set x 1; 2; !; propose $L set x 2; 1", usual},
		{"a leader without a majority", "partition 1,2; 6", without(core.RuleMajorityVote)},
		{"a wall after the copies", "go; propose $L set x 1; 1; !; partition $L,$F; 1", usual},
		{"a wiped disk", "go; crash $F; !; wipe-disk $F; restart $F; 2", usual},
		{"a vote and two refusals", "crash 4; partition 1,2; campaign 5; 2; heal; !; campaign 1; 2", usual},
		{"a pre-candidate that can’t hear its leader", "go; cut $L $F; 2; !; 2", func(c *core.Config) { c.Options.PreVote, c.Options.CheckQuorum = true, true }},
		{"a slow network", "12", func(c *core.Config) {
			c.Link.LatencyMin, c.Link.LatencyMax = 200*core.Millisecond, 300*core.Millisecond
		}},
		{"a hand-over", "go; !; transfer-leadership from=$L to=$F; 4", usual},
		{"etcd's Raft settings", "go; propose $L set x 5; go; disk $F 1%; propose $L set x 6; go; crash $L; go", etcd},
	} {
		l := newLecture(t, 5, demo.change)
		l.play(demo.steps)
		all.WriteString("== " + demo.name + "\n" + l.text.String() + "\n")
	}
	const golden = "testdata/demonstrations.txt"
	if *rewrite {
		require.NoError(t, os.WriteFile(golden, []byte(all.String()), 0o644))
	}
	want, err := os.ReadFile(golden)
	require.NoError(t, err)
	require.Equal(t, string(want), all.String())
}

// pressUntil presses Next until a condition holds, and returns the kinds of the stops.
func (l *lecture) pressUntil(holds func(*view.Frame) bool) (kinds []stop.Kind) {
	for !holds(l.Session.Frame) {
		require.True(l.t, l.next())
		kinds = append(kinds, l.Cards.Description().Stop.MainChange.Kind)
	}
	return kinds
}

func allHaveApplied(f *view.Frame) bool {
	leader, has := f.Leader()
	return has && !slices.ContainsFunc(f.Nodes, func(n view.Node) bool { return n.Applied < leader.Log.Last().Index })
}

func TestAnOverwrittenEntryIsShownAsLostAtItsStop(t *testing.T) {
	for seed := range uint64(suite.Size(6, 30)) {
		l := newLecture(t, 5+int(seed%5), func(c *core.Config) { c.Seed = seed })
		l.play("go; partition $L,$F; propose $L set x 1; propose $L set x 2; go; propose $N set x 3; go; heal")
		overwritten := 0
		for l.next() {
			for _, c := range l.Cards.Description().Stop.Changes() {
				if c.Kind == stop.Overwrites {
					overwritten++
					assert.NotEmpty(t, l.Table.RecentLoss(c.Node).Entries, "seed %d, %v: %s", seed, c.Node, l.describe())
				}
			}
		}
		require.Equal(t, 2, overwritten, "seed %d", seed)
	}
}

func TestPressesOfNext(t *testing.T) {
	for _, nodes := range []int{3, 5, 7} {
		presses := map[string][]int{}
		for seed := range uint64(suite.Size(5, 50)) {
			withSeed := func(c *core.Config) { c.Seed = seed + 1 }
			l := newLecture(t, nodes, withSeed)
			presses["election"] = append(presses["election"], len(l.pressUntil(pagetest.HasLeader)))
			l.play("go; propose $L set x 5")
			write := l.pressUntil(allHaveApplied)
			require.Subset(t, write, []stop.Kind{stop.Stores, stop.Commits, stop.Answers, stop.Applies}, "%d nodes, seed %d", nodes, seed+1)
			presses["write"] = append(presses["write"], len(write))

			l = newLecture(t, nodes, withSeed)
			l.play(lagging)
			catchUp := l.pressUntil(allHaveApplied)
			require.Subset(t, catchUp, []stop.Kind{stop.SendsSnapshot, stop.Installs})
			presses["snapshot"] = append(presses["snapshot"], len(catchUp))
		}
		for demo, limit := range map[string]int{"election": 4, "write": 6, "snapshot": 5} {
			list := slices.Sorted(slices.Values(presses[demo]))
			t.Logf("%d nodes, %s: median %d, at most %d", nodes, demo, list[len(list)/2], list[len(list)-1])
			require.LessOrEqual(t, list[len(list)/2], limit, "%d nodes, %s", nodes, demo)
		}
	}
}
