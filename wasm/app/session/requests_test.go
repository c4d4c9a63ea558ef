package session_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/internal/apptest"
)

func TestAPendingRequestSaysWhatItWaitsFor(t *testing.T) {
	t.Parallel()
	const write, lonely, waiting = "propose 1 set x 1\n", "S1 gets no answers from a majority", "in S1's log, but not committed yet"
	const joint = "propose-conf-change 1 r3 r4 transition=explicit\nstabilize\n"
	for name, row := range map[string]struct{ script, want string }{
		"in the leader's log":           {write, waiting},
		"at a follower":                 {"propose 2 set x 1", "not in S2's log"},
		"like an earlier one":           {write + "stabilize\npropose 2 set x 1", "not in S2's log"},
		"another entry":                 {"propose 1 set y 1\nprocess-ready 1\ndeliver-msgs 2\npropose 2 set x 1", "not in S2's log"},
		"committed":                     {write + "process-ready 1\nstabilize 2 3\ndeliver-msgs 1", "committed, but not applied yet"},
		"a read":                        {"read 1 x", "S1 must first make sure that it is up to date"},
		"one follower is lost":          {"crash 2\n" + write, waiting},
		"half of the voters":            {"crash 2\ncrash 3\n" + write, lonely},
		"half of the old voters":        {joint + "crash 3\ncrash 4\n" + write, lonely},
		"one of the old voters":         {joint + "crash 3\n" + write, waiting},
		"cut in either direction":       {"cut 1 2\ncut 3 1\n" + write, lonely},
		"one link of the leader is cut": {"cut 1 2\n" + write, waiting},
		"one link to it is cut":         {"cut 2 1\n" + write, waiting},
		"other links are cut":           {"cut 2 3\ncut 3 4\ncut 4 2\n" + write, waiting},
		"slow links":                    {"link 1 2 loss=5%\nlink 3 1 loss=5%\n" + write, waiting},
		"a follower that is cut off":    {"partition 2\npropose 2 set x 1", "not in S2's log"},
		"overwritten":                   {"partition 1\n" + write + "stabilize\ncampaign 2\nstabilize 3 4 2\nheal\ncut 2 1\ncampaign 3\nrun until S1.last-term = 3", "it will never take effect"},
		"answered":                      {write + "stabilize", ""},
	} {
		s := apptest.New(t).Session
		require.NoError(t, s.Load("glassraft 1\nadd-nodes 4 voters=(1,2,3,4)\ncampaign 1\nstabilize\n"+row.script+"\n"), name)
		require.Equal(t, row.want, slices.Collect(s.Checks().Requests())[0].Reason, name)
	}
}
