package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestEscapedTextHasNoControlCharacters(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct{ text, want string }{
		"printable text, newlines and tabs": {"a é\t\ufffd\n", "a é\t\ufffd\n"},
		"ASCII controls":                    {"\x00\x1b[2J\r\x1f", `\x00\x1b[2J\x0d\x1f`},
		"other controls":                    {"\x7f\u009b", `\u007f\u009b`},
		"not UTF-8":                         {"a\xff\xc3", `a\xff\xc3`},
	} {
		require.Equal(t, row.want, script.Escaped(row.text), name)
	}
}

func TestResultQuotesControlCharactersOnlyInItsText(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nadd-nodes 1 voters=(1)\npropose 1 set x a\x1bb\n"
	f, err := script.Parse(text)
	require.NoError(t, err)
	result, err := script.Run(f)
	require.NoError(t, err)
	require.Contains(t, result.Text, `propose 1 "set x a\x1bb"`+"\n")
	require.Contains(t, result.Content, "propose 1 set x a\x1bb\n")
}
