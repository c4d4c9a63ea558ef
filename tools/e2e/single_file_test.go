package e2e_test

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site"
)

// singleFileDir is the temporary folder of singlePage, which TestMain removes.
var singleFileDir string

// singlePage builds the page as a single file, from the sources, and returns its path.
var singlePage = sync.OnceValues(func() (string, error) {
	if _, err := startOnce(); err != nil {
		return "", err
	}
	root, err := site.Root(context.Background())
	if err != nil {
		return "", err
	}
	if singleFileDir, err = os.MkdirTemp("", "glassraft-single-"); err != nil {
		return "", err
	}
	file := filepath.Join(singleFileDir, "single.html")
	_, err = gocommand.Output(context.Background(), root, nil, "run", "./tools/glassraft", "build", "-single", file)
	return file, err
})

// openSingle opens the single file with a suffix on its address. If change is not nil, it modifies the file first.
func openSingle(t *testing.T, suffix string, change func(text string) string) *page {
	t.Helper()
	file, err := singlePage()
	require.NoError(t, err)
	if change != nil {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		file = filepath.Join(t.TempDir(), "changed.html")
		require.NoError(t, os.WriteFile(file, []byte(change(string(text))), 0o644))
	}
	p := &page{started.NewTabAt(t, "file://"+filepath.ToSlash(file)), t}
	p.Preload(t, violations)
	p.Navigate(t, p.URL+suffix)
	p.WaitReady(t)
	if !evaluate[bool](p, `"violations" in globalThis`) { // WebKit's driver runs nothing before the scripts of a file.
		evaluate[any](p, "(() => {"+violations+"})()")
	}
	return p
}

// The single file works like the page, and contacts no server.
func TestSlowSingleFile(t *testing.T) {
	t.Parallel()
	p := openSingle(t, "#lesson.first-election.3", nil)
	asked := p.WatchRequests(t)
	p.waitText("lesson-step", "step 3 of ")
	p.call("pause()")
	p.callText("load", threeNodes)
	p.call("step(20)")
	was := p.position()

	p.press("lessons")
	p.waitText("course-next", "The first election")
	require.False(t, p.exists("differences"), "a single file has no guide")
	p.press("scripts")
	p.waitText("dialog", "campaign")
	p.press("dialog-close")
	p.press("free-play")
	name, trace := p.Download(t, func() { p.menu("save-trace") })
	require.Equal(t, "run.ndjson", withoutFigures(name))
	require.NotEmpty(t, trace)
	name, picture := p.Download(t, func() { p.menu("picture-svg") })
	require.Equal(t, "stage.svg", name)
	require.Contains(t, string(picture), "<svg")

	p.openTab("source")
	p.waitForSource()

	p.openShare()
	p.waitText("share.file", "its links open only here")
	p.press("dialog-close")
	p.press("menu.Menu")
	p.press("menu.Menu.palette")
	require.Contains(t, p.text("palette"), "Licences")
	require.NotContains(t, p.text("palette"), "Offline use")

	for _, address := range asked() {
		require.Regexp(t, "^(blob|data):", address)
	}
	require.Empty(t, evaluate[[]string](p, "violations"))
	p.reload()
	require.Equal(t, was, p.position())
	p.press("lessons")
	p.askAndReturn()
	require.False(t, p.exists("all-questions"))
	p.requireHealthy()
}

// A page opened from a file can't load the files of workers, so it contains them.
func TestSlowSingleFileStartsWorkers(t *testing.T) {
	t.Parallel()
	p := openSingle(t, "", func(text string) string {
		text = strings.Replace(text, ` data-task="`, ` data-task="worker/echo.js" data-unused="`, 1)
		return strings.Replace(text, `<script type="text/plain"`, `<script type="text/plain" data-file="worker/echo.js">onmessage = ({ data }) => postMessage(data + data);</script>`+
			"\n"+`<script type="text/plain"`, 1)
	})
	require.Equal(t, "2121", evaluate[string](p, `new Promise((done) => {
		const worker = new Worker(glassraftHost.workerURL("task"));
		worker.onmessage = ({ data }) => done(data);
		worker.postMessage("21");
	})`))
}

// In the single file, too, only the page's own scripts run.
func TestSlowSingleFileKeepsItsPolicy(t *testing.T) {
	t.Parallel()
	p := openSingle(t, "", func(text string) string {
		return strings.Replace(text, "</body>", `<script>globalThis.ran = true;</script></body>`, 1)
	})
	p.WaitUntil(t, `violations.includes("script-src-elem")`)
	require.False(t, evaluate[bool](p, `"ran" in globalThis`))
}

func TestASinglePageOpensItsLesson(t *testing.T) {
	t.Parallel()
	_, err := startOnce()
	require.NoError(t, err)
	root, err := site.Root(t.Context())
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "demo.html")
	_, err = gocommand.Output(t.Context(), root, nil, "run", "./tools/glassraft", "build", "-single", file, "-open", "wasm/mode/lesson/testdata/options.txt")
	require.NoError(t, err)

	p := &page{started.NewTabAt(t, "file://"+filepath.ToSlash(file)), t}
	reducedMotion(p)
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.waitText("lesson-step", "step 1 of 4")
	p.press("lesson-next")
	p.click(testID("lesson-option") + ":last-child")
	p.waitText("lesson-why", "S1 still leads term 1")
	p.press("lesson-next")
	p.waitText("lesson-step", "step 2 of 4")
	p.reload()
	p.waitText("lesson-step", "step 2 of 4")
	p.requireHealthy()
}
