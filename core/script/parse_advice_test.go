package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// Each guess draws advice, and the lines that follow the advice do what the author meant.
func TestFollowingTheAdviceOnAGuess(t *testing.T) {
	t.Parallel()
	const (
		setup   = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 5\nprocess-ready 1\nsay A.\n"
		learner = "add-nodes 1\npropose-conf-change 1 l4\nrun for 1s\nexpect S4.standing = learner"
	)
	for _, row := range []struct{ guess, advice, corrected string }{
		{"notes Go slowly here, please.", "a line that begins with #", "# Go slowly.\nsay B."},
		{"Note: go slowly here, please.", "a line that begins with #", "# Go slowly.\nsay B."},
		{"// slowly", "a line that begins with #", "# slowly"},
		{"highlight S2", "show votes, show copies or card 2", "show votes\nsay B.\nshow copies\nsay C.\ncard 2"},
		{"end", "remove this line", ""},
		{"Title: My first lesson on Raft", `write title in lower case and without the colon`, "title My first lesson on Raft"},
		{"Question: Who is the leader?", "begin it with ask", "ask Who?\n  + S1\n  - S2"},
		{"ready 1", "process-ready 1", "process-ready 1"},
		{"unpartition", "write it like this: heal", "partition 1\nheal\nexpect cut = 0"},
		{"pause 1s", "run for 1s", "run for 1s\nexpect time >= 1s"},
		{"add-learner 4", "add-nodes 1 (to create the node) and then propose-conf-change 1 l4", learner},
		{"add-node 4", "add-nodes 1 (one more node)", "add-nodes 1\nexpect up = 4"},
		{"add-voter 4", "add-nodes 1 (to create the node) and then propose-conf-change 1 v4", "add-nodes 1\npropose-conf-change 1 v4\nrun for 1s\nexpect S4.standing = voter"},
		{"deliver 1>2", "write deliver-msgs 2", "deliver-msgs 2\nstabilize 2\nexpect S2.last > S3.last"},
		{"drop 1>2", "write deliver-msgs drop=(2)", "deliver-msgs drop=(2)\nstabilize 2 3\nexpect S2.last < S3.last"},
		{"expect S2.log contains x=5", "write S2.copies(set x 5) = 1", "stabilize\nexpect S2.copies(set x 5) = 1"},
		{"expect S2.log.contains(x=5)", "copies(set x 5) = 1", "stabilize\nexpect S2.copies(set x 5) = 1"},
		{"expect S4.role = leaner", "as in S4.standing = learner", learner},
		{"expect S4.role = learner", "as in S4.standing = learner", learner},
		{"expect S1.standing = leader", "as in S1.role = leader", "expect S1.role = leader"},
		{"expect S2.voter", "did you mean standing = voter?", "expect S2.standing = voter"},
		{"expect learner = S4", "did you mean S1.standing = learner?", learner},
		{"expect S2.role is not leader", "write !=", "expect S2.role != leader"},
	} {
		t.Run(row.guess, func(t *testing.T) {
			t.Parallel()
			_, err := script.Parse(setup + row.guess + "\n")
			require.ErrorContains(t, err, row.advice)
			file, err := script.Parse(setup + row.corrected + "\n")
			require.NoError(t, err)
			runner, err := script.NewRunner(file)
			require.NoError(t, err)
			for range file.Commands {
				outcome, _ := runner.Step()
				require.NoError(t, outcome.Err)
			}
		})
	}
}

func TestAdviceOnALimitAfterTheMove(t *testing.T) {
	_, err := script.Parse("glassraft 1\nchallenge 1\nallow campaign 2 once\n")
	require.ErrorContains(t, err, "allow once campaign 2")
	_, err = script.Parse("glassraft 1\nchallenge 1\nallow once campaign 2\nallow propose 1 set x once\n")
	require.NoError(t, err)
}

func TestOnlyAWordForContainingGetsAdviceOnCopies(t *testing.T) {
	_, err := script.Parse("glassraft 1\nexpect S1.log equals S2.log\n")
	require.ErrorContains(t, err, "unknown operator")
	require.NotContains(t, err.Error(), "copies")
}
