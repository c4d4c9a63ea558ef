package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/internal/coretest"
)

// OptionChanges has 64 bits, one for each option.
func TestEveryOptionCanChange(t *testing.T) {
	t.Parallel()
	require.LessOrEqual(t, len(core.OptionNames()), 64)
	usual := core.BaseConfig().Options
	for _, name := range core.OptionNames() {
		changes := 0
		for _, value := range []string{"true", "false", "77", "lease-based", "messages-shared", "one-vote"} {
			var c core.OptionChanges
			if c.SetOption(name, value) != nil {
				require.Zero(t, c, "%s=%s", name, value)
				continue
			}
			require.Equal(t, " "+name+"="+value, c.String())
			if after := c.Of(usual); after != usual {
				require.Equal(t, c.String(), after.String())
				changes++
			}
		}
		require.Positive(t, changes, name)
	}
}

// A restart changes only the options that it names. All others keep their values, also at
// later restarts.
func TestRestartKeepsTheOptionsThatItDoesNotName(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(checkQuorum))
	want := w.Node(2).Options()
	w.Do(core.Crash{Node: 2})
	w.Do(core.Restart{Node: 2, Options: changed("prevote=true")})
	want.PreVote = true
	require.Equal(t, want, w.Node(2).Options())
	require.False(t, w.Node(1).Options().PreVote)
	w.Do(core.Crash{Node: 2})
	require.Empty(t, coretest.Of[core.OptionsChanged](w.Do(core.Restart{Node: 2, Options: changed("prevote=true")})), "it is on already")
	w.Do(core.Crash{Node: 2})
	w.Do(core.Restart{Node: 2})
	require.Equal(t, want, w.Node(2).Options())
	w.Do(core.Campaign{Node: 2})
	require.Equal(t, core.PreCandidate, w.Node(2).State().Role)
}

func TestRestartRefusesOptionsThatDoNotFit(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(fresh))
	w.Propose(1, "set x 5")
	w.Settle()
	w.Do(core.Compact{Node: 1, Index: 2})
	w.Do(core.Crash{Node: 1})
	w.requireRefused(core.Restart{Node: 2, Options: changed("prevote=true")}, "restart 2 prevote=true: S2 is already running; to restart it, crash it first")
	w.requireRefused(core.Restart{Node: 1, Options: changed("heartbeat-tick=0")},
		"restart 1 heartbeat-tick=0: heartbeat-tick must be 1 or more, but is 0")
	w.requireRefused(core.Restart{Node: 1, Options: changed("durable-machine=false")},
		"restart 1 durable-machine=false: S1 needs durable-machine=true: its log starts after index 2, but its snapshot covers only up to index 0")
	w.Do(core.Restart{Node: 1})
	w.requireValue("x", "5", 1)
}

// The disk is the same in both modes. A state machine that is not kept on disk any more
// is rebuilt from the log.
func TestRestartChangesHowANodeWrites(t *testing.T) {
	t.Parallel()
	w := ledWorld(t, 3, with(async), with(durable))
	w.Propose(1, "append x a")
	w.Do(core.Ready{Node: 1}) // the write and the entry are pending
	w.Do(core.Crash{Node: 1})
	restarted := w.Do(core.Restart{Node: 1, Options: changed("async-storage-writes=false", "durable-machine=false")})
	require.Equal(t, []core.NodeRestarted{{Node: 1}}, coretest.Of[core.NodeRestarted](restarted))
	w.Settle()
	w.Elect(2)
	w.Propose(2, "append x b")
	w.Settle()
	w.requireValue("x", "ab", 1, 2, 3)
	for _, how := range []string{"async-storage-writes=true", "durable-machine=true"} {
		w.Do(core.Crash{Node: 1})
		w.Do(core.Restart{Node: 1, Options: changed(how)})
		w.Settle()
	}
	w.Elect(1)
	w.Propose(1, "append x c")
	w.Settle()
	w.requireValue("x", "abc", 1, 2, 3)
}

func TestMendedDriversStayMended(t *testing.T) {
	t.Parallel()
	w := emptyWorld(t)
	w.Do(core.Mend{})
	w.Do(core.AddNodes{Count: 1, Voters: coretest.IDs(1)})
	w.Do(core.Crash{Node: 1})
	w.Do(core.Restart{Node: 1, Options: changed("break=vote-not-persisted", "prevote=true")})
	require.Zero(t, w.Node(1).Options().Breaks)
	require.True(t, w.Node(1).Options().PreVote)
}
