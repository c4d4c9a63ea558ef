package challenge

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
)

// addState adds how a move has changed a node, apart from its log.
func (o *outcome) addState(was, now *view.Node) {
	id, isNew := now.ID, was.Role != now.Role || was.Term != now.Term
	switch {
	case was.Up && now.DownReason != "":
		o.addDeed(id, weightDecisive, "{nodes} panics", "{nodes} panic")
	case was.Up && !now.Up:
		o.addDeed(id, weightUsual, "{nodes} is down", "{nodes} are down")
	case !was.Up && now.Up:
		o.addDeed(id, weightUsual, "{nodes} is back, in term {term}", "{nodes} are back, in term {term}", now.Term)
	case !was.Paused && now.Paused:
		o.addDeed(id, weightUsual, "{nodes} stands still", "{nodes} stand still")
	case was.Paused && !now.Paused:
		o.addDeed(id, weightUsual, "{nodes} runs again", "{nodes} run again")
	case isNew && now.Role == core.Candidate.String():
		o.addDeed(id, weightNotable, "{nodes} asks for votes in term {term}", "{nodes} ask for votes in term {term}", now.Term)
	case isNew && now.Role == core.PreCandidate.String():
		o.addDeed(id, weightNotable, "{nodes} asks for pre-votes", "{nodes} ask for pre-votes")
	case was.Role == core.Leader.String() && now.Role != was.Role:
		o.addDeed(id, weightUsual, "{nodes} steps down", "{nodes} step down")
	case now.Up && was.Commit < now.Commit:
		o.addDeed(id, weightMinor, "{nodes} learns that index {index} is committed", "{nodes} learn that index {index} is committed", now.Commit)
	case now.Up && now.Leader != was.Leader && now.Leader != 0 && now.Leader != id:
		o.addDeed(id, weightMinor, "{nodes} follows {leader}", "{nodes} follow {leader}", now.Leader)
	case was.Term < now.Term:
		o.addDeed(id, weightMinor, "{nodes} enters term {term}", "{nodes} enter term {term}", now.Term)
	}
}

// addLog adds the entries that a node has lost and gained in a move.
func (o *outcome) addLog(was, now *view.Node) {
	lacks := func(l view.Log) func(view.Entry) bool {
		return func(e view.Entry) bool {
			other, has := l.At(e.ID.Index)
			return e.ID.Index > l.Compacted.Index && (!has || other.ID != e.ID)
		}
	}
	if i := slices.IndexFunc(was.Log.Entries, lacks(now.Log)); i >= 0 {
		o.addDeed(now.ID, o.ofLogs(weightDecisive), "{nodes} loses {entries}", "{nodes} lose {entries}", nameEntries(was.Log.Entries[i:]))
	}
	hasWon := now.Role == core.Leader.String() && was.Role != now.Role // Every new leader appends an empty entry.
	if i := slices.IndexFunc(now.Log.Entries, lacks(was.Log)); i >= 0 && !hasWon {
		o.addDeed(now.ID, o.ofLogs(weightUsual), "{nodes} appends {entries}", "{nodes} append {entries}", nameEntries(now.Log.Entries[i:]))
	}
}

func nameEntries(entries []view.Entry) any {
	switch first := entries[0]; {
	case len(entries) > 1:
		return say.Count(len(entries), "{n} entry", "{n} entries")
	case first.Kind == view.KindNoOp:
		return say.Fill("an entry from term {term}", first.ID.Term)
	case first.Kind == view.KindConfiguration:
		return say.Fill("the change “{change}”", first.Words())
	}
	return say.Verbatim(entries[0].Words())
}

// addDecision adds what a node has decided. The card tells why.
func (o *outcome) addDecision(d *view.Decision) {
	id, check := d.Node, d.Decider()
	isVote := d.Kind == view.DecideVote || d.Kind == view.DecidePreVote
	isElection := d.Kind == view.DecideElection || d.Kind == view.DecidePreElection
	switch {
	case check.Kind == view.CheckTerm && d.Outcome == view.Failed:
		o.addDeed(id, weightMinor, "{nodes} rejects {sender}’s message", "{nodes} reject {sender}’s message", d.Peer)
	case check.Kind == view.CheckLease:
		o.addDeed(id, weightMinor, "{nodes} ignores {sender}’s message", "{nodes} ignore {sender}’s message", d.Peer)
	case isVote && d.Outcome == view.Failed:
		o.addDeed(id, weightNotable, "{nodes} refuses {candidate}", "{nodes} refuse {candidate}", d.Peer)
	case d.Kind == view.DecideVote:
		o.addDeed(id, weightUsual, "{nodes} votes for {candidate}", "{nodes} vote for {candidate}", d.Peer)
	case d.Kind == view.DecidePreVote:
		o.addDeed(id, weightUsual, "{nodes} would vote for {candidate}", "{nodes} would vote for {candidate}", d.Peer)
	case d.Kind == view.DecideElection && d.Outcome == view.Failed:
		o.add(weightUsual, say.Fill("{node} loses term {term}", id, d.Term))
	case isElection && d.Outcome == view.NotYet && check.Tally != nil:
		o.add(weightMinor, say.Count(len(check.Tally.Counted), "{node} counts {n} vote, too few", "{node} counts {n} votes, too few", id))
	case d.Kind == view.DecideAppend && d.Outcome == view.Failed && !d.Routine:
		o.addDeed(id, weightMinor, "{nodes} refuses {sender}’s entries", "{nodes} refuse {sender}’s entries", d.Peer)
	case d.Kind == view.DecideCommit && d.Outcome == view.Passed:
		o.add(o.ofLogs(weightNotable), say.Fill("{node} commits index {index}", id, d.Index))
	case d.Kind == view.DecideCommit && d.Outcome == view.Failed:
		o.add(weightMinor, say.Fill("{node} doesn’t commit index {index}", id, d.Index))
	case d.Kind == view.DecideCommit:
		o.add(weightMinor, say.Fill("{node} can’t commit index {index} yet", id, d.Index))
	case d.Kind == view.DecideRead && d.Outcome == view.NotYet:
		o.add(weightMinor, say.Fill("{node} can’t serve the read yet", id))
	case d.Kind == view.DecideSendSnapshot:
		o.add(weightUsual, say.Fill("{node} sends {follower} its snapshot", id, d.Peer))
	}
}

// addEffect adds what neither the state of the nodes nor a decision tells.
func (o *outcome) addEffect(fx core.Effect) {
	switch fx := fx.(type) {
	case core.StateChanged:
		if fx.After.Role == core.Leader && fx.Before.Role != core.Leader {
			o.add(weightDecisive, say.Fill("{node} wins term {term}", fx.Node, fx.After.Term))
		}
	case core.RequestDone:
		o.addResult(fx)
	case core.MembershipChanged:
		o.addDeed(fx.Node, weightNotable, "{nodes} applies the membership change", "{nodes} apply the membership change")
	case core.SnapshotInstalled:
		o.addDeed(fx.Node, weightNotable, "{nodes} installs a snapshot", "{nodes} install a snapshot")
	case core.SnapshotTaken:
		o.add(weightUsual, say.Fill("{node}’s snapshot ends at index {index}", fx.Node, fx.ID.Index))
	case core.Compacted:
		o.add(weightUsual, say.Fill("{node} discards its log up to index {index}", fx.Node, fx.ID.Index))
	case core.DiskWiped:
		o.add(weightDecisive, say.Fill("{node} forgets its term, its vote and its log", fx.Node))
	case core.DiskCopied:
		o.add(weightUsual, say.Fill("there is a backup of {node}’s disk", fx.Node))
	case core.DiskRestored:
		o.add(weightNotable, say.Fill("{node}’s disk is as it was in the backup", fx.Node))
	case core.LinksCut:
		o.add(weightUsual, "messages across the cut will be lost")
	case core.LinksMended:
		o.add(weightMinor, "messages get through again")
	case core.MessageLost:
		o.addDeed(fx.Message.To(), weightMinor, "a message to {nodes} is lost", "messages to {nodes} are lost")
	case core.EntriesAppended:
		o.addDeed(fx.Node, weightRoutine, "{nodes} writes to disk", "{nodes} write to disk")
	case core.HardStateSaved:
		o.addDeed(fx.Node, weightRoutine, "{nodes} writes to disk", "{nodes} write to disk")
	case core.MessageSent:
		o.addSent(fx.Message)
	}
}

func (o *outcome) addResult(done core.RequestDone) {
	switch id := done.Handle.Node; done.Result.Outcome {
	case core.Answered:
		o.add(weightDecisive, say.Fill("{node} answers “{reply}”", id, say.Verbatim(done.Result.Response.String())))
	case core.Refused:
		o.add(weightUsual, say.Fill("a request to {node} fails", id))
	case core.InDoubt:
		o.add(weightUsual, say.Fill("a request to {node} is in doubt", id))
	}
}

func (o *outcome) addSent(m *core.Message) {
	switch {
	case m.Local() || m.From() == m.To():
	case m.Raft.GetType() == raftpb.MsgProp || m.Raft.GetType() == raftpb.MsgReadIndex:
		o.add(weightUsual, say.Fill("{node} forwards the request to {leader}", m.From(), m.To()))
	default:
		o.addDeed(m.To(), weightRoutine, "a message is on its way to {nodes}", "messages are on their way to {nodes}")
	}
}
