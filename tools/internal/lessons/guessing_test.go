package lessons_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/web"
)

// scoreMax is the share of right answers that no strategy may reach. Blind guessing scores a third.
const scoreMax = 0.4

// An answer is very short if it has at most shortMax characters, and all others more than longMin.
const shortMax, longMin = 8, 20

// question is a question as it appears to somebody who doesn't know Raft.
type question struct {
	place   string // lesson and line
	answers []string
	right   int
}

// strategy reports whether a guesser would consider the answer at i. The guesser picks one of those at random. A question
// in which the strategy considers no answer, or all of them, doesn't count.
type strategy func(answers []string, i int) bool

// strategies lists the ways to guess. The test also tries the opposite of each: any answer but that one.
var strategies = map[string]strategy{
	"the first":  func(_ []string, i int) bool { return i == 0 },
	"the second": func(_ []string, i int) bool { return i == 1 },
	"the third":  func(_ []string, i int) bool { return i == 2 },
	"the shortest": func(answers []string, i int) bool {
		return length(answers[i]) == slices.Min(lengths(answers))
	},
	"the longest": func(answers []string, i int) bool {
		return length(answers[i]) == slices.Max(lengths(answers))
	},
	"the one of medium length": func(answers []string, i int) bool {
		return slices.Min(lengths(answers)) < length(answers[i]) && length(answers[i]) < slices.Max(lengths(answers))
	},
	"the only one without a reason": only(hasNoReason, hasReason),
	"the only one with a reason":    only(hasReason, hasNoReason),
	"the only very short one":       only(isShort, isLong),
	"the only long one":             only(isLong, isShort),
	"the odd one out":               isOdd,
}

var reason = regexp.MustCompile(`:|\b(?:because|since)\b`)

func hasReason(answer string) bool   { return reason.MatchString(answer) }
func hasNoReason(answer string) bool { return !hasReason(answer) }
func isShort(answer string) bool     { return length(answer) <= shortMax }
func isLong(answer string) bool      { return length(answer) > longMin }
func length(answer string) int       { return utf8.RuneCountInString(answer) }

func lengths(answers []string) []int {
	var list []int
	for _, a := range answers {
		list = append(list, length(a))
	}
	return list
}

// only returns the strategy that picks an answer of one kind if all others are of another.
func only(this, others func(answer string) bool) strategy {
	return func(answers []string, i int) bool {
		rest := slices.Delete(slices.Clone(answers), i, i+1)
		return this(answers[i]) && !slices.ContainsFunc(rest, func(a string) bool { return !others(a) })
	}
}

// isOdd reports whether the other answers agree with each other, and differ only in their reasons: one yes against two noes.
func isOdd(answers []string, i int) bool {
	verdict := func(answer string) string { return strings.TrimRight(reason.Split(answer, 2)[0], ", ") }
	other := verdict(answers[(i+1)%len(answers)])
	agrees := func(answer string) bool { return verdict(answer) == other }
	return only(func(answer string) bool { return !agrees(answer) }, agrees)(answers, i)
}

// score returns the expected share of right answers, among the questions in which the strategy helps.
func (s strategy) score(questions []question) float64 {
	points, counted := 0.0, 0
	for _, q := range questions {
		considered := 0
		for i := range q.answers {
			if s(q.answers, i) {
				considered++
			}
		}
		if considered == 0 || considered == len(q.answers) {
			continue
		}
		counted++
		if s(q.answers, q.right) {
			points += 1 / float64(considered)
		}
	}
	return points / float64(max(counted, 1))
}

// winningStrategies returns the strategies that score too well, with their scores.
func winningStrategies(questions []question) map[string]string {
	found := map[string]string{}
	for name, s := range strategies {
		opposite := func(answers []string, i int) bool { return !s(answers, i) }
		for name, s := range map[string]strategy{name: s, "any but " + name: opposite} {
			if score := s.score(questions); score >= scoreMax {
				found[name] = fmt.Sprintf("%.0f%%", 100*score)
			}
		}
	}
	return found
}

func questionsOf(t *testing.T, name, text string) []question {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	var list []question
	for _, c := range file.Commands {
		ask, is := c.Action.(script.Ask)
		if !is {
			continue
		}
		q := question{place: fmt.Sprintf("%s, line %d", name, c.Line)}
		for i, choice := range ask.Choices {
			q.answers = append(q.answers, choice.Text)
			if choice.Right {
				q.right = i
			}
		}
		list = append(list, q)
	}
	return list
}

func courseQuestions(t *testing.T) []question {
	t.Helper()
	var list []question
	for _, l := range web.Lessons() {
		list = append(list, questionsOf(t, l.Name, l.Text)...)
	}
	require.NotEmpty(t, list)
	return list
}

// The form of the answers doesn't give the right one away. This is a rule of our course only, so it isn't part of Lint.
func TestGuessingDoesNotPay(t *testing.T) {
	t.Parallel()
	for name, questions := range map[string][]question{
		"course": courseQuestions(t),
		"quiz":   questionsOf(t, "quiz", lessonText(t, "quiz")),
	} {
		t.Run(name, func(t *testing.T) {
			require.NotEmpty(t, questions)
			require.Empty(t, winningStrategies(questions))
		})
	}
}

func TestAllAnswersHaveAReasonOrNone(t *testing.T) {
	t.Parallel()
	var mixed []string
	for _, q := range courseQuestions(t) {
		if slices.ContainsFunc(q.answers, hasReason) && slices.ContainsFunc(q.answers, hasNoReason) {
			mixed = append(mixed, q.place)
		}
	}
	require.Empty(t, mixed)
}

// Each strategy wins on a question that suits it, and its opposite on the same question with another right answer.
func TestEveryStrategyCanWin(t *testing.T) {
	t.Parallel()
	oneShort := []string{"no", "yes, because S1 is still the leader", "yes: S2 has the entry too"}
	oneLong := []string{"no", "yes", "yes: S2 has the entry too"}
	suited := map[string]question{
		"the first":                     {answers: oneShort, right: 0},
		"the second":                    {answers: oneShort, right: 1},
		"the third":                     {answers: oneShort, right: 2},
		"the shortest":                  {answers: oneShort, right: 0},
		"the longest":                   {answers: oneShort, right: 1},
		"the one of medium length":      {answers: oneShort, right: 2},
		"the only one without a reason": {answers: oneShort, right: 0},
		"the only one with a reason":    {answers: oneLong, right: 2},
		"the only very short one":       {answers: oneShort, right: 0},
		"the only long one":             {answers: oneLong, right: 2},
		"the odd one out":               {answers: oneShort, right: 0},
	}
	for name := range strategies {
		q := suited[name]
		require.Equal(t, "100%", winningStrategies([]question{q})[name], name)
		q.right = (q.right + 1) % len(q.answers)
		require.NotContains(t, winningStrategies([]question{q}), name)
		require.Equal(t, "50%", winningStrategies([]question{q})["any but "+name], name)
	}
	tie := question{answers: []string{"S1", "S2", "nobody"}}
	require.Equal(t, "50%", winningStrategies([]question{tie})["the shortest"])
}
