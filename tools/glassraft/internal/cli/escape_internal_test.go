package cli

import (
	"encoding/json"
	"io"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func requireHarmless(t *testing.T, text string) {
	t.Helper()
	require.True(t, utf8.ValidString(text))
	require.False(t, strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }), "%q", text)
}

func FuzzEscaper(f *testing.F) {
	f.Add("plain \\ “text”\n\t", uint(9))
	f.Add("\x1b]0;title\a\r\x7f\u009b\x9b\xe2\x80", uint(13))
	f.Fuzz(func(t *testing.T, text string, cut uint) {
		whole := script.Escaped(text)
		requireHarmless(t, whole)
		require.Equal(t, whole, script.Escaped(whole), "harmless text stays as it is")

		var b strings.Builder
		e, at := &escapingWriter{dst: &b}, cut%uint(len(text)+1)
		for _, part := range []string{text[:at], text[at:], "\n"} {
			_, err := io.WriteString(e, part)
			require.NoError(t, err)
		}
		require.Equal(t, whole+"\n", b.String(), "a write may end inside a character")

		encoded, err := json.Marshal(text)
		require.NoError(t, err)
		require.JSONEq(t, string(encoded), script.Escaped(string(encoded)))
	})
}
