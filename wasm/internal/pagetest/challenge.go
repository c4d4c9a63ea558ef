package pagetest

import (
	"encoding/json"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/navigation"
	"glassraft/web"
)

// TwoLeaders returns the script of a small challenge.
func TwoLeaders(t *testing.T) string {
	text, err := os.ReadFile(Path(t, "wasm/mode/challenge/testdata/two-leaders.txt"))
	require.NoError(t, err)
	return string(text)
}

// Visiting returns a page that has received app.Start with the given visit. Its only challenge is TwoLeaders.
func Visiting(t *testing.T, visit navigation.Visit) *app.Model {
	m := Page(t, 3)
	m.Course.Challenges = []web.Challenge{{Name: "two", Number: 1, Title: "Two leaders", Text: TwoLeaders(t)}}
	window := browser.Window{Address: "https://example.org/", TabID: "tab" + visit.Run, Clock: func() int64 { return 1 }}
	require.NoError(t, m.Update(app.Start{Window: window, Visit: visit}))
	return m
}

// InChallenge opens the TwoLeaders challenge on a new page, and makes the given moves.
func InChallenge(t *testing.T, moves ...string) *app.Model {
	m := Visiting(t, navigation.Visit{Fragment: "challenge.two"})
	MakeMoves(t, m, moves...)
	return m
}

// MakeMoves makes moves in the open challenge.
func MakeMoves(t *testing.T, m *app.Model, moves ...string) {
	for _, move := range moves {
		Click(t, m, action.MakeMove, move)
	}
}

// ChallengesArrive answers the page's request for the list of challenges.
func ChallengesArrive(t *testing.T, m *app.Model) error {
	return m.Update(app.FileFetched{Path: web.ChallengesIndex, Content: AsJSON(t, web.Challenges())})
}

// AsJSON encodes a value as JSON, to stand in for a file that the page fetches.
func AsJSON(t *testing.T, value any) []byte {
	content, err := json.Marshal(value)
	require.NoError(t, err)
	return content
}
