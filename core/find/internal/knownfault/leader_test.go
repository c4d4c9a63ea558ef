package knownfault

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// S1 tears its write, wins term 5, and passes on both changes without a commit index. S5 replaces it and commits
// them. S4 has got them by then, but never learns of that commit, and wins term 12 with the first configuration.
const inheritedTornWrite = `
add-nodes 5 voters=(1,2,3,4,5); campaign 1; process-ready 1; deliver-msgs 2; deliver-msgs 3; process-ready 3; process-ready 2;
deliver-msgs 1; process-ready 1; deliver-msgs 4 type=MsgApp; campaign 3; process-ready 3; deliver-msgs 2 type=MsgVote;
deliver 3.5 now; process-ready 5; process-ready 2; deliver-msgs 3 type=MsgVoteResp; process-ready 3; deliver 3.9 now;
process-ready 5; propose-conf-change 3 l2 l4; deliver 3.7 now; process-ready 2; propose 3 set x 1; deliver 5.2 now;
propose 3 set x 1; deliver-msgs 3 type=MsgAppResp; propose-conf-change 3; process-ready 3; deliver 3.12 now; process-ready 2;
deliver 3.10 now; deliver-msgs 3 type=MsgAppResp; deliver 3.11 now; process-ready 5; deliver 5.4 now; process-ready 3; campaign 5;
deliver 3.13 now; process-ready 5; deliver-msgs 3 type=MsgVote; deliver 5.8 now; deliver 5.9 now; forget-leader 2; forget-leader 4;
campaign 3; process-ready 3; deliver 3.21 now; process-ready 2; deliver 3.23 now; process-ready 5; deliver 3.22 now; campaign 4;
process-ready 4; deliver 2.5 now; deliver 5.10 now; process-ready 3; deliver 4.2 now; deliver 3.24 now; process-ready 1;
process-ready 2; deliver 4.1 now; deliver 3.26 now; process-ready 4; deliver 1.9 now; process-ready 3;
deliver-msgs 4 type=MsgVoteResp; deliver 4.7 now; deliver 3.28 now; crash 1 how=torn keep=7; restart 1; campaign 1;
process-ready 1; deliver 1.10 now; process-ready 2; deliver 1.11 now; process-ready 3; deliver-msgs 1 type=MsgVoteResp;
process-ready 1; deliver 1.15 now; deliver 1.17 now; process-ready 5; deliver 5.11 now; process-ready 1; deliver 1.14 now;
process-ready 2; deliver 1.18 now; deliver 2.8 now; process-ready 1; deliver 1.19 now; campaign 5; process-ready 5; campaign 3;
campaign 5; process-ready 5; deliver 5.19 now; process-ready 3; deliver 5.20 now; process-ready 4; deliver-msgs 5 type=MsgVoteResp;
process-ready 5; deliver 5.23 now; deliver 5.24 now; process-ready 4; deliver-msgs 5 type=MsgAppResp; process-ready 3;
process-ready 5; deliver-msgs 5 type=MsgAppResp; deliver 5.22 now; process-ready 2; deliver 5.25 now; campaign 4; process-ready 4;
deliver 2.10 now; read 5 x; process-ready 5; deliver-msgs 1 type=MsgHeartbeat; process-ready 1;
deliver-msgs 5 type=MsgHeartbeatResp; process-ready 5; forget-leader 2; campaign 1; campaign 1; campaign 1; deliver 5.32 now;
process-ready 1; deliver 1.33 now; campaign 5; process-ready 5; deliver 5.34 now; campaign 4; process-ready 4; deliver 4.16 now;
process-ready 2; deliver 4.15 now; deliver-msgs 4 type=MsgVoteResp; campaign 1; campaign 4; process-ready 4; deliver 4.20 now;
deliver 4.19 now; process-ready 2; deliver-msgs 4 type=MsgVoteResp; campaign 4; process-ready 4; deliver 4.24 now; process-ready 2;
deliver-msgs 4 type=MsgVoteResp; campaign 4; process-ready 4; deliver 4.28 now; process-ready 2; deliver 4.27 now; process-ready 1;
deliver-msgs 4 type=MsgVoteResp; crash 3; restart 3; campaign 5; process-ready 5; deliver 5.36 now; process-ready 3;
deliver-msgs 5 type=MsgVoteResp;
`

func TestALaterLeaderCanInheritATornWrite(t *testing.T) {
	t.Parallel()
	commands := strings.NewReplacer("; ", "\n", ";", "").Replace(inheritedTornWrite)
	r, failed := firstFailure(t, record(t, "glassraft 1\nconfig seed=1 checkquorum=true"+commands))
	require.True(t, failed)
	require.NotZero(t, r.faults.wrongLeaders[0].replacedAt)
	require.Equal(t, TornChanges, r.cause())
}
