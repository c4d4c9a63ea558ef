package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/lint"
)

// commentNotes returns the findings about text that looks like a comment, and requires that they are notes.
func commentNotes(t *testing.T, text string) (notes []lint.Finding) {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err, text)
	for _, f := range lint.Check(t.Context(), file, 0) {
		if strings.Contains(f.Text, "looks like a comment") {
			require.True(t, f.IsNote && !f.IsStyle, "%s", f)
			notes = append(notes, f)
		}
	}
	return notes
}

func TestTextThatLooksLikeACommentGetsANoteAtItsLine(t *testing.T) {
	t.Parallel()
	const (
		lesson    = "glassraft 1\nadd-nodes 1 voters=(1)\nsay First.\n"
		challenge = "glassraft 1\nchallenge Win.\nadd-nodes 1 voters=(1)\nreach S1 wins | leader = S1\nallow campaign any\n"
	)
	for _, text := range []string{
		lesson + "say The node is back. # secret",
		lesson + "say The node is back.# secret",
		lesson + "say The node is back# secret",
		lesson + "say The node is back.\t#secret",
		lesson + "say Entry #2 is back. # 3 minutes for the secret",
		lesson + "say 节点回来了#secret",
		lesson + "say 节点回来了。＃secret",
		lesson + "say # secret",
		lesson + "say One\n  #secret",
		lesson + "say One\r\n \u200b#secret\r\n",
		lesson + "say One\n  # private\n  ## secret",
		lesson + "say One \\\n# secret",
		lesson + "title Elections # secret",
		lesson + "section Votes # secret",
		lesson + "propose 1 set x 5 # secret",
		lesson + "ask Who? # secret\n  - S1\n  + S2",
		lesson + "ask Who?\n  - S1 # secret\n  + S2",
		lesson + "ask Who?\n  - S1\n    why No.\n    #secret\n  + S2",
		lesson + "try Who?\n  - S1\n    crash 1\n    why Down. # secret\n  - Nobody\n    heal",
		challenge + "hint Count. # secret",
		challenge + "teaches Votes.\n  #secret",
		challenge + "keep S1 is up # secret | S1.up",
		challenge + "impossible\n  - it is. # secret\n  - it isn't.",
	} {
		notes := commentNotes(t, text)
		require.Len(t, notes, 1, text)
		before, _, _ := strings.Cut(text, "secret")
		require.Equal(t, strings.Count(before, "\n")+1, notes[0].Line, text)
		require.Contains(t, notes[0].Text, "secret", text)
	}
	for _, text := range []string{
		lesson + "say Request #2 is done.\n  #3 waits.",
		lesson + "say See etcd-io/raft#551, docs/logs.md#causes and https://example.org/#lesson.a-write.",
		lesson + "say It is written in C# and F#.",
		lesson + "say A comment begins with “#” or \"#\", so press #",
		lesson + "# A note.\nsay One\n  # Another # note.\n  and two.\n# The end.",
		lesson + "campaign 1\n----\n# An explanation.",
		challenge + "shortcut Wait # students never see it\n  heal",
	} {
		require.Empty(t, commentNotes(t, text), text)
	}
}
