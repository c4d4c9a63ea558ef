package given

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
)

// Verdict says whether logs can exist.
type Verdict int

// The three verdicts.
const (
	Unknown Verdict = iota
	Yes
	No
)

// Answer is all that Glassraft can say about a Question.
type Answer struct {
	Verdict Verdict
	// Sentence explains a No or an Unknown. For a Yes, it is set only if the run has a leader that left no entry.
	Sentence string
	Cells    []Cell // for a No, the entries that Sentence refers to

	// The remaining fields are set only for a Yes.
	Winners []Candidates
	Losers  []Candidates
	Safe    Log              // the entries that no leader can overwrite
	Run     *history.History // ends with the given logs, every node restarted, and no leader
	script  string
}

// Answer decides whether the logs can exist and, if so, builds a run that ends with them. The options and link settings
// of config are applied only at the end of the run, so they don't affect the verdict. newObserver must return an
// observer that checks safety. Answer returns an error only if config is invalid.
func (q Question) Answer(config core.Config, newObserver func() core.Observer) (Answer, error) {
	if err := config.Validate(); err != nil {
		return Answer{}, err
	}
	answer, plan := q.decide()
	if answer.Verdict != Yes {
		return answer, nil
	}
	copyEarly(plan, q.Logs)
	played, err := play(plan, q.Logs, config, newObserver)
	if err != nil {
		return Answer{Sentence: say.Fill("Glassraft planned a run, but could not play it ({reason}).", err)}, nil
	}
	answer.Winners, answer.Losers = findCandidates(q.Logs)
	answer.Safe = findSafe(q.Logs)
	answer.Run = played.runner.History()
	answer.script = played.text.String()
	return answer, nil
}

// decide returns the verdict and its explanation. For a Yes, it also returns the plan, which has not been executed yet.
func (q Question) decide() (Answer, []reign) {
	if o := checkShape(q.Logs); o != nil {
		return o.answer(), nil
	}
	s := newSearch(q.Logs)
	if plan := s.findPlan(); plan != nil {
		return Answer{Verdict: Yes, Sentence: q.caveat(plan, s.lastTerm)}, plan
	}
	if o := refute(q.Logs, termEnd{s.horizon(), firstNodes(q.Typed)}); o != nil {
		return o.answer(), nil
	}
	return Answer{Sentence: say.Text("Glassraft found neither a run nor a reason why there is none.")}, nil
}

func (o *objection) answer() Answer { return Answer{Verdict: No, Sentence: o.sentence, Cells: o.cells} }

// caveat returns a warning if the plan has a leader that left no entry, and "" otherwise. The author of an exercise may
// have overlooked that possibility, and expect the answer No.
func (q Question) caveat(plan []reign, lastTerm core.Term) string {
	i := slices.IndexFunc(plan, reign.leavesNoEntry)
	switch {
	case i < 0:
		return ""
	case refute(q.Logs, termEnd{lastTerm, firstNodes(q.Typed)}) != nil:
		return say.Fill("With {nodes} nodes, these logs need a leader after term {term} that left no entry of its own.",
			len(q.Logs), lastTerm)
	}
	return say.Fill("In the run that Glassraft found, term {term} has a leader that left no entry of its own.", plan[i].term)
}

// Assumptions is the disclaimer that accompanies the answers.
const Assumptions say.Text = "The answers assume fixed voters, intact disks and all of Raft's rules."

// Condition returns the assumption that Answer.Winners and Answer.Safe make about the nodes whose logs were not given,
// such as "if S3 to S5 are empty". It returns "" if all logs were given.
func (q Question) Condition() string {
	first, last := idOf(q.Typed), idOf(len(q.Logs)-1)
	switch len(q.Logs) - q.Typed {
	case 0:
		return ""
	case 1:
		return say.Fill("if {node} is empty", first)
	case 2:
		return say.Fill("if {first} and {last} are empty", first, last)
	}
	return say.Fill("if {first} to {last} are empty", first, last)
}
