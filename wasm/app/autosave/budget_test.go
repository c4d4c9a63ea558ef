package autosave_test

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
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/link"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/internal/pagetest"
)

// snapshotting returns a short script whose run becomes large quickly, because its nodes take ever larger snapshots.
func snapshotting(runs string) string {
	return "glassraft 1\nconfig machine=appender\n" + pagetest.Three + "add-clients 20 reads=0%\nhostility calm compact-after=1\n" + runs
}

func TestAtItsBudgetARunStopsAndIsKept(t *testing.T) {
	t.Parallel()
	for name, run := range map[string]func(*pagetest.Tab) error{
		"a command": func(x *pagetest.Tab) error { return x.Atomically(func() error { return x.Do("run for 10s") }) },
		"a script":  func(x *pagetest.Tab) error { return x.Update(app.Act{ID: action.ScriptRunToEnd}) },
	} {
		x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
		x.Send(app.FileOpened{Name: "a.txt", Content: []byte("glassraft 1\n" + pagetest.Three + "run for 10s\ncrash 1\n")})
		x.Session.History().SetBudget(100_000)
		err := run(x)
		require.ErrorIs(t, err, history.ErrFull, name)
		require.ErrorContains(t, err, "too large to continue")
		require.Greater(t, x.Session.Frame.Event, 50, name)
		require.NoError(t, x.Back(5))
		require.NoError(t, x.Forward(5))
		require.Equal(t, x.TraceHash(), x.Reload().TraceHash(), name)
	}
}

func TestLargeRunsAreBackAfterAReload(t *testing.T) {
	suite.FullOnly(t, "it takes seconds")
	t.Parallel()
	appends := strings.Repeat(fmt.Sprintf("propose 1 append x %080d\nstabilize\nread 1 x\nstabilize\n", 0), 12_000)
	for name, text := range map[string]string{
		"snapshots": snapshotting("run for 30s\nrun for 20s\n"),
		"appends":   "glassraft 1\nlog-level none\n" + pagetest.Three + "campaign 1\nstabilize\n" + appends,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
			if name == "appends" {
				suite.LongOnly(t, "it reads a gigabyte")
			}
			require.ErrorIs(t, x.Atomically(func() error { return x.Load(text) }), history.ErrFull)
			h := x.Session.History()
			x.Send(app.SaveNow{})
			back := x.Reload().Session.History()
			require.Equal(t, h.Len(), back.Len())
			require.Equal(t, h.Fingerprint(h.At()), back.Fingerprint(back.At()))
		})
	}
}

func TestARunThatIsTooLargeOpensInPartAndStaysWhole(t *testing.T) {
	suite.FullOnly(t, "it takes seconds")
	t.Parallel()
	f, err := script.Parse(snapshotting("run for 30s\nrun for 15s\n"))
	require.NoError(t, err)
	r, err := script.NewRunner(f)
	require.NoError(t, err)
	require.Empty(t, r.Run().Differences)
	value := string(pagetest.AsJSON(t, autosave.Record{Version: 2, Run: script.Save(r.History())}))
	b := pagetest.NewBrowser()
	b.Runs["old"] = value
	x := b.Open(t, "old", "")
	require.Contains(t, x.Notices.Current.Text, fmt.Sprintf("too large to open whole, so it opens only up to event %d.", x.Session.Total()))
	require.Greater(t, x.Session.Total(), 2000)
	require.NoError(t, x.Back(3))
	x.Close()
	require.Equal(t, value, b.Runs["old"])
}

func TestShareOffersAScriptAndAFileIfTheRunsLinkWouldNotOpen(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "", pagetest.WithoutMotion)
	require.NoError(t, x.Load("glassraft 1\nadd-nodes 1 voters=(1)\n"+strings.Repeat("tick 1 count=110000\n", 2)))
	h := x.Session.History()
	for i := range 3 { // Reaching each branch replays the ticks.
		require.NoError(t, h.Seek(3))
		_, err := h.Do(core.Tick{Node: 1, Count: i + 1})
		require.NoError(t, err)
	}
	_, err := link.Wrap(script.SaveShort(h))
	require.NoError(t, err, "the link would be short enough")
	x.Act(action.Share)
	require.True(t, x.Share.LinkOmitsWork())
	_, fragment, _ := strings.Cut(x.Dialogs.Current.Values[share.ValueLink], "#")
	require.Equal(t, x.TraceHash(), pagetest.NewBrowser().Open(t, "", fragment, pagetest.WithoutMotion).TraceHash())
	x.Act(action.SaveRun)
	_, err = script.Load(x.Files[0].Bytes, nil)
	require.NoError(t, err)
}
