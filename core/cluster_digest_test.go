package core_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// digestAfter returns the digest of a cluster of three after the events.
func digestAfter(t *testing.T, events ...core.Event) uint64 {
	t.Helper()
	w := emptyWorld(t)
	w.Do(core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}})
	for _, e := range events {
		w.Do(e)
	}
	return w.C.Digest()
}

// The same state must have the same digest, however it was reached.
func TestDigestForgetsThePast(t *testing.T) {
	t.Parallel()
	votes := []core.Event{core.Campaign{Node: 1}, core.Ready{Node: 1}}
	deliver := func(from core.NodeID, seq uint32) core.Event {
		return core.Deliver{Msg: core.MsgID{From: from, Seq: seq}, Now: true}
	}
	for name, ways := range map[string][2][]core.Event{
		"the order of two deliveries": {append(votes[:2:2], deliver(1, 1), deliver(1, 2)), append(votes[:2:2], deliver(1, 2), deliver(1, 1))},
		"time that passed":            {{core.Wait{Until: 5}}, nil},
		"a tick without effect":       {{core.Tick{Node: 1, Count: 3}}, nil},
		"a message sent and dropped":  {append(votes[:2:2], core.Drop{Msg: core.MsgID{From: 1, Seq: 1}}, core.Drop{Msg: core.MsgID{From: 1, Seq: 2}}), append(votes[:2:2], core.Drop{Msg: core.MsgID{From: 1, Seq: 2}}, core.Drop{Msg: core.MsgID{From: 1, Seq: 1}})},
		"ids of messages":             {append(votes[:2:2], core.Duplicate{Msg: core.MsgID{From: 1, Seq: 1}}, deliver(1, 1)), append(votes[:2:2], core.Duplicate{Msg: core.MsgID{From: 1, Seq: 1}}, core.Deliver{Msg: core.MsgID{From: 1, Seq: 1, Copy: 1}, Now: true})},
	} {
		require.Equal(t, digestAfter(t, ways[0]...), digestAfter(t, ways[1]...), name)
	}
}

// Whatever decides what can happen next must change the digest.
func TestDigestKnowsTheState(t *testing.T) {
	t.Parallel()
	seen := map[uint64]string{digestAfter(t): "the first state"}
	for name, events := range map[string][]core.Event{
		"a term":                  {core.Campaign{Node: 1}},
		"the same term elsewhere": {core.Campaign{Node: 2}},
		"messages in flight":      {core.Campaign{Node: 1}, core.Ready{Node: 1}},
		"one message fewer":       {core.Campaign{Node: 1}, core.Ready{Node: 1}, core.Drop{Msg: core.MsgID{From: 1, Seq: 1}}},
		"a vote in memory":        {core.Campaign{Node: 1}, core.Ready{Node: 1}, core.Deliver{Msg: core.MsgID{From: 1, Seq: 1}, Now: true}},
		"a vote on disk":          {core.Campaign{Node: 1}, core.Ready{Node: 1}, core.Deliver{Msg: core.MsgID{From: 1, Seq: 1}, Now: true}, core.Ready{Node: 2}},
		"a node that is down":     {core.Crash{Node: 1}},
		"a node that is paused":   {core.Pause{Node: 1}},
		"a link that is cut":      {core.Cut{From: 1, To: 2}},
		"a disk that hangs":       {core.SetDisk{Node: 1, Speed: core.Hangs}},
	} {
		digest := digestAfter(t, events...)
		require.Empty(t, seen[digest], name)
		seen[digest] = name
	}
}

func TestDigestOfAMachineThatCannotBeSaved(t *testing.T) {
	t.Parallel()
	for _, snapshot := range []func() error{wentWrong, fellOver} {
		c, _, do := lagging(t, unsaved{snapshot: snapshot}, func(*core.Options) {})
		before := c.Digest()
		require.Equal(t, before, c.Digest())
		require.NoError(t, do(core.Propose{Node: 1, Request: "set x 2"}))
		require.NotEqual(t, before, c.Digest())
	}
}
