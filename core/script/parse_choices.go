package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/internal/syntax"
)

const (
	// answerSeparator separates an answer or a goal from its condition.
	answerSeparator = " | "
	// whyPrefix starts the line that explains the answer above it.
	whyPrefix = "why "
	// lessonWord starts an optional line below a question, such as "lesson first-election"; see Ask.Lesson.
	lessonWord = "lesson"
)

// isInAnswerCondition reports whether before, the beginning of a line, is an answer that has reached its condition, as
// in " + yes | ".
func isInAnswerCondition(before string) bool {
	words, _, hasSeparator := strings.Cut(before, answerSeparator)
	if !hasSeparator {
		return false
	}
	isIndented := strings.TrimSpace(before[:1]) == ""
	mark, text, _ := strings.Cut(strings.TrimSpace(words), " ")
	return isIndented && isAnswerMark(mark) && text != ""
}

// isAnswerMark reports whether a word is the mark of a wrong answer (-) or a right one (+).
func isAnswerMark(word string) bool { return word == "-" || word == "+" }

func parseAsk(a *args) Action {
	ask := Ask{Question: a.oneLine("question")}
	if strings.Contains(ask.Question, answerSeparator) {
		a.fail("question", fmt.Errorf("a question cannot have a condition; move the %q and the condition to the end of an answer", strings.TrimSpace(answerSeparator)))
	}
	lines := a.continuationLines()
	if len(lines) > 0 {
		if word, name := firstWord(lines[0]); word == lessonWord {
			ask.Lesson, lines = name, lines[1:]
			if !IsStepName(name) {
				a.fail(lessonWord, errors.New("give the lesson's name as it appears in links, such as first-election"))
			}
		}
	}
	ask.Choices = parseChoices(a, lines)
	right := 0
	for _, c := range ask.Choices {
		if c.Right {
			right++
		}
	}
	switch {
	case len(ask.Choices) < 2:
		a.fail("answer", errors.New("expected at least two answers; begin each with + (right) or - (wrong), indent every line below the question, and leave no empty lines"))
	case right == 0:
		a.fail("answer", errors.New("no answer is marked as right; begin the right one with + instead of -"))
	}
	return ask
}

// parseChoices parses continuation lines as answers. An answer's explanation runs from a line with whyPrefix to the next
// answer.
func parseChoices(a *args, lines []string) []Choice {
	var choices []Choice
	for _, line := range lines {
		mark, text, _ := strings.Cut(line, " ")
		isAnswer, last := isAnswerMark(mark), len(choices)-1
		switch {
		case !isAnswer && last >= 0 && choices[last].Why != "":
			choices[last].Why += " " + line
			continue
		case last >= 0 && strings.HasPrefix(line, whyPrefix):
			choices[last].Why = text
			continue
		case !isAnswer:
			a.fail("answer", fmt.Errorf("unexpected line %q; begin it with -, + or why and a space, or move it to the end of the line above", syntax.Clip(line)))
		case text == "":
			a.fail("answer", fmt.Errorf("a line has only a %s; write the answer after it", mark))
		}
		choice := Choice{Text: text, Right: mark == "+"}
		if words, condition, is := strings.Cut(text, answerSeparator); is {
			var err error
			if choice.So, err = ParseCondition(condition); err != nil {
				a.fail("answer", fmt.Errorf("in the condition of %q: %w", syntax.Clip(strings.TrimSpace(words)), err))
			}
			choice.Text = strings.TrimSpace(words)
		}
		if slices.ContainsFunc(choices, func(other Choice) bool { return other.Text == choice.Text }) {
			a.fail("answer", fmt.Errorf("the answer %q appears twice; reword one of them", syntax.Clip(choice.Text)))
		}
		choices = append(choices, choice)
	}
	return choices
}

// formatChoices returns the lines of answers, each after a newline.
func formatChoices(choices []Choice) string {
	s := ""
	for _, c := range choices {
		mark := "-"
		if c.Right {
			mark = "+"
		}
		s += "\n  " + mark + " " + c.Text
		if c.So.Stated() {
			s += answerSeparator + c.So.String()
		}
		if c.Why != "" {
			s += "\n    " + whyPrefix + c.Why
		}
	}
	return s
}
