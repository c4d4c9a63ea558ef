package challenge

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration"
)

// addState adds a fact for the most important change in a node's state, apart from its log.
func (o *outcome) addState(was, now *view.Node) {
	id, isNew := now.ID, was.Role != now.Role || was.Term != now.Term
	switch {
	case was.Up && now.DownReason != "":
		o.addPhrase(id, weightDecisive, "{nodes} panics", "{nodes} panic")
	case was.Up && !now.Up:
		o.addPhrase(id, weightUsual, "{nodes} is down", "{nodes} are down")
	case !was.Up && now.Up:
		o.addPhrase(id, weightUsual, "{nodes} is back, in term {term}", "{nodes} are back, in term {term}", now.Term)
	case !was.Paused && now.Paused:
		o.addPhrase(id, weightUsual, "{nodes} stands still", "{nodes} stand still")
	case was.Paused && !now.Paused:
		o.addPhrase(id, weightUsual, "{nodes} runs again", "{nodes} run again")
	case isNew && now.Role == core.Candidate.String():
		o.addPhrase(id, weightNotable, "{nodes} asks for votes in term {term}", "{nodes} ask for votes in term {term}", now.Term)
	case isNew && now.Role == core.PreCandidate.String():
		o.addPhrase(id, weightNotable, "{nodes} asks for pre-votes", "{nodes} ask for pre-votes")
	case was.Role == core.Leader.String() && now.Role != was.Role:
		o.addForNode(id, weightUsual, narration.StepsDown())
	case now.Up && was.Commit < now.Commit:
		o.addForNode(id, weightMinor, narration.LearnsCommit(now.Commit))
	case now.Up && now.Leader != was.Leader && now.Leader != 0 && now.Leader != id:
		o.addForNode(id, weightMinor, narration.Follows(now.Leader))
	case was.Term < now.Term:
		o.addForNode(id, weightMinor, narration.EntersTerm(now.Term))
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
		o.addPhrase(now.ID, o.logWeight(weightDecisive), "{nodes} loses {entries}", "{nodes} lose {entries}", nameEntries(was.Log.Entries[i:]))
	}
	hasWon := now.Role == core.Leader.String() && was.Role != now.Role // Every new leader appends an empty entry.
	if i := slices.IndexFunc(now.Log.Entries, lacks(was.Log)); i >= 0 && !hasWon {
		o.addPhrase(now.ID, o.logWeight(weightUsual), "{nodes} appends {entries}", "{nodes} append {entries}", nameEntries(now.Log.Entries[i:]))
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

// addDecision adds a fact for a node's decision, worded as on the decision's card.
func (o *outcome) addDecision(d *view.Decision) {
	if w, isListed := o.weigh(d); isListed {
		o.addForNode(d.Node, w, narration.PhraseOf(d))
	}
}

// weigh returns the weight of a decision. isListed is false if the decision should be omitted, because another fact,
// such as the change in the node's state or log, describes it better.
func (o *outcome) weigh(d *view.Decision) (w weight, isListed bool) {
	agrees := d.Outcome == view.Passed
	if d.Ignored || d.Decider().Kind == view.CheckTerm && !agrees {
		return weightMinor, true
	}
	switch d.Kind {
	case view.DecideVote, view.DecidePreVote:
		if agrees {
			return weightUsual, true
		}
		return weightNotable, true
	case view.DecideElection:
		if agrees {
			return weightDecisive, true
		}
		if d.Outcome == view.Failed {
			return weightUsual, true
		}
	case view.DecideCommit:
		if agrees {
			return o.logWeight(weightNotable), true
		}
		return weightMinor, true
	case view.DecideSendSnapshot:
		return weightUsual, true
	case view.DecideChange, view.DecideTakeOver:
		return weightUsual, !agrees
	case view.DecideProposal:
		return weightUsual, d.Message != nil // addResult reports the refusal of a request that was not forwarded.
	}
	return weightMinor, !agrees
}

// addEffect adds a fact for an effect that neither the nodes' state nor a decision shows.
func (o *outcome) addEffect(fx core.Effect) {
	switch fx := fx.(type) {
	case core.RequestDone:
		o.addResult(fx)
	case core.MembershipChanged:
		o.addPhrase(fx.Node, weightNotable, "{nodes} applies the membership change", "{nodes} apply the membership change")
	case core.SnapshotInstalled:
		o.addPhrase(fx.Node, weightNotable, "{nodes} installs a snapshot", "{nodes} install a snapshot")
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
		o.addPhrase(fx.Message.To(), weightMinor, "a message to {nodes} is lost", "messages to {nodes} are lost")
	case core.EntriesAppended:
		o.addPhrase(fx.Node, weightRoutine, "{nodes} writes to disk", "{nodes} write to disk")
	case core.HardStateSaved:
		o.addPhrase(fx.Node, weightRoutine, "{nodes} writes to disk", "{nodes} write to disk")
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
		o.addPhrase(m.To(), weightRoutine, "a message is on its way to {nodes}", "messages are on their way to {nodes}")
	}
}
