package docs_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// The table under "Follow one click" names a file and its functions in each numbered row.
func TestTheWayOfAClickNamesFunctionsThatExist(t *testing.T) {
	t.Parallel()
	guide, err := os.ReadFile("../../../docs/contributing.md")
	require.NoError(t, err)
	rows := regexp.MustCompile("(?m)^\\| \\d+ \\| `([^`]+)` \\| ([^|]+) \\|").FindAllStringSubmatch(string(guide), -1)
	require.NotEmpty(t, rows)
	for _, row := range rows {
		source, err := os.ReadFile(filepath.Join("../../..", row[1]))
		require.NoError(t, err)
		for _, name := range regexp.MustCompile("`(\\w+)`").FindAllStringSubmatch(row[2], -1) {
			declared := regexp.MustCompile(`(?m)^(func (\(.*?\) )?|export const |\tcase )` + name[1] + `\b`)
			require.True(t, declared.Match(source), "%s has no %s", row[1], name[1])
		}
	}
}
