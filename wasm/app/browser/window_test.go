package browser_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/browser"
)

func TestRequestsFromBeforeTheStartAreKept(t *testing.T) {
	t.Parallel()
	var w browser.Window
	w.Send(browser.ListRuns{})
	require.Zero(t, w.Now())
	w.Attach(browser.Window{Clock: func() int64 { return 7 }})
	w.Send(browser.ChooseFile{})
	require.EqualValues(t, 7, w.Now())
	require.Equal(t, []browser.Request{browser.ListRuns{}, browser.ChooseFile{}}, w.TakeRequests())
	require.Empty(t, w.TakeRequests())
}
