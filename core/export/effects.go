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
	core.KindNodeAdded:           {name: "node-added", nodes: nodeGetter(func(fx core.NodeAdded) core.NodeID { return fx.Node })},
	core.KindNodeCrashed:         {name: "node-crashed", nodes: nodeGetter(func(fx core.NodeCrashed) core.NodeID { return fx.Node })},
	core.KindNodeRestarted:       {name: "node-restarted", nodes: nodeGetter(func(fx core.NodeRestarted) core.NodeID { return fx.Node })},
	core.KindNodePanicked:        {name: "node-panicked", nodes: nodeGetter(func(fx core.NodePanicked) core.NodeID { return fx.Node })},
	core.KindTimerFired:          {name: "timer-fired", nodes: nodeGetter(func(fx core.TimerFired) core.NodeID { return fx.Node })},
	core.KindTimeoutSet:          {name: "timeout-set", nodes: nodeGetter(func(fx core.TimeoutSet) core.NodeID { return fx.Node })},
	core.KindStateChanged:        {name: "state-changed", nodes: nodeGetter(func(fx core.StateChanged) core.NodeID { return fx.Node })},
	core.KindReadyTaken:          {name: "ready-taken", nodes: nodeGetter(func(fx core.ReadyTaken) core.NodeID { return fx.Node })},
	core.KindMessageSent:         messageEffect("message-sent", func(fx core.MessageSent) *core.Message { return fx.Message }),
	core.KindMessageLost:         messageEffect("message-lost", func(fx core.MessageLost) *core.Message { return fx.Message }),
	core.KindMessageRefused:      messageEffect("message-refused", func(fx core.MessageRefused) *core.Message { return fx.Message }),
	core.KindEntriesAppended:     {name: "entries-appended", nodes: nodeGetter(func(fx core.EntriesAppended) core.NodeID { return fx.Node })},
	core.KindHardStateSaved:      {name: "hard-state-saved", nodes: nodeGetter(func(fx core.HardStateSaved) core.NodeID { return fx.Node })},
	core.KindSnapshotInstalled:   {name: "snapshot-installed", nodes: nodeGetter(func(fx core.SnapshotInstalled) core.NodeID { return fx.Node })},
	core.KindSnapshotTaken:       {name: "snapshot-taken", nodes: nodeGetter(func(fx core.SnapshotTaken) core.NodeID { return fx.Node })},
	core.KindSnapshotProvided:    {name: "snapshot-provided", nodes: nodeGetter(func(fx core.SnapshotProvided) core.NodeID { return fx.Node })},
	core.KindCompacted:           {name: "compacted", nodes: nodeGetter(func(fx core.Compacted) core.NodeID { return fx.Node })},
	core.KindApplied:             {name: "applied", nodes: nodeGetter(func(fx core.Applied) core.NodeID { return fx.Node })},
	core.KindMembershipChanged:   {name: "membership-changed", nodes: nodeGetter(func(fx core.MembershipChanged) core.NodeID { return fx.Node })},
	core.KindSnapshotReported:    {name: "snapshot-reported", nodes: nodeGetter(func(fx core.SnapshotReported) core.NodeID { return fx.Node })},
	core.KindRequestAppended:     {name: "request-appended", nodes: nodeGetter(func(fx core.RequestAppended) core.NodeID { return fx.Leader })},
	core.KindRequestDropped:      {name: "request-dropped", nodes: nodeGetter(func(fx core.RequestDropped) core.NodeID { return fx.Node })},
	core.KindRequestDone:         {name: "request-done", nodes: nodeGetter(func(fx core.RequestDone) core.NodeID { return fx.Handle.Node })},
	core.KindNodePaused:          {name: "node-paused", nodes: nodeGetter(func(fx core.NodePaused) core.NodeID { return fx.Node })},
	core.KindNodeResumed:         {name: "node-resumed", nodes: nodeGetter(func(fx core.NodeResumed) core.NodeID { return fx.Node })},
	core.KindDiskWiped:           {name: "disk-wiped", nodes: nodeGetter(func(fx core.DiskWiped) core.NodeID { return fx.Node })},
	core.KindOperationQueued:     {name: "operation-queued", nodes: nodeGetter(func(fx core.OperationQueued) core.NodeID { return fx.Operation.ID.Node })},
	core.KindOperationDone:       {name: "operation-done", nodes: nodeGetter(func(fx core.OperationDone) core.NodeID { return fx.Operation.ID.Node })},
	core.KindOperationLost:       {name: "operation-lost", nodes: nodeGetter(func(fx core.OperationLost) core.NodeID { return fx.Operation.ID.Node })},
	core.KindMessageHeld:         messageEffect("message-held", func(fx core.MessageHeld) *core.Message { return fx.Message }),
	core.KindMessageReleased:     messageEffect("message-released", func(fx core.MessageReleased) *core.Message { return fx.Message }),
	core.KindLinkSet:             {name: "link-set", nodes: nodesGetter(linkSetEnds)},
	core.KindLinksCut:            {name: "links-cut", nodes: nodesGetter(func(fx core.LinksCut) []core.NodeID { return linkEnds(fx.Links) })},
	core.KindLinksMended:         {name: "links-mended", nodes: nodesGetter(func(fx core.LinksMended) []core.NodeID { return linkEnds(fx.Links) })},
	core.KindClockSet:            {name: "clock-set", nodes: nodeGetter(func(fx core.ClockSet) core.NodeID { return fx.Node })},
	core.KindDiskSet:             {name: "disk-set", nodes: nodeGetter(func(fx core.DiskSet) core.NodeID { return fx.Node })},
	core.KindNodeStuck:           {name: "node-stuck", nodes: nodeGetter(func(fx core.NodeStuck) core.NodeID { return fx.Node })},
	core.KindUnreachableReported: {name: "unreachable-reported", nodes: nodeGetter(func(fx core.UnreachableReported) core.NodeID { return fx.Node })},
	core.KindClientAdded:         {name: "client-added", client: clientGetter(func(fx core.ClientAdded) core.ClientID { return fx.Client })},
	core.KindClientSent: {
		name:   "client-sent",
		nodes:  nodeGetter(func(fx core.ClientSent) core.NodeID { return fx.Node }),
		client: clientGetter(func(fx core.ClientSent) core.ClientID { return fx.Client }),
	},
	core.KindClientDone: {name: "client-done", client: clientGetter(func(fx core.ClientDone) core.ClientID { return fx.Client })},
	core.KindLogged:     {name: "logged", nodes: nodeGetter(func(fx core.Logged) core.NodeID { return fx.Node })},

	core.KindContractBroken:  {name: "contract-broken", nodes: nodeGetter(func(fx core.ContractBroken) core.NodeID { return fx.Node })},
	core.KindRuleIgnored:     {name: "rule-ignored", nodes: nodeGetter(func(fx core.RuleIgnored) core.NodeID { return fx.Node })},
	core.KindTransferAborted: {name: "transfer-aborted", nodes: nodeGetter(func(fx core.TransferAborted) core.NodeID { return fx.Node })},
	core.KindChangeCovered:   {name: "change-covered", nodes: nodeGetter(func(fx core.ChangeCovered) core.NodeID { return fx.Node })},
	core.KindDiskCopied:      {name: "disk-copied", nodes: nodeGetter(func(fx core.DiskCopied) core.NodeID { return fx.Node })},
	core.KindDiskRestored:    {name: "disk-restored", nodes: nodeGetter(func(fx core.DiskRestored) core.NodeID { return fx.Node })},
	core.KindClusterForced:   {name: "cluster-forced", nodes: nodeGetter(func(fx core.ClusterForced) core.NodeID { return fx.Node })},
	core.KindOptionsChanged:  {name: "options-changed", nodes: nodeGetter(func(fx core.OptionsChanged) core.NodeID { return fx.Node })},
}

// messageEffect returns the description of a kind whose effects are about a message. They concern
// its sender and its receiver.
func messageEffect[E core.Effect](name string, message func(E) *core.Message) effectInfo {
	return effectInfo{
		name:    name,
		nodes:   nodesGetter(func(fx E) []core.NodeID { return []core.NodeID{message(fx).From(), message(fx).To()} }),
		message: func(fx core.Effect) *core.Message { return message(fx.(E)) },
	}
}

func nodesGetter[E core.Effect](nodes func(E) []core.NodeID) func(core.Effect) []core.NodeID {
	return func(fx core.Effect) []core.NodeID { return nodes(fx.(E)) }
}

func nodeGetter[E core.Effect](node func(E) core.NodeID) func(core.Effect) []core.NodeID {
	return nodesGetter(func(fx E) []core.NodeID { return []core.NodeID{node(fx)} })
}

func clientGetter[E core.Effect](client func(E) core.ClientID) func(core.Effect) core.ClientID {
	return func(fx core.Effect) core.ClientID { return client(fx.(E)) }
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
