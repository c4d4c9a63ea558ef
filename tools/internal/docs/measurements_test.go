package docs_test

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// sectionOf returns the text below a heading of the second level.
func sectionOf(t *testing.T, page, heading string) string {
	t.Helper()
	_, text, found := strings.Cut(pages(t)["../../../"+page], "\n## "+heading+"\n")
	require.True(t, found, "%s has no heading %q", page, heading)
	text, _, _ = strings.Cut(text, "\n## ")
	return text
}

// A reader takes a score in the README for a blind test, so the search must not have been tuned on its bugs.
func TestTheReadmeQuotesScoresWithoutTuning(t *testing.T) {
	t.Parallel()
	scores := regexp.MustCompile(`\b(\d+|all) of \d+\b`).FindAllString(sectionOf(t, "README.md", "Measurements"), -1)
	require.NotEmpty(t, scores)
	sets := sectionOf(t, "docs/measurements.md", "Finding runs")
	for _, score := range scores {
		require.Regexp(t, `(?m)\| `+score+` \|.*\| no \|$`, sets)
	}
}

func TestEachSetOfSeededBugsSaysWhetherTheSearchWasTunedOnIt(t *testing.T) {
	t.Parallel()
	sets, err := filepath.Glob("../../bench/bugs/sets/*.txt")
	require.NoError(t, err)
	require.NotEmpty(t, sets)
	text := sectionOf(t, "docs/measurements.md", "Finding runs")
	require.Contains(t, text, "| Used for tuning |\n")
	for _, set := range sets {
		name := strings.TrimSuffix(filepath.Base(set), ".txt")
		require.Regexp(t, "(?m)^\\| `"+name+"` \\|( [^|]+ \\|){4}$", text)
	}
}
