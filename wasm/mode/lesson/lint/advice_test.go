package lint_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Each mistake draws one finding, and following its advice leaves none.
func TestFollowingTheAdviceCorrectsALesson(t *testing.T) {
	t.Parallel()
	const (
		head    = "glassraft 1\ntitle A\nlevel basic\nsee B\nsection C\nadd-nodes 3 voters=(1,2,3)\n"
		learner = "campaign 1\nstabilize\npropose-conf-change 1 l4\nrun for 1s\n"
		term    = "campaign 1\nstabilize\nexpect term = 1\nask Who follows term 1?\n  + Still term 1 | leader = S1 and time > 1s\n  - Nobody | leader = none\nrun for 2s\n"
	)
	for name, row := range map[string]struct{ text, advice, old, new string }{
		"an absent node in an expect": {
			"say A.\n" + learner + "expect S4.standing = learner\n",
			`create S4 by adding the line "add-nodes 1" to the setup`, "say A.", "add-nodes 1\nsay A.",
		},
		"an absent node in an answer": {
			"ask Who joins?\n  + A learner | S4.standing = learner\n  - A voter | S4.standing = voter\n" + learner,
			`create S4 by adding the line "add-nodes 1" to the setup`, "ask ", "add-nodes 1\nask ",
		},
		"two absent nodes": {
			"say A.\nexpect S5.up\n", `create S5 by adding the line "add-nodes 2" to the setup`, "say A.", "add-nodes 2\nsay A.",
		},
		"a number in the right answer": {
			term, `"1" in the answer "Still term 1" is not checked; add it to that answer's condition`, "time > 1s", "time > 1s and term = 1",
		},
		"a question without conditions": {
			"ask Who wins?\n  + The first\n  - Nobody\n",
			"-no-style", "first\n  - Nobody\n", "first | leader = S1\n  - Nobody | leader = none\ncampaign 1\nstabilize\n",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			found := findings(t, head+row.text)
			require.Contains(t, found, row.advice)
			require.Equal(t, 1, strings.Count("\n"+found, "\nline "), found)
			require.Empty(t, findings(t, head+strings.Replace(row.text, row.old, row.new, 1)))
		})
	}
}
