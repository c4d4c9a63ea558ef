package find

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
)

// Solve expands only one of several equal states. That can't hide a solution if equal states have equal successors.
func TestEqualStatesOfAChallengeHaveEqualSuccessors(t *testing.T) {
	t.Parallel()
	const led = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	for name, text := range map[string]string{
		"elections":       "add-nodes 3 voters=(1,2,3)\nallow once campaign 1\nallow once campaign 2\nallow deliver any\nallow once crash 3\nallow restart 3\n",
		"forwarded reads": led + "allow once read 2 x\nallow once propose 1 set x 1\nallow deliver 1>2 2>1\nallow once duplicate MsgReadIndex\n",
		"walls":           led + "allow once propose any set x 1\nallow partition any\nallow heal\nallow once campaign 2\nallow stabilize\n",
		"snapshots": led + "partition 3\npropose 1 set x 1\nstabilize\nheal\n" +
			"allow snapshot 1\nallow compact (1)\nallow 2 times tick-heartbeat 1\nallow deliver 1>3 3>1\nallow drop MsgSnap\n",
		"a missing rule": "config without=consistency-check\n" + led +
			"allow once propose 1 set x 1\nallow 2 times campaign (2,3)\nallow stabilize 2 3\nallow deliver any>1\n",
	} {
		c, err := challenge.Parse("glassraft 1\n" + text + "challenge Try.\nreach Never | term = 99\n")
		require.NoError(t, err, name)
		s, first, err := newSolver(c)
		require.NoError(t, err, name)
		require.False(t, s.neverMerges, name)
		successors, merged := map[uint64][]uint64{}, 0
		for queue := []*moveState{first}; len(queue) > 0 && merged < 20; queue = queue[1:] {
			next := s.expand(s.start.clone(), queue[0])
			var digests []uint64
			for _, state := range next {
				require.NoError(t, state.err, name)
				digests = append(digests, state.digest)
			}
			slices.Sort(digests)
			digests = slices.Compact(digests)
			if known, is := successors[queue[0].digest]; is {
				require.Equal(t, known, digests, "%s: after %v", name, queue[0].attempt.Texts())
				merged++
				continue
			}
			successors[queue[0].digest], queue = digests, append(queue, next...)
		}
		require.Positive(t, merged, name)
	}
}

func TestOnlyTheSubjectsOfAGoalKeepStatesApart(t *testing.T) {
	t.Parallel()
	for goal, exact := range map[string]bool{
		"S1.value(time) = events": false, "time > 1s": true, "mistakes > 1": true, "not recovers": true,
	} {
		c, err := challenge.Parse("glassraft 1\nchallenge Try.\nadd-nodes 1\nallow propose 1 set checkquorum 1\nreach It | " + goal)
		require.NoError(t, err, goal)
		s, _, err := newSolver(c)
		require.NoError(t, err, goal)
		require.Equal(t, exact, s.neverMerges, goal)
	}
}

func TestOnlyListedMovesLetStatesMerge(t *testing.T) {
	t.Parallel()
	for moves, exact := range map[string]bool{
		"deliver any\nallow drop MsgApp\nallow duplicate 1>2\nallow crash any\nallow restart (1,2)": false,
		"tick-heartbeat leader\nallow stabilize\nallow compact any\nallow partition any":            false,
		"transfer-leadership from=1 to=2":                         false,
		"transfer-leadership from=1 to=2\nallow tick-heartbeat 1": true,
		"propose 1 set x checkquorum=true":                        false,
		"restart any checkquorum=true":                            true,
		"add-nodes 1 checkquorum=true":                            true,
		"tick any":                                                true,
		"tick-election 1":                                         true,
		"run for 1s":                                              true,
		"copy-disk 1":                                             true,
		"link 1 2 loss=50%":                                       true,
	} {
		c, err := challenge.Parse("glassraft 1\nchallenge Try.\nadd-nodes 2 voters=(1,2)\nreach It | term = 9\nallow " + moves)
		require.NoError(t, err, moves)
		s, _, err := newSolver(c)
		require.NoError(t, err, moves)
		require.Equal(t, exact, s.neverMerges, moves)
	}
}
