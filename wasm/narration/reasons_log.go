package narration

import (
	"cmp"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

func (t *teller) logReason(a *act) *Phrase {
	switch a.Kind {
	case stop.Accepts:
		return t.ifSound(fixed("The log has changed only in memory so far, and an acknowledgement must wait for the disk."),
			fixed("The log has changed only in memory so far."))
	case stop.StoresOwn:
		return fixed("Even a leader must not count its own copy until it is on disk.")
	case stop.Stores:
		return t.storeReason(a)
	case stop.Overwrites:
		if c := a.decider(); c.Kind == view.CheckConflict {
			return fixed("The entry there was from term {old}, but {leader} sent one from term {term}, and the leader’s log wins.", c.Right.Term, a.cause.Peer, c.Left.Term)
		}
	case stop.RefusesAppend:
		return mismatchReason(a)
	case stop.StepsBack:
		return stepBackReason(a)
	case stop.Commits:
		return t.commitReason(a)
	case stop.WithholdsCommit:
		return fixed("A majority has acknowledged index {index}, but that entry is from term {old}, so it is only safe once an entry of term {term} is committed after it.", a.Last, a.Entry.GetTerm(), a.Term)
	case stop.LacksCopies:
		return fixed("The acknowledgements that were on their way are in, and they don’t make a majority.")
	case stop.LearnsCommit:
		return fixed("{leader}’s message carries its commit index, and applying comes afterwards.", a.Peer)
	case stop.Applies:
		return applyReason(a)
	case stop.Skips:
		return skipReason(a)
	case stop.Reconfigures, stop.LeavesJoint:
		if a.moment.Event.Kind() == core.KindRestart {
			return applyReason(a)
		}
		return t.membershipReason(a)
	}
	return nil
}

func (t *teller) storeReason(a *act) *Phrase {
	isReplaced := a.cause.Last == a.Last && a.cause.Entry.GetTerm() != a.Entry.GetTerm()
	if a.cause.Kind != stop.Accepts {
		return fixed("Its disk has finished a write that began earlier.")
	}
	if isReplaced {
		return fixed("The write began earlier; in memory, an entry of term {term} has replaced this one since.", a.cause.Entry.GetTerm())
	}
	n := t.node(a.Node)
	awaitsApply := n.Async && n.Applied < a.Last && a.Last <= n.Commit
	switch leader := t.node(a.cause.Peer); {
	case awaitsApply && n.Standing == view.StandingVoter && a.hasEntryOfKind(view.KindConfiguration):
		return fixed("The change is committed, but a node only uses it once its apply thread gets to it.")
	case !leads(leader) || leader.Term != a.cause.Term:
		return fixed("{leader} sent the request while it still led, but it can’t count the copy any more.", leader.ID)
	case leader.Commit >= a.Last:
		return because("{leader} has already committed that far, so this follower is only catching up.",
			"{leader} has already committed that far, so these followers are only catching up.", leader.ID)
	case !countsVoteOf(leader, a.Node):
		return fixed("A node without a vote gets the log too, but its copy doesn’t count towards a majority.")
	case !t.isSound():
		return fixed("{leader} counts a copy once it has the acknowledgement.", leader.ID)
	default:
		return because("Its log matches {leader}’s so far, and {leader} counts the copy once it has the acknowledgement.",
			"Their logs match {leader}’s so far, and {leader} counts each copy once it has the acknowledgement.", leader.ID)
	}
}

func mismatchReason(a *act) *Phrase {
	switch c := a.decider(); {
	case c.Kind != view.CheckPrevious:
		return nil
	case c.Right.Index == 0:
		return because("Its log is empty, so it lacks entry {index}, which the request builds on.",
			"Their logs are empty, so they lack entry {index}, which the request builds on.", c.Left.Index)
	case c.Right.Term == 0:
		return because("Its log ends at index {last}, so it lacks entry {index}, which the request builds on.",
			"Their logs end at index {last}, so they lack entry {index}, which the request builds on.", c.Right.Index, c.Left.Index)
	default:
		return because("Its entry at index {index} differs from {leader}’s, which the request builds on.",
			"Their entries at index {index} differ from {leader}’s, which the request builds on.", c.Left.Index, a.Peer)
	}
}

func stepBackReason(a *act) *Phrase {
	if ProgressOf(a.was(), a.Peer).Match >= a.Last {
		return fixed("{follower} refused, but it has already acknowledged index {index}, so {leader} goes no further back.", a.Peer, a.Last, a.Node)
	}
	wasProbing := ProgressOf(a.was(), a.Peer).State == "StateProbe" // Otherwise the library ignores the hint, and goes back to Match.
	switch jumps := wasProbing && a.nextIndex() < a.Last; {
	case jumps && a.nextIndex() <= a.Hint.Index:
		return fixed("{follower} refused, and hinted that it has term {term} at index {index}, so {leader} skips its own entries from later terms.",
			a.Peer, a.Hint.Term, a.Hint.Index, a.Node)
	case jumps && a.nextIndex() == a.Hint.Index+1:
		return fixed("{follower} refused, and hinted that the logs can’t match beyond index {index}, so {leader} jumps to the entry after it.",
			a.Peer, a.Hint.Index, a.Node)
	}
	return fixed("{follower} said that it lacks {leader}’s entry at index {index}, so {leader} sends its log again, from further back.", a.Peer, a.Node, a.Last)
}

func (t *teller) commitReason(a *act) *Phrase {
	switch holder := cmp.Or(a.Peer, a.Node); {
	case a.moment.Effects.First(core.KindMembershipChanged) != nil:
		return fixed("The voters have changed, and the copies that it has counted are now a majority.")
	case !t.isSound() && len(a.was().Membership.Outgoing) > 0:
		return fixed("It has counted a majority of both the old and the new voters.")
	case !t.isSound() && holder == a.Node:
		return fixed("Counting itself, it has a majority.")
	case !t.isSound(): // An acknowledgement doesn't prove that the node has a copy.
		return fixed("With {node}’s acknowledgement, it has counted a majority.", holder)
	case a.was().Membership.IsQuorum(func(id core.NodeID) bool { return id == holder }):
		return fixed("{node} is the only voter, so its copy is all that counts.", holder)
	case len(a.was().Membership.Outgoing) > 0:
		return fixed("With {node}’s copy, it has counted a majority of both the old and the new voters.", holder)
	case a.count > 1:
		return fixed("The entries reached a majority one after another; {node}’s copy completed the last.", holder)
	case a.First < a.Last:
		return fixed("{node}’s copy makes a majority for index {index}, and that commits everything before it, too.", holder, a.Last)
	case a.hasEntryOfKind(view.KindConfiguration):
		return fixed("{node}’s copy makes a majority of those who were voters before this change, and only they count.", holder)
	default:
		return fixed("{node}’s copy makes a majority, so every future leader will have this entry.", holder)
	}
}

func applyReason(a *act) *Phrase {
	switch {
	case a.moment.Event.Kind() == core.KindRestart:
		return fixed("After a restart, raft replays committed entries from the disk into the state machine.")
	case a.cause.Kind != stop.LearnsCommit:
		return fixed("The log is committed up to index {index}, so the state machine may apply it that far.", a.Last)
	}
	return because("{leader} has told it that index {index} is committed, so it may apply the log that far.",
		"{leader} has told them that index {index} is committed, so they may apply the log that far.", a.cause.Peer, a.Last)
}

func (t *teller) snapshotReason(a *act) *Phrase {
	switch c := a.decider(); a.Kind {
	case stop.TakesSnapshot:
		return fixed("It saves its state machine as of index {index}, so it may now compact its log up to there.", a.Last)
	case stop.Compacts:
		return fixed("It discards the entries up to index {index}, so it can only pass them on as a snapshot.", a.Last)
	case stop.SendsSnapshot:
		why := say.Text("Its log lacks the entry that the next request would build on.")
		if c.Kind == view.CheckKept {
			why = say.Fill("The next entry to send to {follower} is at index {index}, which {leader} has compacted away.", a.Peer, c.Left.Index, a.Node)
		}
		if provided, _ := a.moment.Effects.First(core.KindSnapshotProvided).(core.SnapshotProvided); provided.Fresh {
			why = say.Sentences(why, say.Fill("It builds a new snapshot to send, up to index {index}.", a.Last))
		}
		return Finished(why)
	case stop.GetsSnapshot:
		if a.decision != nil && a.decision.Outcome == view.Passed {
			return fixed("Its log lacks the snapshot’s last entry, so the snapshot replaces the log, first in memory and then on disk.")
		}
		if c.Kind == view.CheckInSnapshot {
			return fixed("The snapshot doesn’t list it as a member, so it can’t install it.")
		}
		if c.Kind == view.CheckUncommitted {
			return fixed("It has already committed index {index}, so it sees nothing new in the snapshot.", a.Last)
		}
	case stop.Installs:
		why := say.Fill("The snapshot holds the sender’s data as of index {index}, so it replaces the state machine.", a.Last)
		if a.was().Log.Last().Index > a.Last {
			why = say.Sentences(why, say.Text("The log had no entry with that index and term, so all of the log goes, even later entries. A matching log would stay."))
		}
		return Finished(why)
	}
	return nil
}
