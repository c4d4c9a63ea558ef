package view

import (
	"slices"

	"go.etcd.io/raft/v3/tracker"

	"glassraft/core"
	"glassraft/core/say"
)

// This file explains messages between a leader and its followers: append requests,
// heartbeats, snapshots, and the responses to them.

func (d deliveryExplainer) explainAppend() (string, string) {
	m, source := d.m, say.Text("Raft paper §5.3")
	request, arrives := m.shortName(), m.arrivalText()
	if d.preface != "" {
		request, arrives = say.Text("The request"), "" // Translators: The {request} of the sentences about an append request that has just been named.
	}
	if text := d.explainAppendWithoutRule(request); text != "" {
		return text, source
	}
	commit := d.describeNewCommit()
	added, deleted := d.appendedEntries(), d.countOverwritten()
	switch {
	case d.raftLogged(m.To, "rejected MsgApp"):
		return say.Fill("{request} continues after index {index}, but {reason}. So {receiver} refuses it, and hints at where the logs may match.", request, m.Index, d.describeMismatch(), m.To), source
	case m.Index < d.was.Commit:
		return say.Fill("{request} continues after index {index}, but {receiver} has already committed index {commit}. It ignores the request, and only reports its own commit index.", request, m.Index, m.To, d.was.Commit), source
	case d.now.Commit > d.now.Log.Last().Index:
		return say.Fill("{request} continues after the snapshot that {receiver} still has to install.", request, m.To), source
	case deleted > 0:
		return say.Sentences(say.Fill("{request} conflicts with {node}’s log.", request, m.To), d.unsavedSentence(say.Count(deleted,
			"So {node} deletes {n} entry that {leader} doesn’t have, and appends {entries}",
			"So {node} deletes {n} entries that {leader} doesn’t have, and appends {entries}",
			m.To, m.From, entryRangeText(added[0], added[len(added)-1]))), commit), source
	case len(added) > 0:
		return say.Sentences(arrives, d.unsavedSentence(say.Fill("{node} appends {entries}", m.To, entryRangeText(added[0], added[len(added)-1]))), commit), source
	case m.Entries > 0:
		return say.Sentences(say.Fill("{request} brings nothing new: {receiver} already has these entries.", request, m.To), commit), source
	case commit != "":
		return d.describeCommitNews(say.Fill("{node} hears from {leader}", m.To, m.From)), source
	case len(d.now.Without) > 0 && m.Index > 0: // without all rules, earlier entries may differ
		return say.Fill("{request} brings no entries. The two logs have the same term at index {index}.", request, m.Index), source
	}
	return say.Fill("{request} brings no entries. The two logs match up to index {index}.", request, m.Index), source
}

// describeMismatch says why the receiver's log does not match the previous entry of a rejected MsgApp.
func (d deliveryExplainer) describeMismatch() string {
	if d.was.awaitsSnapshot() {
		return say.Fill("{receiver}’s log doesn’t reach that far, even with the snapshot that it still has to install", d.m.To) // Translators: The {reason} for a refusal, after "but".
	}
	if e, ok := d.was.Log.At(d.m.Index); ok {
		return say.Fill("{receiver} has a different entry there, from term {term}", d.m.To, e.ID.Term) // Translators: The {reason} for a refusal, after "but".
	}
	return say.Fill("{receiver}’s log ends at index {index}", d.m.To, d.was.Log.Last().Index) // Translators: The {reason} for a refusal, after "but".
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
		words := first.Words()
		if words == "" {
			return say.Fill("entry {index} (empty)", first.ID.Index)
		}
		return say.Fill("entry {index} ({content})", first.ID.Index, first.asValue(say.Edit(words, clipUserText)))
	}
	return say.Fill("entries {first} to {last}", first.ID.Index, last.ID.Index)
}

// logIDText formats an entry's index and term: "2 (term 1)".
func logIDText(id core.LogID) string { return say.Fill("{index} (term {term})", id.Index, id.Term) } // Translators: An {entry}, after the word "entry".

// unsavedSentence makes a sentence of a clause about new entries, and adds that they are not on disk yet.
func (s *explainer) unsavedSentence(appends string) string {
	if s.varies(s.isSaved) {
		return fullStop(appends)
	}
	return say.Fill("{clause}, for now only in memory.", appends) // Translators: {clause} says that a node appends entries.
}

// describeNewCommit says that the receiver also learns a new commit index; "" if it does not.
func (d deliveryExplainer) describeNewCommit() string {
	if d.now.Commit <= d.was.Commit {
		return ""
	}
	return d.describeCommitNews(say.Fill("{node} also learns", d.m.To))
}

// describeCommitNews completes a sentence that begins like "S2 learns" with the receiver's commit index.
func (d deliveryExplainer) describeCommitNews(learns string) string {
	if e, ok := d.now.Log.At(d.now.Commit); ok && d.now.Async && !e.OnDisk {
		// Translators: {learns} is a subject with its verb, such as "S2 also learns" or "S2 hears from S1".
		return say.Fill("{learns} that everything up to index {index} is committed. It can be applied once it’s on disk.", learns, d.now.Commit)
	}
	// Translators: {learns} is a subject with its verb, such as "S2 also learns" or "S2 hears from S1".
	return say.Fill("{learns} that everything up to index {index} is committed and can be applied.", learns, d.now.Commit)
}

func (d deliveryExplainer) explainAppendResponse() (say.Text, say.Text) {
	m, source := d.m, say.Text("Raft paper §5.3")
	if notLeader := d.explainResponseToNonLeader(); notLeader != "" {
		return notLeader, source
	}
	was, now := d.was.progressOf(m.From), d.now.progressOf(m.From)
	switch {
	case m.Reject && now.State == tracker.StateSnapshot.String() && was.State == now.State:
		return say.Fill("{sender} refused an earlier append request. {receiver} has sent it a snapshot since then, and waits for it to arrive.", m.From, m.To), "Raft paper §7"
	case m.Reject && now.State == tracker.StateSnapshot.String():
		return say.Fill("{sender} refused: the logs don’t match at index {index}.", m.From, m.Index), "Raft paper §7"
	case m.Reject && (now.Next < was.Next || now.State != was.State):
		return say.Fill("{sender} refused: the logs don’t match at index {index}. {receiver} will try again from index {next}.", m.From, m.Index, m.To, now.Next), source
	case m.Reject:
		return d.explainIgnoredRejection(now), source
	case d.now.Commit > d.was.Commit:
		return say.Sentences(d.explainCommit(now.Match), d.describeTransferProgress()), "Raft paper §5.3, §5.4.2"
	case now.Match > was.Match && !d.hasEntryOnDisk(m.From, now.Match):
		return say.Sentences(say.Fill("{sender}’s acknowledgement of index {index} arrives, but {sender} doesn’t have that entry on disk.", m.From, now.Match), d.describeTransferProgress()), source
	case now.Match > was.Match:
		return say.Sentences(say.Fill("{sender}’s acknowledgement arrives: {sender} has everything up to index {index} on disk.", m.From, now.Match), d.describeTransferProgress()), source
	case m.Index == 0:
		return say.Sentences(say.Fill("{sender}’s response arrives. It acknowledges no entry.", m.From), d.describeTransferProgress()), source
	case was.State == tracker.StateProbe.String() && now.State != was.State:
		return say.Sentences(say.Fill("{sender}’s acknowledgement of index {index} arrives. From now on, {receiver} sends append requests without waiting for each response.", m.From, m.Index, m.To), d.describeTransferProgress()), source
	}
	return say.Sentences(say.Fill("{sender}’s acknowledgement of index {index} arrives. {receiver} already knew that.", m.From, m.Index, m.To), d.describeTransferProgress()), source
}

// explainIgnoredRejection explains a refusal after which the leader does not lower the
// follower's next index (tracker.Progress.MaybeDecrTo). A node that lost entries is right
// to refuse, but raft cannot distinguish its refusal from one that arrives late.
func (d deliveryExplainer) explainIgnoredRejection(now Progress) string {
	m := d.m
	switch {
	case d.raftLogged(m.To, "decreased progress of"):
		return say.Fill("{sender} refused to continue after index {index}, although it once acknowledged that index. {receiver} never goes back past an acknowledged index, so it will send the same request again.", m.From, m.Index, m.To)
	case m.Index <= now.Match:
		return say.Fill("{sender} refused to continue after index {index}, but it has acknowledged index {match}. So {receiver} thinks the refusal is an old one, and ignores it.", m.From, m.Index, now.Match, m.To)
	}
	return say.Fill("{sender} refused, but that response is out of date, so nothing changes.", m.From)
}

// explainCommit explains an acknowledgement that moves the leader's commit index.
func (d deliveryExplainer) explainCommit(acknowledged core.Index) string {
	commit := d.now.Commit
	arrives := say.Fill("{sender}’s acknowledgement of index {index} arrives.", d.m.From, acknowledged)
	quorum, holders := d.now.quorumText(), d.now.votersWithIndex(commit)
	voters := listNodes(holders)
	if len(d.now.Membership.Outgoing) > 0 { // A bare list would read as the members of the configurations.
		voters = say.Fill("counting {nodes}", voters) // Translators: The {voters} in brackets after "a majority of each of the two configurations".
	}
	missing := slices.DeleteFunc(slices.Clone(holders), func(id core.NodeID) bool { return d.hasEntryOnDisk(id, commit) })
	if len(missing) > 0 {
		return say.Sentences(arrives,
			say.Fill("{leader} counts a {majority} ({voters}) for index {index}, so everything up to there is committed.", d.m.To, quorum, voters, commit),
			say.Count(len(missing), "But {nodes} doesn’t have that entry on disk.", "But {nodes} don’t have that entry on disk.", listNodes(missing)))
	}
	var template say.Text
	switch {
	case d.ignores(core.RuleOwnTermCommit):
		template = say.Text("A {majority} ({voters}) now has index {index} on disk. That entry is from an earlier term, but {leader} commits it all the same.")
	case d.commitsEarlierTerms():
		template = say.Text("A {majority} ({voters}) now has index {index} on disk. That entry is from {leader}’s own term, so it’s committed, and so is everything before it.")
	case commit > d.was.Commit+1:
		template = say.Text("A {majority} ({voters}) now has index {index} on disk, so everything up to there is committed.")
	default:
		template = say.Text("A {majority} ({voters}) now has index {index} on disk, so it’s committed.")
	}
	return say.Sentences(arrives, say.Fill(template, quorum, voters, commit, d.m.To))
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
	return say.Fill("{sender} now has every entry, so {receiver} will tell it to campaign at once.", d.m.From, d.m.To)
}

// explainResponseToNonLeader explains a response that reaches a node that is not the leader; "" if it is
// the leader. raft itself refuses responses from nodes outside the configuration.
func (d deliveryExplainer) explainResponseToNonLeader() string {
	if d.now.Role == core.Leader.String() {
		return ""
	}
	return say.Fill("{message} arrives, but {receiver} isn’t the leader, so nothing changes.", d.m.shortName(), d.m.To)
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

func (d deliveryExplainer) explainHeartbeat() (say.Text, say.Text) {
	text := say.Fill("{message} arrives.", d.m.fullName())
	switch {
	case d.now.Timer != nil && d.preface != "":
		text = say.Fill("{receiver} restarts its election timer.", d.m.To)
	case d.now.Timer != nil:
		text = say.Fill("{message} arrives, so {receiver} restarts its election timer.", d.m.shortName(), d.m.To)
	}
	text = say.Sentences(text, d.describeNewCommit())
	if d.m.LastRead > 0 {
		return say.Sentences(text, say.Fill("The heartbeat is for {reads}, and {receiver}’s response will say so.", readsUpToText(d.m.LastRead), d.m.To)), "Raft dissertation §6.4"
	}
	return text, "Raft paper §5.2"
}

func (d deliveryExplainer) explainHeartbeatResponse() (say.Text, say.Text) {
	source := say.Text("Raft paper §5.2")
	if notLeader := d.explainResponseToNonLeader(); notLeader != "" {
		return notLeader, source
	}
	text := say.Sentences(d.m.arrivalText(), d.describeConfirmedReads())
	if d.m.LastRead > 0 || d.now.unconfirmedReads > 0 {
		source = say.Text("Raft dissertation §6.4")
	}
	switch match, last := d.now.progressOf(d.m.From).Match, d.now.Log.Last().Index; {
	case match == last:
	case match == 0:
		text = say.Sentences(text, say.Fill("{receiver} doesn’t know yet where the two logs match.", d.m.To))
	default:
		text = say.Sentences(text, say.Fill("So far, {sender} has acknowledged index {index} of {last}.", d.m.From, match, last))
	}
	if state := tracker.StateSnapshot.String(); d.now.progressOf(d.m.From).State == state && d.was.progressOf(d.m.From).State != state {
		return text, "Raft paper §7"
	}
	return text, source
}

func (d deliveryExplainer) explainSnapshot() (say.Text, say.Text) {
	m := d.m
	text := say.Fill("{sender}’s snapshot up to index {index} arrives.", m.From, m.Index)
	if d.preface != "" {
		text = say.Fill("The snapshot covers the log up to index {index}.", m.Index)
	}
	switch {
	case d.raftLogged(m.To, "] restored snapshot ["):
		text = say.Sentences(text, say.Fill("Once it’s on disk, it will replace {receiver}’s log and state machine.", m.To))
	case d.raftLogged(m.To, "fast-forwarded commit to snapshot"):
		text = say.Sentences(text, d.describeCommitNews(say.Fill("{node}’s log already has everything in it, so {node} only learns", m.To)))
	case d.raftLogged(m.To, "attempted to restore snapshot but it is not in the ConfState"):
		text = say.Sentences(text, say.Fill("{receiver} ignores it, because {receiver} isn’t in the snapshot’s configuration.", m.To))
	default:
		text = say.Sentences(text, say.Fill("{receiver} has already committed index {index}, so it ignores the snapshot.", m.To, d.was.Commit))
	}
	return text, "Raft paper §7"
}
