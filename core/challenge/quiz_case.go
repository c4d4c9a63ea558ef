package challenge

import (
	"slices"
	"strconv"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
)

// Case is the content of one quiz round: a message from a simulated run, and how its receiver handled it. It must not
// be modified.
type Case struct {
	Config core.Config
	Events []core.Event // the run, up to where the receiver has saved its state and replied
	Event  int          // the number of the event that delivers the message, from 1

	Message       *raftpb.Message // a MsgVote, MsgApp, MsgHeartbeat or MsgAppResp
	Reply         *raftpb.Message // the last message that the receiver then sends to the sender; nil if there is none
	Before, After Receiver
	Decision      *view.Decision // the checks that the receiver made; nil for a MsgAppResp that changes nothing

	Task      say.Text // "S3 asks for your vote. What do you answer?"
	Situation string   // describes Message and Before to the player
	Outcome   string   // describes After to the player
	Questions []Question
}

// Receiver is the state of the node that receives a case's message.
type Receiver struct {
	core.State
	Log   []*raftpb.Entry // from index 1
	Match []int           // a leader's match index for each node, from S1
}

// Question is a multiple-choice question about a case.
type Question struct {
	Text    string
	Choices []string
	Right   int    // the index of the choice that matches what etcd/raft did
	Why     string // explains the right answer, using the case's terms and indexes

	ruleAgrees bool // for tests: the rule that Why cites predicts what etcd/raft did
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

// lastNew returns the index of an append's last entry, or m.Index if it has no entries.
func lastNew(m *raftpb.Message) int { return int(m.GetIndex()) + len(m.GetEntries()) }

// majorityIndex returns the highest index that a majority of the match indexes reach.
func majorityIndex(matches []int) int {
	sorted := slices.Clone(matches)
	slices.Sort(sorted)
	return sorted[len(sorted)-membership.Majority(len(sorted))]
}

// ruling is the answer that a rule of Raft predicts, with an explanation for the player.
type ruling struct {
	answer int
	why    string
}

func rule(answer int, why say.Text, values ...any) ruling {
	return ruling{answer, say.Fill(why, values...)}
}

const choicesMax = 4

// addQuestion adds a question. Answers are encoded as integers, which label turns into text. did is what etcd/raft did.
// mistakes are plausible wrong answers, most common first; negative ones are skipped. The choices are sorted, so that
// their order doesn't reveal the right one.
func (c *Case) addQuestion(text say.Text, label func(int) string, did int, r ruling, mistakes ...int) {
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
	q := Question{Text: text, Right: slices.Index(values, did), Why: r.why, ruleAgrees: r.answer == did}
	for _, value := range values {
		q.Choices = append(q.Choices, label(value))
	}
	c.Questions = append(c.Questions, q)
}

// The answers to a question about a request.
const yes, no = 0, 1

// addDecision adds a question that asks whether the receiver accepts a request. Sending no reply counts as no.
func (c *Case) addDecision(text, agree, refuse say.Text, r ruling) {
	did := no
	if c.Reply != nil && !c.Reply.GetReject() {
		did = yes
	}
	c.addQuestion(text, func(answer int) string { return [...]string{agree, refuse}[answer] }, did, r, yes, no)
}

func (c *Case) from() core.NodeID { return core.NodeID(c.Message.GetFrom()) }

// name returns a node's name from the point of view of the player, who is the receiver.
func (c *Case) name(id int) say.Text {
	switch id {
	case 0:
		return "nobody"
	case int(c.Message.GetTo()):
		return "yourself"
	}
	return core.NodeID(id).String()
}

// fillTexts sets the case's Task, Situation, Outcome and Questions.
func (c *Case) fillTexts() {
	m, r := c.Message, &c.Before
	var message string
	switch m.GetType() {
	case raftpb.MsgVote:
		c.Task = "{node} asks for your vote. What do you answer?"
		message = say.Fill("Its last entry has index {index} and term {term}.", m.GetIndex(), m.GetLogTerm())
		c.askAboutVote()
	case raftpb.MsgApp:
		c.Task = [...]say.Text{
			"{node} sends you an append without entries. What do you do?",
			"{node} sends you an entry. What do you do?",
			"{node} sends you some entries. What do you do?",
		}[min(len(m.GetEntries()), 2)]
		message = say.Fill("The previous entry has index {index} and term {term}. New entries: {entries}. Its commit index is {commit}.",
			m.GetIndex(), m.GetLogTerm(), describeEntries(m.GetEntries()), m.GetCommit())
		c.askAboutAppend()
	case raftpb.MsgHeartbeat:
		c.Task = "{node} sends you a heartbeat. What changes?"
		message = say.Fill("Its commit index is {index}.", m.GetCommit())
		c.askAboutHeartbeat()
	default:
		c.Task = "{node} acknowledges an append. How far do you commit?"
		message = say.Fill("It acknowledges index {index}. Your match indexes, from S1 on, are {indexes}.", m.GetIndex(), listNumbers(r.Match))
		c.askAboutAck()
	}
	c.Task = say.Fill(c.Task, c.from())
	c.Situation = say.Sentences(say.Fill("You are {node}, {state}.", core.NodeID(m.GetTo()), c.describe(r)), r.describeLog(),
		say.Fill("{node}’s message has term {term}.", c.from(), m.GetTerm()), message)
	c.Outcome = say.Sentences(say.Fill("Afterwards you are {state}.", c.describe(&c.After)), c.After.describeLog())
}

func (c *Case) describe(r *Receiver) string {
	// Translators: {state} in "You are {node}, {state}." {candidate} may be "nobody" or "yourself".
	return say.Fill("a {role} in term {term}, with a vote for {candidate} and commit index {index}",
		r.Role, uint64(r.Term), c.name(int(r.Vote)), uint64(r.Commit))
}

func (r *Receiver) describeLog() string {
	return say.Fill("Your log: {entries}.", describeEntries(r.Log))
}

func describeEntries(entries []*raftpb.Entry) string {
	if len(entries) == 0 {
		return say.Text("none")
	}
	terms := make([]int, len(entries))
	for i, e := range entries {
		terms[i] = int(e.GetTerm())
	}
	// Translators: a list of entries, given by their terms.
	return say.Fill(english.Choose(len(terms), "term {term}, from index {index}", "terms {terms}, from index {index}"), listNumbers(terms), entries[0].GetIndex())
}

func listNumbers(numbers []int) string {
	texts := make([]string, len(numbers))
	for i, n := range numbers {
		texts[i] = strconv.Itoa(n)
	}
	return say.List(texts)
}
