package check_test

import (
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
)

// Answer returns the same as a simple search through all effects of the run,
// even if the checker is cloned on the way.
func TestAnswersAreWhatTheEffectsSaid(t *testing.T) {
	t.Parallel()
	answered, others := 0, 0
	suite.Check(t, func(t *rapid.T) {
		config := core.Defaults()
		config.Seed = rapid.Uint64().Draw(t, "seed")
		config.Options.AsyncStorageWrites = rapid.Bool().Draw(t, "async")
		c, err := core.NewCluster(config)
		require.NoError(t, err)
		checker := check.New()
		places := map[core.HandleID]core.LogID{}
		results := map[core.HandleID]core.Result{}
		ends := map[core.HandleID]int{}
		askers := map[core.HandleID]core.ClientID{}
		answers := map[core.ClientID][]core.Response{}
		applied := map[core.Index]core.LogID{}
		do := func(e core.Event) {
			fx, err := c.Do(e)
			require.NoError(t, err)
			checker.Observe(c, e, fx)
			for _, fx := range fx {
				switch fx := fx.(type) {
				case core.RequestAppended:
					if _, placed := places[fx.Handle]; !placed { // the network may have duplicated it
						places[fx.Handle] = fx.ID
					}
				case core.RequestDone:
					results[fx.Handle], ends[fx.Handle] = fx.Result, c.Events()
				case core.ClientSent:
					askers[fx.Handle] = fx.Client
				case core.ClientDone:
					if fx.Result.Outcome == core.Answered {
						answers[fx.Client] = append(answers[fx.Client], fx.Result.Response)
					}
				case core.Applied:
					applied[core.Index(fx.Entry.GetIndex())] = core.LogID{Term: core.Term(fx.Entry.GetTerm()), Index: core.Index(fx.Entry.GetIndex())}
				}
			}
		}
		do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
		do(core.AddClients{Count: 3, Options: core.DefaultClient()})
		for _, choice := range rapid.SliceOfN(rapid.Uint64(), 300, 300).Draw(t, "choices") {
			e, ok := schedule.Chaos(c, choice, 40)
			require.True(t, ok)
			do(e)
			if choice%50 == 0 {
				checker = checker.Clone().(*check.Checker)
			}
		}

		same := func(t require.TestingT, handle core.HandleID, a check.Answer) {
			require.Equal(t, handle, a.Handle)
			require.Equal(t, askers[handle], a.Client)
			require.Equal(t, results[handle].Outcome, a.Outcome)
			require.Equal(t, results[handle].Response, a.Response)
			require.Equal(t, ends[handle], a.Event)
		}
		for handle, place := range places {
			a, ok := checker.Answer(place.Index)
			result, ended := results[handle]
			switch {
			case !ok: // a duplicate of an answered request has replaced it
				require.False(t, ended && result.Outcome == core.Answered)
			case ended && result.Outcome == core.Answered:
				answered++
				same(t, handle, a)
				require.Equal(t, place, applied[place.Index], "answered, so applied where it was put")
			case a.Handle == handle:
				others++
				same(t, handle, a)
			}
		}
		_, ok := checker.Answer(1 << 40)
		require.False(t, ok)

		for client := core.ClientID(1); client <= 3; client++ {
			var last uint32 = 1 << 31
			var heard []core.Response
			for _, o := range checker.Operations(client, 1000) {
				require.Less(t, o.Number, last, "newest first")
				require.Equal(t, o.Outcome == core.Pending, o.Event == 0)
				last = o.Number
				if o.Outcome == core.Answered {
					heard = append([]core.Response{o.Answer}, heard...)
				}
			}
			require.Equal(t, answers[client], heard)
			require.Len(t, checker.Operations(client, 1), int(min(last, 1)))
		}
	})
	require.Positive(t, answered)
	require.Positive(t, others)
}

// The network duplicates a request on its way to the leader, so it is in the log twice.
// The client hears of the first entry only.
func TestSecondEntryOfARequestHasNoAnswer(t *testing.T) {
	t.Parallel()
	w, checker := coretest.New(t, core.Defaults()), check.New()
	w.Observe = func(e core.Event, fx core.Effects) { checker.Observe(w.C, e, fx) }
	w.AddVoters(3)
	w.Elect(1)
	w.Settle()
	h := w.Propose(2, "set x 5")
	sent := coretest.Of[core.MessageSent](w.Do(core.Ready{Node: 2}))
	w.Do(core.Duplicate{Msg: sent[0].Message.ID})
	w.Settle()
	var places []core.Index
	for _, fx := range coretest.Of[core.RequestAppended](w.Effects) {
		require.Equal(t, h, fx.Handle)
		places = append(places, fx.ID.Index)
	}
	require.Len(t, places, 2)
	answer, ok := checker.Answer(places[0])
	require.True(t, ok)
	require.Equal(t, core.Answered, answer.Outcome)
	_, ok = checker.Answer(places[1])
	require.False(t, ok)
}

func TestAnIndexBelongsToTheRequestThatWasAnsweredThere(t *testing.T) {
	t.Parallel()
	ended := func(node core.NodeID, o core.Outcome) core.Effect {
		return core.RequestDone{Handle: core.HandleID{Node: node, Seq: 1}, Result: core.Result{Outcome: o}}
	}
	for name, row := range map[string]struct {
		effects core.Effects
		want    core.NodeID // the node that received the request at index 5; 0 if there is none
	}{
		"replaced":               {core.Effects{placed(1, 1, 5), placed(2, 2, 5)}, 2},
		"replaced, then doubted": {core.Effects{placed(1, 1, 5), placed(2, 2, 5), ended(1, core.InDoubt)}, 2},
		"answered late":          {core.Effects{placed(1, 2, 5), placed(2, 1, 5), ended(1, core.Answered)}, 1},
		"answered early":         {core.Effects{placed(1, 2, 5), ended(1, core.Answered), placed(2, 1, 5)}, 1},
		"a pending duplicate":    {core.Effects{placed(1, 1, 4), placed(1, 1, 5)}, 1},
		"an answered duplicate":  {core.Effects{placed(1, 1, 4), placed(1, 1, 5), ended(1, core.Answered)}, 0},
	} {
		t.Run(name, func(t *testing.T) {
			answer, found := observed(t, row.effects).Answer(5)
			require.Equal(t, row.want != 0, found)
			require.Equal(t, row.want, answer.Handle.Node)
		})
	}
}
