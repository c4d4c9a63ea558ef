package view

import (
	"fmt"
	"slices"

	"glassraft/core"
)

// This file explains requests that a node forwards because it is not the leader.

func (d deliveryExplainer) explainProposal() (string, string) {
	source := "Raft dissertation §6.2"
	if refused := d.describeRefusedChange(d.m.To); refused != "" {
		return fmt.Sprintf("%s arrives. %v is the leader, but %s.", d.m.shortName(), d.m.To, refused), "Raft paper §6"
	}
	for _, fx := range d.effects {
		switch fx := fx.(type) {
		case core.RequestAppended:
			return fmt.Sprintf("%s arrives. %v is the leader, so it appends the request to its log as entry %s, for now only in memory.%s", d.m.shortName(), fx.Leader, logIDText(fx.ID), d.describeThrottledFollowers(fx)), source
		case core.RequestDropped:
			why := d.dropReason(d.m.To, "raft does not say why")
			if fx.Handle.Node == d.m.To {
				return fmt.Sprintf("%s comes back to %v, which drops it: %s.%s", d.m.shortName(), d.m.To, why, d.describeRequestResults()), source
			}
			return fmt.Sprintf("%v drops %s: %s. Nobody tells %v.%s", d.m.To, d.m.shortName(), why, fx.Handle.Node, d.describeRequestResults()), source
		}
	}
	return fmt.Sprintf("%s arrives at %v. %s", d.m.shortName(), d.m.To, d.describeForwarding()), source
}

// describeForwarding explains what the receiver of a forwarded request does if it does
// not lead.
func (d deliveryExplainer) describeForwarding() string {
	if d.now.Leader == 0 {
		return fmt.Sprintf("%v knows no leader, so it drops the request. Nobody is told.", d.m.To)
	}
	return fmt.Sprintf("%v isn’t the leader either, so it will pass the request on to %v.", d.m.To, d.now.Leader)
}

func (d deliveryExplainer) explainReadIndex() (string, string) {
	source := "Raft dissertation §6.4"
	arrives := fmt.Sprintf("%s arrives at %v.", d.m.shortName(), d.m.To)
	if d.now.Role == core.Leader.String() {
		return arrives + " " + describeLeaderRead(d.now), source
	}
	return arrives + " " + d.describeForwarding(), source
}

func (d deliveryExplainer) explainReadIndexResponse() (string, string) {
	source := "Raft dissertation §6.4"
	arrives := d.m.shortName() + " arrives. "
	if d.preface != "" {
		arrives = ""
	}
	switch {
	case d.now.Role != core.Follower.String():
		return fmt.Sprintf("%s%v is no longer a follower, so it ignores the response.", arrives, d.m.To), source
	case !slices.ContainsFunc(d.now.Waiting, func(r Request) bool { return r.ID == d.m.requestID }):
		return arrives + "No client is waiting for it any more.", source
	case d.now.Applied < d.m.Index:
		return fmt.Sprintf("%s%v can reply to its client once it has applied index %d.", arrives, d.m.To, d.m.Index), source
	}
	return fmt.Sprintf("%s%v has already applied index %d, so it can reply to its client.", arrives, d.m.To, d.m.Index), source
}
