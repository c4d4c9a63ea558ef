package challenge

import (
	"fmt"
	"strconv"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// Each question here takes its right answer from Case.After or the reply. The rule beside it only explains that answer, and
// sees only what the player sees. The order of questions and choices is part of the format of results.

const (
	staleWhy = "The message is from term %d, and you are already in term %d, so nothing in it counts. " +
		"The paper answers no; the library doesn’t answer at all."
	commitQuestion = "What is your commit index afterwards?"
)

func (c *Case) askAboutVote() {
	m, r, from := c.Message, &c.Before, c.from()
	term, ownTerm, vote := int(m.GetTerm()), int(r.Term), int(r.Vote)
	index, lastTerm, ownIndex, ownLastTerm := int(m.GetIndex()), int(m.GetLogTerm()), len(r.Log), r.termAt(len(r.Log))
	var grant ruling
	switch {
	case term < ownTerm:
		grant = rule(no, staleWhy, term, ownTerm)
	case term == ownTerm && r.Vote == from:
		grant = rule(yes, "You have already voted for %v in term %d, and your answer may have been lost. Saying yes again is still one vote.", from, term)
	case term == ownTerm && vote != 0:
		grant = rule(no, "You have already voted for %s in term %d. You have one vote in each term, however good %v’s log is.", c.name(vote), term, from)
	case lastTerm < ownLastTerm:
		grant = rule(no, "%v’s log ends in term %d, and yours in term %d, so yours is more up to date. Length counts only if the last terms are equal.",
			from, lastTerm, ownLastTerm)
	case lastTerm > ownLastTerm:
		grant = rule(yes, "You haven’t voted in term %d. %v’s log ends in term %d, and yours in term %d, so its log is more up to date, whatever its length.",
			term, from, lastTerm, ownLastTerm)
	case index < ownIndex:
		grant = rule(no, "Both logs end in term %d, so length decides. %v’s ends at index %d and yours at %d, so it may lack a committed entry.",
			lastTerm, from, index, ownIndex)
	default:
		grant = rule(yes, "You haven’t voted in term %d. Both logs end in term %d, and %v’s is at least as long as yours, which is enough.", term, lastTerm, from)
	}
	c.addDecision("Do you grant the vote?", "Grant", "Refuse", grant)
	c.addTerm()

	holder := rule(vote, "Your term stays the same and you grant nothing, so your vote stays as it was.")
	switch {
	case grant.answer == yes:
		holder = rule(int(from), "You have your vote for %v on disk before you answer, so that a crash can’t make you vote twice in term %d.", from, term)
	case term > ownTerm:
		holder = rule(0, "A vote belongs to one term. You enter term %d without one, and since you refuse %v, it is still free.", term, from)
	}
	label := func(id int) string { return english.Capitalise(c.name(id)) }
	c.add("Who has your vote afterwards?", label, int(c.After.Vote), holder, 0, int(from), vote)
}

func (c *Case) addTerm() {
	term, own := int(c.Message.GetTerm()), int(c.Before.Term)
	why := rule(own, "The message’s term, %d, is no higher than yours. A term never goes back, and only your own candidacy adds one to it.", term)
	if term > own {
		why = rule(term, "Term %d is higher than your %d, so you adopt it as a follower. That comes first, whatever you then answer.", term, own)
	}
	c.add("What is your term afterwards?", strconv.Itoa, int(c.After.Term), why, own, term, max(own, term)+1)
}

// span encodes the indexes from first to last as an answer. It returns -1 if there are none.
func span(first, last int) int {
	if first > last {
		return -1
	}
	return 10*first + last
}

func describeSpan(answer int) string {
	switch first, last := answer/10, answer%10; {
	case answer == 0:
		return "None"
	case first == last:
		return "Index " + strconv.Itoa(first)
	case first+1 == last:
		return fmt.Sprintf("%d and %d", first, last)
	default:
		return fmt.Sprintf("%d to %d", first, last)
	}
}

func (c *Case) askAboutAppend() {
	m, r, from := c.Message, &c.Before, c.from()
	previous, previousTerm, end, last := int(m.GetIndex()), int(m.GetLogTerm()), lastNew(m), len(r.Log)
	accept := rule(yes, "%v’s term is not behind yours, and your entry at index %d has term %d, as the message expects. So your logs agree up to there.",
		from, previous, previousTerm)
	switch {
	case core.Term(m.GetTerm()) < r.Term:
		accept = rule(no, staleWhy, m.GetTerm(), uint64(r.Term))
	case previous > last:
		accept = rule(no, "The message follows index %d, but your log ends at %d. A log has no gaps, so %v has to start further back.", previous, last, from)
	case r.termAt(previous) != previousTerm:
		accept = rule(no, "The message expects term %d at index %d, but your entry there has term %d. Your logs differ, so %v has to start further back.",
			previousTerm, previous, r.termAt(previous), from)
	}
	c.addDecision("Do you accept the append?", "Accept", "Reject", accept)

	gone := rule(0, "The message conflicts with none of your entries, and only a conflict deletes anything.")
	switch conflict := r.firstConflict(m); {
	case accept.answer == no:
		gone = rule(0, "An append that you don’t accept leaves your log as it is. Entries go only when an accepted one conflicts with them.")
	case conflict > 0:
		gone = rule(span(conflict, last), "At index %d you have term %d, and %v sends term %d. That entry goes, and so does everything after it.",
			conflict, r.termAt(conflict), from, m.GetEntries()[conflict-previous-1].GetTerm())
	case last > end:
		gone.why += fmt.Sprintf(" A message can arrive late or twice, so cutting after index %d could lose entries that you have acknowledged.", end)
	}
	kept := 0
	for kept < last && r.termAt(kept+1) == c.After.termAt(kept+1) {
		kept++
	}
	c.add("Which of your entries go?", describeSpan, max(span(kept+1, last), 0), gone,
		0, span(previous+1, min(end, last)), span(end+1, last), span(previous+1, last), span(min(previous, last), last), span(int(r.Commit)+1, last))

	own, leaders := int(r.Commit), int(m.GetCommit())
	commit := rule(leaders, "%v has committed up to %d, and this message shows that your logs agree at least that far.", from, leaders)
	switch {
	case accept.answer == no:
		commit = rule(own, "You learn a commit index only from an append that you accept, so yours stays at %d.", own)
	case leaders <= own:
		commit = rule(own, "%v’s commit index, %d, is no higher than yours, so yours stays at %d. Storing an entry doesn’t commit it.", from, leaders, own)
	case leaders > end:
		commit = rule(end, "%v has committed up to %d, but this message shows only that your logs agree up to %d. A follower takes the smaller number.",
			from, leaders, end)
	}
	c.add(commitQuestion, strconv.Itoa, int(c.After.Commit), commit, own, leaders, end, last)
}

func (c *Case) askAboutHeartbeat() {
	from, own, leaders := c.from(), int(c.Before.Commit), int(c.Message.GetCommit())
	role := rule(int(core.Follower), "Only a leader sends heartbeats, and term %d is not behind yours. So you follow %v, whatever you were before.",
		c.Message.GetTerm(), from)
	label := func(role int) string { return english.Capitalise(core.Role(role).String()) }
	c.add("What is your role afterwards?", label, int(c.After.Role), role, int(core.Follower), int(core.Candidate), int(core.Leader))
	c.addTerm()
	commit := rule(own, "The heartbeat’s commit index, %d, is no higher than your %d, and a commit index never goes back.", leaders, own)
	if leaders > own {
		commit = rule(leaders, "You take over commit index %d. Unlike the paper’s, the library’s heartbeat has no previous entry to check: "+
			"%v never names more than you have acknowledged.", leaders, from)
	}
	c.add(commitQuestion, strconv.Itoa, int(c.After.Commit), commit, own, leaders, len(c.Before.Log))
}

func (c *Case) askAboutAck() {
	m, r, from := c.Message, &c.Before, c.from()
	index, known, own, last, term := int(m.GetIndex()), r.Match[from-1], int(r.Commit), len(r.Log), int(r.Term)
	match := rule(index, "%v confirms that its log agrees with yours up to index %d.", from, index)
	switch {
	case int(m.GetTerm()) < term:
		match = rule(known, "The acknowledgement is from term %d, and you lead term %d. %v’s log may have changed since, so you ignore it.", m.GetTerm(), term, from)
	case index < known:
		match = rule(known, "%v has already confirmed index %d, so this message is a late one. A match index never goes back within a term.", from, known)
	}
	c.add("What is "+from.String()+"’s match index afterwards?", strconv.Itoa, c.After.Match[from-1], match, known, index, index+1)

	matches := append([]int(nil), r.Match...)
	matches[from-1] = match.answer
	held := majorityIndex(matches)
	c.add("Up to which index do you know that a majority has your log?", strconv.Itoa, majorityIndex(c.After.Match),
		rule(held, "With your own, the match indexes are %s. A majority is %d of %d nodes, and the highest index that so many reach is %d.",
			listNumbers(matches), len(matches)/2+1, len(matches), held), index, majorityIndex(r.Match), last, own, held-1)

	commit := rule(held, "A majority has index %d, and that entry is from your own term. So you commit it, and with it every entry before it.", held)
	switch {
	case held <= own:
		commit = rule(own, "You know of no entry after index %d that a majority has, so your commit index stays there.", own)
	case r.termAt(held) != term:
		commit = rule(own, "A majority has index %d, but that entry is from term %d, and you lead term %d. Counting copies commits only entries of your own term, "+
			"because a later leader could still overwrite an older one (Figure 8 of the paper).", held, r.termAt(held), term)
	}
	c.add(commitQuestion, strconv.Itoa, int(c.After.Commit), commit, own, held, index, last, own+1)
}
