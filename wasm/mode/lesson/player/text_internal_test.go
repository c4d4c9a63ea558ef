package player

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADiffKeepsAsManyLinesAsPossible(t *testing.T) {
	t.Parallel()
	for _, row := range []struct{ was, is, want string }{
		{"abc", "abc", " a b c"},
		{"", "ab", "+a+b"},
		{"ab", "", "-a-b"},
		{"axbc", "aybc", " a-x+y b c"},
		{"xabcy", "pbcaq", "-x-a+p b c-y+a+q"},
		{"xbcay", "pabcq", "-x+p+a b c-a-y+q"},
		{"ab", "aab", " a+a b"},
	} {
		var got strings.Builder
		for _, line := range diffLines(strings.Split(row.was, ""), strings.Split(row.is, "")) {
			got.WriteString(string(line.Mark) + line.Text)
		}
		require.Equal(t, row.want, got.String(), "%s to %s", row.was, row.is)
	}
}

func TestAHugeDiffKeepsOnlyTheCommonEnds(t *testing.T) {
	t.Parallel()
	middle := strings.Repeat("m", 2000)
	var marks []byte
	for _, line := range diffLines(strings.Split("ax"+middle+"xz", ""), strings.Split("ay"+middle+"yz", "")) {
		marks = append(marks, line.Mark)
	}
	require.Equal(t, " "+strings.Repeat("-", 2002)+strings.Repeat("+", 2002)+" ", string(marks))
}
