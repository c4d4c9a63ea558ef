package challenge

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/script"
)

// This file plays quizzes; see the package comment. Quiz moves leave the attempt's run, which has no nodes, unchanged.

// SeedMove returns the text of a quiz's first move, which decides the cases.
func SeedMove(seed uint64) string { return "seed " + strconv.FormatUint(seed, 10) }

// AnswerMove returns the text of the move that answers a case, with the index of one choice for each of its questions.
func AnswerMove(choices []int) string {
	text := "answer"
	for _, choice := range choices {
		text += " " + strconv.Itoa(choice+1)
	}
	return text
}

// finishQuiz completes the parsing of a quiz. It rejects lines that would have no effect in a quiz.
func (c *Challenge) finishQuiz() error {
	for _, command := range c.file.Commands {
		switch command.Action.(type) {
		case script.BeANode, script.Challenge, script.Title, script.Grade,
			script.See, script.Hint, script.Teaches, script.Moves:
		default:
			verb := strings.Fields(command.Action.String())[0]
			return script.LineError{Line: command.Line, Err: fmt.Errorf("%s: a be-a-node quiz provides its own setup, goal and moves; remove this line", verb)}
		}
	}
	plain := core.BaseConfig()
	plain.Seed = c.Config().Seed
	if c.Config() != plain {
		return errors.New("a be-a-node quiz sets up its own clusters; remove every option except seed from the config line")
	}
	c.Title, c.Budget = cmp.Or(c.Title, c.Task), c.Quiz.Rounds+1
	return nil
}

// quizGoals returns the goal of a quiz. It has no condition, because playQuiz decides it.
func (c *Challenge) quizGoals() Goals {
	return Goals{{Text: say.Count(c.Quiz.Rounds, "Get {right} of {n} message right", "Get {right} of {n} messages right", c.Quiz.Right)}}
}

// quizMoves returns a move for every combination of answers. Before the first round, it returns just one seed move,
// although playQuiz accepts any seed.
func (a *Attempt) quizMoves() []Move {
	if a.Case == nil {
		return []Move{seedMove(a.Challenge.Config().Seed)}
	}
	moves := []Move{{}}
	for _, q := range a.Case.Questions {
		var longer []Move
		for _, m := range moves {
			for i, choice := range q.Choices {
				answers, words := append(slices.Clip(m.Answers), i), say.Join("{first}; {second}", m.Words, choice)
				longer = append(longer, Move{Text: AnswerMove(answers), Label: words, Words: words, Answers: answers})
			}
		}
		moves = longer
	}
	return moves
}

func seedMove(seed uint64) Move {
	// Translators: to draw them at random, like lots.
	const label say.Text = "Draw the messages"
	return Move{Text: SeedMove(seed), Label: label, Words: label}
}

// playQuiz is Play for a quiz.
func (a *Attempt) playQuiz(text string) (*Attempt, error) {
	text = strings.Join(strings.Fields(text), " ")
	next, quiz := *a, a.Challenge.Quiz
	next.Before, next.Count, next.Case = a, a.Count+1, nil
	moves := a.Moves(nil)
	if seed, err := strconv.ParseUint(strings.TrimPrefix(text, "seed "), 10, 64); err == nil && a.Count == 0 {
		next.seed, moves = seed, []Move{seedMove(seed)}
	}
	i := slices.IndexFunc(moves, func(m Move) bool { return m.Text == text })
	if i < 0 {
		// Translators: {impossible} is "not a possible move".
		return nil, say.Error("{move} is {impossible}: {reason}", strconv.Quote(english.Clip(text, 60)), ErrNotAllowed, a.describePossibleMoves(moves))
	}
	next.Last = moves[i]
	if a.Case != nil && slices.Equal(next.Last.Answers, a.Case.rightAnswers()) {
		next.Right++
	}
	var err error
	if a.Count < quiz.Rounds {
		next.Case, err = generateCase(next.seed, quiz.Topics, a.Count)
	} else if next.Right >= quiz.Right {
		next.Goals = Goals{{Reach: a.Goals[0].Reach, Decided: true, Move: next.Count}}
	}
	if err != nil {
		return nil, err
	}
	return &next, nil
}
