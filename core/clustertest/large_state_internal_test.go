package clustertest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"glassraft/fsm"
)

// wrappedKV hides an fsm.KV's type, so that it is checked like a user's machine.
type wrappedKV struct{ fsm.StateMachine }

func newWrappedKV() fsm.StateMachine { return wrappedKV{fsm.NewKV()} }

// wordSet is a set of words. The request "remove WORD" removes a word, and any other verb adds it.
type wordSet struct {
	wordSetBugs
	words   map[string]bool
	applied uint64
}

type wordSetBugs struct {
	omits  func(word string, words int) bool // reports whether a snapshot leaves out a word
	merges bool                              // Restore keeps the old words
}

func (s *wordSet) Apply(index uint64, request []byte) (fsm.Response, error) {
	s.applied = index
	if verb, word, _ := strings.Cut(string(request), " "); verb == "remove" {
		delete(s.words, word)
	} else {
		s.words[word] = true
	}
	return fsm.Response{Status: fsm.StatusOK}, nil
}

func (s *wordSet) Get(word string) (string, bool) { return word, s.words[word] }

func (s *wordSet) LastApplied() uint64 { return s.applied }

func (s *wordSet) sorted() []string { return slices.Sorted(maps.Keys(s.words)) }

func (s *wordSet) Snapshot() ([]byte, error) {
	kept := slices.DeleteFunc(s.sorted(), func(word string) bool { return s.omits != nil && s.omits(word, len(s.words)) })
	return fmt.Appendf(nil, "%d %s", s.applied, strings.Join(kept, " ")), nil
}

func (s *wordSet) Restore(snapshot []byte) error {
	if !s.merges {
		clear(s.words)
	}
	fields := strings.Fields(string(snapshot))
	for _, word := range fields[1:] {
		s.words[word] = true
	}
	_, err := fmt.Sscan(fields[0], &s.applied)
	return err
}

func wordSetWith(bugs wordSetBugs) Machine {
	return Machine{
		New:   func() fsm.StateMachine { return &wordSet{wordSetBugs: bugs, words: map[string]bool{}} },
		State: func(m fsm.StateMachine) string { return strings.Join(m.(*wordSet).sorted(), " ") },
	}
}

// addWords adds the words with the numbers from first to last.
func addWords(c *Cluster, first, last int) {
	for i := first; i <= last; i++ {
		c.Write(1, fmt.Sprint("add word", i))
	}
}

// largeSize is a number of words that makes a state of several kilobytes.
const largeSize = 300

// A bug that only one snapshot has, such as a lost lock, must be found however large the state is.
func TestEverySnapshotOfALargeStateIsChecked(t *testing.T) {
	t.Parallel()
	for size := largeSize; size < largeSize+3; size++ {
		omits := func(word string, words int) bool { return words == size && word == "word1" }
		requireFailure(t, "^propose.*don't preserve the state", func(t testing.TB) {
			m := wordSetWith(wordSetBugs{omits: omits})
			addWords(NewOf(t, 3, m), 1, size+30)
		})
	}
}

func TestARestoreThatMergesIsFoundInALargeState(t *testing.T) {
	t.Parallel()
	requireFailure(t, `^propose.*still holds what "remove word7" removed`, func(t testing.TB) {
		c := NewOf(t, 3, Machine{New: wordSetWith(wordSetBugs{merges: true}).New})
		addWords(c, 1, largeSize)
		c.Write(1, "remove word7")
	})
}

func TestTheStatesOfTheNodesAreCompared(t *testing.T) {
	t.Parallel()
	requireFailure(t, "S2 has the state", func(t testing.TB) {
		c := NewOf(t, 3, wordSetWith(wordSetBugs{}))
		addWords(c, 1, 2)
		c.Play("stabilize")
		delete(c.Node(2).Machine().(*wordSet).words, "word1")
		addWords(c, 3, 3)
		c.Play("stabilize")
	})
}

func TestACorrectLargeStatePassesUnderFaults(t *testing.T) {
	t.Parallel()
	for _, options := range []string{"", "durable-machine=true", "async-storage-writes=true"} {
		c := NewOf(t, 3, Machine{New: newWrappedKV}, options)
		for i := range largeSize {
			c.Write(1, fmt.Sprint("set k", i, " ", i))
		}
		c.Play("add-clients 3 operations=0 reads=0%")
		c.Play("hostility rough compact-after=20")
		c.Play("run for 3s")
	}
}
