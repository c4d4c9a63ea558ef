package e2e

import (
	"context"
	"fmt"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser/driver"
)

// usesMax is the number of tabs after which a process is replaced, because closed tabs leave garbage in it.
const usesMax = 25

// processPool lends Chromium's renderer processes to one tab at a time. Starting a process and compiling the page's program
// take half of the time for loading the page, and V8 reuses compiled code within a process. Tabs still share no storage,
// because each one has another origin.
type processPool struct {
	harness *Harness
	server  *httptest.Server // It serves the site to the keepers.

	mu   sync.Mutex
	idle []*process
}

type process struct {
	keeper  *driver.ChromiumTab // This tab keeps the process and the compiled program alive. It never runs the program.
	origins []string            // The origins of the tabs so far.
}

func newProcessPool(h *Harness) *processPool {
	return &processPool{harness: h, server: httptest.NewServer(h.Handler)}
}

// lend returns the keeper of a process that has never shown the origin. The process is lent until the test ends.
func (pool *processPool) lend(t testing.TB, origin string) *driver.ChromiumTab {
	t.Helper()
	p := pool.takeIdle(origin)
	if p == nil {
		p = pool.start(t)
	}
	p.origins = append(p.origins, origin)
	t.Cleanup(func() { pool.takeBack(t, p, origin) })
	return p.keeper
}

// takeIdle returns nil if no idle process is new to the origin. Origins can repeat, because servers get any free port.
func (pool *processPool) takeIdle(origin string) *process {
	pool.mu.Lock()
	defer pool.mu.Unlock()
	for i, p := range slices.Backward(pool.idle) {
		if !slices.Contains(p.origins, origin) {
			pool.idle = slices.Delete(pool.idle, i, i+1)
			return p
		}
	}
	return nil
}

func (pool *processPool) start(t testing.TB) *process {
	t.Helper()
	keeper, err := pool.harness.browser.Open(context.Background())
	require.NoError(t, err)
	require.NoError(t, keeper.Navigate(pool.server.URL+"/build.json"))
	program, _ := pool.harness.Report.Of("glassraft.wasm")
	_, err = keeper.Evaluate(fmt.Sprintf(`WebAssembly.compileStreaming(fetch(%q)).then((module) => void (globalThis.kept = module))`, program.Name))
	require.NoError(t, err)
	return &process{keeper: keeper.(*driver.ChromiumTab)}
}

// takeBack ends the process if the test may have left something running in it.
func (pool *processPool) takeBack(t testing.TB, p *process, origin string) {
	isAlone, err := p.keeper.IsAlone()
	require.NoError(t, err)
	if t.Failed() || !isAlone || len(p.origins) == usesMax {
		require.NoError(t, p.keeper.Close())
		return
	}
	require.NoError(t, p.keeper.ClearStorage(origin))
	pool.mu.Lock()
	defer pool.mu.Unlock()
	pool.idle = append(pool.idle, p)
}
