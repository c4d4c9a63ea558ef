package card_test

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/scene"
)

// cardText returns the card's title, and a line for each check. An arrow marks the framed one.
func cardText(m *app.Model) string {
	var lines []string
	for _, e := range scene.Draw(m).All() {
		switch id := scenetest.Attr(e, "data-testid"); id {
		case "decision-title":
			lines = append(lines, e.Text)
		case "decision-decider", "decision-check":
			mark := map[string]string{"decision-decider": "->", "decision-check": "  "}[id]
			verdict := strings.Fields(scenetest.Attr(e, "class"))[1]
			words := strings.Fields(scenetest.Words(m, e.Key+"."))
			lines = append(lines, mark+" "+verdict+": "+strings.Join(words, " "))
		}
	}
	return strings.Join(lines, "\n")
}

// Each case is a script without its first line. Its output is the card of its last event, as free play shows it.
func TestTheCardsOfRareDecisions(t *testing.T) {
	t.Parallel()
	datadriven.RunTest(t, filepath.Join("testdata", "reasons"), func(t *testing.T, d *datadriven.TestData) string {
		return cardText(lastCard(t, d.Input))
	})
}

func lastCard(t *testing.T, script string) *app.Model {
	m := pagetest.Scripted(t, script+"\n")
	pagetest.Press(t, m, action.PreviousEvent)
	pagetest.Press(t, m, action.NextEvent)
	return m
}

func TestEachIgnoredRuleIsFramed(t *testing.T) {
	t.Parallel()
	framesRule := regexp.MustCompile(`(?m)^->.*rule is off`)
	for _, rule := range core.AllRules() {
		text, err := os.ReadFile(pagetest.Path(t, "core/testdata/rules/"+rule.String()+".txt"))
		require.NoError(t, err)
		script, _, _ := strings.Cut(strings.TrimPrefix(string(text), "glassraft 1\n"), "\nagain\n")
		m := pagetest.Scripted(t, script+"\n")
		for !framesRule.MatchString(cardText(m)) {
			require.Positive(t, m.Session.Frame.Event, "no card frames the rule %v", rule)
			pagetest.Press(t, m, action.PreviousEvent)
		}
	}
}

// The leader only guesses how far the follower's log goes, so a bare index would contradict the picture.
func TestACompactCardShowsNoValueWithoutItsLabel(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\ncrash 3\n"+
		"propose 1 set x 1\npropose 1 set x 2\nstabilize\nsnapshot 1\ncompact 1 3\nrestart 3\nrun for 300ms\n")
	for !strings.Contains(cardText(m), "Is S3 behind?") {
		require.Positive(t, m.Session.Frame.Event, "no stop has the card")
		pagetest.Press(t, m, action.Back)
	}
	require.Equal(t, "S1 sends S3 its snapshot\n"+
		"   yes: Is S3 behind?\n"+
		"-> no: Next entry kept? S1’s log starts at 4 to send index 2 < S1 index 4", strings.ReplaceAll(cardText(m), " |", ""))
}
