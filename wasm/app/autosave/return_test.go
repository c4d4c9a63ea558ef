package autosave_test

import (
	"fmt"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// inNewestOfEight returns a tab that shows the newest of eight saved runs, and their IDs.
func inNewestOfEight(t *testing.T, b *pagetest.Browser) (x *pagetest.Tab, ids []string) {
	x = b.Open(t, "", "")
	for i := range 8 {
		b.NowMs += 1_000
		x.Act(action.StartOver)
		x.Work(10 + i)
		ids = append(ids, x.Run)
	}
	return x, ids
}

// freePlayRuns returns the IDs of the saved runs of free play that hold work.
func freePlayRuns(x *pagetest.Tab) (ids []string) {
	x.Send(app.RunsListed{Entries: x.Browser.StoredRuns(x)})
	for _, r := range x.Autosave.Runs() {
		if !r.Untouched && r.Lesson == "" {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// The fake browser answers for the locks. A test in tools/e2e covers what the page does if a real one has none.
func TestReturningToARunMakesNoCopy(t *testing.T) {
	t.Parallel()
	ways := map[string]func(*pagetest.Tab) *pagetest.Tab{
		"a reload": (*pagetest.Tab).Reload,
		"the browser's cache": func(x *pagetest.Tab) *pagetest.Tab {
			x.Close()
			x.Send(app.PageRestored{})
			return x
		},
		"a lesson and Back": func(x *pagetest.Tab) *pagetest.Tab {
			at := x.Navigation.Location()
			x.Act(action.OpenLesson, "one-copy")
			x.Send(app.HistoryNavigated(at))
			return x
		},
		"a lesson and Play": func(x *pagetest.Tab) *pagetest.Tab {
			x.Act(action.OpenLesson, "one-copy")
			x.Act(action.GoToFreePlay)
			return x
		},
		"a new tab": func(x *pagetest.Tab) *pagetest.Tab {
			x.Close()
			return x.Browser.Open(t, "", "play")
		},
	}
	for _, locks := range []string{"locks", "slow locks", "no locks"} {
		for name, leaveAndReturn := range ways {
			t.Run(fmt.Sprint(name, ", with ", locks), func(t *testing.T) {
				t.Parallel()
				b := pagetest.NewBrowser()
				b.NoLocks = locks == "no locks"
				x, ids := inNewestOfEight(t, b)
				for range 3 {
					hash := x.TraceHash()
					b.SlowLocks = locks == "slow locks"
					x = leaveAndReturn(x)
					require.Equal(t, hash, x.TraceHash())
					x.Work(1)
					x.AnswerLocks()
					require.NotContains(t, x.Notices.Current.Text, "tab")
				}
				require.ElementsMatch(t, ids, freePlayRuns(x))
			})
		}
	}
}

func TestLookingAtARunInASecondTabDeletesNoOther(t *testing.T) {
	t.Parallel()
	for _, noLocks := range []bool{false, true} {
		b := pagetest.NewBrowser()
		b.NoLocks = noLocks
		x, ids := inNewestOfEight(t, b)
		y := b.Open(t, x.Run, "")
		y.Act(action.SetView, "messages")
		y.Send(app.SaveNow{})
		x.Work(2)
		require.NoError(t, y.Back(3))
		y.Send(app.SaveNow{})
		require.ElementsMatch(t, ids, freePlayRuns(x))
		require.Equal(t, x.TraceHash(), x.Reload().TraceHash())
	}
}

func TestWithoutLocksTwoTabsKeepBothVersions(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	b.NoLocks = true
	x := b.Open(t, "", "")
	x.Work(20)
	y := b.Open(t, x.Run, "")
	require.NotContains(t, y.Notices.Current.Text, "tab")
	require.NoError(t, x.Do("crash 1"))
	require.NoError(t, y.Do("crash 2"))
	y.Send(app.SaveNow{})
	x.Send(app.SaveNow{})
	require.Contains(t, x.Notices.Current.Text, "Another tab has changed this run")
	require.Len(t, freePlayRuns(x), 2)
	require.Equal(t, x.TraceHash(), x.Reload().TraceHash())
	require.Equal(t, y.TraceHash(), y.Reload().TraceHash())
}

func TestLeavingAnUntouchedRunKeepsWhatAnotherTabMadeOfIt(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	b.NoLocks = true
	x := b.Open(t, "", "")
	for range 50 {
		x.Send(app.Animate{ElapsedMs: 100})
	}
	x.Send(app.SaveNow{})
	require.Equal(t, []string{x.Run}, slices.Collect(maps.Keys(b.Runs)))
	y := b.Open(t, x.Run, "")
	y.Work(5)
	x.Act(action.StartOver)
	require.Equal(t, y.TraceHash(), y.Reload().TraceHash())
}

func TestWithoutLocksATabKeepsItsPlaceWhenAnotherGoesOn(t *testing.T) {
	t.Parallel()
	b := pagetest.NewBrowser()
	b.NoLocks = true
	x, ids := inNewestOfEight(t, b)
	y := b.Open(t, x.Run, "")
	y.Work(5)
	require.Equal(t, x.TraceHash(), x.Reload().TraceHash())
	require.ElementsMatch(t, ids, freePlayRuns(y))
}

// Reloading the host page clears the frame's history entry, so the frame starts with its link again.
func TestWorkInAFrameOutlivesAReloadOfItsHost(t *testing.T) {
	t.Parallel()
	sender := pagetest.NewBrowser().Open(t, "", "")
	sender.Work(5)
	fragment, err := sender.Share.Fragment()
	require.NoError(t, err)
	for _, isFrame := range []bool{true, false} {
		in := func(s *app.Start) { s.Window.IsFrame, s.Window.Embedded = isFrame, isFrame }
		x := pagetest.NewBrowser().Open(t, "", fragment, in)
		x.Work(5)
		x.Close()
		want := sender.TraceHash() // In a tab, the user has opened the link again.
		if isFrame {
			want = x.TraceHash()
		}
		require.Equal(t, want, x.Browser.Open(t, x.Run, fragment, in).TraceHash())
	}
}
