package check_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAWriteThatTookEffectTwiceIsReportedAsThat(t *testing.T) {
	t.Parallel()
	const (
		start  = "add-nodes 3 voters=(1,2,3) without=read-majority\ncampaign 1\nstabilize\n"
		read   = "read 1 x\nstabilize\n"
		depose = "partition 1\ncampaign 2\nstabilize\n"
	)
	// S2 forwards a write. One copy arrives at once, and the other after some more commands.
	twice := func(request, between string) string {
		return "propose 2 " + request + "\nprocess-ready 2\nduplicate 2.4\nhold 2.4\nstabilize\n" + between + "release 2.4\nstabilize\n"
	}
	blames := func(request string) string {
		return fmt.Sprintf(`because %q took effect twice. The network can duplicate a forwarded write, so give it a session, as in "@client/1 %s".`, request, request)
	}
	for name, row := range map[string]struct{ script, reason string }{
		"an append": {
			twice("append x a", "") + read,
			"The read of x at S1 returned aa, " + blames("append x a"),
		},
		"an append, long before the read": {
			twice("append x a", "") + strings.Repeat("propose 1 append x b\nstabilize\n", 300) + read,
			"The read of x at S1 returned aa" + strings.Repeat("b", 300) + ", " + blames("append x a"),
		},
		"a set that overwrites a later one": {
			twice("set x 1", "propose 1 set x 2\nstabilize\n") + read,
			"The read of x at S1 returned 1, " + blames("set x 1"),
		},
		"a delete that a compare-and-set sees": {
			twice("delete x", "propose 1 set x 2\nstabilize\n") + "propose 1 cas x 2 3\nstabilize\n",
			`The request "cas x 2 3" at S1 returned not found, ` + blames("delete x"),
		},
		"a value that is overwritten before the read is answered": {
			twice("append x a", "") + "propose 1 get x\npropose 1 set x 2\nstabilize\n",
			`The request "get x" at S1 returned aa, ` + blames("append x a"),
		},
		"a stale read after a harmless duplicate": {
			twice("set x 1", "") + depose + "propose 2 set x 2\nstabilize\n" + read,
			`The read of x at S1 returned 1, but "set x 2" had been acknowledged before it was sent: it could only return 2.`,
		},
		"a stale read after a duplicate that was overwritten": {
			twice("set x 1", "propose 1 set x 2\nstabilize\n") + depose + "propose 2 set x 3\nstabilize\n" + read,
			`The read of x at S1 returned 1, but "set x 3" had been acknowledged before it was sent: it could only return 3.`,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, row.reason, reasonOf(t, played(t, start+row.script)))
		})
	}
}
