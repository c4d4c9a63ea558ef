package autosave_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

// beforeSlowLocks returns a tab with a saved run, in a browser whose locks are slow from now on.
func beforeSlowLocks(t *testing.T) *pagetest.Tab {
	x := pagetest.NewBrowser().Open(t, "", "")
	x.Work(40)
	x.Browser.SlowLocks = true
	return x
}

func TestAReloadDoesNotWaitForTheLocks(t *testing.T) {
	t.Parallel()
	old := beforeSlowLocks(t)
	x := old.Reload()
	require.Equal(t, old.TraceHash(), x.TraceHash())
	require.NoError(t, x.Forward(3))
	x.AnswerLocks()
	x.Send(app.SaveNow{})
	require.Equal(t, old.Run, x.Run)
	require.Len(t, x.Browser.Runs, 1)
	require.Equal(t, x.TraceHash(), x.Reload().TraceHash())
}

func TestWorkBeforeTheLockIsKeptBesideThatOfItsOwner(t *testing.T) {
	t.Parallel()
	for name, save := range map[string]func(*pagetest.Tab){
		"the timer fires":   func(x *pagetest.Tab) { x.Pass(3_000) },
		"another run opens": func(x *pagetest.Tab) { x.Act(action.StartOver) },
	} {
		owner := beforeSlowLocks(t)
		x := owner.Browser.Open(t, owner.Run, "")
		require.NoError(t, x.Do("crash 1"))
		hash := x.TraceHash()
		save(x)
		x.AnswerLocks()
		owner.Work(3)
		require.Equal(t, owner.TraceHash(), owner.Reload().TraceHash(), name)
		require.Equal(t, hash, x.Reload().TraceHash(), name)
	}
}

func TestALateRefusalMakesACopy(t *testing.T) {
	t.Parallel()
	owner := beforeSlowLocks(t)
	x := owner.Browser.Open(t, owner.Run, "")
	require.NotContains(t, x.Notices.Current.Text, "another tab")
	x.AnswerLocks()
	require.Contains(t, x.Notices.Current.Text, "another tab")
	require.NotEqual(t, owner.Run, x.Run)
	require.Equal(t, owner.TraceHash(), x.Reload().TraceHash())
}

func TestALateLockKeepsWhatItsLastOwnerWrote(t *testing.T) {
	t.Parallel()
	for _, ownEvents := range []int{0, 3} {
		owner := beforeSlowLocks(t)
		x := owner.Browser.Open(t, owner.Run, "")
		require.NoError(t, x.Forward(ownEvents))
		hash := x.TraceHash()
		owner.Work(9)
		owner.Close()
		stored := owner.Browser.Runs[owner.Run]
		x.AnswerLocks()
		x.Send(app.SaveNow{})
		require.Equal(t, stored, owner.Browser.Runs[owner.Run])
		if ownEvents == 0 {
			hash = owner.TraceHash()
		}
		require.Equal(t, hash, x.Reload().TraceHash())
	}
}

func TestARunThatIsDeletedBeforeItsLockIsWrittenAgain(t *testing.T) {
	t.Parallel()
	x := beforeSlowLocks(t).Reload()
	clear(x.Browser.Runs)
	x.AnswerLocks()
	require.Equal(t, x.TraceHash(), x.Reload().TraceHash())
}

func TestSavedRunsAreNeitherOfferedNorDeletedBeforeTheLocksAnswer(t *testing.T) {
	t.Parallel()
	owner := beforeSlowLocks(t)
	x := owner.Browser.Open(t, "", "")
	require.Len(t, x.Autosave.Runs(), 1)
	require.Empty(t, x.Notices.Current)
	x.Send(app.Act{ID: action.DeleteSavedRun, Arg: owner.Run})
	require.Contains(t, x.Notices.Error, "may be open in another tab")

	owner.Close()
	x.AnswerLocks()
	require.Contains(t, x.Notices.Current.Text, "is kept")
	x.Act(action.DismissNotice)
	x.Act(action.ListSavedRuns)
	require.Empty(t, x.Notices.Current, "the run is offered once")
}
