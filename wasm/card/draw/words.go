package draw

import (
	"cmp"
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// title says what came of a decision.
func title(d *view.Decision) say.Text {
	pick := func(passed, failed, notYet say.Text) say.Text {
		return map[view.Verdict]say.Text{view.Passed: passed, view.Failed: failed, view.NotYet: notYet}[d.Outcome]
	}
	switch decider := d.Decider(); {
	case decider.Kind == view.CheckLease:
		return say.Fill("{node} ignores {sender}’s message", d.Node, d.Peer)
	case decider.Kind == view.CheckTerm && d.Outcome == view.Failed: // Whether it also responds depends on the options.
		return say.Fill("{node} rejects {sender}’s message", d.Node, d.Peer)
	case decider.Kind == view.CheckUncommitted && d.Outcome == view.Failed:
		return say.Fill("{node} has committed that already", d.Node)
	}
	switch d.Kind {
	case view.DecideVote:
		return say.Fill(pick("{node} votes for {candidate}", "{node} refuses to vote for {candidate}", ""), d.Node, d.Peer)
	case view.DecidePreVote:
		return say.Fill(pick("{node} would vote for {candidate}", "{node} wouldn’t vote for {candidate}", ""), d.Node, d.Peer)
	case view.DecideElection:
		return say.Fill(pick("{node} wins term {term}", "{node} loses term {term}", "{node} hasn’t won term {term} yet"), d.Node, d.Term)
	case view.DecidePreElection:
		return say.Fill(pick("{node} may campaign", "{node} may not campaign", "{node} may not campaign yet"), d.Node)
	case view.DecideAppend:
		return appendTitle(d)
	case view.DecideCommit:
		template := pick("{node} commits index {index}", "{node} doesn’t commit index {index}", "{node} can’t commit index {index} yet")
		return say.Fill(template, d.Node, d.Index)
	case view.DecideRead:
		return say.Fill(pick("{node} may serve the read", "", "{node} can’t serve the read yet"), d.Node)
	case view.DecideSendSnapshot:
		return say.Fill("{node} sends {follower} its snapshot", d.Node, d.Peer)
	case view.DecideInstallSnapshot:
		return say.Fill("{node} accepts {sender}’s snapshot", d.Node, d.Peer)
	case view.DecideQuorum:
		return say.Fill(pick("{node} stays the leader", "{node} steps down", ""), d.Node)
	}
	return say.Fill("{node} follows {leader}", d.Node, d.Peer)
}

func appendTitle(d *view.Decision) say.Text {
	switch {
	case d.Outcome == view.Failed:
		return say.Fill("{node} refuses {sender}’s append request", d.Node, d.Peer)
	case d.Deleted > 0 && d.Appended > 0:
		return say.Count(d.Deleted, "{node} deletes {n} entry and appends {count}", "{node} deletes {n} entries and appends {count}", d.Node, d.Appended)
	case d.Deleted > 0:
		return say.Count(d.Deleted, "{node} deletes {n} entry", "{node} deletes {n} entries", d.Node)
	case d.Appended > 0:
		return say.Count(d.Appended, "{node} appends {n} entry", "{node} appends {n} entries", d.Node)
	}
	return say.Fill("{node} accepts, and keeps its log", d.Node)
}

// row is a check in words. It has two values, a statement or a tally.
type row struct {
	question, note say.Text
	heads          [2]say.Text // what the two values are
	left, right    value
	sign           string
	statement      say.Text
}

// value is a compared value.
type value struct {
	text, class string
	spoken      say.Text // replaces text for screen readers, if it is not empty
}

func termValue(t core.Term) value {
	return value{text: ui.TermText(t), class: "term " + ui.TermClass(t)}
}

func indexValue(i core.Index) value { return value{text: say.Fill("index {index}", i), class: "index"} }

// entryValue returns an entry as a box with its term, as in the logs.
func entryValue(id core.LogID) value {
	if id.Term == 0 {
		return value{text: say.Text("none"), class: "absent"}
	}
	term := strconv.FormatUint(uint64(id.Term), 10)
	return value{term, "entry " + ui.TermClass(id.Term), ui.TermText(id.Term)}
}

func order[T cmp.Ordered](a, b T) string { return [...]string{"<", "=", ">"}[cmp.Compare(a, b)+1] }

func equality(a, b core.Term) string { return ui.Either(a == b, "=", "≠") }

// describe puts a check into words.
func describe(d *view.Decision, c view.Check) row {
	var r row
	switch {
	case c.Tally != nil:
		r = describeTally(c)
	case d.Message != nil:
		r = describeRequestCheck(d, c)
	default:
		r = describeLeaderCheck(d, c)
	}
	switch {
	case c.RuleOff:
		r.note = "this rule is off"
	case c.Verdict == view.NotReached:
		r.note = say.Text(ui.Either(d.Outcome == view.NotYet, "doesn’t matter yet", "doesn’t matter"))
	}
	return r
}

func describeRequestCheck(d *view.Decision, c view.Check) row {
	l, r := c.Left, c.Right
	compare := func(question, note say.Text, left value, sign string, right value) row {
		return row{question: question, note: note, heads: [2]say.Text{"request", d.Node.String()}, left: left, sign: sign, right: right}
	}
	switch c.Kind {
	case view.CheckLease:
		statement := say.Fill("has just heard from {leader}", c.Holder)
		if c.Holder == d.Node {
			statement = say.Text("is the leader")
		}
		return row{question: "Leader gone quiet?", note: "CheckQuorum", statement: statement}
	case view.CheckTerm:
		enters := l.Term > r.Term && d.Kind != view.DecidePreVote
		note := ui.When(enters, say.Fill("{node} enters term {term}", d.Node, l.Term))
		return compare("Term current?", note, termValue(l.Term), order(l.Term, r.Term), termValue(r.Term))
	case view.CheckVoteFree:
		return row{question: "Vote free?", statement: describeVote(d, c)}
	case view.CheckNoLeader:
		return row{question: "No leader yet?", statement: say.Fill("{leader} leads term {term}", c.Holder, l.Term)}
	case view.CheckLastTerm:
		note := ui.When(l.Term == r.Term, say.Text("a tie: length decides"))
		return compare("Last term as high?", note, entryValue(l), order(l.Term, r.Term), entryValue(r))
	case view.CheckLength:
		return compare("Log as long?", "", indexValue(l.Index), order(l.Index, r.Index), indexValue(r.Index))
	case view.CheckUncommitted:
		return compare("Beyond its commit index?", "", indexValue(l.Index), order(l.Index, r.Index), indexValue(r.Index))
	case view.CheckPrevious:
		if l.Index == 0 {
			return row{question: "Entry before matches?", statement: "the log starts here"}
		}
		note := say.Fill("at index {index}", l.Index)
		return compare("Entry before matches?", note, entryValue(l), equality(l.Term, r.Term), entryValue(r))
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

func describeVote(d *view.Decision, c view.Check) say.Text {
	switch c.Holder {
	case 0:
		return say.Fill("unused in term {term}", c.Left.Term)
	case d.Node:
		return "voted for itself"
	}
	return say.Fill("voted for {candidate}", c.Holder)
}

func describeLeaderCheck(d *view.Decision, c view.Check) row {
	l, r, node := c.Left, c.Right, d.Node.String()
	terms := row{heads: [2]say.Text{"entry", node}, left: entryValue(l), sign: equality(l.Term, r.Term), right: termValue(r.Term)}
	indexes := row{heads: [2]say.Text{d.Peer.String(), node}, left: indexValue(l.Index), sign: order(l.Index, r.Index), right: indexValue(r.Index)}
	switch c.Kind {
	case view.CheckOwnTerm:
		terms.question = "From its own term?"
		return terms
	case view.CheckTermCommit:
		terms.question, terms.note = "Commit in own term?", say.Fill("at index {index}", l.Index)
		return terms
	case view.CheckReadLease:
		return row{question: "Believes it leads?", note: "asks nobody", statement: "trusts its lease"}
	case view.CheckApplied:
		indexes.question, indexes.heads[0] = "Applied that far?", "needed"
	case view.CheckBehind:
		indexes.question = say.Fill("Is {follower} behind?", d.Peer)
	default:
		indexes.question, indexes.note = "Next entry kept?", say.Fill("{node}’s log starts at {index}", d.Node, r.Index)
	}
	return indexes
}

// tallyQuestions has the question of each count: for a single list of voters, and for the new and the old one of two.
var tallyQuestions = map[view.CheckKind][3]say.Text{
	view.CheckVotes:     {"Enough votes?", "New voters agree?", "Old voters agree?"},
	view.CheckCopies:    {"On a majority?", "New majority?", "Old majority?"},
	view.CheckConfirmed: {"Still the leader?", "New voters confirm?", "Old voters confirm?"},
	view.CheckActive:    {"Heard from enough?", "Heard from new voters?", "Heard from old voters?"},
}

func describeTally(c view.Check) row {
	t, questions := c.Tally, tallyQuestions[c.Kind]
	r := row{question: questions[0], note: say.Fill("{count} of {total}, needs {needed}", len(t.Counted), len(t.Voters), t.Needed)}
	if t.Lowered {
		r.note = say.Fill("{count} of {total}, needs only {needed}: the majority rule is off", len(t.Counted), len(t.Voters), t.Needed)
	}
	if t.Joint {
		r.question = ui.Either(t.Outgoing, questions[2], questions[1])
	}
	return r
}
