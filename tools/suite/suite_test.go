package suite_test

import (
	"flag"
	"os"
	"os/exec"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
)

func TestTheVariableChoosesTheSuite(t *testing.T) {
	pattern := flag.Lookup("test.run").Value
	defer func(given string) { require.NoError(t, pattern.Set(given)) }(pattern.String())
	require.NoError(t, pattern.Set("")) // If -run named this test, nothing would be skipped.
	rows := []int{1, 2, 3}
	for value, want := range map[string][]int{"": {1, 3}, "full": rows, "long": rows} {
		t.Setenv("GLASSRAFT_TESTS", value)
		require.Equal(t, want, suite.Sample(rows, 2))
		ran := false
		t.Run("costly", func(t *testing.T) {
			suite.FullOnly(t, "it is an example")
			ran = true
		})
		require.Equal(t, value != "", ran)
		ran = false
		t.Run("very costly", func(t *testing.T) {
			suite.LongOnly(t, "it is an example")
			ran = true
		})
		require.Equal(t, value == "long", ran)
		require.Equal(t, value, suite.Sizes("", "full", "long"))
	}
	t.Setenv("GLASSRAFT_TESTS", "ful")
	require.Panics(t, func() { suite.IsFull() })
}

func TestChecksAreSeeded(t *testing.T) {
	var draws [2][]uint64
	for i := range draws {
		suite.Check(t, func(t *rapid.T) { draws[i] = append(draws[i], rapid.Uint64().Draw(t, "number")) })
	}
	require.Equal(t, os.Getenv("RAPID_SEED") != "0", slices.Equal(draws[0], draws[1]))
}

// If CheckCostly never called its property, the tests that use it would pass whatever the code does.
func TestCheckCostlyCallsItsProperty(t *testing.T) {
	all, some := 0, 0
	suite.Check(t, func(*rapid.T) { all++ })
	suite.CheckCostly(t, func(*rapid.T) { some++ })
	t.Logf("%d of %d", some, all)
	require.Positive(t, some)
	require.Equal(t, suite.IsLong(), some == all)
}

// The test runs itself again with -short, because the number of checks is set only once in a process.
func TestShortKeepsTheNumberOfChecks(t *testing.T) {
	if !testing.Short() {
		output, err := exec.Command(os.Args[0], "-test.short", "-test.run=^"+t.Name()+"$").CombinedOutput()
		require.NoError(t, err, "%s", output)
		return
	}
	if os.Getenv("RAPID_CHECKS") != "" {
		t.Skip("RAPID_CHECKS overrides the number")
	}
	checks := 0
	suite.Check(t, func(*rapid.T) { checks++ })
	require.Equal(t, suite.Size(16, 100), checks)
}
