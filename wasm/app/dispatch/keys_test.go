package dispatch_test

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/internal/pagetest"
)

func TestKeysDoWhatTheirActionsDo(t *testing.T) {
	t.Parallel()
	for _, row := range suite.Sample(pagetest.Moments, 6) {
		t.Run(row.Name, func(t *testing.T) {
			t.Parallel()
			for _, a := range pagetest.Page(t, 1).Dispatcher.All() {
				for _, key := range []string{a.Key, a.AltKey} {
					if key == "" {
						continue
					}
					byKey, byAction := row.Arrange(t), row.Arrange(t)
					require.True(t, byKey.Dispatcher.Handles(key))
					require.Equal(t, byAction.Update(app.Act{ID: a.ID}), byKey.Update(app.Key{Key: key}), a.ID)
					require.Equal(t, pagetest.Seen(byAction), pagetest.Seen(byKey), a.ID)
				}
			}
		})
	}
}

func TestDigitsSelectNodes(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 5)
	for i := 1; i <= 9; i++ {
		m.Panels.Selection.Node = 0
		require.True(t, m.Dispatcher.Handles(strconv.Itoa(i)))
		require.NoError(t, m.Update(app.Key{Key: strconv.Itoa(i)}))
		want := core.NodeID(i)
		if i > 5 {
			want = 0
		}
		require.Equal(t, want, m.Panels.Selection.Node)
	}
}

// On a French keyboard, digits and the full stop need Shift.
func TestShiftMayBeNeededToTypeACharacter(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Key{Key: "Shift+2"}))
	require.Equal(t, core.NodeID(2), m.Panels.Selection.Node)
	pagetest.Press(t, m, action.NextEvent)
	require.NoError(t, m.Update(app.Key{Key: "Shift+."}))
	require.Equal(t, 3, m.Session.Frame.Event)
	speed := m.Session.Speed
	require.NoError(t, m.Update(app.Key{Key: "Shift++"}))
	require.Equal(t, speed+1, m.Session.Speed)
	require.NoError(t, m.Update(app.Key{Key: "Shift+?"}))
	require.Equal(t, dialog.Help, m.Dialogs.Current.Kind)
}

func TestUnknownKeysDoNothing(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	m.Notices.Error = "an error that nobody has read"
	before := pagetest.Seen(m)
	for _, key := range []string{"", "10", "ü", "Q", "é", "F5", "Tab", "Shift", "Ctrl+c", "Shift+a"} {
		require.False(t, m.Dispatcher.Handles(key), "%q", key)
		require.NoError(t, m.Update(app.Key{Key: key}))
		require.Equal(t, before, pagetest.Seen(m), "%q", key)
	}
}

// Clickers have a button for a black screen, which sends "." or "b". Elsewhere, "." repeats the last action.
func TestABlackScreenWhilePresenting(t *testing.T) {
	t.Parallel()
	for _, key := range []string{".", "b", "Blank"} {
		m := pagetest.Page(t, 3)
		pagetest.Press(t, m, action.NextEvent)
		pagetest.Press(t, m, action.TogglePresenting)
		before := pagetest.Seen(m)
		require.NoError(t, m.Update(app.Key{Key: key}))
		require.True(t, m.Appearance.BlackScreen, key)
		require.Equal(t, before.Total, m.Session.Total(), key)
		for _, other := range []string{key, "q", "ArrowRight", "Escape", "1"} {
			require.True(t, m.Dispatcher.Handles(other), other)
			require.NoError(t, m.Update(app.Key{Key: other}))
			require.Equal(t, before, pagetest.Seen(m), "%q only brings the page back", other)
			require.NoError(t, m.Update(app.Key{Key: key}))
		}
		pagetest.Click(t, m, action.TogglePresenting, "")
		require.Equal(t, before, pagetest.Seen(m), "so does a click")
		pagetest.Press(t, m, action.TogglePresenting)
		require.NoError(t, m.Update(app.Key{Key: "."}))
		require.Equal(t, before.Total+1, m.Session.Total())
	}
}
