package script_test

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/internal/upstream"
	"glassraft/core/script"
	"glassraft/tools/suite"
)

// withoutSentences removes the explanations from an output and counts the events that they
// are about: heartbeats share one.
func withoutSentences(text string) (plain string, sentences int) {
	var b strings.Builder
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimLeft(line, " "), "# ") {
			together := 1
			if _, about, are := strings.Cut(line, "# Heartbeats and their responses: "); are {
				together, _ = strconv.Atoi(strings.Fields(about)[0])
			}
			sentences += together
		} else {
			b.WriteString(line)
		}
	}
	return b.String(), sentences
}

// Every event must be explained if it isn't silent or is a command by itself. The
// outputs must stay the same, both in our scripts and in etcd/raft's.
func TestExplainingChangesNoOutput(t *testing.T) {
	suite.FullOnly(t, "plays every script twice")
	t.Parallel()
	files, err := filepath.Glob("../testdata/play/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, files)
	files = append(files, upstream.Scripts(t)...)
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			text, err := os.ReadFile(file)
			require.NoError(t, err)
			parsed, err := script.Parse(string(text))
			require.NoError(t, err)
			plain, err := script.NewRunner(parsed)
			require.NoError(t, err)
			explained, err := script.NewRunner(parsed)
			require.NoError(t, err)
			explained.Explain()
			last, events, single := 0, 0, false
			explained.Watch(func(n int) error {
				if h := explained.History(); n > last && (single || !h.Silent(h.At())) {
					events++
				}
				last = n
				return nil
			})
			for {
				want, more := plain.Step()
				events, single = 0, false
				if next := explained.Next(); next != nil {
					switch next.Action.(type) {
					case script.Do, script.TickTimeout:
						single = true
					}
				}
				got, same := explained.Step()
				require.Equal(t, more, same)
				if !more {
					break
				}
				require.Equal(t, want.Output, got.Output)
				require.Equal(t, want.Differs, got.Differs)
				require.Empty(t, want.Explained)
				output, sentences := withoutSentences(got.Explained)
				require.Equal(t, want.Output, output)
				require.Equal(t, events, sentences, "%d: %s", got.Command.Line, got.Explained)
			}
		})
	}
}

// If a command only lets time pass, that is explained, but the many waits within a run
// are not.
func TestCommandsThatOnlyLetTimePassAreExplained(t *testing.T) {
	t.Parallel()
	parsed, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ntick 3 count=2\nwait until-us=5000\nrun for 5ms\n")
	require.NoError(t, err)
	r, err := script.NewRunner(parsed)
	require.NoError(t, err)
	r.Explain()
	text := r.Run().Text
	require.Contains(t, text, "\n# 2 ticks pass on S3’s clock. Nothing else happens.\n")
	waited, ran, found := strings.Cut(text, "\nrun for 5ms\n")
	require.True(t, found)
	require.Contains(t, waited, "\n# 3 ms pass. Nothing else happens")
	_, sentences := withoutSentences(ran)
	require.Zero(t, sentences, ran)
}

// When again repeats events with a driver that keeps its contract, their explanations
// must differ.
func TestEventsThatAreDoneAgainAreExplained(t *testing.T) {
	t.Parallel()
	parsed, err := script.Parse("glassraft 1\nconfig break=vote-not-persisted\nadd-nodes 1 voters=(1)\ncampaign 1\nprocess-ready 1\nagain\n")
	require.NoError(t, err)
	r, err := script.NewRunner(parsed)
	require.NoError(t, err)
	r.Explain()
	text := r.Run().Text
	_, again, found := strings.Cut(text, "\nagain\n----\n")
	require.True(t, found)
	_, sentences := withoutSentences(again)
	require.Equal(t, 4, sentences, again)
	require.Contains(t, text, "has a deliberate bug")
	require.NotContains(t, again, "has a deliberate bug")
	require.Contains(t, again, "# S1 writes term 1 and its vote for itself to disk.")
}

// Heartbeats are most of a run, and all alike.
func TestHeartbeatsAreToldTogether(t *testing.T) {
	t.Parallel()
	parsed, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nrun for 400ms\npropose 1 set x 5\nrun for 40ms\n")
	require.NoError(t, err)
	r, err := script.NewRunner(parsed)
	require.NoError(t, err)
	r.Explain()
	_, ran, _ := strings.Cut(r.Run().Text, "\nrun for 400ms\n")
	quiet, busy, found := strings.Cut(ran, "\npropose 1 ")
	require.True(t, found)
	require.Equal(t, 1, strings.Count(quiet, "# "), quiet)
	require.Contains(t, quiet, "# Heartbeats and their responses: ")
	require.Contains(t, busy, "S2 appends entry 2 (x=5)")
	require.Contains(t, busy, "replies to the request “set x 5”: ok")
}

func TestUnusualHeartbeatsAreExplainedOnce(t *testing.T) {
	t.Parallel()
	parsed, err := script.Parse("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\ncut 2 1\ncut 3 1\nread 1 x\nrun for 1s\n")
	require.NoError(t, err)
	r, err := script.NewRunner(parsed)
	require.NoError(t, err)
	r.Explain()
	_, ran, _ := strings.Cut(r.Run().Text, "\nrun for 1s\n")
	require.Equal(t, 2, strings.Count(ran, "is lost"), ran)
	require.Less(t, strings.Count(ran, "# "), 15, ran)
}
