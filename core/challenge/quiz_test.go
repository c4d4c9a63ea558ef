package challenge_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
)

const quiz = "glassraft 1\nchallenge Be a node.\nbe-a-node votes appends commits rounds=3 right=2\n"

// answerQuiz plays the quiz with a seed. In the rounds that are marked x, it gets the last question wrong.
func answerQuiz(t *testing.T, marks string) *challenge.Attempt {
	t.Helper()
	a, h := play(t, quiz, challenge.SeedMove(42))
	for _, mark := range marks {
		var answers []int
		for i, q := range a.Case.Questions {
			if answers = append(answers, q.Right); mark == 'x' && i == len(a.Case.Questions)-1 {
				answers[i] = (q.Right + 1) % len(q.Choices)
			}
		}
		var err error
		a, err = a.Play(h, challenge.AnswerMove(answers))
		require.NoError(t, err)
	}
	return a
}

func TestQuizVerdicts(t *testing.T) {
	t.Parallel()
	for marks, want := range map[string]challenge.Verdict{
		"": challenge.Open, "..": challenge.Open, "xx": challenge.Open,
		"...": challenge.Solved, "x..": challenge.Solved, "..x": challenge.Solved, "x.x": challenge.OutOfMoves,
	} {
		a := answerQuiz(t, marks)
		require.Equal(t, want, a.Verdict(), marks)
		require.Equal(t, want == challenge.Open, a.Case != nil, marks)

		result := parse(t, a.Result("Kim"))
		require.True(t, result.Definition().SameAs(a.Challenge.Definition()))
		again, err := result.Replay(result.Result.Lines)
		require.NoError(t, err)
		require.Equal(t, want, again.Verdict(), marks)
		require.Equal(t, a.Right, again.Right, marks)
	}
}

func TestAnEasierQuizIsAnotherChallenge(t *testing.T) {
	t.Parallel()
	for _, other := range []string{"votes appends commits rounds=3 right=1", "votes appends commits rounds=2", "votes rounds=3 right=2"} {
		require.False(t, parse(t, quiz).Definition().SameAs(parse(t, "glassraft 1\nchallenge Be a node.\nbe-a-node "+other+"\n").Definition()), other)
	}
}

func TestQuizRefusesOtherMoves(t *testing.T) {
	t.Parallel()
	for name, moves := range map[string][]string{
		"answer before the seed": {"answer 1 1 1"},
		"bare number":            {"42"},
		"negative seed":          {"seed -1"},
		"second seed":            {"seed 1", "seed 2"},
		"too few answers":        {"seed 1", "answer 1"},
		"no such choice":         {"seed 1", "answer 1 1 9"},
		"a command":              {"seed 1", "crash 1"},
		"a claim":                {"seed 1", challenge.Claim(0)},
		"after the last round":   {"seed 1", "answer 1 1 1", "answer 1 1 1", "answer 1 1 1", "answer 1 1 1"},
	} {
		a, err := parse(t, quiz).Replay(moves)
		require.ErrorIs(t, err, challenge.ErrNotAllowed, name)
		require.Equal(t, len(moves)-1, a.Count, name)
	}
}

func TestBadQuizzes(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		"be-a-node":                              "topic is missing",
		"be-a-node reads":                        "votes",
		"be-a-node votes votes":                  "given twice",
		"be-a-node votes\nbe-a-node appends":     "only one such line",
		"be-a-node votes rounds=21":              "from 1 to 20",
		"be-a-node votes rounds=4 right=5":       "from 1 to 4",
		"be-a-node votes\nbudget 3":              "budget: a be-a-node quiz provides its own",
		"add-nodes 1\nbe-a-node votes":           "add-nodes: a be-a-node quiz provides its own",
		"config seed=1 loss=5%\nbe-a-node votes": "every option except seed",
	} {
		_, err := challenge.Parse("glassraft 1\n" + lines + "\nchallenge Be a node.\n")
		require.ErrorContains(t, err, want, lines)
	}
}
