package view

import (
	"cmp"
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains messages between a leader and its followers: append requests,
// heartbeats, snapshots, and the responses to them.

func (d deliveryExplainer) explainAppend() (string, string) {
	m, source := d.m, "Raft paper §5.3"
	request, arrives := m.shortName(), m.shortName()+" arrives. "
	if d.preface != "" {
		request, arrives = "The request", ""
	}
	if text := d.explainAppendWithoutRule(request); text != "" {
		return text, source
	}
	commit := d.describeNewCommit()
	added, deleted := d.appendedEntries(), d.countOverwritten()
	switch {
	case d.raftLogged(m.To, "rejected MsgApp"):
		return fmt.Sprintf("%s continues after index %d, but %s. So %v refuses it, and hints at where the logs may match.", request, m.Index, d.describeMismatch(), m.To), source
	case m.Index < d.was.Commit:
		return fmt.Sprintf("%s continues after index %d, but %v has already committed index %d. It ignores the request, and only reports its own commit index.", request, m.Index, m.To, d.was.Commit), source
	case d.now.Commit > d.now.Log.Last().Index:
		return fmt.Sprintf("%s continues after the snapshot that %v still has to install.", request, m.To), source
	case deleted > 0:
		return fmt.Sprintf("%s conflicts with %v’s log. So %v deletes %s that %v doesn’t have, and appends %s, for now only in memory.%s",
			request, m.To, m.To, english.Count(deleted, "entry"), m.From, entryRangeText(added[0], added[len(added)-1]), newCommitSentence(m.To, commit)), source
	case len(added) > 0:
		return fmt.Sprintf("%s%v appends %s, for now only in memory.%s", arrives, m.To, entryRangeText(added[0], added[len(added)-1]), newCommitSentence(m.To, commit)), source
	case m.Entries > 0:
		return fmt.Sprintf("%s brings nothing new: %v already has these entries.%s", request, m.To, newCommitSentence(m.To, commit)), source
	case commit != "":
		return fmt.Sprintf("%v hears from %v %s", m.To, m.From, commit), source
	case len(d.now.Without) > 0 && m.Index > 0: // without all rules, earlier entries may differ
		return fmt.Sprintf("%s brings no entries. The two logs have the same term at index %d.", request, m.Index), source
	}
	return fmt.Sprintf("%s brings no entries. The two logs match up to index %d.", request, m.Index), source
}

// describeMismatch says why the receiver's log does not match the previous entry of a rejected MsgApp.
func (d deliveryExplainer) describeMismatch() string {
	if d.was.awaitsSnapshot() {
		return fmt.Sprintf("%v’s log doesn’t reach that far, even with the snapshot that it still has to install", d.m.To)
	}
	if e, ok := d.was.Log.At(d.m.Index); ok {
		return fmt.Sprintf("%v has a different entry there, from term %d", d.m.To, e.ID.Term)
	}
	return fmt.Sprintf("%v’s log ends at index %d", d.m.To, d.was.Log.Last().Index)
}

// appendedEntries returns the receiver's new entries.
func (d deliveryExplainer) appendedEntries() []Entry {
	var added []Entry
	for _, e := range d.now.Log.Entries[sharedPrefixLength(&d.was.Log, &d.now.Log):] {
		if old, ok := d.was.Log.At(e.ID.Index); !ok || old.ID != e.ID {
			added = append(added, e)
		}
	}
	return added
}

// countOverwritten counts the entries that the receiver deleted.
func (d deliveryExplainer) countOverwritten() int {
	n := 0
	for _, e := range d.was.Log.Entries[sharedPrefixLength(&d.was.Log, &d.now.Log):] {
		kept, ok := d.now.Log.At(e.ID.Index)
		if e.ID.Index > d.now.Log.Compacted.Index && (!ok || kept.ID != e.ID) {
			n++
		}
	}
	return n
}

// entryRangeText names a range of entries, given the first and the last: "entry 2 (x=5)", "entries 2 to 4".
func entryRangeText(first, last Entry) string {
	if first.ID == last.ID {
		return fmt.Sprintf("entry %d (%s)", first.ID.Index, clipUserText(cmp.Or(first.Words(), "empty")))
	}
	return fmt.Sprintf("entries %d to %d", first.ID.Index, last.ID.Index)
}

// logIDText formats an entry's index and term: "2 (term 1)".
func logIDText(id core.LogID) string { return fmt.Sprintf("%d (term %d)", id.Index, id.Term) }

// describeNewCommit returns a clause about the receiver's new commit index, to follow "S2
// learns"; "" if the receiver's commit index did not move.
func (d deliveryExplainer) describeNewCommit() string {
	if d.now.Commit <= d.was.Commit {
		return ""
	}
	commit := fmt.Sprintf("that everything up to index %d is committed", d.now.Commit)
	if e, ok := d.now.Log.At(d.now.Commit); ok && d.now.Async && !e.OnDisk {
		return commit + ". It can be applied once it’s on disk."
	}
	return commit + " and can be applied."
}

// newCommitSentence turns the result of describeNewCommit into a sentence.
func newCommitSentence(id core.NodeID, commit string) string {
	if commit == "" {
		return ""
	}
	return fmt.Sprintf(" %v also learns %s", id, commit)
}

func (d deliveryExplainer) explainAppendResponse() (string, string) {
	m, source := d.m, "Raft paper §5.3"
	if notLeader := d.explainResponseToNonLeader(); notLeader != "" {
		return notLeader, source
	}
	was, now := d.was.progressOf(m.From), d.now.progressOf(m.From)
	switch {
	case m.Reject && now.State == tracker.StateSnapshot.String() && was.State == now.State:
		return fmt.Sprintf("%v refused an earlier append request. %v has sent it a snapshot since then, and waits for it to arrive.", m.From, m.To), "Raft paper §7"
	case m.Reject && now.State == tracker.StateSnapshot.String():
		return fmt.Sprintf("%v refused: the logs don’t match at index %d.", m.From, m.Index), "Raft paper §7"
	case m.Reject && (now.Next < was.Next || now.State != was.State):
		return fmt.Sprintf("%v refused: the logs don’t match at index %d. %v will try again from index %d.", m.From, m.Index, m.To, now.Next), source
	case m.Reject:
		return d.explainIgnoredRejection(now), source
	case d.now.Commit > d.was.Commit:
		return d.explainCommit(now.Match) + d.describeTransferProgress(), "Raft paper §5.3, §5.4.2"
	case now.Match > was.Match && !d.hasEntryOnDisk(m.From, now.Match):
		return fmt.Sprintf("%v’s acknowledgement of index %d arrives, but %v doesn’t have that entry on disk.%s", m.From, now.Match, m.From, d.describeTransferProgress()), source
	case now.Match > was.Match:
		return fmt.Sprintf("%v’s acknowledgement arrives: %v has everything up to index %d on disk.%s", m.From, m.From, now.Match, d.describeTransferProgress()), source
	case m.Index == 0:
		return fmt.Sprintf("%v’s response arrives. It acknowledges no entry.%s", m.From, d.describeTransferProgress()), source
	case was.State == tracker.StateProbe.String() && now.State != was.State:
		return fmt.Sprintf("%v’s acknowledgement of index %d arrives. From now on, %v sends append requests without waiting for each response.%s", m.From, m.Index, m.To, d.describeTransferProgress()), source
	}
	return fmt.Sprintf("%v’s acknowledgement of index %d arrives. %v already knew that.%s", m.From, m.Index, m.To, d.describeTransferProgress()), source
}

// explainIgnoredRejection explains a refusal after which the leader does not lower the
// follower's next index (tracker.Progress.MaybeDecrTo). A node that lost entries is right
// to refuse, but raft cannot distinguish its refusal from one that arrives late.
func (d deliveryExplainer) explainIgnoredRejection(now Progress) string {
	m := d.m
	switch {
	case d.raftLogged(m.To, "decreased progress of"):
		return fmt.Sprintf("%v refused to continue after index %d, although it once acknowledged that index. %v never goes back past an acknowledged index, so it will send the same request again.", m.From, m.Index, m.To)
	case m.Index <= now.Match:
		return fmt.Sprintf("%v refused to continue after index %d, but it has acknowledged index %d. So %v thinks the refusal is an old one, and ignores it.", m.From, m.Index, now.Match, m.To)
	}
	return fmt.Sprintf("%v refused, but that response is out of date, so nothing changes.", m.From)
}

// explainCommit explains an acknowledgement that moves the leader's commit index.
func (d deliveryExplainer) explainCommit(acknowledged core.Index) string {
	commit := d.now.Commit
	arrives := fmt.Sprintf("%v’s acknowledgement of index %d arrives.", d.m.From, acknowledged)
	quorum, holders := d.now.quorumText(), d.now.votersWithIndex(commit)
	missing := slices.DeleteFunc(slices.Clone(holders), func(id core.NodeID) bool { return d.hasEntryOnDisk(id, commit) })
	if len(missing) > 0 {
		return fmt.Sprintf("%s %v counts a %s (%s) for index %d, so everything up to there is committed. But %s %s have that entry on disk.",
			arrives, d.m.To, quorum, listNodes(holders), commit, listNodes(missing), inflectForNodes(missing, "doesn’t", "don’t"))
	}
	if d.ignores(core.RuleOwnTermCommit) {
		return fmt.Sprintf("%s A %s (%s) now has index %d on disk. That entry is from an earlier term, but %v commits it all the same.",
			arrives, quorum, listNodes(holders), commit, d.m.To)
	}
	if d.commitsEarlierTerms() {
		return fmt.Sprintf("%s A %s (%s) now has index %d on disk. That entry is from %v’s own term, so it’s committed, and so is everything before it.",
			arrives, quorum, listNodes(holders), commit, d.m.To)
	}
	subject := "it’s"
	if commit > d.was.Commit+1 {
		subject = "everything up to there is"
	}
	return fmt.Sprintf("%s A %s (%s) now has index %d on disk, so %s committed.", arrives, quorum, listNodes(holders), commit, subject)
}

// commitsEarlierTerms reports whether entries from earlier terms are committed along with
// one from the leader's own: acknowledgements alone never commit them (Raft paper
// §5.4.2).
func (d deliveryExplainer) commitsEarlierTerms() bool {
	first, known := d.now.Log.At(d.was.Commit + 1)
	return known && first.ID.Term < d.now.Term
}

// hasEntryOnDisk reports whether a node has the receiver's entry at an index on disk, or a
// snapshot that covers it. A node that acknowledged the entry may have lost it since,
// or never had it, because disks can be wiped and drivers can have bugs.
func (d deliveryExplainer) hasEntryOnDisk(id core.NodeID, i core.Index) bool {
	return d.after.hasEntryOnDisk(id, d.m.To, i)
}

// hasEntryOnDisk reports whether the disk of the node id holds the same entry at index i as the
// log of the node reference, or a snapshot that covers it.
func (f *Frame) hasEntryOnDisk(id, reference core.NodeID, i core.Index) bool {
	n, there := f.Node(id)
	if !there {
		return false
	}
	if i <= max(n.Log.Compacted.Index, n.Log.Snapshot.ID.Index) {
		return true
	}
	e, held := n.Log.At(i)
	other, _ := f.Node(reference)
	want, known := other.Log.At(i)
	return held && e.OnDisk && (!known || e.ID == want.ID)
}

// describeTransferProgress says that this acknowledgement lets the leader continue a leadership transfer;
// "" if it does not.
func (d deliveryExplainer) describeTransferProgress() string {
	if !d.raftLogged(d.m.To, "sent MsgTimeoutNow to %x after received MsgAppResp", uint64(d.m.From)) {
		return ""
	}
	return fmt.Sprintf(" %v now has every entry, so %v will tell it to campaign at once.", d.m.From, d.m.To)
}

// explainResponseToNonLeader explains a response that reaches a node that is not the leader; "" if it is
// the leader. raft itself refuses responses from nodes outside the configuration.
func (d deliveryExplainer) explainResponseToNonLeader() string {
	if d.now.Role == core.Leader.String() {
		return ""
	}
	return fmt.Sprintf("%s arrives, but %v isn’t the leader, so nothing changes.", d.m.shortName(), d.m.To)
}

// votersWithIndex returns the voters that acknowledged an index to this leader.
func (n *Node) votersWithIndex(i core.Index) []core.NodeID {
	var ids []core.NodeID
	for _, p := range n.Progress {
		if p.Match >= i && !p.Learner {
			ids = append(ids, p.Node)
		}
	}
	return ids
}

// progressOf returns a leader's replication progress for a node, which may be the leader
// itself; zero if there is none.
func (n *Node) progressOf(id core.NodeID) Progress {
	if i := slices.IndexFunc(n.Progress, func(p Progress) bool { return p.Node == id }); i >= 0 {
		return n.Progress[i]
	}
	return Progress{}
}

func (d deliveryExplainer) explainHeartbeat() (string, string) {
	text := fmt.Sprintf("%s arrives", d.m.fullName())
	switch {
	case d.now.Timer != nil && d.preface != "":
		text = fmt.Sprintf("%v restarts its election timer", d.m.To)
	case d.now.Timer != nil:
		text = fmt.Sprintf("%s arrives, so %v restarts its election timer", d.m.shortName(), d.m.To)
	}
	text += "." + newCommitSentence(d.m.To, d.describeNewCommit())
	if d.m.LastRead > 0 {
		return text + fmt.Sprintf(" The heartbeat is for %s, and %v’s response will say so.", readsUpToText(d.m.LastRead), d.m.To), "Raft dissertation §6.4"
	}
	return text, "Raft paper §5.2"
}

func (d deliveryExplainer) explainHeartbeatResponse() (string, string) {
	source := "Raft paper §5.2"
	if notLeader := d.explainResponseToNonLeader(); notLeader != "" {
		return notLeader, source
	}
	text := fmt.Sprintf("%s arrives.", d.m.shortName()) + d.describeConfirmedReads()
	if d.m.LastRead > 0 || d.now.unconfirmedReads > 0 {
		source = "Raft dissertation §6.4"
	}
	switch match, last := d.now.progressOf(d.m.From).Match, d.now.Log.Last().Index; {
	case match == last:
	case match == 0:
		text += fmt.Sprintf(" %v doesn’t know yet where the two logs match.", d.m.To)
	default:
		text += fmt.Sprintf(" So far, %v has acknowledged index %d of %d.", d.m.From, match, last)
	}
	if state := tracker.StateSnapshot.String(); d.now.progressOf(d.m.From).State == state && d.was.progressOf(d.m.From).State != state {
		return text, "Raft paper §7"
	}
	return text, source
}

func (d deliveryExplainer) explainSnapshot() (string, string) {
	m := d.m
	text := fmt.Sprintf("%v’s snapshot up to index %d arrives. ", m.From, m.Index)
	if d.preface != "" {
		text = fmt.Sprintf("The snapshot covers the log up to index %d. ", m.Index)
	}
	switch {
	case d.raftLogged(m.To, "] restored snapshot ["):
		text += fmt.Sprintf("Once it’s on disk, it will replace %v’s log and state machine.", m.To)
	case d.raftLogged(m.To, "fast-forwarded commit to snapshot"):
		text += fmt.Sprintf("%v’s log already has everything in it, so %v only learns %s", m.To, m.To, d.describeNewCommit())
	case d.raftLogged(m.To, "attempted to restore snapshot but it is not in the ConfState"):
		text += fmt.Sprintf("%v ignores it, because %v isn’t in the snapshot’s configuration.", m.To, m.To)
	default:
		text += fmt.Sprintf("%v has already committed index %d, so it ignores the snapshot.", m.To, d.was.Commit)
	}
	return text, "Raft paper §7"
}
