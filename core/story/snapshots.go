package story

import (
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

func (n *Narrator) tellSnapshotTaken(fx core.SnapshotTaken) {
	f := n.addToFold(foldKey{subject: "snapshot"}, fx.Node)
	// Translators: the text that begins with a verb is {deed} in "You {deed}".
	item := Item{Text: say.Fill("{node} took a snapshot", fx.Node), Deed: say.Fill("took a snapshot on {nodes}", listOf(f.nodes)), Cause: say.Fill("up to index {index}", fx.ID.Index)}
	if f.count > 1 {
		// Translators: "the last" is the last snapshot.
		item.Text, item.Cause = say.Fill("{nodes} took {count} snapshots", listOf(f.nodes), f.count), say.Fill("the last up to index {index}", fx.ID.Index)
	}
	if n.event.Kind() != core.KindTakeSnapshot || f.count > f.nodes.Len() {
		item.Deed = ""
	}
	n.tellFold(f, item.as(KindPlain))
}

func (n *Narrator) tellCompacted(fx core.Compacted) {
	f := n.addToFold(foldKey{subject: "compaction"}, fx.Node)
	item := Item{
		Text: fillFor(f.nodes, "{node} compacted its log", "{nodes} compacted their logs"),
		// Translators: the text that begins with a verb is {deed} in "You {deed}".
		Deed:  fillFor(f.nodes, "compacted {node}’s log", "compacted the logs of {nodes}"),
		Cause: say.Fill("its entries up to index {index} are gone", fx.ID.Index),
	}
	if f.count > f.nodes.Len() {
		item.Text = fillFor(f.nodes, "{node} compacted its log {count} times", "{nodes} compacted their logs {count} times", f.count)
		item.Deed = ""
	}
	switch {
	case f.nodes.Len() > 1:
		// Translators: follows "{nodes} compacted their logs".
		item.Cause = say.Fill("{node} did so last, up to index {index}", fx.Node, fx.ID.Index)
	case f.count > 1:
		// Translators: follows "{node} compacted its log {count} times".
		item.Cause = say.Fill("the last time up to index {index}", fx.ID.Index)
	}
	n.tellFold(f, item.as(KindPlain))
}

func (n *Narrator) tellSnapshotSent(m *core.Message) {
	leader := &n.elections.nodes[m.From()]
	leader.withheld = leader.withheld.Without(m.To())
	from, to := m.From().String(), m.To().String()
	item := Item{Text: say.Fill("{leader} sent {follower} a snapshot", from, to)}
	if n.event.Kind() == core.KindSendSnapshot {
		// Translators: the text that begins with a verb is {deed} in "You {deed}".
		item.Deed = say.Fill("made {leader} send {follower} a snapshot", from, to)
		n.tell(item)
		return
	}
	f := n.addToFold(foldKey{subject: "snapshot sent", node: m.From()}, m.To())
	if f.count > 1 {
		item.Text = say.Fill("{leader} sent {count} snapshots to {followers}", from, f.count, listOf(f.nodes))
	}
	// A leader knows only what a follower has acknowledged, so the follower may have more than it seems to.
	// In an unsound run, a follower may also have acknowledged more than the leader has.
	item.Cause = say.Fill(pick(n.cluster.IsSound(), "{leader} has compacted the entries that it would send", "{leader} can’t continue from its log"), from)
	n.tellFold(f, item.as(KindPlain))
}

// tellSnapshotsWithheld tells, once for each follower, that the leader sends it no snapshot although it needs one.
// etcd/raft does that to followers that haven't been active recently.
func (n *Narrator) tellSnapshotsWithheld() {
	id, followers := logged.WithheldSnapshots(n.effects)
	leader := &n.elections.nodes[id]
	followers &^= leader.withheld
	if followers == 0 {
		return
	}
	leader.withheld |= followers
	n.tell(Item{
		Text:  say.Fill("{leader} withheld a snapshot from {followers}", id, listOf(followers)),
		Cause: fillFor(followers, "{node} hasn’t answered lately", "{nodes} haven’t answered lately"),
	})
}

func (n *Narrator) tellSnapshotLost(fx core.MessageLost) {
	m := fx.Message
	if m.Raft.GetType() != raftpb.MsgSnap {
		return
	}
	cause := lossText(fx)
	for id, progress := range n.node(m.From()).Progress() {
		if id == m.To() && progress.State == tracker.StateSnapshot && !n.hasCopyInFlight(m) {
			cause = say.Fill("{reason}, and {leader} doesn’t know", cause, m.From())
		}
	}
	f := n.addToFold(foldKey{subject: "snapshot lost", detail: cause, node: m.To()}, 0)
	text := pick(f.count == 1, say.Fill("A snapshot for {node} was lost", m.To()), say.Fill("{count} snapshots for {node} were lost", f.count, m.To()))
	n.tellFold(f, Item{Text: text, Cause: cause})
}

func (n *Narrator) tellSnapshotInstalled(fx core.SnapshotInstalled) {
	f := n.addToFold(foldKey{subject: "snapshot installed"}, fx.Node)
	item := Item{Text: say.Fill("{node} installed a snapshot", fx.Node), Cause: say.Fill("it now has the state as of index {index}, without the entries", fx.ID.Index)}
	if f.count > 1 {
		item.Text, item.Cause = say.Fill("{nodes} installed {count} snapshots", listOf(f.nodes), f.count), say.Fill("the last up to index {index}", fx.ID.Index)
	}
	n.tellFold(f, item.as(KindPlain))
}
