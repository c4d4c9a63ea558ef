package e2e_test

import (
	"context"
	"errors"
	"flag"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/tools/internal/browser"
	"glassraft/tools/site/sitetest"
	"glassraft/tools/suite"
)

// started is the harness, once a test has needed it.
var started *e2e.Harness

// browserName is the browser that runs the tests.
var browserName = flag.String("browser", string(browser.Chromium), "the browser to test in: chromium, firefox or webkit")

// startOnce starts the site and the browser that all tests share.
var startOnce = sync.OnceValues(func() (*e2e.Harness, error) {
	harness, err := e2e.StartIn(context.Background(), browser.Name(*browserName))
	if err == nil {
		started = harness
	}
	return harness, err
})

func TestMain(m *testing.M) {
	suite.FullOnlyPackage(m, "every test needs a browser")
	if err := skipUnsupported(browser.Name(*browserName)); err != nil {
		panic(err)
	}
	if err := raiseParallelism(); err != nil {
		panic(err)
	}
	status := m.Run()
	if started != nil {
		if err := started.Close(); err != nil {
			panic(err)
		}
	}
	if err := errors.Join(sitetest.Cleanup(), os.RemoveAll(singleFileDir)); err != nil {
		panic(err)
	}
	os.Exit(status)
}

// raiseParallelism runs more tests at once than there are cores, unless -parallel is given: a test spends about half of its
// time waiting for the next frame.
func raiseParallelism() error {
	given := false
	flag.Visit(func(f *flag.Flag) { given = given || f.Name == "test.parallel" })
	if given || browser.Name(*browserName) != browser.Chromium {
		return nil
	}
	return flag.Set("test.parallel", strconv.Itoa(runtime.GOMAXPROCS(0)+2))
}

// open opens the page in its own tab. If the browser is missing, the test fails; it is never skipped.
func open(t *testing.T, overrides e2e.Overrides) *e2e.Tab {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	return harness.Open(t, overrides)
}

// openWithoutProgram opens a page that starts no program, for tests of patch.js alone.
func openWithoutProgram(t *testing.T) *e2e.Tab {
	t.Helper()
	return open(t, withoutProgram(t))
}

// withoutProgram returns overrides with which the page's scripts run, but wait for the program forever.
func withoutProgram(t *testing.T) e2e.Overrides {
	t.Helper()
	return e2e.Overrides{"/preload.js": javascript("globalThis.glassraftPreload = new Promise(() => {});")}
}

// bootWith returns a handler that serves the site's boot.js followed by a script, which runs before the program starts.
func bootWith(t *testing.T, script string) http.HandlerFunc {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	file, _ := harness.Report.Of("boot.js")
	boot, err := os.ReadFile(filepath.Join(harness.Dir, file.Name))
	require.NoError(t, err)
	return javascript(string(boot) + script)
}

// javascript returns a handler that serves a script.
func javascript(text string) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = w.Write([]byte(text)) // Ignore the error: the browser has disconnected.
	}
}
