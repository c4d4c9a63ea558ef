package challenge_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
)

func TestFaultyChallenges(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"glassraft 1\nadd-nodes 1":                       "not a challenge",
		threeNodes + "allow heal":                        "no reach line",
		threeNodes + never:                               "allows no move",
		"glassraft 1\nchallenge A\nallow heal\n" + never: "no nodes",
		election + "budget 5":                            "script:10: budget: a challenge can have only one such line",
		threeNodes + "budget 201":                        "from 1 to 200",
		election + "say Hello":                           "only a lesson",
		election + "expect term = 1":                     "script:10: expectation does not hold",
		election + "allow crush any":                     "did you mean crash",
		election + "allow again":                         "can't be a move",
		election + "allow hold 1.1":                      "can't be a move",
		election + "allow deliver 1.1":                   "a link such as 1>2",
		election + "allow deliver":                       "a link such as 1>2",
		election + "allow crash (1, 2)":                  "without spaces",
		election + "allow 0 times crash any":             "1 or more",
		election + "propose 1 x=7":                       `script:10: propose: the state machine rejects "x=7"; write it as: set x 7`,
		election + "allow once propose any x = 7":        "write it as: set x 7",
		election + "propose leader put x 7":              `the state machine rejects "put x 7" (`,
		election + "allow once":                          "command is missing",
		election + "allow heal\n  Heal":                  "as LABEL",
		election + "reach Lead":                          "condition is missing",
		election + "impossible\n  + one":                 "at least two",
		election + "run for 9000s":                       "takes too long",
	} {
		_, err := challenge.Parse(text)
		require.ErrorContains(t, err, want, text)
	}
}

func TestSameAs(t *testing.T) {
	t.Parallel()
	const text = election + "hint Go on.\nimpossible\n  - one.\n  - two.\n"
	for change, same := range map[[2]string]bool{
		{"Go on", "Carry on"}:                          true,
		{"S1 wins", "S1 leads"}:                        true,
		{"\n", "\r\n"}:                                 true,
		{"hint", "# hint"}:                             true,
		{"leader = S1", "leader = S2"}:                 false,
		{"keep", "reach"}:                              false,
		{"budget 4", "budget 5"}:                       false,
		{"allow campaign", "allow once campaign"}:      false,
		{"- two", "+ two"}:                             false,
		{"hint Go on.", "campaign 1"}:                  false,
		{"glassraft 1", "glassraft 1\nconfig seed=99"}: false,
	} {
		a, b := parse(t, text), parse(t, strings.ReplaceAll(text, change[0], change[1]))
		require.Equal(t, same, a.Definition().SameAs(b.Definition()), change)
		require.Equal(t, same, a.Code() == b.Code(), change)
	}
}

// Whatever parses can be written and parsed again, and its moves can be played without a panic.
func FuzzParse(f *testing.F) {
	f.Add(election + "result Kim\n  campaign 1\n  deliver 1>2\n  impossible 1\n")
	f.Add(ledByS1 + never + "allow 2 times compact leader\n  as Cut\nallow stabilize (1,2)\nallow process-ready any\nimpossible\n  - a\n    why b\n    c\n  + d\n")
	f.Fuzz(func(t *testing.T, text string) {
		c, err := challenge.Parse(text)
		if err != nil {
			return
		}
		if again, err := challenge.Parse(c.Text()); err == nil {
			require.True(t, c.Definition().SameAs(again.Definition()))
		} else {
			require.Contains(t, text, "----", "only a command that is meant to fail needs its stated output: %v", err)
		}
		if c.Result != nil {
			_, _ = c.Replay(c.Result.Lines)
		}
	})
}
