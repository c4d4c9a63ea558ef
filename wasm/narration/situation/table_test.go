package situation_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/recovery"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/narration/situation"
)

var firstSeed = flag.Int("seed", 0, "the seed of the first random run")

// In troubles, L is the leader, N and O any nodes, M a message and V a new value.
var troubles = []string{
	"crash N", "crash L", "crash N; crash O", "power-cut", "partition L", "partition N", "partition N,O", "cut L N", "cut N L", "cut N L; cut O L",
	"pause N", "pause N; pause O", "disk N hang", "disk N hang; disk O hang", "disk N 10%", "clock N 50%",
	"link L N loss=5%", "link N L loss=100%", "link loss=100%", "link N O latency-max-us=40000 duplicate=20% reorder=20%",
	"crash N; wipe-disk N", "crash N; wipe-disk N; restart N", "propose L set x V; run for 1ms; hold M", "propose L set x V; run for 1ms; drop M",
	"propose L set x V; crash L", "crash L; propose N set x V", "propose N set x V", "propose L set x V", "read N x", "read L x",
	"partition L; propose L set x V", "crash N; propose L set x V; run for 99ms; snapshot L; compact L 2",
	"propose-conf-change L rN", "propose-conf-change L rL", "propose-conf-change L lN", "propose-conf-change L v6",
	"propose-conf-change L rN transition=explicit",
}

// trial is a random run on the page.
type trial struct {
	*app.Model
	t       *testing.T
	random  *rand.Rand
	value   int
	wiped   []core.NodeID // and not restarted since
	reached map[string]int
}

func (r *trial) makeTrouble() {
	count := len(r.Session.Frame.Nodes)
	node, other := 1+r.random.IntN(count), 1+r.random.IntN(count)
	r.value += 100
	for line := range strings.SplitSeq(troubles[r.random.IntN(len(troubles))], "; ") {
		leader, message := node, ""
		if n, has := r.Session.Frame.Leader(); has {
			leader = int(n.ID)
		}
		if list := r.Session.Frame.Messages; len(list) > 0 {
			message = list[0].Name
		}
		line = strings.NewReplacer("L", fmt.Sprint(leader), "N", fmt.Sprint(node), "O", fmt.Sprint(other), "M", message, "V", fmt.Sprint(r.value)).Replace(line)
		if r.Do(line) != nil { // Not every trouble is possible.
			continue
		}
		r.t.Log(line)
		switch e := r.Session.History().Event(r.Session.History().At()).(type) {
		case core.WipeDisk:
			r.wiped = append(r.wiped, e.Node)
		case core.Restart:
			r.wiped = slices.DeleteFunc(r.wiped, func(id core.NodeID) bool { return id == e.Node })
		}
	}
}

// slowDown adds a slow disk, a far node or both to every third run.
func (r *trial) slowDown(seed int) {
	if seed%3 != 1 {
		return
	}
	for _, format := range []string{"disk %d 1%%", "disk %d 3%%", "distance %d far"} {
		line := fmt.Sprintf(format, 1+r.random.IntN(len(r.Session.Frame.Nodes)))
		if r.random.IntN(2) == 0 && r.Do(line) == nil {
			r.t.Log(line)
		}
	}
}

// rest presses Next until the page tells a situation. It returns nil after a violation, or if the run stays busy.
func rest(t *testing.T, m *app.Model) *situation.Situation {
	m.Appearance.ReducedMotion = true
	for i := 0; i < 80 && m.Session.Situation() == nil && m.Session.Checks().Violations() == nil; i++ {
		pagetest.Click(t, m, action.Next, "")
	}
	return m.Session.Situation()
}

func describe(s *situation.Situation) string {
	text := s.Headline + ". " + s.Sentence
	for _, move := range s.Moves {
		text += " [" + move.Label + "]"
	}
	return text
}

func (r *trial) check(now *situation.Situation) {
	r.t.Log("    " + describe(now))
	w := witness{require.New(r.t), r.Session.History().Cluster(), r.checker().Requests(100), r.Session.History().Events()}
	w.Contains([]int{1, 2}, len(now.Moves))
	for _, move := range now.Moves {
		c, err := w.Clone()
		w.NoError(err)
		w.True(move.Events != nil || move.Action != "" || move.Wait > 0)
		for _, e := range move.Events {
			_, err := c.Do(e)
			w.NoError(err)
			restart, _ := e.(core.Restart)
			w.NotContains(r.wiped, restart.Node)
		}
	}
	w.requireBars(now.Writes)
	isChecked := false
	for label, cause := range undoes {
		if strings.HasPrefix(now.Moves[0].Label, label) {
			w.Regexp(cause, now.Sentence, "the first repair must undo a cause that is named")
		}
	}
	for pattern, check := range allClaims() {
		if s := regexp.MustCompile(pattern).FindStringSubmatch(now.Headline + ". " + now.Sentence); s != nil {
			check(w, s)
			r.reached[pattern]++
			isChecked = true
		}
	}
	w.True(isChecked, "nothing checks these words")
}

func (r *trial) checker() *check.Checker { return r.Session.History().Observer().(*check.Checker) }

// newestWrite returns the highest index of a write that a node has committed.
func (r *trial) newestWrite() (index core.Index) {
	for _, n := range r.Session.Frame.Nodes {
		for _, e := range n.Log.Entries {
			if e.ID.Index <= n.Commit && strings.HasPrefix(e.Text, "set ") {
				index = max(index, e.ID.Index)
			}
		}
	}
	return index
}

// follow takes the first suggestion until a write is committed, and reports whether the run can go on.
func (r *trial) follow() bool {
	now := rest(r.t, r.Model)
	if now == nil {
		return false
	}
	before, checker := r.newestWrite(), r.checker().Clone().(*check.Checker)
	start, err := r.Session.History().Cluster().Clone()
	require.NoError(r.t, err)
	var told []string
	for ; now != nil; now = rest(r.t, r.Model) {
		r.check(now)
		if r.newestWrite() > before || now.Moves[0].Action == action.Challenges {
			return true
		}
		require.NotContains(r.t, told, describe(now), "the suggestions go round in a circle")
		if len(told) == 10 || now.Moves[0].Action == action.NewCluster {
			break
		}
		told = append(told, describe(now))
		pagetest.Click(r.t, r.Model, action.Suggestion, "0")
	}
	if r.newestWrite() <= before {
		require.GreaterOrEqual(r.t, recovery.Check(start, checker).Outcome, recovery.NotPromised, "no write was committed")
	}
	return false
}

func TestSituationsAreTrueAndTheirFirstMovesLeadToAWrite(t *testing.T) {
	t.Parallel()
	reached := map[string]int{}
	configs := []string{"", "async-storage-writes=true", "prevote=true", "checkquorum=true", "without="}
	for i := range suite.Sizes(6, 100, 500) {
		seed := *firstSeed + i
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			r := &trial{t: t, random: rand.New(rand.NewPCG(uint64(seed), 1)), reached: reached}
			config := configs[seed%len(configs)]
			if rules := core.AllRules(); config == "without=" {
				config += rules[r.random.IntN(len(rules))].String()
			}
			start := fmt.Sprintf("config seed=%d %s\n%v\n", seed, config, session.Voters([]int{3, 5, 3, 4, 5, 2}[seed%6]))
			t.Log(start)
			r.Model = pagetest.Scripted(t, start+"campaign 1\nstabilize\n")
			for range 3 {
				r.slowDown(seed)
				for range 1 + r.random.IntN(4) {
					r.makeTrouble()
					require.NoError(t, r.Do(fmt.Sprintf("run for %dms log-level=none", []int{1, 15, 60, 500}[r.random.IntN(4)])))
				}
				if !r.follow() {
					break
				}
			}
		})
	}
	for pattern := range suite.Size(nil, claims) { // The rare claims need many seeds.
		require.Contains(t, reached, pattern)
	}
}
