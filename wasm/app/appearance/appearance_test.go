package appearance_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/appearance"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/apptest"
)

func TestEachToggleChangesOneSetting(t *testing.T) {
	t.Parallel()
	for id, setting := range map[action.ID]func(*appearance.Model) *bool{
		action.ToggleContrast:   func(m *appearance.Model) *bool { return &m.HighContrast },
		action.ToggleTallPanel:  func(m *appearance.Model) *bool { return &m.TallPanel },
		action.ToggleMotion:     func(m *appearance.Model) *bool { return &m.ReducedMotion },
		action.TogglePresenting: func(m *appearance.Model) *bool { return &m.Presenting },
	} {
		m := appearance.New(&browser.Window{})
		want, toggle := m, apptest.Action(t, m.Actions(), id)
		for _, on := range []bool{true, false} {
			require.NoError(t, toggle.Do(""))
			*setting(&want) = on
			require.Equal(t, want, m, id)
			require.Equal(t, on, toggle.On(), id)
		}
	}
}

func TestEveryClickOnLightOrDarkChangesTheTheme(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		systemIsDark bool
		stored       string
		want         []string
	}{
		{false, "", []string{"dark", "", "dark"}},
		{false, "light", []string{"dark", ""}},
		{false, "dark", []string{"", "dark"}},
		{true, "", []string{"light", "", "light"}},
		{true, "light", []string{"", "light"}},
		{true, "dark", []string{"light", ""}},
	} {
		page := apptest.New(t)
		page.Window.PrefersDark = func() bool { return row.systemIsDark }
		page.Appearance.Theme = row.stored
		for _, want := range row.want {
			require.NoError(t, page.Do(t, page.Appearance.Actions(), action.ToggleTheme, ""))
			require.Equal(t, want, page.Appearance.Theme, row)
		}
	}
}

func TestOtherPagesAreLeftToTheBrowser(t *testing.T) {
	t.Parallel()
	page := apptest.New(t)
	for id, want := range map[action.ID]browser.Request{
		action.OpenSpeakerNotes:    browser.OpenNotes{},
		action.OpenManual:          browser.OpenGuide{Name: "help"},
		action.OpenDifferences:     browser.OpenGuide{Name: "differences"},
		action.OpenTeachingGuide:   browser.OpenGuide{Name: "teaching"},
		action.OpenLicences:        browser.OpenLicences{},
		action.OpenOfflineSettings: browser.OpenOffline{},
	} {
		require.NoError(t, page.Do(t, page.Appearance.Actions(), id, ""))
		require.Equal(t, []browser.Request{want}, page.Window.TakeRequests())
	}
}
