package bench_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/tools/bench"
	"glassraft/tools/suite"
)

// The measurement reads what the command saves, so this test fails if they no longer fit.
func TestFindCountsTheEventsOfTheRealCommand(t *testing.T) {
	suite.FullOnly(t, "builds the command")
	t.Parallel()
	program := filepath.Join(t.TempDir(), "glassraft")
	said, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, "glassraft/tools/glassraft").CombinedOutput()
	require.NoError(t, err, string(said))

	turns, err := bench.FindBenchmark{Program: program, Runs: 5, Repetitions: 1}.Measure(t.Context())
	require.NoError(t, err)
	require.Len(t, turns, 1)
	want, err := find.Search{World: find.Usual(), Runs: 5}.Run(t.Context(), find.Result{})
	require.NoError(t, err)
	require.Equal(t, want.Events, turns[0].Events)

	_, err = bench.FindBenchmark{Program: program, Runs: -1, Repetitions: 1}.Measure(t.Context())
	require.ErrorContains(t, err, "glassraft find: ", "the error must repeat what the command said")
}

func TestPrintFindShowsTheMedianAndTheMiddleHalf(t *testing.T) {
	t.Parallel()
	var turns []bench.FindSample
	for _, speedUp := range []float64{1.9, 1.1, 2.6, 1.8, 2} {
		turns = append(turns, bench.FindSample{Events: 1000, OneCoreSeconds: 2, TwoCoresSeconds: 2 / speedUp, TwoProgramsSeconds: 1})
	}
	var out strings.Builder
	bench.PrintFind(&out, turns)
	require.Contains(t, out.String(), "find 'not safe' does 500 events a second")
	require.Contains(t, out.String(), "on two cores    1.90  1.80 to 2.00  at least 1.8")
	require.Contains(t, out.String(), "share nothing    2.00  2.00 to 2.00")
}
