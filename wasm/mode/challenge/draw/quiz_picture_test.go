package draw_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	game "glassraft/wasm/mode/challenge"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

// slotsWith returns the indexes of the slots in the quiz's picture that hold an element of a class.
func slotsWith(s vdom.Scene, class string) (indexes []int) {
	slots := scenetest.WithAttr(s, "class", "slot")
	for _, e := range scenetest.Drawn(s, "quiz.picture") {
		if !slices.Contains(strings.Fields(scenetest.Attr(e, "class")), class) {
			continue
		}
		at := slices.IndexFunc(slots, func(slot vdom.Element) bool { return slot.Key == e.Parent })
		if at < 0 { // It is in the row's label, which stands for index 0.
			indexes = append(indexes, 0)
			continue
		}
		first := slices.IndexFunc(slots, func(slot vdom.Element) bool { return slot.Parent == slots[at].Parent })
		indexes = append(indexes, at-first+1)
	}
	return indexes
}

// A vote request shows the candidate's last entry. After the answer, a line joins it to the player's last entry.
func TestAQuizDrawsTheEndsOfBothLogs(t *testing.T) {
	t.Parallel()
	const rounds = 8 // one whole deck, which has logs of different lengths
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load("glassraft 1\nchallenge Be a node.\nbe-a-node votes rounds=8 right=8\n"))
	joins := 0
	for range rounds {
		c := m.Challenges.Attempt().Case
		theirs, own := int(c.Message.GetIndex()), len(c.Before.Log)
		require.Equal(t, []int{theirs}, slotsWith(scene.Draw(m), "ghost"))
		for i, q := range c.Questions {
			pagetest.Click(t, m, action.QuizChoose, strconv.Itoa(i*game.ChoicesPerQuestion+q.Right))
		}
		pagetest.Press(t, m, action.QuizAsk)
		var between []int
		isStale := c.Message.GetTerm() < uint64(c.Before.Term)
		for i := min(theirs, own); i <= max(theirs, own) && theirs != own && !isStale; i++ {
			between = append(between, i)
		}
		require.Equal(t, between, slotsWith(scene.Draw(m), "join"), c.Situation)
		joins += len(between)
		pagetest.Press(t, m, action.QuizNext)
	}
	require.Positive(t, joins)
}
