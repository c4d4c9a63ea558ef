package view

import (
	"slices"

	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/logged"
	"glassraft/core/say"
)

// This file explains what a node's driver does on its own, and its deliberate bugs. Both
// can occur in many kinds of events, so Explain appends these sentences to the explanation
// of any event.

// describeDriverActions says what drivers did on their own in this event, and why.
func describeDriverActions(s *step) string {
	return say.Sentences(
		describeSnapshotTransfers(s),
		describeFreshSnapshots(s),
		describeSnapshotReports(s),
		describeCoveredChanges(s),
	)
}

// describeSnapshotTransfers names the followers for which a leader has just switched to sending a snapshot.
func describeSnapshotTransfers(s *step) string {
	fx, ok := s.effects.First(core.KindSnapshotProvided).(core.SnapshotProvided)
	if !ok {
		return ""
	}
	was, _ := s.before.Node(fx.Node)
	now, _ := s.after.Node(fx.Node)
	text := ""
	for _, p := range now.Progress {
		if p.is(tracker.StateSnapshot) && p.Pending != was.progressOf(p.Node).Pending {
			why := say.Text("{node} no longer has the entries that {follower} needs, so it will send a snapshot up to index {index}.")
			if s.after.unsound { // The follower may have acknowledged more than the leader has.
				why = "{node}’s log lacks the entry at which it would continue for {follower}, so it will send a snapshot up to index {index}."
			}
			text = say.Sentences(text, say.Fill(why, fx.Node, p.Node, p.Pending))
		}
	}
	return text
}

// describeFreshSnapshots says why a driver took a new snapshot for sending, or that it could not. It
// returns "" if the driver provided the snapshot on disk.
func describeFreshSnapshots(s *step) string {
	for _, n := range s.before.Nodes {
		if snapshotUnavailable(s.forNode(n.ID)) {
			return say.Fill("Raft needs a snapshot to send, but {node}’s driver can’t take one yet, so raft will ask again later.", n.ID)
		}
	}
	var sentences []string
	for _, fx := range s.effects.Of(core.KindSnapshotProvided) {
		if fx := fx.(core.SnapshotProvided); fx.Fresh {
			reason := freshSnapshotReason(s.forNode(fx.Node), fx)
			takes := say.Fill("{node}’s driver takes a fresh snapshot just to send it, because {reason}.", fx.Node, reason)
			if !slices.Contains(sentences, takes) { // Several followers may need a snapshot at once.
				sentences = append(sentences, takes)
			}
		}
	}
	return say.Sentences(sentences...)
}

func snapshotUnavailable(s nodeStep) bool {
	return logged.Find(s.effects, "because snapshot is temporarily unavailable").Node == s.id
}

// freshSnapshotReason says why the driver could not send the snapshot on disk.
func freshSnapshotReason(s nodeStep, fx core.SnapshotProvided) say.Text {
	stored := s.now.Log.Snapshot.ID.Index
	switch {
	case stored == 0:
		return "it has no snapshot on disk" // Translators: The {reason} for a fresh snapshot; "it" is the driver.
	case fx.Reconfigured && s.breakTookEffect(core.BreakSnapshotOfOldMembership):
		return "it thinks that the one on disk has the wrong configuration" // Translators: The {reason} for a fresh snapshot; "it" is the driver.
	case fx.Reconfigured:
		return say.Fill("the configuration has changed since the one on disk, which ends at index {index}. A node refuses a snapshot whose configuration doesn’t include it", stored) // Translators: The {reason} for a fresh snapshot; "it" is the driver.
	case s.now.Log.Compacted.Index > stored:
		return say.Fill("the one on disk ends at index {index}, and the log is compacted beyond that", stored) // Translators: The {reason} for a fresh snapshot; "it" is the driver.
	}
	return say.Fill("it has applied more entries since the one on disk, which ends at index {index} (fresh-snapshots)", stored) // Translators: The {reason} for a fresh snapshot; "it" is the driver.
}

// describeSnapshotReports says what the transport reported to the sender of a snapshot (raft.RawNode.ReportSnapshot).
// While it waits for that report, the sender sends no entries to the receiver.
func describeSnapshotReports(s *step) string {
	if _, asked := s.event.(core.ReportSnapshot); asked {
		return ""
	}
	text := ""
	mentioned := map[core.LinkID]bool{}
	for _, fx := range s.effects.Of(core.KindSnapshotReported) {
		r := fx.(core.SnapshotReported)
		link := core.LinkID{From: r.Node, To: r.Peer}
		text = say.Sentences(text, snapshotReportText(r))
		was, now := s.forNode(r.Node).peerProgress(r.Peer)
		if !mentioned[link] && was.is(tracker.StateSnapshot) && !now.is(tracker.StateSnapshot) {
			text = say.Sentences(text, say.Fill("So {node} stops waiting for it.", r.Node))
		}
		mentioned[link] = true
	}
	return text
}

func snapshotReportText(r core.SnapshotReported) string {
	if r.Delivered {
		return say.Fill("{node} is told that its snapshot has reached {peer}.", r.Node, r.Peer)
	}
	return say.Fill("{node} is told that its snapshot didn’t reach {peer}.", r.Node, r.Peer)
}

// describeCoveredChanges names the configuration changes that a driver does not pass to raft, because a
// snapshot covers them.
func describeCoveredChanges(s *step) string {
	text := ""
	for _, fx := range s.effects.Of(core.KindChangeCovered) {
		fx := fx.(core.ChangeCovered)
		text = say.Sentences(text, say.Fill("Raft has accepted a snapshot up to index {index}. It covers the configuration change at index {change}, so the driver doesn’t tell raft about that change.", fx.Snapshot.Index, fx.ID.Index))
	}
	return text
}

// describeDriverBugs names the deliberate driver bugs that took effect in this event, each
// once, so that readers don't blame the library for the consequences.
func describeDriverBugs(s *step) string {
	text, mentioned := "", map[core.ContractBroken]bool{}
	for _, fx := range s.effects.Of(core.KindContractBroken) {
		fx := fx.(core.ContractBroken)
		if does := driverBugText(s.forNode(fx.Node), fx); does != "" && !mentioned[fx] {
			mentioned[fx] = true
			text = say.Sentences(text, say.Fill("{node}’s driver has a deliberate bug: it {fault}.", fx.Node, does))
		}
	}
	return text
}

// driverBugText returns what a driver did wrong, as a phrase that follows "it"; "" if the bug
// made no difference.
func driverBugText(s nodeStep, fx core.ContractBroken) say.Text {
	switch {
	case fx.Emptied:
		return "puts the message back into the network’s pool, which empties it, but raft still needs it" // Translators: The {fault} of a driver, after "it".
	case fx.Break != core.BreakSnapshotOfOldMembership:
		return fx.Break.Does()
	case snapshotUnavailable(s):
		return ""
	}
	provided, ok := s.effects.First(core.KindSnapshotProvided).(core.SnapshotProvided)
	if !ok || provided.Fresh {
		return fx.Break.Does()
	}
	// Break.Does describes taking a snapshot with an old configuration. Here the driver sends the snapshot on disk
	// instead, which may have been correct when it was taken, so that text doesn't apply.
	if provided.Membership.Equal(core.Membership(s.now.Membership)) {
		return ""
	}
	if change, ok := s.now.Log.firstConfChangeAfter(provided.ID.Index); ok && change.ID.Index <= s.now.Applied {
		return say.Fill("doesn’t notice that the snapshot on disk is older than the configuration change in {entry}, so it doesn’t take a fresh one", entryRangeText(change, change)) // Translators: The {fault} of a driver, after "it".
	}
	return "uses the snapshot on disk, although the configuration in it isn’t the current one" // Translators: The {fault} of a driver, after "it".
}
