package given

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
)

// These tests play every term forwards in every way. They share no code with the search.

// world is a small cluster. A log is a string with a byte for each term, and the logs are sorted.
type world struct {
	nodes int
	logs  [5]string
}

func (w world) question() Question {
	logs := make([]Log, w.nodes)
	for node := range logs {
		for _, term := range w.logs[node] {
			logs[node] = append(logs[node], core.Term(term))
		}
	}
	return questionOf(logs)
}

func lastOf(log string) int {
	if log == "" {
		return 0
	}
	return int(log[len(log)-1])
}

func (w world) elects(candidate string) bool {
	votes := 0
	for _, log := range w.logs[:w.nodes] {
		if 100*lastOf(log)+len(log) <= 100*lastOf(candidate)+len(candidate) {
			votes++
		}
	}
	return 2*votes > w.nodes
}

// spread lets each node from the given one on either keep its log, or take any prefix of the leader's. That includes the leader,
// which may lose entries that it has sent.
func (w world) spread(leaderLog string, node int, into map[world]bool) {
	if node == w.nodes {
		slices.Sort(w.logs[:w.nodes])
		into[w] = true
		return
	}
	w.spread(leaderLog, node+1, into)
	old := w.logs[node]
	for length := len(leaderLog); !strings.HasPrefix(old, leaderLog[:length]); length-- {
		w.logs[node] = leaderLog[:length]
		w.spread(leaderLog, node+1, into)
	}
}

// playTerm returns all that can become of the worlds in one term, with logs up to a length.
func playTerm(worlds map[world]bool, term, length int) map[world]bool {
	next := map[world]bool{}
	for w := range worlds {
		for _, log := range slices.Compact(slices.Clone(w.logs[:w.nodes])) {
			if w.elects(log) {
				w.spread(log+strings.Repeat(string(rune(term)), length-len(log)), 0, next)
			}
		}
	}
	return next
}

type bounds struct{ nodes, terms, length int }

func (b bounds) reachable() map[world]bool {
	worlds := map[world]bool{{nodes: b.nodes}: true}
	for term := 1; term <= b.terms; term++ {
		worlds = playTerm(worlds, term, b.length)
	}
	return worlds
}

// everyWorld returns all combinations of logs whose terms don't fall.
func (b bounds) everyWorld() []world {
	logs := []string{""}
	for i := 0; i < len(logs) && len(logs[i]) < b.length; i++ {
		for term := max(1, lastOf(logs[i])); term <= b.terms; term++ {
			logs = append(logs, logs[i]+string(rune(term)))
		}
	}
	worlds := []world{{nodes: b.nodes}}
	for node := range b.nodes {
		var longer []world
		for _, w := range worlds {
			for _, log := range logs {
				w.logs[node] = log
				if slices.IsSorted(w.logs[:node+1]) {
					longer = append(longer, w)
				}
			}
		}
		worlds = longer
	}
	return worlds
}

func TestVerdictsAgreeWithAnExhaustiveSearch(t *testing.T) {
	t.Parallel()
	quick := []bounds{{1, 3, 3}, {2, 4, 3}, {3, 4, 2}, {5, 3, 2}}
	for _, b := range suite.Size(quick, append(quick, bounds{3, 5, 3}, bounds{4, 4, 3}, bounds{5, 5, 2})) {
		t.Run(fmt.Sprint(b), func(t *testing.T) {
			t.Parallel()
			byLastTerm := b.reachable()
			wider := bounds{b.nodes, b.terms + 2, b.length}
			if b.nodes <= 3 { // Here we can also afford runs whose logs were longer for a while.
				wider = bounds{b.nodes, b.terms + 3, b.length + 1}
			}
			ever := wider.reachable()
			counts := map[Verdict]int{}
			for _, w := range b.everyWorld() {
				q := w.question()
				a, _ := q.decide()
				counts[a.Verdict]++
				require.Equal(t, ever[w], a.Verdict == Yes, "%v: %s", q.Logs, a.Sentence)
				if strings.Contains(a.Sentence, fmt.Sprintf("need a leader after term %d ", b.terms)) {
					require.False(t, byLastTerm[w], q.Logs)
				}
				if a.Verdict == Yes && counts[Yes]%50 == 1 {
					requireElectionsAgree(t, q, answerTo(t, q))
				}
			}
			t.Logf("%d yes, %d no, %d unknown", counts[Yes], counts[No], counts[Unknown])
			require.LessOrEqual(t, 100*counts[Unknown], counts[No])
		})
	}
}

// sharedByLeaders returns the entries that the winners of the next three elections all have.
func (w world) sharedByLeaders(b bounds) string {
	var leaders []string
	worlds := map[world]bool{w: true}
	for term := b.terms + 1; term <= b.terms+2; term++ {
		worlds = playTerm(worlds, term, b.length)
	}
	for later := range worlds {
		for _, log := range later.logs[:w.nodes] {
			if later.elects(log) {
				leaders = append(leaders, log)
			}
		}
	}
	shared, last := slices.Min(leaders), slices.Max(leaders)
	for !strings.HasPrefix(last, shared) {
		shared = shared[:len(shared)-1]
	}
	return shared
}

func TestSafeEntriesAgreeWithAnExhaustiveSearch(t *testing.T) {
	t.Parallel()
	quick := []bounds{{2, 3, 3}, {3, 4, 2}}
	for _, b := range suite.Size(quick, append(quick, bounds{3, 5, 3}, bounds{4, 4, 2}, bounds{5, 4, 2})) {
		for w := range b.reachable() {
			logs := w.question().Logs
			require.Len(t, findSafe(logs), len(w.sharedByLeaders(b)), logs)
		}
	}
	// In this larger world, the next winners share an entry that is not safe.
	w := world{5, [5]string{"", "\x01\x01\x05", "\x01\x01\x05", "\x01\x04", "\x03"}}
	require.Empty(t, w.sharedByLeaders(bounds{5, 5, 3}))
	require.Empty(t, findSafe(w.question().Logs))
}
