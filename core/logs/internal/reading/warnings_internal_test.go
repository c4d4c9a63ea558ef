package reading

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestQuotedTextAndALongTailAreOneWord(t *testing.T) {
	t.Parallel()
	for text, want := range map[string][]string{
		" a\tb\nc  d ":                         {"a", "b", "c", "d"},
		`key:"a \" b" c\ d`:                    {`key:"a \" b"`, `c\`, "d"},
		`"open \`:                              {`"open \`},
		strings.Repeat("a ", wordsMax) + "b c": append(slices.Repeat([]string{"a"}, wordsMax), "b c"),
	} {
		var got []string
		for _, word := range splitWords(nil, []byte(text)) {
			got = append(got, string(word))
		}
		require.Equal(t, want, got)
	}
}

func TestTheMostImportantTemplateComesFirst(t *testing.T) {
	t.Parallel()
	counted := func(s severity, count, file, line int) *TemplateCount {
		return &TemplateCount{Template{Severity: s}, count, []Position{{file, line}}, line}
	}
	want := []*TemplateCount{
		counted(SeverityFatal, 1, 9, 9), counted(SeverityWarning, 3, 9, 9), counted(SeverityError, 2, 9, 9),
		counted(SeverityWarning, 2, 1, 7), counted(SeverityWarning, 2, 2, 5), counted(SeverityWarning, 2, 2, 6),
		counted(SeverityInfo, 50, 1, 1), counted(SeverityUnknown, 60, 1, 1), counted(SeverityTrace, 70, 1, 1),
	}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortStableFunc(got, (*TemplateCount).Compare)
	require.Equal(t, want, got)
}
