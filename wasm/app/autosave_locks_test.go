package app_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// answerLocks answers the requests that slow locks have held back.
func (x *tab) answerLocks() {
	x.browser.slowLocks = false
	for _, request := range x.delayed {
		x.Window.Send(request)
	}
	x.delayed = nil
	x.runRequests()
}

// work does some events and saves the run.
func (x *tab) work(events int) {
	x.t.Helper()
	require.NoError(x.t, x.Forward(events))
	x.do(app.SaveNow{})
}

// beforeSlowLocks returns a tab with a saved run, in a browser whose locks are slow from now on.
func beforeSlowLocks(t *testing.T) *tab {
	x := newBrowser().open(t, "", "")
	x.work(40)
	x.browser.slowLocks = true
	return x
}

func TestAReloadDoesNotWaitForTheLocks(t *testing.T) {
	t.Parallel()
	old := beforeSlowLocks(t)
	x := old.again()
	require.Equal(t, old.TraceHash(), x.TraceHash())
	require.NoError(t, x.Forward(3))
	x.answerLocks()
	x.do(app.SaveNow{})
	require.Equal(t, old.run, x.run)
	require.Len(t, x.browser.runs, 1)
	require.Equal(t, x.TraceHash(), x.again().TraceHash())
}

func TestWorkBeforeTheLockIsSavedAsAnotherRun(t *testing.T) {
	t.Parallel()
	for name, save := range map[string]func(*tab){
		"the timer fires":   func(x *tab) { x.pass(3_000) },
		"another run opens": func(x *tab) { x.act(action.StartOver) },
	} {
		owner := beforeSlowLocks(t)
		b, stored := owner.browser, owner.browser.runs[owner.run]
		x := b.open(t, owner.run, "")
		require.NoError(t, x.Forward(3))
		hash := x.TraceHash()
		save(x)
		x.answerLocks()
		require.Equal(t, stored, b.runs[owner.run], name)
		require.Equal(t, hash, x.again().TraceHash(), name)
	}
}

func TestALateRefusalMakesACopy(t *testing.T) {
	t.Parallel()
	owner := beforeSlowLocks(t)
	x := owner.browser.open(t, owner.run, "")
	require.NotContains(t, x.Notices.Banner.Text, "another tab")
	x.answerLocks()
	require.Contains(t, x.Notices.Banner.Text, "another tab")
	require.NotEqual(t, owner.run, x.run)
	require.Equal(t, owner.TraceHash(), x.again().TraceHash())
}

func TestALateLockKeepsWhatItsLastOwnerWrote(t *testing.T) {
	t.Parallel()
	for _, ownEvents := range []int{0, 3} {
		owner := beforeSlowLocks(t)
		x := owner.browser.open(t, owner.run, "")
		require.NoError(t, x.Forward(ownEvents))
		hash := x.TraceHash()
		owner.work(9)
		owner.close()
		stored := owner.browser.runs[owner.run]
		x.answerLocks()
		x.do(app.SaveNow{})
		require.Equal(t, stored, owner.browser.runs[owner.run])
		if ownEvents == 0 {
			hash = owner.TraceHash()
		}
		require.Equal(t, hash, x.again().TraceHash())
	}
}

func TestARunThatIsDeletedBeforeItsLockIsWrittenAgain(t *testing.T) {
	t.Parallel()
	x := beforeSlowLocks(t).again()
	clear(x.browser.runs)
	x.answerLocks()
	require.Equal(t, x.TraceHash(), x.again().TraceHash())
}

func TestSavedRunsAreNeitherOfferedNorDeletedBeforeTheLocksAnswer(t *testing.T) {
	t.Parallel()
	owner := beforeSlowLocks(t)
	x := owner.browser.open(t, "", "")
	require.Len(t, x.Autosave.Runs(), 1)
	require.Empty(t, x.Notices.Banner)
	x.do(app.Act{ID: action.DeleteSavedRun, Arg: owner.run})
	require.Contains(t, x.Notices.Error, "may be open in another tab")

	owner.close()
	x.answerLocks()
	require.Contains(t, x.Notices.Banner.Text, "is kept")
	x.act(action.DismissBanner)
	x.act(action.ListSavedRuns)
	require.Empty(t, x.Notices.Banner, "the run is offered once")
}
