package docs_test

import (
	"os"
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
	ci := targets(".ci/run", `(?m)^make (?:-\S+ )*(.+)$`)
	workflow := targets(".github/workflows/checks.yml", `(?m)^ +- (?:run: make )?([a-z0-9 -]+)$`)
	require.ElementsMatch(t, ci, workflow)
}
