package narration

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

// This file supplies the Raft paper's rule wherever etcd/raft behaves differently; see docs/differences.md.

// PaperRule returns the Raft paper's rule if etcd/raft made a decision by a different rule, and otherwise "". d may be
// nil.
func PaperRule(d *view.Decision) say.Text {
	if d == nil || d.Decider().RuleOff {
		return ""
	}
	isStaleRequest := d.Decider().Kind == view.CheckTerm && d.Kind != view.DecideStale
	switch check := d.Decider().Kind; {
	case d.Ignored && isStaleRequest:
		return "A node refuses a request from an earlier term and replies with its own term, so the sender becomes a follower (§5.1)."
	case d.Kind == view.DecideVote && check == view.CheckNoLeader:
		return "A node that hasn’t voted grants its vote to an up-to-date candidate, even if it knows the term’s leader (Figure 2)."
	case d.Kind == view.DecideAppend && check == view.CheckUncommitted:
		return "An append request that starts below the commit index is checked and accepted like any other (Figure 2)."
	case d.Kind == view.DecideElection && d.Outcome == view.Failed:
		return "A refused candidate stays a candidate until it hears of a leader or a later term, or times out (§5.2)."
	case d.Kind == view.DecidePreVote, d.Kind == view.DecidePreElection:
		return noPreVote
	case d.Kind == view.DecideQuorum && d.Outcome == view.Failed:
		return "A leader without a majority goes on leading. The dissertation adds that it steps down after a timeout (§6.2)."
	case check == view.CheckReadLease:
		return "A leader exchanges heartbeats with a majority before it answers a read; a lease is only mentioned (§8)."
	case d.Kind == view.DecideChange && d.Outcome == view.Failed:
		return changeRule
	}
	return ""
}

const (
	noPreVote        say.Text = "A node that times out starts an election at once (§5.2). Pre-votes come from the dissertation (§9.6)."
	changeRule       say.Text = "Every change of voters goes through a joint configuration, and a node uses a configuration as soon as it is in its log (§6). etcd/raft waits until the node applies it."
	commitIsVolatile say.Text = "A crash loses the commit index, so a node applies no entry until it has learned again what is committed (Figure 2)."
)

// paperRule is like PaperRule, for an act.
func (t *teller) paperRule(a *act) say.Text {
	mark := t.history.Mark(a.moment.id)
	isCopying := a.Kind == stop.Accepts || a.Kind == stop.Stores || a.Kind == stop.Overwrites
	switch {
	case a.decider().RuleOff:
		return ""
	case a.Kind == stop.AsksForPreVotes, a.Kind == stop.LacksVotes && t.node(a.Node).Role == core.PreCandidate.String():
		return noPreVote
	case mark.Kind == core.KindTransferLeader, a.Kind == stop.Campaigns && mark.MsgType == raftpb.MsgTimeoutNow:
		return "The paper has no leadership transfer. The dissertation adds it (§3.10)."
	case a.hasTimedOut() && a.wasDelayedByRefusal():
		return "Refusing a vote doesn’t restart the election timer (Figure 2). etcd/raft restarts it if the request has a later term."
	case a.Kind == stop.Handles && mark.MsgType == raftpb.MsgHeartbeat && mark.MsgTerm == a.Term:
		return "A heartbeat is an append request without entries, so it also checks that the logs match (§5.2, §5.3)."
	case a.Kind == stop.StepsBack && a.nextIndex() != a.Last:
		return "After a refusal, the leader goes back by one entry, or optionally by one term (§5.3)."
	case a.Kind != stop.Action && mark.Kind == core.KindRestart && a.Entry != nil:
		return commitIsVolatile
	case a.Kind == stop.StoresOwn:
		return "The leader’s own disk isn’t treated separately. Writing while sending comes from the dissertation (§10.2.1)."
	case a.Kind == stop.Forwards:
		return "A follower refuses a client’s request, and tells the client who leads (§8)."
	case a.removesLeader(), a.decider().Kind == view.CheckMember:
		return "A removed leader steps down as soon as the change is committed (§6)."
	case a.hasEntryOfKind(view.KindConfiguration) && !isCopying:
		return changeRule
	}
	return PaperRule(t.cardOf(a))
}

// commitsChange reports whether a leader commits a membership change, other than the one that ends a joint
// configuration.
func (a *act) commitsChange() bool {
	return a.Kind == stop.Commits && len(a.was().Membership.Outgoing) == 0
}

// wasDelayedByRefusal reports whether a node's election timer last restarted when it refused a vote in a new term.
func (a *act) wasDelayedByRefusal() bool {
	last := a.Earlier(func(o *stop.Change) bool { return o.Node == a.Node && o.Event < a.Event })
	if last == nil || last.Kind != stop.EntersTerm || a.was().Vote != 0 {
		return false
	}
	refuses := func(o *stop.Change) bool { return o.Event == last.Event && o.Kind == stop.RefusesVote }
	return a.was().Leader == 0 && last.Earlier(refuses) != nil
}
