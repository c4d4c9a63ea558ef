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

func TestOnlyThisComputerIsLocal(t *testing.T) {
	t.Parallel()
	for address, want := range map[string]bool{
		"http://localhost:8080/": true, "http://localhost/raft/": true, "http://127.0.0.1:8080/": true, "http://[::1]:8080/": true,
		"file:///raft.html": true, "https://localhost-demo.example.org/": false, "https://127.example.org/": false,
	} {
		require.Equal(t, want, (&browser.Window{Address: address}).IsLocal(), address)
	}
}
