package story

import (
	"fmt"

	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
)

func (n *Narrator) tellSnapshotTaken(fx core.SnapshotTaken) {
	f := n.repeat(foldKey{subject: "snapshot"}, fx.Node)
	item := Item{Text: fx.Node.String() + " took a snapshot", Deed: "took a snapshot on " + f.nodes.String(), Cause: fmt.Sprintf("up to index %d", fx.ID.Index)}
	if f.count > 1 {
		item.Text, item.Cause = fmt.Sprintf("%v took %d snapshots", f.nodes, f.count), "the last "+item.Cause
	}
	if n.event.Kind() != core.KindTakeSnapshot || f.count > f.nodes.len() {
		item.Deed = ""
	}
	n.retell(f, item)
}

func (n *Narrator) tellCompacted(fx core.Compacted) {
	f := n.repeat(foldKey{subject: "compaction"}, fx.Node)
	n.retell(f, Item{
		Text:  f.nodes.choose("%s compacted its log", "%s compacted their logs"),
		Deed:  f.nodes.choose("compacted %s’s log", "compacted the logs of %s"),
		Cause: fmt.Sprintf("%s entries up to index %d are gone", pick(f.nodes.len() == 1, "its", fx.Node.String()+"’s"), fx.ID.Index),
	})
}

func (n *Narrator) tellSnapshotSent(m *core.Message) {
	from, to := m.From().String(), m.To().String()
	item := Item{Text: from + " sent " + to + " a snapshot"}
	if n.event.Kind() == core.KindSendSnapshot {
		item.Deed = "made " + from + " send " + to + " a snapshot"
		n.tell(item)
		return
	}
	f := n.repeat(foldKey{subject: "snapshot sent", node: m.From()}, m.To())
	if f.count > 1 {
		item.Text = fmt.Sprintf("%v sent %d snapshots to %v", from, f.count, f.nodes)
	}
	// A leader knows only what a follower has acknowledged, so the follower may have more than it seems to.
	item.Cause = from + " has compacted the entries that it would send"
	if follower := n.node(m.To()); f.count == 1 && follower != nil {
		if purged, _ := n.node(m.From()).Disk().LogState(); lastEntry(follower).Index < purged.Index {
			item.Cause = fmt.Sprintf("%v needs index %d, which %v has compacted", to, lastEntry(follower).Index+1, from)
		}
	}
	n.retell(f, item)
}

func (n *Narrator) tellSnapshotLost(fx core.MessageLost) {
	m := fx.Message
	if m.Raft.GetType() != raftpb.MsgSnap {
		return
	}
	cause := lossText(fx)
	for id, progress := range n.node(m.From()).Progress() {
		if id == m.To() && progress.State == tracker.StateSnapshot && !n.hasCopyInFlight(m) {
			cause += ", and " + m.From().String() + " doesn’t know"
		}
	}
	f := n.repeat(foldKey{subject: "snapshot lost", detail: cause, node: m.To()}, 0)
	text := pick(f.count == 1, fmt.Sprintf("A snapshot for %v was lost", m.To()), fmt.Sprintf("%d snapshots for %v were lost", f.count, m.To()))
	n.retell(f, Item{Text: text, Cause: cause})
}

func (n *Narrator) tellSnapshotInstalled(fx core.SnapshotInstalled) {
	f := n.repeat(foldKey{subject: "snapshot installed"}, fx.Node)
	item := Item{Text: fx.Node.String() + " installed a snapshot", Cause: fmt.Sprintf("it now has the state as of index %d, without the entries", fx.ID.Index)}
	if f.count > 1 {
		item.Text, item.Cause = fmt.Sprintf("%v installed %d snapshots", f.nodes, f.count), fmt.Sprintf("the last up to index %d", fx.ID.Index)
	}
	n.retell(f, item)
}
