package export

import (
	"slices"

	"glassraft/core"
)

// effectInfo describes one kind of effect for the exports.
type effectInfo struct {
	name string // the kind's name in exported traces; it must not change, because other programs rely on it
	// nodes returns the nodes that an effect concerns; nil if this kind concerns
	// none.
	nodes func(core.Effect) []core.NodeID
	// client returns the client that an effect concerns; nil if this kind concerns
	// none.
	client func(core.Effect) core.ClientID
	// message returns the message that an effect is about; nil if this kind has
	// none.
	message func(core.Effect) *core.Message
}

// effectInfos describes each core.EffectKind.
var effectInfos = [...]effectInfo{
	core.KindNodeAdded:           ofNode("node-added", func(fx core.NodeAdded) core.NodeID { return fx.Node }),
	core.KindNodeCrashed:         ofNode("node-crashed", func(fx core.NodeCrashed) core.NodeID { return fx.Node }),
	core.KindNodeRestarted:       ofNode("node-restarted", func(fx core.NodeRestarted) core.NodeID { return fx.Node }),
	core.KindNodePanicked:        ofNode("node-panicked", func(fx core.NodePanicked) core.NodeID { return fx.Node }),
	core.KindTimerFired:          ofNode("timer-fired", func(fx core.TimerFired) core.NodeID { return fx.Node }),
	core.KindTimeoutSet:          ofNode("timeout-set", func(fx core.TimeoutSet) core.NodeID { return fx.Node }),
	core.KindTimerAdvanced:       ofNode("timer-advanced", func(fx core.TimerAdvanced) core.NodeID { return fx.Node }),
	core.KindStateChanged:        ofNode("state-changed", func(fx core.StateChanged) core.NodeID { return fx.Node }),
	core.KindReadyTaken:          ofNode("ready-taken", func(fx core.ReadyTaken) core.NodeID { return fx.Node }),
	core.KindMessageSent:         ofMessage("message-sent", func(fx core.MessageSent) *core.Message { return fx.Message }),
	core.KindMessageLost:         ofMessage("message-lost", func(fx core.MessageLost) *core.Message { return fx.Message }),
	core.KindMessageRefused:      ofMessage("message-refused", func(fx core.MessageRefused) *core.Message { return fx.Message }),
	core.KindEntriesAppended:     ofNode("entries-appended", func(fx core.EntriesAppended) core.NodeID { return fx.Node }),
	core.KindHardStateSaved:      ofNode("hard-state-saved", func(fx core.HardStateSaved) core.NodeID { return fx.Node }),
	core.KindSnapshotInstalled:   ofNode("snapshot-installed", func(fx core.SnapshotInstalled) core.NodeID { return fx.Node }),
	core.KindSnapshotTaken:       ofNode("snapshot-taken", func(fx core.SnapshotTaken) core.NodeID { return fx.Node }),
	core.KindSnapshotProvided:    ofNode("snapshot-provided", func(fx core.SnapshotProvided) core.NodeID { return fx.Node }),
	core.KindCompacted:           ofNode("compacted", func(fx core.Compacted) core.NodeID { return fx.Node }),
	core.KindApplied:             ofNode("applied", func(fx core.Applied) core.NodeID { return fx.Node }),
	core.KindMembershipChanged:   ofNode("membership-changed", func(fx core.MembershipChanged) core.NodeID { return fx.Node }),
	core.KindSnapshotReported:    ofNode("snapshot-reported", func(fx core.SnapshotReported) core.NodeID { return fx.Node }),
	core.KindRequestAppended:     ofNode("request-appended", func(fx core.RequestAppended) core.NodeID { return fx.Leader }),
	core.KindRequestDropped:      ofNode("request-dropped", func(fx core.RequestDropped) core.NodeID { return fx.Node }),
	core.KindRequestDone:         ofNode("request-done", func(fx core.RequestDone) core.NodeID { return fx.Handle.Node }),
	core.KindNodePaused:          ofNode("node-paused", func(fx core.NodePaused) core.NodeID { return fx.Node }),
	core.KindNodeResumed:         ofNode("node-resumed", func(fx core.NodeResumed) core.NodeID { return fx.Node }),
	core.KindDiskWiped:           ofNode("disk-wiped", func(fx core.DiskWiped) core.NodeID { return fx.Node }),
	core.KindOperationQueued:     ofOperation("operation-queued", func(fx core.OperationQueued) core.OpID { return fx.Operation.ID }),
	core.KindOperationDone:       ofOperation("operation-done", func(fx core.OperationDone) core.OpID { return fx.Operation.ID }),
	core.KindOperationLost:       ofOperation("operation-lost", func(fx core.OperationLost) core.OpID { return fx.Operation.ID }),
	core.KindMessageHeld:         ofMessage("message-held", func(fx core.MessageHeld) *core.Message { return fx.Message }),
	core.KindMessageReleased:     ofMessage("message-released", func(fx core.MessageReleased) *core.Message { return fx.Message }),
	core.KindLinkSet:             ofNodes("link-set", linkSetEnds),
	core.KindLinksCut:            ofLinks("links-cut", func(fx core.LinksCut) []core.LinkID { return fx.Links }),
	core.KindLinksMended:         ofLinks("links-mended", func(fx core.LinksMended) []core.LinkID { return fx.Links }),
	core.KindDistanceSet:         ofNode("distance-set", func(fx core.DistanceSet) core.NodeID { return fx.Node }),
	core.KindClockSet:            ofNode("clock-set", func(fx core.ClockSet) core.NodeID { return fx.Node }),
	core.KindDiskSet:             ofNode("disk-set", func(fx core.DiskSet) core.NodeID { return fx.Node }),
	core.KindNodeStuck:           ofNode("node-stuck", func(fx core.NodeStuck) core.NodeID { return fx.Node }),
	core.KindUnreachableReported: ofNode("unreachable-reported", func(fx core.UnreachableReported) core.NodeID { return fx.Node }),
	core.KindClientAdded:         ofClient("client-added", func(fx core.ClientAdded) core.ClientID { return fx.Client }),
	core.KindClientSent: {
		name:   "client-sent",
		nodes:  func(fx core.Effect) []core.NodeID { return []core.NodeID{fx.(core.ClientSent).Node} },
		client: func(fx core.Effect) core.ClientID { return fx.(core.ClientSent).Client },
	},
	core.KindClientDone: ofClient("client-done", func(fx core.ClientDone) core.ClientID { return fx.Client }),
	core.KindLogged:     ofNode("logged", func(fx core.Logged) core.NodeID { return fx.Node }),

	core.KindContractBroken:  ofNode("contract-broken", func(fx core.ContractBroken) core.NodeID { return fx.Node }),
	core.KindRuleIgnored:     ofNode("rule-ignored", func(fx core.RuleIgnored) core.NodeID { return fx.Node }),
	core.KindTransferAborted: ofNode("transfer-aborted", func(fx core.TransferAborted) core.NodeID { return fx.Node }),
	core.KindChangeCovered:   ofNode("change-covered", func(fx core.ChangeCovered) core.NodeID { return fx.Node }),
	core.KindDiskCopied:      ofNode("disk-copied", func(fx core.DiskCopied) core.NodeID { return fx.Node }),
	core.KindDiskRestored:    ofNode("disk-restored", func(fx core.DiskRestored) core.NodeID { return fx.Node }),
	core.KindClusterForced:   ofNode("cluster-forced", func(fx core.ClusterForced) core.NodeID { return fx.Node }),
	core.KindOptionsChanged:  ofNode("options-changed", func(fx core.OptionsChanged) core.NodeID { return fx.Node }),
}

// ofNodes describes a kind whose effects concern some nodes.
func ofNodes[E core.Effect](name string, nodes func(E) []core.NodeID) effectInfo {
	return effectInfo{name: name, nodes: func(fx core.Effect) []core.NodeID { return nodes(fx.(E)) }}
}

func ofNode[E core.Effect](name string, node func(E) core.NodeID) effectInfo {
	return ofNodes(name, func(fx E) []core.NodeID { return []core.NodeID{node(fx)} })
}

func ofOperation[E core.Effect](name string, operation func(E) core.OpID) effectInfo {
	return ofNode(name, func(fx E) core.NodeID { return operation(fx).Node })
}

func ofLinks[E core.Effect](name string, links func(E) []core.LinkID) effectInfo {
	return ofNodes(name, func(fx E) []core.NodeID { return linkEnds(links(fx)) })
}

// ofMessage describes a kind whose effects are about a message. They concern its sender and its receiver.
func ofMessage[E core.Effect](name string, message func(E) *core.Message) effectInfo {
	info := ofNodes(name, func(fx E) []core.NodeID { return []core.NodeID{message(fx).From(), message(fx).To()} })
	info.message = func(fx core.Effect) *core.Message { return message(fx.(E)) }
	return info
}

func ofClient[E core.Effect](name string, client func(E) core.ClientID) effectInfo {
	return effectInfo{name: name, client: func(fx core.Effect) core.ClientID { return client(fx.(E)) }}
}

// linkSetEnds returns both ends of the link, or nil if the effect changed all
// links.
func linkSetEnds(fx core.LinkSet) []core.NodeID {
	if fx.From == 0 {
		return nil
	}
	return []core.NodeID{fx.From, fx.To}
}

// linkEnds returns the nodes at the ends of the links, sorted and without duplicates.
func linkEnds(links []core.LinkID) []core.NodeID {
	var nodes []core.NodeID
	for _, l := range links {
		nodes = append(nodes, l.From, l.To)
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}
