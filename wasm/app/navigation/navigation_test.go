package navigation_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/editor"
	"glassraft/wasm/app/internal/apptest"
	"glassraft/wasm/app/intro"
	"glassraft/wasm/app/lesson"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/navigation"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/settings"
	"glassraft/wasm/app/stage"
)

func navigator(t *testing.T) (*apptest.Page, *navigation.Model) {
	page, list := apptest.New(t), &course.Model{}
	drafts := editor.New(page.Session, page.Panels, page.Window)
	saver := autosave.New(page.Session, page.Window, page.Notices, page.Dialogs)
	choices := settings.New(page.Window, page.Appearance, page.Session, list)
	lessons := lesson.New(page.Session, list, &drafts, &saver, page.Panels, page.Dialogs, page.Notices, page.Appearance, page.Window)
	first := intro.New(&lessons, page.Session, page.Panels, &stage.Model{}, page.Dialogs, &choices, page.Appearance, page.Window)
	m := navigation.New(page.Session, &lessons, &first, list, &saver, &choices, page.Panels, page.Dialogs, page.Notices, page.Window,
		func(do func() error) error { return do() })
	require.NoError(t, m.SetHome(core.Defaults(), 3))
	return page, &m
}

func TestWhatAVisitStartsWith(t *testing.T) {
	t.Parallel()
	other := apptest.New(t)
	require.NoError(t, other.Session.NewCluster(core.Defaults(), session.Voters(7)))
	fragment, err := link.Wrap(script.SaveShort(other.Session.History()))
	require.NoError(t, err)
	for name, row := range map[string]struct {
		visit  navigation.Visit
		mode   session.ModeName
		nodes  int
		banner string
	}{
		"a first visit":           {navigation.Visit{First: true}, session.ModeIntro, 5, ""},
		"a later visit":           {navigation.Visit{}, session.ModeFreePlay, 3, ""},
		"a link on a first visit": {navigation.Visit{First: true, Fragment: fragment}, session.ModeFreePlay, 7, ""},
		"a broken link":           {navigation.Visit{Fragment: "nonsense"}, session.ModeFreePlay, 3, "This link cannot be opened: it holds no run."},
	} {
		page, m := navigator(t)
		require.NoError(t, m.Start(row.visit), name)
		require.Equal(t, row.mode, page.Session.Mode().Name(), name)
		require.Len(t, page.Session.Frame.Nodes, row.nodes, name)
		require.Equal(t, row.banner, page.Notices.Banner.Text, name)
	}
}

func TestFilesAreRecognisedByTheirContent(t *testing.T) {
	t.Parallel()
	page, m := navigator(t)
	require.EqualError(t, m.OpenFile("a.txt", []byte(" \n")), "a.txt is empty")
	require.NoError(t, m.OpenFile("a.graft", []byte("glassraft 1\nadd-nodes 1 voters=(1)\n")))
	require.True(t, page.Session.InMode(session.ModeScript))
	require.NoError(t, m.OpenFile("a.txt", script.Save(apptest.New(t).Session.History())))
	require.True(t, page.Session.InMode(session.ModeFreePlay))
	require.Len(t, page.Session.Frame.Nodes, 3)
}
