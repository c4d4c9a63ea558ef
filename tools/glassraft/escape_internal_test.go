package main

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
)

// written writes a script to a temporary file and returns its name.
func written(t *testing.T, text string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "script.txt")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	return file
}

func requireHarmless(t *testing.T, text string) {
	t.Helper()
	require.True(t, utf8.ValidString(text))
	require.False(t, strings.ContainsFunc(text, func(r rune) bool { return unicode.IsControl(r) && r != '\n' && r != '\t' }), "%q", text)
}

func TestEscapeCodesNeverReachTheTerminal(t *testing.T) {
	t.Parallel()
	const code = "\x1b[32m\u009b\a"
	const start = "glassraft 1\ntitle " + code + "\n# " + code + "\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n" +
		"propose 1 " + code + "\npropose 1 set x \"\\x1b[32m\\u009b\"\nstabilize\nread 1 x\nstabilize\nsay {S1.value(x)}\n"
	good, failing := written(t, start), written(t, start+"expect S1.value(x) = 1\nstatus 1\n----\n"+code+"\n")
	for _, args := range [][]string{
		{"play", good}, {"play", "-why", good}, {"play", "-read", good}, {"play", "-words", good}, {"play", "-shiviz", good},
		{"play", "-trace", good}, {"play", failing}, {"find", "-from", good, `S1.value(x) = "\x1b[32m\u009b"`},
		{"play", code}, {"logs", code}, {"find", "-merge", code}, {"build", "-" + code},
	} {
		var out strings.Builder
		program.Run(t.Context(), args, &out, &out)
		requireHarmless(t, out.String())
		require.Contains(t, out.String(), "[32m", "%q", args)
	}
}

// Only the terminal sees escapes: a file keeps the real outputs, and they compare as they are.
func TestOutputsWithEscapeCodesAreCompared(t *testing.T) {
	t.Parallel()
	name := written(t, "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nread 1 \x1b[32m\nrun for 10ms\nadd-nodes 1 content=\x1b[32m\n")
	program.Run(t.Context(), []string{"play", "-rewrite", name}, io.Discard, io.Discard)
	text, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Contains(t, string(text), "read 1 \x1b[32m\n----\n")
	require.Equal(t, cli.StatusOK, program.Run(t.Context(), []string{"play", name}, io.Discard, io.Discard))
}

func TestWhatPlayPrintsPlaysAgain(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\r\nadd-nodes 1 voters=(1)\r\ncampaign 1\r\nstabilize\r\npropose 1 \x1b[32mgreen\r\nsay \x1b\r\n  \x1b\r\n" +
		"stabilize\r\nexpect S1.answer != ok\r\npropose 1 set x \\\r\n  \"\\x1b\\u009b\"\r\nstabilize\r\nread 1 x\r\nstabilize\r\nexpect S1.value(x) = \"\x1b\u009b\""
	first := printed(t, "play", written(t, text))
	require.Contains(t, first, `propose 1 "\x1b[32mgreen"`)
	require.Equal(t, first, printed(t, "play", written(t, first)))
}
