package clustertest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/fsm"
	"glassraft/tools/suite"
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
	if verb, word, _ := strings.Cut(string(request), " "); strings.Trim(verb, "{}") == "remove" {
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

// omitsAt returns a bug that loses a word only while the set has exactly the given size.
func omitsAt(size int) wordSetBugs {
	return wordSetBugs{omits: func(word string, words int) bool { return words == size && word == "word1" }}
}

func omitsWord(omitted string) wordSetBugs {
	return wordSetBugs{omits: func(word string, _ int) bool { return word == omitted }}
}

// unsampledSize is a size of a wordSet that addWords passes without a check of its snapshot.
const unsampledSize = 400

func TestALargeStateIsSampled(t *testing.T) {
	t.Parallel()
	output, failed := suite.Rehearse(t, func(t testing.TB) {
		addWords(NewOf(t, 3, wordSetWith(omitsAt(unsampledSize))), 1, unsampledSize+20)
	})
	require.False(t, failed, "the other tests need a size that is skipped: %s", output)
	require.Contains(t, output, "its snapshots were checked after only some of the requests")
}

func TestSamplingFindsWhatASnapshotLoses(t *testing.T) {
	t.Parallel()
	const size, lost = unsampledSize, "don't preserve the state"
	for name, row := range map[string]struct {
		bugs    wordSetBugs
		noState bool
		then    func(*Cluster) // runs once the set has unsampledSize words
		want    string
	}{
		"in the first requests":    {bugs: omitsAt(255), want: "^propose.*" + lost},
		"from some size on":        {bugs: omitsWord("word300"), want: "^propose.*" + lost},
		"only at the end":          {bugs: omitsAt(size), want: "^at the end of the run.*" + lost},
		"shortly before the end":   {bugs: omitsAt(size), then: func(c *Cluster) { addWords(c, size+1, size+9) }, want: lost},
		"before again":             {bugs: omitsAt(size), then: func(c *Cluster) { c.Play("again") }, want: "^at the end of the run.*" + lost},
		"when a node snapshots":    {bugs: omitsAt(size), then: func(c *Cluster) { c.Play("snapshot 1") }, want: "^snapshot 1.*" + lost},
		"that only a read reveals": {bugs: omitsAt(size), noState: true, then: func(c *Cluster) { c.Read(1, "word1") }, want: "^read 1.*" + lost},
		"between rare requests": {bugs: omitsWord("door"), want: "^propose 1 lock.*" + lost, then: func(c *Cluster) {
			c.Write(1, "lock door")
			c.Write(1, "remove door")
		}},
		"if Restore keeps old words": {
			bugs: wordSetBugs{merges: true}, noState: true, want: `^propose.*still holds what "remove word7" removed`,
			then: func(c *Cluster) { c.Write(1, "remove word7") },
		},
		"in a lagging node's snapshot": {bugs: omitsAt(size), want: "^restart 2.*" + lost, then: func(c *Cluster) {
			c.Play("stabilize")
			c.Partition(2)
			addWords(c, size+1, size+20)
			c.Play("snapshot 2")
			c.Crash(2)
			c.Restart(2)
		}},
		"before the checks end": {bugs: omitsAt(size), want: lost, then: func(c *Cluster) {
			c.Play("stabilize")
			c.Crash(2)
			c.Do(core.ForceNewCluster{Node: 2})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := wordSetWith(row.bugs)
			if row.noState {
				m.State = nil
			}
			requireFailure(t, row.want, func(t testing.TB) {
				c := NewOf(t, 3, m)
				addWords(c, 1, size)
				if row.then != nil {
					row.then(c)
				}
			})
		})
	}
}

// Requests that don't begin with their verb, such as JSON, are all of one kind. So a rare removal is not a sample.
func TestSamplingFindsARestoreThatMerges(t *testing.T) {
	t.Parallel()
	for _, hasState := range []bool{true, false} {
		for _, later := range []int{20, 100} {
			m, want := wordSetWith(wordSetBugs{merges: true}), "Restore doesn't replace the old state"
			if !hasState {
				m.State, want = nil, "snapshots of the same index differ"
			}
			requireFailure(t, want, func(t testing.TB) {
				c := NewOf(t, 3, m)
				for i := range 2*unsampledSize + later {
					c.Write(1, fmt.Sprint("{add} word", i))
					if i == 2*unsampledSize {
						c.Write(1, "{remove} word7")
					}
				}
			})
		}
	}
}

func TestAViolationAtTheEndCanBeExpected(t *testing.T) {
	t.Parallel()
	c := NewOf(t, 3, wordSetWith(omitsAt(unsampledSize)))
	c.ExpectViolation(check.SnapshotRestore)
	addWords(c, 1, unsampledSize)
}

func TestTheFinalStatesOfTheNodesAreCompared(t *testing.T) {
	t.Parallel()
	requireFailure(t, "^at the end of the run.*S2 has the state", func(t testing.TB) {
		c := NewOf(t, 3, wordSetWith(wordSetBugs{}))
		addWords(c, 1, unsampledSize-1)
		c.Play("stabilize")
		delete(c.Node(2).Machine().(*wordSet).words, "word1")
		addWords(c, unsampledSize, unsampledSize)
		c.Play("stabilize")
	})
}

func TestACorrectLargeStatePassesUnderFaults(t *testing.T) {
	t.Parallel()
	for _, options := range []string{"", "durable-machine=true", "async-storage-writes=true"} {
		c := NewOf(t, 3, Machine{New: newWrappedKV}, options)
		for i := range unsampledSize {
			c.Write(1, fmt.Sprint("set k", i, " ", i))
		}
		c.Play("add-clients 3 operations=0 reads=0%")
		c.Play("hostility rough compact-after=20")
		c.Play("run for 3s")
	}
}
