package view

import (
	"glassraft/core"
	"glassraft/core/say"
)

// This file explains what a follower does with its leader's append requests and heartbeats.

// appendExplainer explains what an append request did to the receiver's log.
type appendExplainer struct {
	delivery
	request  string  // the name of the request, as the subject of a sentence
	added    []Entry // the receiver's new entries
	deleted  int     // the number of entries that the receiver deleted
	rejected bool    // true if the logs didn't match
	checks   checklist
}

func newAppendExplainer(d delivery) appendExplainer {
	a := appendExplainer{
		delivery: d,
		request:  d.m.shortName(),
		added:    addedEntries(&d.was.Log, &d.now.Log),
		deleted:  countDeleted(&d.was.Log, &d.now.Log),
		rejected: d.rejectedAppend(),
	}
	a.checks, _ = appendChecks(d.was, d.m)
	if d.introduced {
		a.request = say.Text("The request") // Translators: The {request} of the sentences about an append request that has just been named.
	}
	return a
}

func (a appendExplainer) explain() (say.Text, say.Text) {
	if text := a.explainWithoutRule(); text != "" {
		return text, "Raft paper §5.3"
	}
	return a.explainWithRules(), "Raft paper §5.3"
}

// explainWithRules explains the normal case, in which no switched-off rule has affected the append request.
func (a appendExplainer) explainWithRules() string {
	m, commit := a.m, describeNewCommit(a.delivery)
	switch {
	case a.rejected:
		return say.Fill("{request} continues after index {index}, but {reason}. So {receiver} refuses it, and will send an index and a term from its own log as a hint.", a.request, m.Index, a.describeMismatch(), m.To)
	case a.checks.find(CheckUncommitted).Verdict == Failed:
		return say.Fill("{request} continues after index {index}, but {receiver} has already committed index {commit}. It ignores the request, and only reports its own commit index.", a.request, m.Index, m.To, a.was.Commit)
	case a.now.Commit > a.now.Log.Last().Index:
		return say.Fill("{request} continues after the snapshot that {receiver} still has to install.", a.request, m.To)
	case a.deleted > 0:
		replaces := say.Count(a.deleted,
			"So {node} deletes the conflicting entry, and appends {entries}",
			"So {node} deletes {n} entries, from the first conflict on, and appends {entries}",
			m.To, a.addedText())
		return say.Sentences(say.Fill("{request} conflicts with {node}’s log.", a.request, m.To), unsavedSentence(a.step, replaces), commit)
	case len(a.added) > 0:
		appends := say.Fill("{node} appends {entries}", m.To, a.addedText())
		return say.Sentences(a.describeArrival(), unsavedSentence(a.step, appends), commit)
	case m.Entries > 0 && a.after.unsound:
		return say.Sentences(say.Fill("{request} adds nothing: {receiver} already has entries with these indexes and terms.", a.request, m.To), commit)
	case m.Entries > 0:
		return say.Sentences(say.Fill("{request} brings nothing new: {receiver} already has these entries.", a.request, m.To), commit)
	case commit != "":
		return describeLearnedCommit(a.delivery, say.Fill("{node} hears from {leader}", m.To, m.From))
	case a.after.unsound && m.Index > 0: // The entries may differ although their terms are the same.
		return say.Fill("{request} brings no entries. The two logs have the same term at index {index}.", a.request, m.Index)
	}
	return say.Fill("{request} brings no entries. The two logs match up to index {index}.", a.request, m.Index)
}

// addedText names the new entries, of which there must be at least one.
func (a appendExplainer) addedText() string {
	return entryRangeText(a.added[0], a.added[len(a.added)-1])
}

// explainWithoutRule explains an append request that the node handled differently because a rule is off; "" for any
// other.
func (a appendExplainer) explainWithoutRule() string {
	m, text := a.m, ""
	cut, cuts := a.ignoredRule(core.RuleConflictOnlyCut)
	switch {
	case a.ignoresRule(core.RuleConsistencyCheck):
		accepts := say.Fill("{node} accepts it all the same.", m.To)
		if len(a.added) > 0 {
			accepts = say.Fill("{node} accepts it all the same, and appends {entries}.", m.To, a.addedText())
		}
		text = say.Sentences(say.Fill("{request} continues after index {index}, where {node} has a different entry.", a.request, m.Index, m.To), accepts)
	case cuts:
		text = say.Fill("{request} brings nothing new, and nothing in it conflicts.", a.request)
	default:
		return ""
	}
	if cuts {
		text = say.Sentences(text, say.Fill("Yet {node} deletes everything after index {index}.", m.To, cut.Index))
	}
	return say.Sentences(text, describeNewCommit(a.delivery))
}

// describeMismatch says why the receiver's log does not match the previous entry of a rejected MsgApp.
func (a appendExplainer) describeMismatch() string {
	if a.was.awaitsSnapshot() {
		return say.Fill("{receiver}’s log doesn’t reach that far, even with the snapshot that it still has to install", a.m.To) // Translators: The {reason} for a refusal, after "but".
	}
	own := a.checks.find(CheckPrevious).Right
	if own.Term != 0 {
		return say.Fill("{receiver} has a different entry there, from term {term}", a.m.To, own.Term) // Translators: The {reason} for a refusal, after "but".
	}
	return say.Fill("{receiver}’s log ends at index {index}", a.m.To, own.Index) // Translators: The {reason} for a refusal, after "but".
}

// entryRangeText names a range of entries, given the first and the last: "entry 2 (x=5)", "entries 2 to 4".
func entryRangeText(first, last Entry) string {
	if first.ID == last.ID {
		words := first.Words()
		if words == "" {
			return say.Fill("entry {index} (empty)", first.ID.Index)
		}
		return say.Fill("entry {index} ({content})", first.ID.Index, first.templateValue(say.Edit(words, clipUserText)))
	}
	return say.Fill("entries {first} to {last}", first.ID.Index, last.ID.Index)
}

// logIDText formats an entry's index and term: "2 (term 1)".
func logIDText(id core.LogID) string { return say.Fill("{index} (term {term})", id.Index, id.Term) } // Translators: An {entry}, after the word "entry".

// unsavedSentence turns a clause such as "S2 appends entry 3" into a sentence. It adds that the entries are only in
// memory, unless the text is for AsMove(true).
func unsavedSentence(s *step, appends string) string {
	if s.variant.isSaved() {
		return fullStop(appends)
	}
	return say.Fill("{clause}, for now only in memory.", appends) // Translators: {clause} says that a node appends entries.
}

// describeNewCommit says that the receiver also learns a new commit index; "" if it does not.
func describeNewCommit(d delivery) string {
	if d.now.Commit <= d.was.Commit {
		return ""
	}
	return describeLearnedCommit(d, say.Fill("{node} also learns", d.m.To))
}

// describeLearnedCommit says how far the receiver now knows the log to be committed. learns is the start of the
// sentence, such as "S2 also learns".
func describeLearnedCommit(d delivery, learns string) string {
	if e, ok := d.now.Log.At(d.now.Commit); ok && d.now.Async && !e.OnDisk {
		// Translators: {learns} is a subject with its verb, such as "S2 also learns" or "S2 hears from S1".
		return say.Fill("{learns} that everything up to index {index} is committed. It can be applied once it’s on disk.", learns, d.now.Commit)
	}
	// Translators: {learns} is a subject with its verb, such as "S2 also learns" or "S2 hears from S1".
	return say.Fill("{learns} that everything up to index {index} is committed and can be applied.", learns, d.now.Commit)
}

func explainHeartbeat(d delivery) (say.Text, say.Text) {
	text := say.Fill("{message} arrives.", d.m.fullName())
	switch {
	case d.now.Timer != nil && d.introduced:
		text = say.Fill("{receiver} restarts its election timer.", d.m.To)
	case d.now.Timer != nil:
		text = say.Fill("{message} arrives, so {receiver} restarts its election timer.", d.m.shortName(), d.m.To)
	}
	text = say.Sentences(text, describeNewCommit(d))
	if d.m.LastRead > 0 {
		return say.Sentences(text, say.Fill("The heartbeat is for {reads}, and {receiver}’s response will say so.", readsUpToText(d.m.LastRead), d.m.To)), "Raft dissertation §6.4"
	}
	return text, "Raft paper §5.2"
}
