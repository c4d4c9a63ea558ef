package situation

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration"
)

// Situation is what holds at rest, and what to try next. It is immutable.
type Situation struct {
	Headline, Sentence say.Text
	IsQuiet            bool   // nothing new will happen until the user acts
	Moves              []Move // at most two, the better one first
}

// table has the rows, in order. A row returns nil unless it fits. The last one always does.
var table = []func(*facts) *Situation{
	stalledNode, heldMessages, removedLeader, noMajority, stuckWrite, twoLeaders, failedWrite,
	lostEntries, needsSnapshot, missedWrite, absentNodes, allAgree, unknown,
}

// Of returns the situation of a run at rest. It tries each move, and leaves the history as it was.
func Of(run Run) (s *Situation) {
	f := gather(run)
	for i := 0; s == nil; i++ {
		s = table[i](f)
	}
	s.IsQuiet = run.IsQuiet
	s.Moves = slices.DeleteFunc(s.Moves, f.isImpossible)
	return s
}

func tell(headline, sentence say.Text, moves ...Move) *Situation {
	return &Situation{Headline: headline, Sentence: sentence, Moves: moves}
}

func stalledNode(f *facts) *Situation {
	for i := range f.Frame.Nodes {
		switch n := &f.Frame.Nodes[i]; {
		case n.Paused:
			return tell(say.Fill("{node} is frozen", n.ID), "Its clock stands still, and it handles no messages.",
				move(say.Fill("Unfreeze {node}", n.ID), core.Resume{Node: n.ID}), f.write())
		case n.DiskHangs:
			return tell(say.Fill("{node}’s disk hangs", n.ID), "It can’t save an entry or a vote.",
				move("Repair the disk", core.SetDisk{Node: n.ID, Speed: 1000}), f.write())
		}
	}
	return nil
}

func heldMessages(f *facts) *Situation {
	var releases []core.Event
	for i := range f.Frame.Messages {
		if m := &f.Frame.Messages[i]; m.Held {
			releases = append(releases, core.Release{Msg: m.ID})
		}
	}
	if releases == nil {
		return nil
	}
	return tell(say.Count(len(releases), "{n} message is held back", "{n} messages are held back"),
		"A held message stays in the network until you release it.", Move{Label: "Release", Events: releases}, f.write())
}

func removedLeader(f *facts) *Situation {
	removed := f.nodes(narration.IsRemovedLeader)
	if removed == nil {
		return nil
	}
	return tell(say.Fill("{node} was removed but hasn’t stepped down", removed[0]), "Crash it to shut it down.", crash(removed[0]))
}

func noMajority(f *facts) *Situation {
	down, heal := f.nodes(isDown), f.heal()
	if f.nodes(f.reachesMajority) != nil || down == nil && heal.Events == nil {
		return nil
	}
	s := tell("Nothing can be committed", say.Fill("That takes a leader with {majority}.", f.majority()))
	if down != nil {
		s.Sentence = say.Sentences(s.Sentence, say.Count(len(down), "{nodes} is down.", "{nodes} are down.", names(down)))
		s.Moves = append(s.Moves, f.bringBack(down...))
	}
	if heal.Events != nil {
		s.Sentence = say.Sentences(s.Sentence, say.Text("The network is cut."))
		s.Moves = append(s.Moves, heal)
	}
	return s
}

func stuckWrite(f *facts) *Situation {
	if f.old == nil || f.reachesMajority(f.old) {
		return nil
	}
	for _, r := range f.Requests {
		waitsAtOld := isWrite(r) && r.Node == f.old.ID && r.Outcome == core.Pending
		if waitsAtOld && !f.holds(f.leader, r.Handle) {
			return tell(say.Fill("Two leaders, and {write} is stuck", label(r.Request)),
				say.Fill("{old} reaches only {share}, so it can’t commit. {leader} can.", f.old.ID, f.reached(f.old), f.leader.ID),
				f.heal(), f.writeAt(f.leader.ID))
		}
	}
	return nil
}

func twoLeaders(f *facts) *Situation {
	if f.old == nil {
		return nil
	}
	return tell(say.Fill("{leader} and {old} both think they lead", f.leader.ID, f.old.ID),
		say.Fill("{leader} won term {term}, but that news hasn’t reached {old}.", f.leader.ID, f.leader.Term, f.old.ID),
		f.writeAt(f.old.ID), f.heal())
}

func failedWrite(f *facts) *Situation {
	if f.leader == nil || len(f.Requests) == 0 {
		return nil
	}
	r := slices.MaxFunc(f.Requests, func(a, b check.Status) int { return max(a.Asked, a.Event) - max(b.Asked, b.Event) }) // the last one sent or ended
	if !isWrite(r) || r.Outcome == core.Answered {
		return nil
	}
	s := tell(say.Fill("{write} got no reply", label(r.Request)), "The client can’t tell whether the write took effect.",
		SendAgain(f.Frame, r), f.read(r))
	switch {
	case r.Outcome == core.Refused && r.HasEntry && !f.isInALog(r.Handle):
		s.Headline = say.Fill("{write} was overwritten", label(r.Request))
		s.Sentence = "It was never committed, and a newer leader’s log replaced it. Nobody was told “ok”."
	case r.Outcome == core.Refused:
		s.Headline = say.Fill("{write} failed", label(r.Request))
		s.Sentence = say.Fill("It had no effect: {reason}.", r.Reason)
	case r.Outcome == core.InDoubt:
		if crash, is := f.History.Event(f.History.Line()[r.Event-1]).(core.Crash); is && crash.Node == r.Node {
			s.Sentence = say.Sentences(say.Fill("{node} crashed before it answered.", r.Node), s.Sentence)
		}
	}
	return s
}

// lostEntries offers no restart, because the leader's next heartbeat would make the node panic.
func lostEntries(f *facts) *Situation {
	if f.leader == nil {
		return nil
	}
	for _, p := range f.leader.Progress {
		if slices.Contains(f.absent, p.Node) && f.node(p.Node).Log.Last().Index < p.Match {
			return tell(say.Fill("{node} has lost entries that it had confirmed", p.Node),
				say.Fill("{leader} still counts on them. A new leader would check that log again.", f.leader.ID), crash(f.leader.ID))
		}
	}
	return nil
}

func needsSnapshot(f *facts) *Situation {
	for _, id := range f.absent {
		if gone := f.leader.Log.Compacted.Index; f.node(id).Log.Last().Index < gone {
			return tell(say.Fill("{node} needs entries that are gone", id),
				say.Fill("{leader} has replaced its log up to index {index} with a snapshot.", f.leader.ID, gone), f.bringBack(id))
		}
	}
	return nil
}

func missedWrite(f *facts) *Situation {
	for _, id := range f.absent {
		for _, e := range slices.Backward(f.leader.Log.Entries) {
			if e.Kind == view.KindRequest && e.ID.Index <= f.leader.Commit && e.ID.Index > f.node(id).Log.Last().Index {
				return tell(say.Fill("{node} has missed {write}", id, label(e.Text)),
					say.Fill("{leader} still has the entry for it. What if {leader} compacts its log?", f.leader.ID),
					snapshot(f.leader), f.bringBack(id))
			}
		}
	}
	return nil
}

func absentNodes(f *facts) *Situation {
	if f.absent == nil {
		return nil
	}
	return tell(say.Fill("{leader} leads without {nodes}", f.leader.ID, names(f.absent)),
		say.Fill("It reaches {share}, which is still a majority.", f.reached(f.leader)), f.write(), f.bringBack(f.absent...))
}

var everyone = map[int]say.Text{2: "both nodes", 3: "all three", 4: "all four", 5: "all five"}

func allAgree(f *facts) *Situation {
	if f.leader == nil || !f.IsQuiet {
		return nil
	}
	count := len(f.nodes(func(n *view.Node) bool { return f.isMember(n) && f.agrees(n) }))
	if count < len(f.leader.Progress) {
		return nil
	}
	if count == 1 {
		return tell(say.Fill("{leader} leads alone", f.leader.ID), "As the only voter, it is a majority by itself.", f.experiments()...)
	}
	all := say.Fill("all {count} members", count)
	if count == len(f.Frame.Nodes) {
		all = cmp.Or(everyone[count], all)
	}
	return tell(say.Fill("{leader} leads, and {all} agree", f.leader.ID, all),
		"Its heartbeats keep the others from starting an election.", f.experiments()...)
}

func unknown(f *facts) *Situation {
	return tell("What next?", "Write something, or select a node to act on it.", f.write(), f.bringBack(f.nodes(isDown)...))
}
