package lessons_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/web"
)

// avoided lists the words that the course doesn't use, each with an example and with what to write instead.
var avoided = []struct{ pattern, example, instead string }{
	{`\b(un)?answer(s|ed|ing)?\b`, "S2 answers the leader", "a response to an RPC, an acknowledgement of an entry, a reply to a client"},
	{`\b(leads?|leading|led) (in )?term\b|\bleader of term\b`, "S1 leads term 2", "is the leader for term 2"},
	{`\b(ran|runs?|running) out of time\b|\b(time|timeout) (ran|runs?) out\b`, "S1 ran out of time", "timed out"},
	{`\bpatience\b`, "S2's patience ends", "election timeout"},
	{`\b(is|are) to (be|become|join|leave)\b`, "S4 is to leave", "we want to remove S4"},
	{`\bRaft's (paper|dissertation)\b`, "in Raft's paper", "the Raft paper, Ongaro's dissertation"},
	{`\bnotes? (the term|for)\b`, "it notes the term", "records"},
	{`\bnever two majorities\b|\ba second majority\b`, "there are never two majorities", "any two majorities share a node"},
	{`\bignores? every (candidate|request)\b`, "S2 ignores every candidate", "ignores candidates; a hand-over is an exception"},
	{`\blonely\b`, "a lonely node", "isolated"},
	{`\bcheated\b`, "the client was cheated", "misled"},
	{`\bwith which\b`, "the entry with which it begins", "the entry that it begins with"},
	{`\b\w{3,}[iy]z(e[sd]?|ing|ations?)\b`, "S1 recognizes it", "British spelling: recognises"},
	{`\b(behavior|color|neighbor|favor|honor|center|defense|acknowledgment|canceled|labeled|gray)`, "its behavior", "British spelling"},
}

// avoidedPatterns has the compiled pattern for each row of avoided.
var avoidedPatterns = func() (list []*regexp.Regexp) {
	for _, a := range avoided {
		list = append(list, regexp.MustCompile(`(?i)`+a.pattern))
	}
	return list
}()

// allowed matches what looks like an avoided word but isn't one: values, quotations from the library, and the
// answers of the quiz.
var allowed = regexp.MustCompile(`\{[^{}]*\}|"[^"]*"|If an answer surprises you`)

// wordsToAvoid lists the avoided words in the texts of a lesson.
func wordsToAvoid(t *testing.T, text string) []string {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	var list []string
	for _, c := range file.Commands {
		said := allowed.ReplaceAllString(strings.Join(strings.Fields(textOf(c.Action)), " "), "…")
		for i, a := range avoided {
			for _, words := range avoidedPatterns[i].FindAllString(said, -1) {
				list = append(list, fmt.Sprintf("line %d: %q (write: %s)", c.Line, words, a.instead))
			}
		}
	}
	return list
}

// textOf returns our own words in a command. Sources keep the spelling of their authors.
func textOf(a script.Action) string {
	if ask, is := a.(script.Ask); is {
		text := ask.Question
		for _, c := range ask.Choices {
			text += " / " + c.Text + " / " + c.Why
		}
		return text
	}
	switch verb, text, _ := strings.Cut(a.String(), " "); verb {
	case "say", "title", "goal", "section", "hint":
		return text
	case "reach", "keep":
		return a.(script.Reach).Text
	}
	return ""
}

func TestTheCourseUsesTheUsualWords(t *testing.T) {
	t.Parallel()
	texts := map[string]string{"minute": web.Intro, "template": web.Template}
	for _, l := range web.Lessons() {
		texts[l.Name] = l.Text
	}
	var found []string
	for name, text := range texts {
		for _, words := range wordsToAvoid(t, text) {
			found = append(found, name+", "+words)
		}
	}
	require.Empty(t, found)
}

// Each avoided word is found in each kind of text.
func TestAvoidedWordsAreFound(t *testing.T) {
	t.Parallel()
	for _, a := range avoided {
		for _, form := range []string{"say %s", "title %s", "goal %s", "section %s", "ask %s\n  + a\n  - b", "ask Who?\n  + a\n  - %s",
			"ask Who?\n  + a\n  - b\n    why %s", "hint %s", "reach %s | safe", "keep %s | safe"} {
			require.Len(t, wordsToAvoid(t, "glassraft 1\n"+fmt.Sprintf(form, a.example)+"\n"), 1, form, a.example)
		}
	}
}
