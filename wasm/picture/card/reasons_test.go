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
