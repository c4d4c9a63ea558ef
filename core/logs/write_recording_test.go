package logs_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/logs"
	"glassraft/core/logs/recording"
	"glassraft/core/view"
)

// after returns the frame after the moment with a sentence.
func after(t *testing.T, r *recording.Recording, sentence string) *view.Frame {
	t.Helper()
	i := slices.IndexFunc(r.Moments, func(m recording.Moment) bool { return m.Sentence == sentence })
	require.GreaterOrEqual(t, i, 0, sentence)
	return r.Frame(i)
}

func TestFramesOfAnElection(t *testing.T) {
	t.Parallel()
	all := read(t, sample(t, "leader-killed/*")).Recordings(logs.Options{})
	require.Len(t, all, 1)
	r := all[0]
	require.Equal(t, []string{"etcd-1", "etcd-2", "etcd-3"}, r.Names)

	start := r.Frame(-1)
	require.Equal(t, &view.Unknown{Role: true, Term: true, Vote: true, Leader: true, Commit: true, Log: true, Entries: true, Standing: true}, start.Nodes[0].Unknown)

	stands := after(t, r, "etcd-1 starts an election in term 3.")
	require.Equal(t, core.Candidate.String(), stands.Nodes[0].Role)
	require.False(t, stands.Nodes[1].Up)
	require.Equal(t, core.NodeID(2), stands.Nodes[2].Vote, "the vote in term 2")
	require.Equal(t, 2, stands.Nodes[0].Campaign.Needed)

	asks := after(t, r, "etcd-1 asks etcd-3 for its vote.")
	require.Len(t, asks.Messages, 1)
	require.Equal(t, "vote for me in term 3?", asks.Messages[0].Label)

	wins := after(t, r, "etcd-1 wins the election for term 3.")
	leader, leads := wins.Leader()
	require.True(t, leads)
	require.Equal(t, "etcd-1", leader.Name)
	require.Empty(t, wins.Messages)
	require.Equal(t, core.LogID{Term: 2, Index: 27}, wins.Nodes[0].Log.Last())

	var led []core.NodeID
	for _, m := range r.Moments {
		if m.Mark.Milestones.Has(history.BecameLeader) {
			led = append(led, m.Mark.Node)
		}
	}
	require.Equal(t, []core.NodeID{2, 1}, led)
}

// A vote for nobody is not an unknown vote.
func TestUnknownIsNotNothing(t *testing.T) {
	t.Parallel()
	r := read(t, sample(t, "leader-killed/etcd-1*")).Recordings(logs.Options{})[0]
	last := r.Frame(len(r.Moments) - 1)
	require.False(t, last.Nodes[0].Unknown.Vote)
	require.False(t, last.Nodes[2].Unknown.Vote, "etcd-1 says that it got this vote")
	require.Equal(t, core.NodeID(1), last.Nodes[2].Vote)
	require.True(t, last.Nodes[2].Unknown.Leader, "the log of etcd-3 is missing")
	text, err := json.Marshal(last.Nodes[2])
	require.NoError(t, err)
	require.Contains(t, string(text), `"unknown":{"leader":true,"commit":true,"log":true,"entries":true,"standing":true}`)
}
