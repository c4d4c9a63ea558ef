package share_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/session"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
)

// playFor lets the page play, as the browser's animation frames do.
func playFor(t *testing.T, m *app.Model, length core.Time) {
	t.Helper()
	for frames, end := 0, m.Session.Clock+length; m.Session.Clock < end; frames++ {
		require.Less(t, frames, 5000, "the clock is stuck at %v", m.Session.Clock)
		if !m.Session.IsPlaying() {
			m.Session.Play()
		}
		pagetest.Animate(t, m, 47)
	}
}

// demonstration returns a paused page on which ten actions have disturbed five nodes with steady clients.
func demonstration(t *testing.T, length core.Time) *pagetest.Tab {
	t.Helper()
	x := pagetest.NewBrowser().Open(t, "", "")
	pagetest.NewCluster(t, x.Model, 5)
	playFor(t, x.Model, 500*core.Millisecond)
	x.Act(action.StartClients)
	var node core.NodeID
	actions := []action.ID{
		action.Crash, action.Restart, action.ShutDown, action.Restart, action.Isolate, action.Heal,
		action.Crash, action.Restart, action.StopClients, action.StartClients,
	}
	for _, id := range actions {
		playFor(t, x.Model, length/core.Time(len(actions)))
		if id == action.Crash || id == action.ShutDown || id == action.Isolate {
			node = pagetest.Leader(t, x.Model).ID
		}
		switch id {
		case action.Crash, action.ShutDown, action.Restart, action.Isolate:
			x.Act(id, fmt.Sprint(int(node)))
		default:
			x.Act(id)
		}
		require.Nil(t, x.Dialogs.Current, id)
	}
	playFor(t, x.Model, 200*core.Millisecond)
	x.Session.Pause()
	return x
}

// sharedScript presses Share, and returns the fragment of the link, which must hold a script.
func sharedScript(t *testing.T, x *pagetest.Tab) string {
	t.Helper()
	x.Act(action.Share)
	_, fragment, _ := strings.Cut(x.Dialogs.Current.Values[share.ValueLink], "#")
	require.True(t, link.IsLesson(fragment), "%.40q", fragment)
	require.LessOrEqual(t, len(fragment), script.LinkLengthMax)
	return fragment
}

func TestADemonstrationFitsIntoALink(t *testing.T) {
	t.Parallel()
	x := demonstration(t, suite.Size[core.Time](10_000, 60_000)*core.Millisecond)
	h := x.Session.History()
	require.NoError(t, h.SetWhatIf(history.WhatIf{Scripts: [2]string{longRun, longRun}, End: h.At()}))
	fragment := sharedScript(t, x)
	t.Logf("%d events in %v: %d characters", x.Session.Total(), x.Session.Frame.Now, len(fragment))
	require.Contains(t, scenetest.Words(x.Model, "card"), "leaves out other branches")
	x.Act(action.CloseDialog)

	y := pagetest.NewBrowser().Open(t, "", fragment)
	require.Empty(t, y.Navigation.LinkError)
	y.RequireAt(x.TraceHash(), x.Session.Frame.Event, x.Session.Total())
	require.True(t, y.Session.InMode(session.ModeFreePlay))
	require.False(t, y.Session.IsPlaying())
	require.Equal(t, x.Session.Speed, y.Session.Speed)
	require.Equal(t, x.Session.Story().String(), y.Session.Story().String())
	require.NotEmpty(t, scenetest.Words(y.Model, "strip.clients"))

	playFor(t, y.Model, 300*core.Millisecond)
	y.Act(action.StopClients)
	require.Greater(t, y.Session.Total(), x.Session.Total())
	hash := y.TraceHash()
	require.Equal(t, hash, y.Reload().TraceHash())
}

const longRun = "glassraft 1\n" + pagetest.Three + "add-clients 10\nrun for 5s\ncrash 1\nrun for 4s\n"

func TestALinkToAScriptKeepsTheEventTheViewAndTheRestOfTheBranch(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	require.NoError(t, x.Session.Load(longRun))
	x.Diagram.Restore("messages")
	for _, event := range []int{0, 1000} {
		x.Send(app.Scrub{Index: event})
		y := pagetest.NewBrowser().Open(t, "", sharedScript(t, x))
		y.RequireAt(x.TraceHash(), event, x.Session.Total())
		require.Equal(t, "messages", y.Diagram.Chosen())
		x.Act(action.CloseDialog)
	}
}

func TestThereIsNoLinkToAScriptThatGivesAnotherRun(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, unreadableRun+"link\nadd-clients 10\nrun for 9s\n")
	_, err := m.Share.Fragment()
	require.ErrorIs(t, err, link.ErrRunTooLong)
}

func TestAFrameKeepsTheWorkThatBeganWithALinkToAScript(t *testing.T) {
	t.Parallel()
	fragment := lessonLink(t, "glassraft 1\n"+pagetest.Three, 2)
	inFrame := func(s *app.Start) { s.Window.IsFrame = true }
	x := pagetest.NewBrowser().Open(t, "", fragment, inFrame)
	x.Act(action.SelectNode, "2")
	x.Act(action.Crash)
	x.Close()
	require.False(t, x.Browser.Open(t, x.Run, fragment, inFrame).Session.Frame.Nodes[1].Up)
}

func TestALinkWhoseScriptFailsChangesNothing(t *testing.T) {
	t.Parallel()
	for lines, want := range map[string]string{
		"run for 1s\nexpect events = 3\n": "behaves differently",
		"restart 1\n":                     "behaves differently",
	} {
		m := pagetest.Leading(t)
		hash := m.TraceHash()
		err := m.Update(app.OpenLink{Fragment: lessonLink(t, "glassraft 1\n"+pagetest.Three+lines, 1)})
		require.ErrorIs(t, err, link.ErrBroken)
		require.ErrorContains(t, err, want)
		require.Equal(t, hash, m.TraceHash())
	}
}

func TestALinkToAScriptCannotKeepThePageBusy(t *testing.T) {
	suite.FullOnly(t, "plays a script up to the limit")
	t.Parallel()
	text := "glassraft 1\nadd-nodes 1 voters=(1)\n" + strings.Repeat("run for 100s\n", 100)
	err := pagetest.Leading(t).Update(app.OpenLink{Fragment: lessonLink(t, text, 1)})
	require.ErrorContains(t, err, "would take too long")
}

// shortDemonstration returns a paused page whose run fits into a link of its own, but not into one that is safe to send.
func shortDemonstration(t *testing.T) *pagetest.Tab {
	t.Helper()
	x := pagetest.NewBrowser().Open(t, "", "play")
	x.Act(action.StartClients)
	playFor(t, x.Model, 1500*core.Millisecond)
	x.Act(action.Crash, fmt.Sprint(int(pagetest.Leader(t, x.Model).ID)))
	playFor(t, x.Model, 1000*core.Millisecond)
	x.Session.Pause()
	return x
}

func TestAShortDemonstrationGetsAShortLink(t *testing.T) {
	t.Parallel()
	x := shortDemonstration(t)
	fragment := sharedScript(t, x)
	require.LessOrEqual(t, len(fragment), share.QRCodeLengthMax)
	require.NotContains(t, scenetest.Words(x.Model, "card"), "leaves out")

	y := pagetest.NewBrowser().Open(t, "", fragment)
	y.RequireAt(x.TraceHash(), x.Session.Frame.Event, x.Session.Total())
	require.Equal(t, x.Session.Story().String(), y.Session.Story().String())
}

func TestALongLinkIsKeptIfAScriptWouldLoseSomething(t *testing.T) {
	t.Parallel()
	for name, add := range map[string]func(*pagetest.Tab){
		"a branch": func(x *pagetest.Tab) {
			x.Send(app.Scrub{Index: x.Session.Total() - 100})
			x.Act(action.StopClients)
		},
		"a question": func(x *pagetest.Tab) {
			h := x.Session.History()
			require.NoError(t, h.SetWhatIf(history.WhatIf{Scripts: [2]string{longRun, longRun}, End: h.At()}))
		},
	} {
		x := shortDemonstration(t)
		add(x)
		fragment, err := x.Share.Fragment()
		require.NoError(t, err, name)
		require.True(t, link.IsRun(fragment), name)
		require.Greater(t, len(fragment), share.SafeLengthMax, name)
	}
}

func TestARunThatIsTooLongForAnyLinkIsRefusedWithoutAReplay(t *testing.T) {
	suite.FullOnly(t, "plays 300,000 events")
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"add-clients 10\nrun until events > 150000 within 1000s\nrun until events > 300000 within 1000s\n")
	m.Session.Yield = func(*history.History) error { return session.ErrStopped }
	_, err := m.Share.Fragment()
	require.ErrorIs(t, err, link.ErrRunTooLong)
}

func TestALinkToAScriptKeepsWhoPreparedTheCluster(t *testing.T) {
	t.Parallel()
	for _, actor := range []history.Actor{history.FirstLeader, history.GivenLogs} {
		x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
		require.NoError(t, x.Session.LoadAs(actor, "glassraft 1\n"+pagetest.Three+"campaign 1\nstabilize\n"))
		x.Act(action.StartClients)
		playFor(t, x.Model, 3000*core.Millisecond)
		x.Act(action.Crash, "2")
		y := pagetest.NewBrowser().Open(t, "", sharedScript(t, x))
		require.Equal(t, x.Session.PreparedEvents(), y.Session.PreparedEvents())
		for i := range x.Session.Story().Len() {
			require.Equal(t, x.Session.Story().Item(i).Text, y.Session.Story().Item(i).Text)
		}
	}
}

func TestWritingTheLinkOfALongRunReplaysItAboutThreeTimes(t *testing.T) {
	suite.FullOnly(t, "plays 150,000 events")
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"add-clients 10\nrun until events > 150000 within 1000s\n")
	events := 0
	m.Session.Yield = func(*history.History) error { events++; return nil }
	_, err := m.Share.Fragment()
	require.NoError(t, err)
	require.Less(t, events, 4*m.Session.Total())
}
