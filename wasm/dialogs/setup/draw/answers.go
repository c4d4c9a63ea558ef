package draw

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/given"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/wasm/app/action"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/ui"
)

const (
	askExist   say.Text = "Can these logs exist?"
	askWinners say.Text = "Who can win the next election?"
	askSafe    say.Text = "Which entries are safe?"
)

var verdicts = map[given.Verdict]struct {
	class, icon string
	word        say.Text
}{
	given.Yes:     {"yes", ui.IconCheck, "Yes"},
	given.No:      {"no", ui.IconCross, "No"},
	given.Unknown: {"skip", "", "Unknown"},
}

// drawAnswers draws either the answers, or the three questions with a "Show the answers" button. That button disappears
// when it is pressed, so the focus then moves to the answers.
func (f form) drawAnswers(parent string) {
	answer := f.state.Answer
	column := f.Add(parent, "setup.answers", "div", "class", "verdicts", "tabindex", "-1", "data-focus", ui.When(answer != nil, "answers"),
		"data-reveal", ui.When(answer != nil, "answers"), "data-testid", "given-answers")
	card := f.Add(column, column+".card", "div", "class", "questions")
	if answer == nil {
		for i, question := range []say.Text{askExist, askWinners, askSafe} {
			f.addQuestion(card, strconv.Itoa(i), question, given.Unknown, false)
		}
		f.Text(card, card+".show", "button", "Show the answers", "type", "button",
			"data-act", string(action.ShowAnswers), "data-testid", string(action.ShowAnswers))
		return
	}
	f.drawVerdict(card, answer)
	if answer.Verdict == given.Yes {
		f.drawWinners(card, answer)
		f.drawSafe(card, answer.Safe)
	}
	f.Text(column, column+".assumptions", "p", given.Assumptions, "class", "hint")
}

// addQuestion adds a section with a question and the verdict's icon. It returns the section's key, so that the caller
// can add the answer.
func (f form) addQuestion(card, name string, question say.Text, verdict given.Verdict, standsOut bool) string {
	look := verdicts[verdict]
	key := f.Add(card, card+"."+name, "div", "class", look.class+ui.When(standsOut, " stands-out"), "data-testid", "given-"+name)
	mark := f.Add(key, key+".mark", "span", "class", "verdict-mark "+look.class, "aria-hidden", "true")
	if look.icon != "" {
		f.LineIcon(mark, look.icon)
	}
	f.Text(key, key+".question", "strong", question)
	return key
}

func (f form) drawVerdict(card string, a *given.Answer) {
	key := f.addQuestion(card, "exist", askExist, a.Verdict, a.Sentence != "")
	word := verdicts[a.Verdict].word
	if a.Verdict == given.Yes && a.Sentence != "" {
		word = say.Text("Yes, but")
	}
	f.Text(key, key+".word", "strong", word, "data-testid", "given-verdict")
	if a.Sentence != "" {
		f.Text(key, key+".sentence", "p", a.Sentence, "data-names", termNames(f.state.Question.Logs))
	}
}

// termNames returns a value for the data-names attribute, which makes a mention of a term in a sentence appear in that
// term's colour. It covers all terms in the logs.
func termNames(logs []given.Log) string {
	terms := slices.Concat(logs...)
	slices.Sort(terms)
	var names []string
	for _, term := range slices.Compact(terms) {
		names = append(names, say.Shown(ui.TermText(term))+"="+ui.TermClass(term))
	}
	return strings.Join(names, ",")
}

func (f form) drawWinners(card string, a *given.Answer) {
	key := f.addQuestion(card, "winners", askWinners, given.Yes, a.Sentence == "")
	f.drawCondition(key)
	f.drawCandidates(key, a.Winners)
	if len(a.Losers) > 0 {
		losers := f.Add(key, key+".losers", "div", "class", "losers", "data-testid", "given-losers")
		f.Text(losers, losers+".title", "p", "Too few votes to win:")
		f.drawCandidates(losers, a.Losers)
	}
}

// drawCandidates draws a row for each group of candidates, starting with the group that gets the most votes.
func (f form) drawCandidates(parent string, groups []given.Candidates) {
	byVotes := func(a, b given.Candidates) int { return len(b.Voters) - len(a.Voters) }
	for i, w := range slices.SortedFunc(slices.Values(groups), byVotes) {
		row := f.Add(parent, parent+"."+strconv.Itoa(i), "div", "class", "candidates")
		f.Text(row, row+".nodes", "strong", say.Commas(english.Names(w.Nodes)))
		f.Text(row, row+".with", "small", "with votes of") // Translators: between the candidates and their voters.
		voters := f.Add(row, row+".voters", "span", "class", "voters", "role", "img", "aria-label", say.Commas(english.Names(w.Voters)))
		for node := range f.state.Question.Logs {
			id := core.NodeID(node + 1)
			f.Text(voters, voters+"."+id.String(), "span", id.String(), "class", ui.When(slices.Contains(w.Voters, id), "in"))
		}
	}
}

func (f form) drawSafe(card string, safe given.Log) {
	key := f.addQuestion(card, "safe", askSafe, given.Yes, false)
	f.drawCondition(key)
	if len(safe) == 0 {
		f.Text(key, key+".sentence", "p", "No entry is safe yet.")
	} else {
		f.Text(key, key+".sentence", "p", say.Fill("The framed ones, up to index {index}: no leader can overwrite them.", len(safe)))
		f.Text(key, key+".spoken", "p", say.Fill("From index 1, their terms are {terms}.", setup.FormatLog(safe, " ")), "class", "aside")
	}
	if sentence := f.state.Question.UnsafeMajority(safe); sentence != "" {
		f.Text(key, key+".majority", "p", sentence, "data-testid", "given-majority")
	}
}

func (f form) drawCondition(parent string) {
	if condition := f.state.Question.Condition(); condition != "" {
		f.Text(parent, parent+".condition", "p", condition, "class", "hint")
	}
}
