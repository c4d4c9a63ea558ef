package web

import (
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func TestTheListHasEveryChallenge(t *testing.T) {
	t.Parallel()
	require.NoError(t, CheckChallenges())
	require.Equal(t, Challenges()[0].Name, Lessons()[0].Challenge, "the first lesson ends in the first challenge")
}

var (
	electText = "glassraft 1\ntitle Elect\nchallenge Make S1\n  lead.\nlevel basic\nallow campaign any\nsolution\n  campaign 1\n  deliver 1>2\n\nshortcut\n  campaign 2\n"
	eraseText = "glassraft 1\nconfig without=one-vote\nallow crash any\nsolution\n  impossible 2\n"
	testFiles = fstest.MapFS{"challenges/elect.txt": {Data: []byte(electText)}, "challenges/erase.txt": {Data: []byte(eraseText)}, "lessons/one.txt": {}}
)

func TestChallengeList(t *testing.T) {
	t.Parallel()
	list, err := parseChallenges("# A comment.\nchapter First steps\nchallenge elect after=one\n\nchallenge erase\n", testFiles, testFiles)
	require.NoError(t, err)
	require.Equal(t, []Challenge{
		{Name: "elect", Number: 1, Chapter: "First steps", Title: "Elect", Task: "Make S1 lead.", Level: "basic", After: "one", Kind: KindVotes, Best: 2, Text: electText},
		{Name: "erase", Number: 2, Chapter: "First steps", Kind: KindRule, Text: eraseText},
	}, list)

	for text, want := range map[string]string{
		"challenge elect":                  "challenges/erase.txt is missing: add a line “challenge erase” to its chapter",
		"challenge six":                    "there is no challenges/six.txt",
		"challenge elect after=two":        `elect: there is no lesson "two"`,
		"challenge elect\nchallenge elect": "elect is listed twice",
		"challenge elect one":              `want chapter TITLE or challenge NAME [after=LESSON], not "challenge elect one"`,
	} {
		_, err := parseChallenges(text, testFiles, testFiles)
		require.EqualError(t, err, "web/challenges.txt: "+want, text)
	}
}

func FuzzChallengeList(f *testing.F) {
	f.Add("chapter A\nchallenge elect after=one\nchallenge erase\n")
	f.Fuzz(func(t *testing.T, text string) {
		if list, err := parseChallenges(text, testFiles, testFiles); err == nil {
			require.Len(t, list, 2)
		}
	})
}
