package script_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// A comment on any line of a block leaves the command as it was, and stays in the file when that is rewritten.
func TestAnIndentedCommentIsNoPartOfItsCommand(t *testing.T) {
	t.Parallel()
	const head = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\nsay Look.\n"
	for _, block := range []string{
		"say One\n  and two.\n  #2 is committed.\n  ## Three",
		"ask Who?\n  lesson a-write\n  - S1\n    why No,\n    never.\n  + S2",
		"try Who?\n  - S1\n    crash 1\n    outcome Down\n    why It is\n    down.\n  - S2\n    crash 2",
		"challenge Make S1\n  the leader.",
		"reach S1 wins\n  | leader = S1",
		"keep S3 never wins | leader != S3",
		"allow heal\n  as Heal",
		"hint Count\n  the votes.",
		"teaches A majority\n  is enough.",
		"impossible\n  - one.\n    why No.\n  + two.",
		"solution\n  campaign 1\n  deliver 1>2",
		"shortcut Wait\n  heal",
		"result Kim\n  heal",
	} {
		want, err := script.ParseCommand(block)
		require.NoError(t, err)
		lines := strings.Split(block, "\n")
		for at := 1; at <= len(lines); at++ {
			for _, comment := range []string{"  # {a} | b \\", "\t#\tnote", " #"} {
				commented := strings.Join(slices.Insert(slices.Clone(lines), at, comment), "\n")
				got, err := script.ParseCommand(commented)
				require.NoError(t, err, commented)
				require.Equal(t, want.String(), got.String())

				text := head + "# above\n" + commented + "\nheal\n"
				f, err := script.Parse(text)
				require.NoError(t, err, text)
				require.Len(t, f.Commands, 4, text)
				require.Equal(t, want.String(), f.Commands[2].Action.String())
				require.Equal(t, "# above\n"+strings.TrimSpace(comment)+"\n", f.Commands[2].Comment)
				require.Empty(t, f.Commands[3].Comment)
				require.Equal(t, text+"----\nok\n", script.WithOutputs(f, []string{"", "", "", "ok\n"}))
			}
		}
	}
}

func TestOtherLinesWithAHashAreNoComments(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("glassraft 1\nsay # One\n  #2 is committed\n  and # three\n----\n  # output\n")
	require.NoError(t, err)
	require.Equal(t, script.Say{Text: "# One\n#2 is committed\nand # three"}, f.Commands[0].Action)
	require.Equal(t, new("  # output\n"), f.Commands[0].Expected)
	require.Empty(t, f.Commands[0].Comment)

	_, err = script.Parse("glassraft 1\nsay A.\ntry B?\n  - C\n    #note\n    heal\n  - D\n    heal\n")
	require.ErrorContains(t, err, "put a space after the #")
}

func TestACommentBelowADirectionDoesNotHideAnError(t *testing.T) {
	t.Parallel()
	_, err := script.Parse("glassraft 1\nask Who?\n  - S1\n  - S2\nshow votes\n  # note\n")
	require.ErrorContains(t, err, "no answer is marked as right")
}
