package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWorkflowRunsTheTargetsOfCI(t *testing.T) {
	t.Parallel()
	targets := func(file, pattern string) (list []string) {
		text, err := os.ReadFile("../../../" + file)
		require.NoError(t, err)
		for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1) {
			list = append(list, strings.Fields(match[1])...)
		}
		require.NotEmpty(t, list, file)
		return list
	}
	ci := targets(".ci/run", `(?m)^run (.+)$`)
	workflow := targets(".github/workflows/checks.yml", `(?m)^ +- (?:run: make )?([a-z0-9 -]+)$`)
	require.ElementsMatch(t, ci, append(workflow, "test-setup")) // In the workflow, make runs that as a prerequisite.
}

// go test passes if -run matches nothing, so a renamed test would silently drop out of its target.
func TestTargetsNameOnlyTestsThatExist(t *testing.T) {
	t.Parallel()
	read := func(patterns ...string) string {
		var all strings.Builder
		for _, pattern := range patterns {
			files, err := filepath.Glob("../../../" + pattern)
			require.NoError(t, err)
			for _, file := range files {
				text, err := os.ReadFile(file)
				require.NoError(t, err)
				all.Write(text)
			}
		}
		return all.String()
	}
	tests := read("core/*_test.go", "core/*/*_test.go", "tools/*/*_test.go")
	names := regexp.MustCompile(`\bTest[A-Z]\w+`).FindAllString(read("Makefile", "tools/scripts/*"), -1)
	require.NotEmpty(t, names)
	for _, name := range names {
		isNoTest := name == "TestSlow" || name == "TestGoFiles" || name == "TestImports" // a prefix, and fields of go list
		require.True(t, isNoTest || strings.Contains(tests, "\nfunc "+name+"("), "there is no %s", name)
	}
}
