package suite_test

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/suite"
)

func TestATestIsSkippedUnlessItIsNamed(t *testing.T) {
	suite.FullOnly(t, "compiles two test programs")
	t.Setenv("GLASSRAFT_TESTS", "")
	for _, pkg := range []string{"wholly", "partly"} {
		output, err := exec.Command("go", "test", "-v", "-vet=off", "./testdata/"+pkg).CombinedOutput()
		require.NoError(t, err, "%s", output)
		require.Contains(t, string(output), "--- SKIP: TestCostly")

		program := t.TempDir() + "/costly.test.exe"
		output, err = exec.Command("go", "test", "-c", "-vet=off", "-o", program, "./testdata/"+pkg).CombinedOutput()
		require.NoError(t, err, "%s", output)
		for args, want := range map[string]string{
			"-test.run=.":               "--- SKIP: TestCostly",
			"-test.run=^Test":           "--- SKIP: TestCostly",
			"-test.run=TestCostly":      "--- PASS: TestCostly",
			"-test.run=Other|Cost/part": "--- PASS: TestCostly",
			"-test.run=Other":           "no tests to run",
			"-test.list=.":              "TestCostly",
		} {
			output, err := exec.Command(program, strings.Fields("-test.v "+args)...).CombinedOutput()
			require.NoError(t, err, "%s", output)
			require.Contains(t, string(output), want, "%s %s", pkg, args)
			isPrepared := pkg == "wholly" && strings.Contains(want, "PASS")
			require.Equal(t, isPrepared, strings.Contains(string(output), "preparing"), "%s %s", pkg, args)
		}
	}
}
