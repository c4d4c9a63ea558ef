package playcmd

import (
	"fmt"
	"io"
	"strings"

	"glassraft/core/challenge"
	"glassraft/tools/glassraft/internal/cli"
)

// printCase prints a round of a quiz, if there is one.
func printCase(to io.Writer, c *challenge.Case) {
	if c != nil {
		fmt.Fprint(to, "\n", cli.WrapText(c.Task+" "+c.Situation+"\n"))
	}
}

// printMarks prints what the library says to the answers in an attempt's last move. It explains the wrong ones, or all.
func printMarks(to io.Writer, a *challenge.Attempt, explainsAll bool) {
	for i, answer := range a.Last.Answers {
		q, mark := a.Before.Case.Questions[i], "✓"
		if answer != q.Right {
			mark = "✗"
		}
		fmt.Fprintf(to, "     %s %s The library says: %s\n", mark, q.Text, q.Choices[q.Right])
		if answer != q.Right || explainsAll {
			fmt.Fprintf(to, "       %s\n", q.Why)
		}
	}
}

// describeScore is describeVerdict for a quiz. If the quiz is open, it asks the next questions.
func describeScore(a *challenge.Attempt) string {
	quiz := a.Challenge.Quiz
	score := fmt.Sprintf("%d of %d right, and it takes %d.\n", a.Right, quiz.Rounds, quiz.Right)
	switch {
	case a.Verdict() == challenge.Solved:
		return "Solved: " + score
	case a.Verdict() != challenge.Open:
		return "Not solved: " + score
	case a.Case == nil:
		return "Not begun. The first move draws the messages: " + challenge.SeedMove(1) + ", or any other number.\n"
	}
	var b strings.Builder
	fmt.Fprint(&b, "Not finished: ", score)
	printCase(&b, a.Case)
	for _, q := range a.Case.Questions {
		fmt.Fprint(&b, "  ", q.Text)
		for i, choice := range q.Choices {
			fmt.Fprintf(&b, "  (%d) %s", i+1, choice)
		}
		b.WriteString("\n")
	}
	fmt.Fprintf(&b, "The next move has one number for each question, as in: %s\n", challenge.AnswerMove(make([]int, len(a.Case.Questions))))
	return b.String()
}
