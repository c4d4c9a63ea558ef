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
	"glassraft/tools/internal/lessons"
	"glassraft/wasm/app"
	"glassraft/web"
)

// TestLessonsAgreeWithTheirRuns checks the page's lessons against their own runs.
func TestLessonsAgreeWithTheirRuns(t *testing.T) {
	t.Parallel()
	require.NotEmpty(t, web.Lessons())
	for _, l := range web.Lessons() {
		t.Run(l.Name, func(t *testing.T) {
			t.Parallel()
			require.Empty(t, lessons.Lint(l.Text))
		})
	}
}

// The run has every value that a text shows in braces, and no text is too long for its place on the page.
func TestTextsFit(t *testing.T) {
	if testing.Short() {
		t.Skip("plays every lesson again")
	}
	t.Parallel()
	const textMax, questionMax, answerMax, whyMax, goalMax, hintMax = 290, 130, 50, 120, 45, 160
	for _, l := range web.Lessons() {
		require.NotEmpty(t, l.Goal, "%s: no goal", l.Name)
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		runner, err := script.NewRunner(file)
		require.NoError(t, err)
		for o, more := runner.Step(); more; o, more = runner.Step() {
			at := fmt.Sprintf("%s, line %d: %s", l.Name, o.Command.Line, o.Said)
			letters := utf8.RuneCountInString(o.Said)
			require.NotContains(t, o.Said, "{", at)
			switch a := o.Command.Action.(type) {
			case script.Say:
				require.LessOrEqual(t, letters, textMax, at)
			case script.Ask:
				require.LessOrEqual(t, letters, questionMax, at)
				for _, c := range a.Choices {
					require.LessOrEqual(t, utf8.RuneCountInString(c.Text), answerMax, at)
				}
				require.NotContains(t, o.Whys, "{", at)
				for why := range strings.SplitSeq(o.Whys, "\n") {
					require.LessOrEqual(t, utf8.RuneCountInString(why), whyMax, "%s: %s", at, why)
				}
			case script.Reach:
				require.LessOrEqual(t, utf8.RuneCountInString(a.Text), goalMax, at)
			case script.Hint:
				require.LessOrEqual(t, utf8.RuneCountInString(a.Text), hintMax, at)
			}
		}
	}
}

// Lessons refer to other lessons by title and to controls by label, in quotation marks. Any other quotation is a single word,
// begins with a small letter or “I”, ends with a full stop, or is listed here.
func TestLessonsNameOneAnother(t *testing.T) {
	t.Parallel()
	titles := map[string]bool{"There is one leader": true, "Usage with Asynchronous Storage Writes": true, "Not found": true, "Start the task over": true}
	for _, l := range web.Lessons() {
		titles[l.Title], titles[l.Chapter] = true, true
	}
	m, err := app.New(app.DefaultCluster())
	require.NoError(t, err)
	for _, a := range m.Dispatcher.All() {
		titles[a.Label] = true
	}
	for _, l := range web.Lessons() {
		for _, title := range regexp.MustCompile(`“([A-Z][^”]* [^”]*[^”.…])”`).FindAllStringSubmatch(strings.Join(strings.Fields(l.Text), " "), -1) {
			require.True(t, titles[title[1]] || title[1][:1] == "I" && strings.ContainsAny(title[1][1:2], " '"), "%s: no lesson has the title %s", l.Name, title[0])
			require.NotEqual(t, l.Title, title[1], "%s sends its reader to itself", l.Name)
		}
		require.NotRegexp(t, `(?i)\b(?:lesson|chapter) \d`, l.Text, "%s: numbers of lessons change", l.Name)
	}
}

// Every question has exactly one defensible answer.
func TestSlowNoOtherAnswerIsRight(t *testing.T) {
	if testing.Short() {
		t.Skip("plays each lesson once for every wrong answer")
	}
	t.Parallel()
	questions := 0
	for _, l := range web.Lessons() {
		file, err := script.Parse(l.Text)
		require.NoError(t, err)
		for _, c := range file.Commands {
			ask, is := c.Action.(script.Ask)
			if !is || !ask.Choices[0].So.Stated() {
				continue // a figure answers it
			}
			questions++
			for i, choice := range ask.Choices {
				if choice.Right {
					continue
				}
				other := ask
				other.Choices = slices.Clone(ask.Choices)
				for j := range other.Choices {
					if ask.Choices[j].Right {
						other.Choices[j].So = script.Condition{} // It holds, so it would be reported first.
					}
					other.Choices[j].Right = j == i
				}
				require.Equal(t, 1, strings.Count(l.Text, answers(l.Text, c.Line)), l.Name)
				changed := strings.Replace(l.Text, answers(l.Text, c.Line), other.String()+"\n", 1)
				require.Contains(t, strings.Join(lessons.Lint(changed), "\n"), fmt.Sprintf("the right answer %q", choice.Text), "%s, line %d", l.Name, c.Line)
			}
		}
	}
	require.Greater(t, questions, 130)
}

// answers returns the question in the given line of a lesson, with its answers.
func answers(text string, line int) string {
	lines := strings.SplitAfter(text, "\n")[line-1:]
	end := 1
	for strings.HasPrefix(lines[end], " ") || strings.HasSuffix(lines[end-1], "\\\n") {
		end++
	}
	return strings.Join(lines[:end], "")
}

func TestTheTemplateHasNoFault(t *testing.T) {
	t.Parallel()
	require.Empty(t, lessons.Lint(web.Template))
}

// good is a lesson without faults. Each bad lesson differs from it in one place.
const good = `glassraft 1
title Small
level basic
see Raft paper §5.2
section All of it
add-nodes 3 voters=(1,2,3)
say S1 and S2 are at term 0.
expect S1.term = 0 and S2.term = 0
ask S1 asks for votes. Who leads term 1?
  - S2 | leader = S2
  + S1, with two votes of three | leader = S1 and S1.term = 1
campaign 1
stabilize
say S1 leads, and S2 and S3 follow S1.
expect S2.leader = S1 and S3.leader = S1
say S2 does not lead.
expect S2.role = follower
say The log is 1 so far: index 1 holds term 1.
expect every.log = [1]
propose 1 set x 5
say A client asks S1 to set x to 5.
expect leader = S1
stabilize
figure 16-top
say x is 5, as in Figure 7. With 150-150 it takes 637 ms.
expect every.value(x) = 5
run for 20ms
say After 20 ms S3 is well.
expect S3.role = follower
`

// Each part of the check can fail.
func TestBadLessonsAreRefused(t *testing.T) {
	t.Parallel()
	require.Empty(t, lessons.Lint(good))
	for name, row := range map[string]struct{ from, to, fault string }{
		"it goes another way":          {"well.\nexpect S3.role = follower", "well.\nexpect S3.role = leader", "S3.role is follower, not leader"},
		"another output is stated":     {"run for 20ms\n", "run for 20ms\n----\nnothing\n", "the output differs"},
		"it cannot be read":            {"stabilize\nsay S1 leads", "stabilise\nsay S1 leads", "unknown verb"},
		"a long line":                  {"section All of it", "section " + strings.Repeat("all ", 21), "line 5: longer than 90 characters"},
		"a check that cannot fail":     {"expect every.value(x) = 5", "expect every.value(x) = 5 and every.up", "every.up is false only if no node is up"},
		"no title":                     {"title Small\n", "", "no title"},
		"no level":                     {"level basic\n", "", "no level"},
		"nothing to read on":           {"see Raft paper §5.2\n", "", "no see"},
		"a step without a section":     {"section All of it\n", "", "no section"},
		"too many steps":               {"run for 20ms\n", strings.Repeat("say Well.\n", 23) + "run for 20ms\n", "31 steps"},
		"a node nobody looks at":       {"say S1 and S2 are", "say S1, S2 and S3 are", `"S3" is not checked`},
		"a node looked at too early":   {"say After 20 ms S3", "say Well.\nsay After 20 ms S2", `"S2" is not checked`},
		"what will be so":              {"say S1 and S2 are at term 0.\nexpect S1.term = 0 and S2.term = 0\n", "say S1 and S2 are at term 9.\nexpect S1.up and S2.up\ncampaign 1\nexpect S1.term = 9\n", `"9" is not checked`},
		"a term nobody looks at":       {"are at term 0", "are at term 7", `"7" is not checked`},
		"an index nobody looks at":     {"index 1 holds term 1", "index 2 is empty, index 1 holds term 1", `"2" is not checked`},
		"a value nobody looks at":      {"say x is 5, as", "say x is 6, as", `"6" is not checked`},
		"a time nobody looks at":       {"After 20 ms", "After 30 ms", `"30" is not checked`},
		"a question about a node":      {"ask S1 asks", "ask S1, not S3, asks", `"S3" is not checked`},
		"a right answer not checked":   {"+ S1, with two", "+ S1, not S3, with two", `"S3" is not checked`},
		"no right answer":              {"+ S1, with", "- S1, with", "2 answers, 0 of them right"},
		"two right answers":            {"- S2 | leader = S2\n", "+ S1 too | leader = S1\n", "2 answers, 2 of them right"},
		"five answers":                 {"- S2 |", "- a | leader = S3\n  - b | leader = S3\n  - c | leader = S3\n  - d |", "5 answers"},
		"a question of nothing":        {"campaign 1\nstabilize\nsay S1 leads", "say S1 leads", "nothing happens after the question"},
		"a range nobody measured":      {"With 150-150 it", "With 150-150, not 100-250, it", `"100" is not checked`},
		"a time nobody measured":       {"takes 637 ms", "takes 638 ms", `"638" is not checked`},
		"a time of another range":      {"With 150-150 it", "With 150-150 and 150-151. With 150-151 it", `"637" is not checked`},
		"a measurement not shown":      {"figure 16-top\n", "", `"637" is not checked`},
		"a measurement shown too late": {"figure 16-top\nsay x is 5, as in Figure 7. With 150-150 it takes 637 ms.\n", "say x is 5, as in Figure 7. With 150-150 it takes 637 ms.\nfigure 16-top\n", `"637" is not checked`},
		"the marks exchanged":          {"- S2 | leader = S2\n  + S1, with", "+ S2 | leader = S2\n  - S1, with", `the question in line 9, "S1 asks for votes. Who leads term 1?": the right answer "S2"`},
		"a wrong answer that is right": {"- S2 | leader = S2", "- S2 | S2.leader = S1", "is right"},
		"no prediction":                {"+ S1, with two votes of three | leader = S1 and S1.term = 1", "+ S1 is up, with two votes of three | S1.up and S1.term < 5", "holds already when the question is asked"},
		"an answer that says nothing":  {"- S2 | leader = S2", "- S2", "has no condition"},
		"a reason about a stranger":    {"- S2 | leader = S2\n", "- S2 | leader = S2\n    why S4 is faster.\n", "names S4, which the run doesn't have"},
		"what need not be":             {"expect every.value(x) = 5", "expect every.value(x) = 5 or time = 0ms", `"5" is not checked`},
		"a term beyond all numbers":    {"are at term 0", "are at term 99999999999999999999", `"99999999999999999999" is not checked`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, 1, strings.Count(good, row.from), "the row is about one place")
			require.Contains(t, strings.Join(lessons.Lint(strings.Replace(good, row.from, row.to, 1)), "\n"), row.fault)
		})
	}
}

// A comparison that must hold counts as a check, wherever it is in the condition.
func TestChecksWithinLongerConditions(t *testing.T) {
	t.Parallel()
	for _, check := range []string{
		"safe and not not every.value(x) = 5 and up = 3",
		"every.value(x) = 5 and (safe or up = 3)",
		"not (up = 2 or cut = 1) and every.value(x) = 5",
	} {
		require.Empty(t, lessons.Lint(strings.Replace(good, "expect every.value(x) = 5", "expect "+check, 1)), check)
	}
}
