package view_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/view"
	"glassraft/tools/suite"
)

type ballot struct {
	term      core.Term
	candidate core.NodeID
}

// deeds records every vote and every write of a run, and forgets nothing.
type deeds struct {
	voted     map[ballot]map[core.NodeID]bool
	stored    map[core.LogID]map[core.NodeID]bool
	committed map[core.LogID]bool
}

func note[K comparable](sets map[K]map[core.NodeID]bool, key K, id core.NodeID) {
	if sets[key] == nil {
		sets[key] = map[core.NodeID]bool{}
	}
	sets[key][id] = true
}

func (d deeds) record(effects core.Effects, f *view.Frame) {
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.MessageSent:
			if m := fx.Message.Raft; m.GetType() == raftpb.MsgVoteResp && !m.GetReject() {
				note(d.voted, ballot{core.Term(m.GetTerm()), fx.Message.To()}, fx.Message.From())
			}
		case core.EntriesAppended:
			for _, e := range fx.Entries {
				if id := view.EntryOf(e).ID; !d.committed[id] {
					note(d.stored, id, fx.Node)
				}
			}
		}
	}
	for _, n := range f.Nodes {
		if n.Saved.Vote == n.ID {
			note(d.voted, ballot{n.Saved.Term, n.ID}, n.ID)
		}
		if n.Role == core.Leader.String() {
			note(d.voted, ballot{n.Term, n.ID}, n.ID)
			for _, e := range n.Log.Entries {
				d.committed[e.ID] = d.committed[e.ID] || e.ID.Index <= n.Commit
			}
		}
	}
}

func (d deeds) requireMatch(t *testing.T, b view.Band, event int) {
	want := d.voted[ballot{b.Term, b.Candidate}]
	if b.Kind == view.BandStored {
		want = d.stored[b.Entry.ID]
	}
	if !slices.Equal(slices.Sorted(maps.Keys(want)), b.Members) || b.Committed != d.committed[b.Entry.ID] || len(want) < 2 {
		require.Failf(t, "a band lies", "event %d: %+v, but the members are %v", event, b, want)
	}
}

// In every weather, a band has exactly the nodes that the events name, and is the same when one returns to its event.
func TestBandsOfRandomRunsMatchTheEvents(t *testing.T) {
	t.Parallel()
	for run := 0; run < 16; run += suite.Size(7, 1) {
		hostility, isAsync := schedule.Hostility(run%4), run/4%2 == 1
		t.Run(fmt.Sprint(hostility, run), func(t *testing.T) {
			t.Parallel()
			config := core.Defaults()
			config.Seed, config.Options.AsyncStorageWrites, config.Options.PreVote = uint64(run), isAsync, run%3 == 0
			h, err := history.New(config, nil)
			require.NoError(t, err)
			weather := schedule.Options{Weather: schedule.Weather{Hostility: hostility, Seed: uint64(run), Until: core.Never}, CompactAfter: 20}
			start := []core.Event{
				core.AddNodes{Count: 5, Voters: []core.NodeID{1, 2, 3, 4, 5}},
				core.AddClients{Count: 2, Options: core.DefaultClient()},
			}
			d := deeds{map[ballot]map[core.NodeID]bool{}, map[core.LogID]map[core.NodeID]bool{}, map[core.LogID]bool{}}
			var f *view.Frame
			var seen [][]view.Band
			kinds := map[view.BandKind]bool{}
			for i := range 4000 {
				e, _ := weather.Next(h.Cluster())
				if i < len(start) {
					e = start[i]
				}
				effects, err := h.Do(e)
				require.NoError(t, err)
				f = view.RecaptureWithoutValues(f, h.Cluster())
				d.record(effects, f)
				seen = append(seen, h.Bands(false))
				for _, b := range slices.Concat(seen[i], h.Bands(true)) {
					d.requireMatch(t, b, i+1)
					kinds[b.Kind] = true
				}
			}
			require.Len(t, kinds, 2, "the run must have elections and entries")
			for i := len(seen) - 1; i >= 0; i -= 397 {
				require.NoError(t, h.Seek(h.Line()[i]))
				require.Equal(t, seen[i], h.Bands(false), "back at event %d", i+1)
			}
		})
	}
}
