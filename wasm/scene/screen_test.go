package scene_test

import (
	"encoding/json"
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/mode/lesson/editor"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
)

// screened is a page as in the browser, together with its Screen.
type screened struct {
	*scene.Screen

	tree *tree
	tear int // the next patch fails after this many operations; 0 if it does not fail
}

func newScreened(t *testing.T) *screened {
	s := &screened{tree: newTree(scenetest.ListsOfPatch(t))}
	s.Screen = scene.NewScreen(func(patch []byte) error {
		if s.tear == 0 {
			return s.tree.apply(patch)
		}
		var operations []json.RawMessage
		require.NoError(t, json.Unmarshal(patch, &operations))
		torn, err := json.Marshal(operations[:min(s.tear, len(operations))])
		require.NoError(t, err)
		s.tear = 0
		require.NoError(t, s.tree.apply(torn))
		return errTorn
	})
	return s
}

// requireShows requires that the page shows all of the model.
func (s *screened) requireShows(t *testing.T, m *app.Model) {
	t.Helper()
	require.Equal(t, shownOf(scene.Draw(m)), s.tree.shown())
}

// undrawable returns a dialog that cannot be drawn.
func undrawable() *dialog.Dialog {
	broken := action.Field{Name: "x", Kind: action.SelectField, Options: func() []action.Option { panic("a fault") }}
	return &dialog.Dialog{Action: action.Action{ID: "x", Fields: []action.Field{broken}}, Values: action.Values{}}
}

// A part that cannot be drawn stays as it was, until it can be drawn again. All other
// parts keep changing.
func TestFaultCostsOnePartOfThePicture(t *testing.T) {
	t.Parallel()
	m, s := pagetest.Page(t, 3), newScreened(t)
	require.Empty(t, s.Show(m))
	s.requireShows(t, m)

	m.Dialogs.Current = undrawable()
	require.NoError(t, m.Forward(1))
	require.Panics(t, func() { scene.Draw(m) })
	faults := s.Show(m)
	require.Len(t, faults, 1)
	require.Equal(t, scene.PartDialog, faults[0].Part)
	require.ErrorContains(t, faults[0], "a fault")
	require.Contains(t, s.text(t, "headline.event"), "Event 2", "the other parts must be drawn")
	require.NoError(t, m.Forward(1))
	require.Empty(t, s.Show(m), "the same fault must be reported only once")
	require.Contains(t, s.text(t, "headline.event"), "Event 3")

	require.NoError(t, m.Update(app.DrawFailed{Dialog: true}))
	require.Empty(t, s.Show(m))
	s.requireShows(t, m)
	require.Contains(t, s.text(t, "banner.text"), "your run and your script are safe")

	m.Dialogs.Current = undrawable()
	m.Session.Revision++
	require.Len(t, s.Show(m), 1, "a fault that comes back must be reported again")
}

// text returns the text of the element with the key.
func (s *screened) text(t *testing.T, key string) string {
	t.Helper()
	require.Contains(t, s.tree.held, key)
	return s.tree.held[key].text
}

// If nothing can be drawn, the last picture stays.
func TestFaultInTheWholePictureLeavesTheLast(t *testing.T) {
	t.Parallel()
	m, s := pagetest.Page(t, 3), newScreened(t)
	require.Empty(t, s.Show(m))
	was, frame := s.tree.shown(), m.Session.Frame
	m.Session.Frame = nil
	m.Session.Revision++
	require.NotEmpty(t, s.Show(m))
	require.Equal(t, was, s.tree.shown())
	m.Session.Frame = frame
	require.NoError(t, m.Forward(3))
	require.Empty(t, s.Show(m))
	s.requireShows(t, m)
}

// A patch that fails halfway leaves the page between the old picture and the new one. The
// page is filled again at once.
func TestPageIsFilledAgainAfterATornPatch(t *testing.T) {
	t.Parallel()
	m, s := pagetest.Page(t, 3), newScreened(t)
	require.Empty(t, s.Show(m))
	for tear := 1; tear < 20; tear++ {
		require.NoError(t, m.Forward(5))
		s.tear = tear
		faults := s.Show(m)
		require.Len(t, faults, 1)
		require.ErrorIs(t, faults[0], errTorn)
		s.requireShows(t, m)
		require.Empty(t, s.Show(m))
	}
}

var errTorn = errors.New("torn")

// Siblings with the same key are all shown.
func TestSiblingsWithTheSameKey(t *testing.T) {
	t.Parallel()
	m, s := pagetest.Page(t, 3), newScreened(t)
	m.Panels.Tab = panels.TabScript
	for _, words := range [][]string{{"a", "b"}, {"a", "b", "a", "a"}, {"a", "a", "b"}, {"b"}, {"a", "a"}, nil} {
		m.Editor.Buffer = editor.Buffer{Open: true, Text: "expect ", Completions: words}
		m.Session.Revision++
		require.Empty(t, s.Show(m))
		s.requireShows(t, m)
		var shown []string
		if row := s.tree.held["script.words"]; row != nil {
			for _, word := range row.children {
				shown = append(shown, word.text)
			}
		}
		require.Equal(t, words, shown)
	}
}
