package challenge

import (
	"strconv"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/say"
	"glassraft/core/view"
)

// The right answers come from what etcd/raft did, as recorded in Case.After and Case.Reply. The rulings in this file
// only explain those answers. Saved results refer to questions and choices by position, so their order must not change.

const (
	staleWhy       say.Text = "The message is from term {term}, and you are already in term {own}, so nothing in it counts. The paper answers no; the library doesn’t answer at all."
	commitQuestion say.Text = "What is your commit index afterwards?"
)

func (c *Case) askAboutVote() {
	m, r, from := c.Message, &c.Before, c.from()
	term, ownTerm, vote := int(m.GetTerm()), int(r.Term), int(r.Vote)
	decider := c.Decision.Decider()
	index, lastTerm, ownIndex, ownLastTerm := decider.Left.Index, decider.Left.Term, decider.Right.Index, decider.Right.Term
	refuses := decider.Verdict == view.Failed
	var grant ruling
	switch {
	case decider.Kind == view.CheckTerm:
		grant = rule(no, staleWhy, term, ownTerm)
	case term == ownTerm && r.Vote == from:
		grant = rule(yes, "You have already voted for {candidate} in term {term}, and your answer may have been lost. Saying yes again is still one vote.", from, term)
	case decider.Kind == view.CheckVoteFree:
		grant = rule(no, "You have already voted for {other} in term {term}. You have one vote in each term, however good {candidate}’s log is.", c.name(vote), term, from)
	case decider.Kind == view.CheckLastTerm && refuses:
		grant = rule(no, "{candidate}’s log ends in term {theirs}, and yours in term {own}, so yours is more up to date. Length counts only if the last terms are equal.",
			from, lastTerm, ownLastTerm)
	case decider.Kind == view.CheckLastTerm:
		grant = rule(yes, "You haven’t voted in term {term}. {candidate}’s log ends in term {theirs}, and yours in term {own}, so its log is more up to date, whatever its length.",
			term, from, lastTerm, ownLastTerm)
	case refuses:
		grant = rule(no, "Both logs end in term {term}, so length decides. {candidate}’s ends at index {theirs} and yours at {own}, so it may lack a committed entry.",
			lastTerm, from, index, ownIndex)
	default:
		grant = rule(yes, "You haven’t voted in term {term}. Both logs end in term {last}, and {candidate}’s is at least as long as yours, which is enough.", term, lastTerm, from)
	}
	c.addDecision("Do you grant the vote?", "Grant", "Refuse", grant)
	c.addTerm()

	holder := rule(vote, "Your term stays the same and you grant nothing, so your vote stays as it was.")
	switch {
	case grant.answer == yes:
		holder = rule(int(from), "You have your vote for {candidate} on disk before you answer, so that a crash can’t make you vote twice in term {term}.", from, term)
	case term > ownTerm:
		holder = rule(0, "A vote belongs to one term. You enter term {term} without one, and since you refuse {candidate}, it is still free.", term, from)
	}
	label := func(id int) string { return say.Capitalise(c.name(id)) }
	c.addQuestion("Who has your vote afterwards?", label, int(c.After.Vote), holder, 0, int(from), vote)
}

func (c *Case) addTerm() {
	term, own := int(c.Message.GetTerm()), int(c.Before.Term)
	why := rule(own, "The message’s term, {term}, is no higher than yours. A term never goes back, and only your own candidacy adds one to it.", term)
	if term > own {
		why = rule(term, "Term {term} is higher than your {own}, so you adopt it as a follower. That comes first, whatever you then answer.", term, own)
	}
	c.addQuestion("What is your term afterwards?", strconv.Itoa, int(c.After.Term), why, own, term, max(own, term)+1)
}

// span encodes a range of single-digit log indexes as one integer answer. It returns -1 if the range is empty.
func span(first, last int) int {
	if first > last {
		return -1
	}
	return 10*first + last
}

func describeSpan(answer int) string {
	switch first, last := answer/10, answer%10; {
	case answer == 0:
		return say.Text("None")
	case first == last:
		return say.Fill("Index {index}", first)
	case first+1 == last:
		return say.Fill("{items} and {last}", first, last)
	default:
		return say.Fill("{first} to {last}", first, last)
	}
}

func (c *Case) askAboutAppend() {
	m, r, from := c.Message, &c.Before, c.from()
	previous, previousTerm, end, last := int(m.GetIndex()), int(m.GetLogTerm()), lastNew(m), len(r.Log)
	accept := rule(yes, "{leader}’s term is not behind yours, and your entry at index {index} has term {term}, as the message expects. So your logs agree up to there.",
		from, previous, previousTerm)
	decider := c.Decision.Decider()
	switch {
	case c.Decision.Outcome == view.Passed:
	case decider.Kind == view.CheckTerm:
		accept = rule(no, staleWhy, m.GetTerm(), uint64(r.Term))
	case decider.Kind == view.CheckPrevious && decider.Right.Term == 0:
		accept = rule(no, "The message follows index {index}, but your log ends at {last}. A log has no gaps, so {leader} has to start further back.", previous, last, from)
	case decider.Kind == view.CheckPrevious:
		accept = rule(no, "The message expects term {term} at index {index}, but your entry there has term {own}. Your logs differ, so {leader} has to start further back.",
			previousTerm, previous, decider.Right.Term, from)
	}
	c.addDecision("Do you accept the append?", "Accept", "Reject", accept)

	gone := rule(0, "The message conflicts with none of your entries, and only a conflict deletes anything.")
	switch conflict := int(decider.Left.Index); {
	case accept.answer == no:
		gone = rule(0, "An append that you don’t accept leaves your log as it is. Entries go only when an accepted one conflicts with them.")
	case decider.Kind == view.CheckConflict && decider.Verdict == view.Failed:
		gone = rule(span(conflict, last), "At index {index} you have term {own}, and {leader} sends term {term}. That entry goes, and so does everything after it.",
			conflict, decider.Right.Term, from, decider.Left.Term)
	case last > end:
		gone.why = say.Sentences(gone.why, say.Fill("A message can arrive late or twice, so cutting after index {index} could lose entries that you have acknowledged.", end))
	}
	kept := 0
	for kept < last && r.termAt(kept+1) == c.After.termAt(kept+1) {
		kept++
	}
	mistakes := []int{
		0,
		span(previous+1, min(end, last)), // those that the message covers
		span(end+1, last),                // those beyond the message
		span(previous+1, last),           // all after the previous entry
		span(min(previous, last), last),  // the previous entry, too
		span(int(r.Commit)+1, last),      // all that are not committed
	}
	c.addQuestion("Which of your entries go?", describeSpan, max(span(kept+1, last), 0), gone, mistakes...)

	own, leaders := int(r.Commit), int(m.GetCommit())
	commit := rule(leaders, "{leader} has committed up to {index}, and this message shows that your logs agree at least that far.", from, leaders)
	switch {
	case accept.answer == no:
		commit = rule(own, "You learn a commit index only from an append that you accept, so yours stays at {index}.", own)
	case leaders <= own:
		commit = rule(own, "{leader}’s commit index, {theirs}, is no higher than yours, so yours stays at {own}. Storing an entry doesn’t commit it.", from, leaders, own)
	case leaders > end:
		commit = rule(end, "{leader} has committed up to {index}, but this message shows only that your logs agree up to {agreed}. A follower takes the smaller number.",
			from, leaders, end)
	}
	c.addQuestion(commitQuestion, strconv.Itoa, int(c.After.Commit), commit, own, leaders, end, last)
}

func (c *Case) askAboutHeartbeat() {
	from, own, leaders := c.from(), int(c.Before.Commit), int(c.Message.GetCommit())
	role := rule(int(core.Follower), "Only a leader sends heartbeats, and term {term} is not behind yours. So you follow {leader}, whatever you were before.",
		c.Message.GetTerm(), from)
	label := func(role int) string { return say.Capitalise(core.Role(role).String()) }
	c.addQuestion("What is your role afterwards?", label, int(c.After.Role), role, int(core.Follower), int(core.Candidate), int(core.Leader))
	c.addTerm()
	commit := rule(own, "The heartbeat’s commit index, {theirs}, is no higher than your {own}, and a commit index never goes back.", leaders, own)
	if leaders > own {
		commit = rule(leaders, "You take over commit index {index}. Unlike the paper’s, the library’s heartbeat has no previous entry to check: {leader} never names more than you have acknowledged.", leaders, from)
	}
	c.addQuestion(commitQuestion, strconv.Itoa, int(c.After.Commit), commit, own, leaders, len(c.Before.Log))
}

func (c *Case) askAboutAck() {
	m, r, from := c.Message, &c.Before, c.from()
	index, known, own, last, term := int(m.GetIndex()), r.Match[from-1], int(r.Commit), len(r.Log), int(r.Term)
	match := rule(index, "{node} confirms that its log agrees with yours up to index {index}.", from, index)
	switch {
	case int(m.GetTerm()) < term:
		match = rule(known, "The acknowledgement is from term {term}, and you lead term {own}. {node}’s log may have changed since, so you ignore it.", m.GetTerm(), term, from)
	case index < known:
		match = rule(known, "{node} has already confirmed index {index}, so this message is a late one. A match index never goes back within a term.", from, known)
	}
	c.addQuestion(say.Fill("What is {node}’s match index afterwards?", from), strconv.Itoa, c.After.Match[from-1], match, known, index, index+1)

	matches := append([]int(nil), r.Match...)
	matches[from-1] = match.answer
	held := majorityIndex(matches)
	majority := rule(held, "With your own, the match indexes are {indexes}. A majority is {majority} of {total} nodes, and the highest index that so many reach is {index}.",
		listNumbers(matches), membership.Majority(len(matches)), len(matches), held)
	c.addQuestion("Up to which index do you know that a majority has your log?", strconv.Itoa, majorityIndex(c.After.Match), majority,
		index, majorityIndex(r.Match), last, own, held-1)

	commit := rule(held, "A majority has index {index}, and that entry is from your own term. So you commit it, and with it every entry before it.", held)
	switch {
	case held <= own:
		commit = rule(own, "You know of no entry after index {index} that a majority has, so your commit index stays there.", own)
	case c.Decision == nil || c.Decision.Outcome != view.Passed:
		commit = rule(own, "A majority has index {index}, but that entry is from term {term}, and you lead term {own}. Counting copies commits only entries of your own term, because a later leader could still overwrite an older one (Figure 8 of the paper).", held, r.termAt(held), term)
	}
	c.addQuestion(commitQuestion, strconv.Itoa, int(c.After.Commit), commit, own, held, index, last, own+1)
}
