package draw

import (
	"cmp"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// row holds the texts of one check on the card. Next to its question, the card shows two compared values, a statement
// or the check's tally.
type row struct {
	question, note say.Text
	headings       [2]say.Text // the column headings of left and right
	left, right    value
	sign           string
	statement      say.Text
}

type value struct{ text, class string }

func termValue(t core.Term) value {
	return value{text: ui.TermText(t), class: "term " + ui.TermClass(t)}
}

func indexValue(i core.Index) value { return value{text: say.Fill("index {index}", i), class: "index"} }

// entryValue returns an entry, drawn as a box with its term as in the log view.
func entryValue(id core.LogID) value {
	if id.Term == 0 {
		return value{text: say.Text("no entry"), class: "absent"}
	}
	return value{ui.TermText(id.Term), "entry " + ui.TermClass(id.Term)}
}

func orderSign[T cmp.Ordered](a, b T) string { return [...]string{"<", "=", ">"}[cmp.Compare(a, b)+1] }

func equalitySign(a, b core.Term) string { return ui.Either(a == b, "=", "≠") }

func describe(d *view.Decision, c view.Check) row {
	var r row
	switch c.Kind {
	case view.CheckVotes, view.CheckCopies, view.CheckConfirmed, view.CheckActive:
		r = describeTally(d, c)
	case view.CheckTerm, view.CheckLastTerm, view.CheckLength, view.CheckUncommitted, view.CheckPrevious, view.CheckConflict,
		view.CheckLeaderCommit, view.CheckMatched, view.CheckSnapshotEnd:
		r = describeMessageCheck(d, c)
	case view.CheckOwnTerm, view.CheckTermCommit, view.CheckApplied, view.CheckChangeApplied, view.CheckBehind, view.CheckKept:
		r = describeLogCheck(d, c)
	case view.CheckNewRequest:
		r = describeRepeat(c.Repeat)
	default:
		r = describeStatement(d, c)
	}
	switch {
	case c.RuleOff:
		r.note = "this rule is off"
	case c.Verdict == view.NotReached:
		r.note = say.Text(ui.Either(d.Outcome == view.NotYet, "doesn’t matter yet", "doesn’t matter"))
	}
	return r
}

// describeMessageCheck is for the checks that compare a message with the node.
func describeMessageCheck(d *view.Decision, c view.Check) row {
	l, r := c.Left, c.Right
	head := say.Text("request")
	if d.Message.Response {
		head = say.Text("response")
	}
	compare := func(question, note say.Text, left value, sign string, right value) row {
		return row{question: question, note: note, headings: [2]say.Text{head, d.Node.String()}, left: left, sign: sign, right: right}
	}
	compareIndexes := func(question, note say.Text, left, right core.Index) row {
		return compare(question, note, indexValue(left), orderSign(left, right), indexValue(right))
	}
	switch c.Kind {
	case view.CheckTerm:
		enters := l.Term > r.Term && d.Kind != view.DecidePreVote && !d.Ignored
		note := ui.When(enters, say.Fill("{node} enters term {term}", d.Node, l.Term))
		question := say.Text(ui.Either(d.Kind == view.DecideNewTerm, "From a later term?", "Term current?"))
		return compare(question, note, termValue(l.Term), orderSign(l.Term, r.Term), termValue(r.Term))
	case view.CheckLastTerm:
		note := ui.When(l.Term == r.Term, say.Text("a tie: length decides"))
		return compare("Candidate’s last term as high?", note, entryValue(l), orderSign(l.Term, r.Term), entryValue(r))
	case view.CheckLength:
		return compareIndexes("Log long enough?", "", l.Index, r.Index)
	case view.CheckUncommitted:
		if d.Kind == view.DecideAppend {
			return compareIndexes(say.Fill("Starts after {node}’s commit index?", d.Node), say.Fill("follows index {index}", l.Index), l.Index+1, r.Index)
		}
		return compareIndexes("Brings anything new?", say.Fill("{node} has committed index {index}", d.Node, r.Index), l.Index, r.Index)
	case view.CheckLeaderCommit:
		reached := max(d.Committed, r.Index)
		note := ui.When(reached < l.Index, say.Fill("it can commit only up to index {index}", reached))
		return compareIndexes("Commit index higher?", note, l.Index, r.Index)
	case view.CheckMatched:
		return compareIndexes("Known to match that far?", "", l.Index, r.Index)
	case view.CheckSnapshotEnd:
		head = say.Text("snapshot")
		return compare("Missing the snapshot’s last entry?", say.Fill("at index {index}", l.Index), entryValue(l), equalitySign(l.Term, r.Term), entryValue(r))
	case view.CheckPrevious:
		if l.Index == 0 {
			return row{question: "Entry before matches?", statement: "the log starts here"}
		}
		note := say.Fill("at index {index}", l.Index)
		return compare("Entry before matches?", note, entryValue(l), equalitySign(l.Term, r.Term), entryValue(r))
	}
	switch {
	case c.Verdict == view.NotReached:
		return row{question: "Later entries match?", statement: "not compared"}
	case l.Index == 0:
		return row{question: "Later entries match?", statement: "no conflict"}
	}
	note := say.Fill("{node} cuts at index {index}", d.Node, l.Index)
	return compare("Later entries match?", note, entryValue(l), "≠", entryValue(r))
}

// describeLogCheck is for the checks that compare two values of the node's own.
func describeLogCheck(d *view.Decision, c view.Check) row {
	l, r, node := c.Left, c.Right, d.Node.String()
	terms := row{headings: [2]say.Text{"entry", node}, left: entryValue(l), sign: equalitySign(l.Term, r.Term), right: termValue(r.Term)}
	indexes := row{headings: [2]say.Text{d.Peer.String(), node}, left: indexValue(l.Index), sign: orderSign(l.Index, r.Index), right: indexValue(r.Index)}
	switch c.Kind {
	case view.CheckOwnTerm:
		terms.question = "Entry from the current term?"
		return terms
	case view.CheckTermCommit:
		terms.question, terms.note = "Committed an entry from this term?", say.Fill("at index {index}", l.Index)
		return terms
	case view.CheckApplied:
		indexes.question, indexes.headings[0] = "Applied up to the read index?", "needed"
	case view.CheckChangeApplied:
		if l.Index == 0 {
			return row{question: "Earlier changes applied?", statement: "no earlier change"}
		}
		indexes.question, indexes.headings[0] = "Earlier changes applied?", "needed"
		indexes.note = say.Fill("a change may be as late as index {index}", l.Index)
	case view.CheckBehind:
		// Translators: heads the index up to which the leader guesses that a follower's log matches.
		indexes.question, indexes.headings[0] = say.Fill("Is {follower} behind?", d.Peer), "may have"
	default:
		indexes.question, indexes.note = "Next entry kept?", say.Fill("{node}’s log starts at {index}", d.Node, r.Index)
		indexes.headings[0] = "to send" // Translators: heads the index of the next entry that a leader has to send to a follower.
	}
	return indexes
}

// describeRepeat compares the sequence number of an entry's request with the last one in its client session.
func describeRepeat(r *view.Repeat) row {
	request := func(sequence uint64) value {
		return value{text: r.Client + " #" + strconv.FormatUint(sequence, 10), class: "index"}
	}
	return row{
		question: "A new request?",
		headings: [2]say.Text{"entry", "session"},
		left:     request(r.InEntry),
		sign:     orderSign(r.InEntry, r.InSession),
		right:    request(r.InSession),
	}
}

// tallyQuestions gives three questions for each kind of count: for a simple configuration, and for the incoming and the
// outgoing voters of a joint one.
var tallyQuestions = map[view.CheckKind][3]say.Text{
	view.CheckVotes:     {"Enough votes?", "New voters agree?", "Old voters agree?"},
	view.CheckCopies:    {"Enough acknowledgements?", "New majority?", "Old majority?"},
	view.CheckConfirmed: {"Still the leader?", "New voters confirm?", "Old voters confirm?"},
	view.CheckActive:    {"Majority active?", "New voters active?", "Old voters active?"},
}

func describeTally(d *view.Decision, c view.Check) row {
	t, questions := c.Tally, tallyQuestions[c.Kind]
	if d.Kind == view.DecidePreElection {
		questions = [3]say.Text{"Enough pre-votes?", "New voters would agree?", "Old voters would agree?"}
	}
	count := say.Text("{count} of {total}, needs {needed}")
	if t.Lowered {
		count = "{count} of {total}, needs only {needed}: the majority rule is off"
	}
	r := row{question: questions[0], note: say.Fill(count, len(t.Counted), len(t.Voters), t.Needed)}
	if t.Joint {
		r.question = ui.Either(t.Outgoing, questions[2], questions[1])
	}
	return r
}

// countName returns the value of the data-names attribute that makes a count such as "2 of 5" bold. It returns "" for a
// nil tally.
func countName(t *view.Tally) string {
	if t == nil {
		return ""
	}
	return say.Shown(say.Fill("{count} of {total}", len(t.Counted), len(t.Voters))) + "=counted"
}
