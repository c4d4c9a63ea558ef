package apptest

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/appearance"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/picture/panels"
)

// Page holds the model's basic components. Its session has a cluster of three nodes, its browser window counts as
// started, and animation is turned off.
type Page struct {
	Window     *browser.Window
	Notices    *notice.Model
	Appearance *appearance.Model
	Dialogs    *dialog.Model
	Session    *session.Model
	Panels     *panels.Model

	NowMs int64 // the time that the window's clock returns, in Unix milliseconds
}

// New returns a page with a new cluster. It steps by events instead of stops, so an action triggers no further events.
func New(t testing.TB) *Page {
	t.Helper()
	p := &Page{Notices: &notice.Model{}, NowMs: 1_000_000}
	p.Window = &browser.Window{Address: "https://example.org/", TabID: "tab", Clock: func() int64 { return p.NowMs }}
	p.Appearance = new(appearance.New(p.Window))
	p.Appearance.ReducedMotion = true
	p.Dialogs = new(dialog.New(p.Window))
	p.Session = new(session.New(p.Notices, p.Appearance, session.Hooks{
		RunEnding:    func() {},
		RunStarted:   func() {},
		FrameChanged: func() {},
	}))
	p.Session.ByEvents = true
	p.Panels = new(panels.New(p.Session, p.Dialogs, p.Notices, p.Appearance))
	require.NoError(t, p.Session.NewCluster(core.Defaults(), session.Voters(3)))
	return p
}

// Run runs commands of the script language.
func (p *Page) Run(t testing.TB, lines ...string) {
	t.Helper()
	for _, line := range lines {
		command, err := script.ParseCommand(line)
		require.NoError(t, err)
		require.NoError(t, p.Session.Execute(command))
	}
}

// Do runs the action with the given ID from actions. The test fails if the action is missing or disabled.
func (p *Page) Do(t testing.TB, actions []action.Action, id action.ID, arg string) error {
	t.Helper()
	table := dispatch.New(p.Session, p.Dialogs, p.Appearance)
	table.Register(actions...)
	a, exists := table.ByID(id)
	require.True(t, exists && a.Enabled(), "%s is not possible", id)
	return table.Run(action.Invocation{ID: id, Arg: arg})
}

// Action returns the action with the given ID from actions. The test fails if there is none.
func Action(t testing.TB, actions []action.Action, id action.ID) action.Action {
	t.Helper()
	i := slices.IndexFunc(actions, func(a action.Action) bool { return a.ID == id })
	require.NotEqual(t, -1, i, "there is no action %s", id)
	return actions[i]
}

// Enabled returns the IDs of the actions that are possible.
func Enabled(actions []action.Action) []action.ID {
	var ids []action.ID
	for _, a := range actions {
		if a.Enabled == nil || a.Enabled() {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// Requests empties the window's queue, and returns the requests of one type.
func Requests[R browser.Request](p *Page) []R {
	var list []R
	for _, request := range p.Window.TakeRequests() {
		if r, is := request.(R); is {
			list = append(list, r)
		}
	}
	return list
}
