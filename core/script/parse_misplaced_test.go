package script_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Wherever a direction is put in a block, it either works or gets one message, at its own line.
func TestAMisplacedDirectionGetsOneMessage(t *testing.T) {
	t.Parallel()
	const head = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Look.\n"
	for block, advice := range map[string]string{
		"say One.\n  Two.\n  Three.": "below the last line of the narration, and don't indent it",
		"ask Who?\n  lesson a-write\n  - S1\n    why No.\n  + S2\n  - S3\n    why No.": "below the question's last answer",
		"try Who?\n  - S1\n    crash 1\n    heal\n    why Down.\n  - S2\n    crash 2":  "above the try",
	} {
		lines := strings.Split(block, "\n")
		for at := 1; at <= len(lines); at++ {
			for _, direction := range []string{"card 3 snapshot", "  card 3", "show votes", "    show votes"} {
				text := head + strings.Join(slices.Insert(slices.Clone(lines), at, direction), "\n") + "\nsay The end.\n"
				isAfterBlock := at == len(lines) && direction[0] != ' '
				isInOption := lines[0] == "try Who?" && direction == "  card 3" && at > 1
				messages := messagesAbout(text)
				if isAfterBlock || isInOption {
					require.Empty(t, messages, text)
					continue
				}
				require.Len(t, messages, 1, text)
				require.Contains(t, messages[0], fmt.Sprintf("script:%d: %s: ", 4+at, strings.Fields(direction)[0]), text)
				require.Contains(t, messages[0], advice, text)
			}
		}
	}
}

// messagesAbout returns the errors in a script or, if it has none, the notes on it.
func messagesAbout(text string) (messages []string) {
	f, err := script.Parse(text)
	if err != nil {
		for _, later := range script.LaterErrors(err) {
			messages = append(messages, later.Error())
		}
		return append(messages, err.Error())
	}
	for _, note := range f.Notes() {
		messages = append(messages, fmt.Sprintf("script:%d: %s", note.Line, note.Text))
	}
	return messages
}

func TestOtherMistakesAreNotBlamedOnADirection(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"say One.\ncard 2\n  crash x\n":       "script:4: crash: ",
		"ask Who?\n  + S1\ncard 2\n":          "script:2: ask: expected at least two answers",
		"say It will\n  show what.\ncard x\n": "script:4: card: ",
	} {
		messages := messagesAbout("glassraft 1\n" + text)
		require.Len(t, messages, 1, text)
		require.Contains(t, messages[0], want)
	}
}
