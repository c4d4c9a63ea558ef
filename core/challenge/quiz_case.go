package challenge

import (
	"fmt"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// Case is a round of a quiz: a message in a run, and what its receiver did with it. It must not be modified.
type Case struct {
	Config core.Config
	Events []core.Event // the run, until the receiver has written and answered
	Event  int          // the number of the event that delivers the message, from 1

	Message       *raftpb.Message // a MsgVote, MsgApp, MsgHeartbeat or MsgAppResp
	Reply         *raftpb.Message // the last message that the receiver then sends to the sender; nil if there is none
	Before, After Receiver

	Task      string // "S3 asks for your vote. What do you answer?"
	Situation string // the message and Before, in words
	Outcome   string // After, in words
	Questions []Question
}

// Receiver is what the node that gets a case's message knows.
type Receiver struct {
	core.State
	Log   []*raftpb.Entry // from index 1
	Match []int           // a leader's match index for each node, from S1
}

// Question is one of the decisions in a case.
type Question struct {
	Text    string
	Choices []string
	Right   int    // the index of the choice that says what the library did
	Why     string // the rule behind it, with the case's numbers

	follows bool // the rule in Why gives the library's answer
}

func (c *Case) rightAnswers() []int {
	answers := make([]int, len(c.Questions))
	for i, q := range c.Questions {
		answers[i] = q.Right
	}
	return answers
}

// termAt returns the term of an entry, or 0 if the log has none at this index.
func (r *Receiver) termAt(index int) int {
	if index < 1 || index > len(r.Log) {
		return 0
	}
	return int(r.Log[index-1].GetTerm())
}

// firstConflict returns the first index at which the log and an append have different terms, or 0.
func (r *Receiver) firstConflict(m *raftpb.Message) int {
	for _, e := range m.GetEntries() {
		if index := int(e.GetIndex()); index <= len(r.Log) && r.termAt(index) != int(e.GetTerm()) {
			return index
		}
	}
	return 0
}

// lastNew returns the index at which a message ends.
func lastNew(m *raftpb.Message) int { return int(m.GetIndex()) + len(m.GetEntries()) }

// majorityIndex returns the highest index that a majority of the match indexes reach.
func majorityIndex(matches []int) int {
	sorted := slices.Clone(matches)
	slices.Sort(sorted)
	return sorted[(len(sorted)-1)/2]
}

// ruling is the answer that a rule of Raft gives, and that rule in words.
type ruling struct {
	answer int
	why    string
}

func rule(answer int, format string, values ...any) ruling {
	return ruling{answer, fmt.Sprintf(format, values...)}
}

const choicesMax = 4

// add adds a question. did is what the library did, and mistakes are what people answer instead, the most usual first. Negative
// ones are left out. The choices are in ascending order, which gives nothing away.
func (c *Case) add(text string, label func(int) string, did int, r ruling, mistakes ...int) {
	values := []int{did}
	for _, value := range mistakes {
		if value >= 0 && len(values) < choicesMax && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	if len(values) == 1 {
		values = append(values, did+1)
	}
	slices.Sort(values)
	q := Question{Text: text, Right: slices.Index(values, did), Why: r.why, follows: r.answer == did}
	for _, value := range values {
		q.Choices = append(q.Choices, label(value))
	}
	c.Questions = append(c.Questions, q)
}

// The answers to a question about a request.
const yes, no = 0, 1

// addDecision adds the question whether the receiver agrees to a request. Silence counts as no.
func (c *Case) addDecision(text, agree, refuse string, r ruling) {
	did := no
	if c.Reply != nil && !c.Reply.GetReject() {
		did = yes
	}
	c.add(text, func(answer int) string { return [...]string{agree, refuse}[answer] }, did, r, yes, no)
}

func (c *Case) from() core.NodeID { return core.NodeID(c.Message.GetFrom()) }

// name returns what the player calls a node.
func (c *Case) name(id int) string {
	switch id {
	case 0:
		return "nobody"
	case int(c.Message.GetTo()):
		return "yourself"
	}
	return core.NodeID(id).String()
}

// ask writes the case's texts and questions.
func (c *Case) ask() {
	m, r := c.Message, &c.Before
	var message string
	switch m.GetType() {
	case raftpb.MsgVote:
		c.Task = "asks for your vote. What do you answer?"
		message = fmt.Sprintf("Its last entry has index %d and term %d.", m.GetIndex(), m.GetLogTerm())
		c.askAboutVote()
	case raftpb.MsgApp:
		c.Task = "sends you " + [...]string{"an append without entries", "an entry", "some entries"}[min(len(m.GetEntries()), 2)] + ". What do you do?"
		message = fmt.Sprintf("The previous entry has index %d and term %d. New entries: %s. Its commit index is %d.",
			m.GetIndex(), m.GetLogTerm(), describeEntries(m.GetEntries()), m.GetCommit())
		c.askAboutAppend()
	case raftpb.MsgHeartbeat:
		c.Task = "sends you a heartbeat. What changes?"
		message = fmt.Sprintf("Its commit index is %d.", m.GetCommit())
		c.askAboutHeartbeat()
	default:
		c.Task = "acknowledges an append. How far do you commit?"
		message = fmt.Sprintf("It acknowledges index %d. Your match indexes, from S1 on, are %s.", m.GetIndex(), listNumbers(r.Match))
		c.askAboutAck()
	}
	c.Task = c.from().String() + " " + c.Task
	c.Situation = fmt.Sprintf("You are %v, %s %v’s message has term %d. %s", core.NodeID(m.GetTo()), c.describe(r), c.from(), m.GetTerm(), message)
	c.Outcome = "Afterwards you are " + c.describe(&c.After)
}

func (c *Case) describe(r *Receiver) string {
	return fmt.Sprintf("a %v in term %d, with a vote for %s and commit index %d. Your log: %s.",
		r.Role, uint64(r.Term), c.name(int(r.Vote)), uint64(r.Commit), describeEntries(r.Log))
}

func describeEntries(entries []*raftpb.Entry) string {
	if len(entries) == 0 {
		return "none"
	}
	terms := make([]int, len(entries))
	for i, e := range entries {
		terms[i] = int(e.GetTerm())
	}
	return fmt.Sprintf("%s %s, from index %d", english.Choose(len(terms), "term", "terms"), listNumbers(terms), entries[0].GetIndex())
}

func listNumbers(numbers []int) string {
	texts := make([]string, len(numbers))
	for i, n := range numbers {
		texts[i] = strconv.Itoa(n)
	}
	return english.List(texts)
}
