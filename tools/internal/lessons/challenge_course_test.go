package lessons_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/wasm/mode/lesson/lint"
	"glassraft/web"
)

// courseChallenge is a challenge of the course together with its parsed script.
type courseChallenge struct {
	web.Challenge
	parsed *challenge.Challenge
}

func parseChallenge(t *testing.T, text string) *challenge.Challenge {
	t.Helper()
	c, err := challenge.Parse(text)
	require.NoError(t, err)
	return c
}

// challengesWithMoves returns the course's challenges, except those in which the player is a node.
func challengesWithMoves(t *testing.T) []courseChallenge {
	t.Helper()
	var list []courseChallenge
	for _, c := range web.Challenges() {
		if parsed := parseChallenge(t, c.Text); parsed.Quiz == nil {
			list = append(list, courseChallenge{c, parsed})
		}
	}
	require.GreaterOrEqual(t, len(list), 30)
	return list
}

// The lint plays the solution and the shortcuts. Its searches are left to the command's TestTheCoursePassesPlayLesson.
func TestEveryChallengeDoesWhatItSays(t *testing.T) {
	t.Parallel()
	require.NoError(t, web.CheckChallenges())
	for _, c := range web.Challenges() {
		t.Run(c.Name, func(t *testing.T) {
			t.Parallel()
			parsed := parseChallenge(t, c.Text)
			idle, err := parsed.Replay(nil)
			require.NoError(t, err)
			require.Equal(t, challenge.Open, idle.Verdict(), "doing nothing")
			require.NotEmpty(t, parsed.Shortcuts)
			file, err := script.Parse(c.Text)
			require.NoError(t, err)
			require.Empty(t, lint.Challenge(t.Context(), file, 0))
		})
	}
}

// The goals on the way must not insist on the order or the terms of the stated solution.
func TestChallengesAcceptOtherSolutions(t *testing.T) {
	t.Parallel()
	others := map[string]string{
		"two-timer":          "campaign 1; deliver 1>2; deliver 2>1; campaign 3; deliver 3>2; deliver 2>3",
		"three-stories":      "campaign 2; campaign 2; deliver 2>3:2; deliver 3>2; campaign 3; deliver 3>1; deliver 1>3",
		"no-questions-asked": "partition 1; propose 1 set x 5; campaign 2; campaign 2; stabilize; heal; campaign 3; stabilize",
		"minority-rule":      "partition 4,5; campaign 4; stabilize; propose 1 set x 5; stabilize",
		"anyone-will-do":     "partition 3; propose 1 set x 5; stabilize; partition 2; campaign 3; stabilize",
		"empty-throne":       "propose-conf-change 1 r1; propose-conf-change 1 r2; deliver 1>2; deliver 2>1; drop 1>2; drop 1>2",
		"stuck-halfway":      "propose-conf-change 1 v4 r2; transfer-leadership from=1 to=3; crash 3; run for 500ms; restart 3",
		"double-take": "propose-conf-change 1 r2; propose-conf-change 1 r3; deliver 1>2; deliver 1>2; deliver 2>1:2; " +
			"campaign 2; deliver 2>3; deliver 3>2; propose 1 set x 5",
	}
	for _, c := range web.Challenges() {
		if moves, listed := others[c.Name]; listed {
			a, err := parseChallenge(t, c.Text).Replay(strings.Split(moves, "; "))
			require.NoError(t, err, c.Name)
			require.Equal(t, challenge.Solved, a.Verdict(), c.Name)
			delete(others, c.Name)
		}
	}
	require.Empty(t, others)
}

// A leader that lacks only another leader's empty entry violates Leader Completeness, too.
func TestAGoalAboutALostWriteNamesTheWrite(t *testing.T) {
	t.Parallel()
	for _, c := range challengesWithMoves(t) {
		for _, g := range c.parsed.Goals {
			if strings.Contains(g.Condition.String(), "Leader Completeness") {
				require.True(t, g.Condition.Mentions("copies"), "%s: %s", c.Name, g.Text)
			}
		}
	}
}

func TestEveryChallengeHasAllItsParts(t *testing.T) {
	t.Parallel()
	titles := map[string]bool{}
	for _, c := range challengesWithMoves(t) {
		p := c.parsed
		require.False(t, titles[p.Title], "%s: the title is taken", c.Name)
		titles[p.Title] = true
		require.NotEqual(t, p.Task, p.Title, c.Name)
		require.LessOrEqual(t, utf8.RuneCountInString(p.Task), 160, c.Name)
		require.NotEmpty(t, c.Level, c.Name)
		require.NotEmpty(t, p.Sources, c.Name)
		require.NotEmpty(t, p.Teaches, c.Name)
		require.Contains(t, []int{2, 3}, len(p.Hints), "%s: hints", c.Name)
		require.Len(t, p.Reasons, 3, c.Name)
		require.NotEmpty(t, p.Reasons[0].Why, "%s: it needs reasons of its own", c.Name)
		require.Greater(t, p.Budget, len(p.Solution), "%s: the budget must forgive a detour", c.Name)
		for line := range strings.Lines(c.Text) {
			require.LessOrEqual(t, utf8.RuneCountInString(strings.TrimSuffix(line, "\n")), 90, "%s: %s", c.Name, line)
		}
	}
}

func TestChallengesUseTheCoursesWordsAndSources(t *testing.T) {
	t.Parallel()
	places := regexp.MustCompile(`§[\d.]*\d|Figure \d+`)
	for _, c := range challengesWithMoves(t) {
		p := c.parsed
		texts := []string{p.Title, p.Task, p.Teaches}
		for _, g := range p.Goals {
			texts = append(texts, g.Text)
		}
		for _, r := range p.Reasons {
			texts = append(texts, r.Text, r.Why)
		}
		require.Empty(t, wordsToAvoid(t, "glassraft 1\nsay "+strings.Join(append(texts, p.Hints...), " / ")+"\n"), c.Name)
		for _, source := range p.Sources {
			work := "Raft paper "
			if strings.Contains(source, "dissertation") {
				work = "dissertation "
			}
			for _, at := range places.FindAllString(source, -1) {
				require.NotEmpty(t, cited[work+at], "%s cites %s%s", c.Name, work, at)
			}
		}
	}
}

func TestEachLessonOfThePathEndsInAChallenge(t *testing.T) {
	t.Parallel()
	course, err := os.ReadFile("../../../web/course.txt")
	require.NoError(t, err)
	path := regexp.MustCompile(`(?m)^short +(\S+)`).FindAllStringSubmatch(string(course), -1)
	require.NotEmpty(t, path)
	list := challengesWithMoves(t)
	for _, lesson := range path {
		i := slices.IndexFunc(list, func(c courseChallenge) bool { return c.After == lesson[1] })
		require.GreaterOrEqual(t, i, 0, "no challenge has after=%s", lesson[1])
		require.LessOrEqual(t, len(list[i].parsed.Solution), 7, "%s must take only a few minutes", list[i].Name)
	}
}

func TestEachRuleHasAChallengeThatBreaksRaftWithoutIt(t *testing.T) {
	t.Parallel()
	list := challengesWithMoves(t)
	for _, rule := range core.AllRules() {
		require.True(t, slices.ContainsFunc(list, func(c courseChallenge) bool {
			return c.parsed.Config().Options.Without.Has(rule) && !c.parsed.IsImpossible()
		}), "%v", rule)
	}
}

// Neither the form of a challenge nor that of its reasons may tell a player what to claim.
func TestNobodyCanGuessWhatIsImpossible(t *testing.T) {
	t.Parallel()
	type form struct{ hints, budget int }
	var impossible []courseChallenge
	possible := map[form]bool{}
	for _, c := range challengesWithMoves(t) {
		if c.parsed.IsImpossible() {
			impossible = append(impossible, c)
		} else {
			possible[form{len(c.parsed.Hints), c.parsed.Budget}] = true
		}
	}
	require.GreaterOrEqual(t, len(impossible), 6)
	scores := map[string]int{}
	for _, c := range impossible {
		require.True(t, possible[form{len(c.parsed.Hints), c.parsed.Budget}], "%s: no possible challenge has its budget and as many hints", c.Name)
		scores[[]string{2: "two hints", 3: "three hints"}[len(c.parsed.Hints)]]++
		var lengths []int
		for _, r := range c.parsed.Reasons {
			lengths = append(lengths, len(r.Text))
		}
		for i, r := range c.parsed.Reasons {
			if !r.Right {
				continue
			}
			scores[[]string{"the first", "the second", "the third"}[i]]++
			if lengths[i] == slices.Max(lengths) {
				scores["the longest"]++
			}
			if lengths[i] == slices.Min(lengths) {
				scores["the shortest"]++
			}
		}
	}
	for _, strategy := range []string{"the first", "the second", "the third", "the longest", "the shortest"} {
		require.Less(t, 2*scores[strategy], len(impossible), "%s reason is right too often", strategy)
	}
	require.GreaterOrEqual(t, 3*min(scores["two hints"], scores["three hints"]), len(impossible), "the number of hints gives them away")
}
