package session_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/app/session"
	"glassraft/wasm/internal/apptest"
)

const withLeader = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"

func texts(s session.Story) []string {
	var list []string
	for i := range s.Len() {
		list = append(list, s.Item(i).Text)
	}
	return list
}

func TestTheStorySaysYouOnlyForTheUsersActions(t *testing.T) {
	t.Parallel()
	p := apptest.New(t)
	require.NoError(t, p.Session.Load(withLeader+"pause 2\n"))
	p.Run(t, "pause 3", "cut 1 2", "cut 2 1", "crash leader", "heal")
	require.Equal(t, []string{
		"You told S1 to campaign", "S1 won term 1", "You froze S2 and S3", "You cut the link between S1 and S2", "You crashed S1", "You healed the network",
	}, texts(p.Session.Story()))

	p.Run(t, "hostility cruel seed=1", "run for 500ms")
	for _, text := range texts(p.Session.Story())[6:] {
		require.NotContains(t, text, "You")
	}

	require.NoError(t, p.Session.LoadAs(history.Setup, withLeader+"crash 1\n"))
	require.Contains(t, texts(p.Session.Story()), "S1 crashed", "the script isn't the user's")
}

func TestTheStoryCoversTheWholeBranch(t *testing.T) {
	t.Parallel()
	p := apptest.New(t)
	s := p.Session
	require.NoError(t, s.Load(withLeader))
	p.Run(t, "crash 2", "propose 1 set x 1", "stabilize")
	whole := s.Story()
	require.Equal(t, []string{"You crashed S2", "x = 1 is done"}, texts(whole)[2:])

	require.NoError(t, s.SeekIndex(whole.Item(1).Event))
	require.True(t, whole == s.Story(), "going back changes nothing")
	require.Equal(t, 2, whole.CountUpTo(s.Frame.Event))

	p.Run(t, "crash 3")
	require.Equal(t, []string{"You crashed S3"}, texts(s.Story())[2:])
}

func TestTheStoryKeepsAStaleReadWhenTheUserGoesBack(t *testing.T) {
	t.Parallel()
	p := apptest.New(t)
	s := p.Session
	require.NoError(t, s.Load("glassraft 1\nconfig checkquorum=true read-only=lease-based\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"+
		"pause 1\nrun until leader != S1 and term = 2\nrun for 100ms\npropose leader set x 1\nrun for 100ms\nresume 1\nread 1 x\nprocess-ready 1\n"))
	const violated = "Linearizability was violated"
	whole := s.Story()
	require.Contains(t, texts(whole), violated)

	require.NoError(t, s.SeekIndex(whole.Item(1).Event))
	require.True(t, whole == s.Story())

	p.Run(t, "crash 3")
	require.False(t, slices.Contains(texts(s.Story()), violated), "it is on another branch")
}

func TestAnItemDoesNotTellLaterRepetitions(t *testing.T) {
	t.Parallel()
	p := apptest.New(t)
	s := p.Session
	require.NoError(t, s.Load(withLeader))
	p.Run(t, "crash 2", "crash 3")
	whole := s.Story()
	require.Equal(t, "You crashed S2 and S3", s.ItemSoFar(whole, 2).Text)

	require.NoError(t, s.SeekIndex(whole.Item(2).Event))
	require.True(t, whole == s.Story())
	require.Equal(t, "You crashed S2", s.ItemSoFar(whole, 2).Text)

	require.NoError(t, s.SeekIndex(whole.Item(1).Event))
	require.Equal(t, whole.Item(2), s.ItemSoFar(whole, 2), "an item that is still to come is told in full")
}

func TestTheUsersActionIsNotMergedWithARandomOne(t *testing.T) {
	t.Parallel()
	p := apptest.New(t)
	require.NoError(t, p.Session.Load(withLeader))
	p.Run(t, "crash 1")
	_, err := p.Session.History().DoAs(history.Origin{Actor: history.Faults}, core.Crash{Node: 2})
	require.NoError(t, err)
	require.Subset(t, texts(p.Session.Story()), []string{"You crashed S1", "S2 crashed"})
}
