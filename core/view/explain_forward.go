package view

import (
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// This file explains requests that a node forwards because it is not the leader.

func explainProposal(d delivery) (say.Text, say.Text) {
	source := say.Text("Raft dissertation §6.2")
	if refused := describeRefusedChange(d.nodeStep); refused != "" {
		return say.Sentences(d.m.arrivalText(), refused), "Raft paper §6"
	}
	for _, fx := range d.effects {
		switch fx := fx.(type) {
		case core.RequestAppended:
			return say.Sentences(d.m.arrivalText(), describeAppendedRequest(d.nodeStep, fx)), source
		case core.RequestDropped:
			why := dropReason(d.nodeStep, "raft does not say why")
			drops := say.Fill("{receiver} drops {message}: {reason}. Nobody tells {node}.", d.m.To, d.m.shortName(), why, fx.Handle.Node)
			if fx.Handle.Node == d.m.To {
				drops = say.Fill("{message} comes back to {receiver}, which drops it: {reason}.", d.m.shortName(), d.m.To, why)
			}
			return say.Sentences(drops, describeRequestResults(d.step)), source
		}
	}
	return say.Sentences(say.Fill("{message} arrives at {receiver}.", d.m.shortName(), d.m.To), describeForwarding(d)), source
}

// describeForwarding explains what the receiver of a forwarded request does if it does
// not lead.
func describeForwarding(d delivery) string {
	if d.now.Leader == 0 {
		return say.Fill("{receiver} knows no leader, so it drops the request. Nobody is told.", d.m.To)
	}
	return say.Fill("{receiver} isn’t the leader either, so it will pass the request on to {leader}.", d.m.To, d.now.Leader)
}

func explainReadIndex(d delivery) (string, string) {
	source := say.Text("Raft dissertation §6.4")
	arrives := say.Fill("{message} arrives at {receiver}.", d.m.shortName(), d.m.To)
	if d.now.hasRole(core.Leader) {
		return say.Sentences(arrives, describeLeaderRead(d.now)), source
	}
	return say.Sentences(arrives, describeForwarding(d)), source
}

func explainReadIndexResponse(d delivery) (string, string) {
	source := say.Text("Raft dissertation §6.4")
	arrives := d.describeArrival()
	switch {
	case !d.now.hasRole(core.Follower):
		return say.Sentences(arrives, say.Fill("{receiver} is no longer a follower, so it ignores the response.", d.m.To)), source
	case !slices.ContainsFunc(d.now.Waiting, func(r Request) bool { return r.ID == d.m.requestID }):
		return say.Sentences(arrives, say.Text("No client is waiting for it any more.")), source
	case d.now.Applied < d.m.Index:
		return say.Sentences(arrives, say.Fill("{receiver} can reply to its client once it has applied index {index}.", d.m.To, d.m.Index)), source
	}
	return say.Sentences(arrives, say.Fill("{receiver} has already applied index {index}, so it can reply to its client.", d.m.To, d.m.Index)), source
}
