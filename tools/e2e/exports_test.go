package e2e_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/export"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/tools/e2e"
)

// exportable is a run with clients that contains only events known to the library's TLA+ specification.
const exportable = threeNodes + `run until leader != none within 2s
add-clients 2 operations=5 reads=25%
run for 2s
`

// exports lists the formats that a run can be saved in, each with the engine's function that writes it. If that is nil,
// only a program built with the library's tag can write the format.
var exports = []struct {
	kind, file string
	write      func(io.Writer, core.Config, []core.Event) error
}{
	{"trace", "run.ndjson", export.Trace},
	{"shiviz", "run.shiviz.txt", export.ShiViz},
	{"tla", "run.tla.ndjson", nil},
	{"history", "run.history.html", export.Porcupine},
}

// requireExports saves the run up to the current event in every format, and compares the files with the engine's own
// output.
func (p *page) requireExports() {
	p.t.Helper()
	file, err := script.Parse(evaluate[string](p, "glassraft.script()"))
	require.NoError(p.t, err)
	runner, err := script.NewRunner(file)
	require.NoError(p.t, err)
	require.Empty(p.t, runner.Run().Differences)
	h := runner.History()
	for _, e := range exports {
		name, text := p.saveFromMenu("save-" + e.kind)
		require.Equal(p.t, e.file, withoutFigures(name))
		if e.write == nil {
			requireLibraryTrace(p.t, text)
			continue
		}
		var want bytes.Buffer
		require.NoError(p.t, e.write(&want, h.Config(), h.Events()))
		require.Equal(p.t, want.String(), string(text), e.kind)
	}
}

// requireLibraryTrace checks that a text is the library's own trace, in lines of JSON, with all nodes and an election.
func requireLibraryTrace(t testing.TB, text []byte) {
	t.Helper()
	seen := map[string]bool{}
	for line := range bytes.Lines(text) {
		var entry struct {
			Tag   string `json:"tag"`
			Event struct {
				Name string `json:"name"`
				Node string `json:"nid"`
			} `json:"event"`
		}
		require.NoError(t, json.Unmarshal(line, &entry))
		require.Equal(t, "trace", entry.Tag)
		seen[entry.Event.Name], seen[entry.Event.Node] = true, true
	}
	for _, name := range []string{"1", "2", "3", "BecomeCandidate", "BecomeLeader", "Commit"} {
		require.True(t, seen[name], "%s is not in the trace", name)
	}
}

func TestExportsMatchTheEngine(t *testing.T) {
	t.Parallel()
	p := openPage(t, func(p *page) { p.Preload(t, violations) })
	addresses := p.WatchRequests(t)
	p.callText("load", exportable)
	p.call("back(3)")
	asked := slices.ContainsFunc(addresses(), func(address string) bool { return strings.Contains(address, "/worker.") })
	require.False(t, asked, "the export program is loaded only when it is needed")
	p.requireExports()
	require.Empty(t, evaluate[[]string](p, "violations"))
	require.Equal(t, "undefined", evaluate[string](p, "typeof glassraftExportTask"))
	p.call("step(1)")
}

// Even if the host compresses nothing, and whatever the site's path, the page gets the export program compressed.
func TestSlowExportsOnAPlainHost(t *testing.T) {
	t.Parallel()
	h := newHost(t, nil)
	p := &page{h.harness.NewTabAt(t, h.url), t}
	failures := p.WatchFailures(t)
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.callText("load", exportable)
	program := h.file(t, "worker.wasm")
	require.False(t, slices.ContainsFunc(h.requests(), func(asked string) bool { return strings.HasPrefix(asked, program.Name) }))
	p.requireExports()
	require.Contains(t, h.requests(), program.Name+".gz")
	require.Empty(t, failures())
	p.requireHealthy()
}

// If an export fails, the page says why in one sentence and keeps working.
func TestSlowExportThatFails(t *testing.T) {
	t.Parallel()
	const loading = `The export could not be loaded: `
	saying := func(sentence string) e2e.Overrides {
		return e2e.Overrides{"/boot.js": bootWith(t, "glassraftHost.runTask = async () => { throw new Error('"+sentence+"'); };")}
	}
	sending := func(text string) e2e.Overrides {
		send := func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write([]byte(text)) // Ignore the error: the browser has disconnected.
		}
		return e2e.Overrides{"/worker.wasm": send, "/worker.wasm.gz": send}
	}
	tests := []struct {
		name      string
		overrides e2e.Overrides
		want      string // A regular expression.
	}{
		{"no program", e2e.Overrides{"/worker.wasm": http.NotFound}, loading + `the server answered “404 Not Found” for “worker\.[0-9a-f]{12}\.wasm”\.` + putAgain},
		{"no answer", e2e.Overrides{"/worker.wasm": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }}, loading + "the server cannot be reached." + checkConnection},
		{"something else", sending("<!doctype html>"), loading + `what the server sent for “worker\.[0-9a-f]{12}\.wasm” is not the program that writes exports\.` + putAgain},
		{"a part of it", sending("\x00asm\x01\x00\x00\x00"), loading + `the download ended at 0%\.` + checkConnection},
		{"a run that cannot be written", saying("This run cannot be exported: it is too long."), `This run cannot be exported: it is too long\.`},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			tab := open(t, test.overrides)
			p := &page{tab, t}
			p.WaitReady(t)
			p.callText("load", exportable)
			p.stepByEvents()
			p.clickOnly(p.reveal("save-trace"))
			p.WaitUntil(t, query(testID("error"))+" !== null")
			require.Regexp(t, "^"+test.want+"$", p.text("error"))

			event := p.frame().Event
			p.press("back")
			require.Equal(t, event-1, p.frame().Event)
			require.False(t, p.exists("error"), "the next action clears the error")
		})
	}
}

func TestSlowExportAfterAFailure(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	broken := make(chan bool, 1)
	broken <- true
	p := &page{open(t, e2e.Overrides{"/worker.wasm": func(w http.ResponseWriter, r *http.Request) {
		down := <-broken
		broken <- down
		if down {
			http.Error(w, "sorry", http.StatusServiceUnavailable)
			return
		}
		harness.Handler.ServeHTTP(w, r)
	}}), t}
	p.WaitReady(t)
	p.callText("load", exportable)
	p.clickOnly(p.reveal("save-trace"))
	p.WaitUntil(t, query(testID("error"))+" !== null")
	require.Contains(t, p.text("error"), "the server answered “503 Service Unavailable”")
	<-broken
	broken <- false
	p.requireExports()
}

// Each format that a run can be saved in gives a valid file.
func TestSlowExports(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", ledCluster+"add-clients 2 operations=3\nrun for 1s log-level=none\n")
	before := p.frameText()
	for _, row := range []struct {
		id, name string
		check    func(t *testing.T, content []byte)
	}{
		{"save-script", "run.txt", func(t *testing.T, content []byte) {
			require.Equal(t, p.traceHash(), replayed(t, string(content)))
		}},
		{"save-trace", "run.ndjson", func(t *testing.T, content []byte) { require.Greater(t, objects(t, content), 100) }},
		{"save-tla", "run.tla.ndjson", func(t *testing.T, content []byte) { require.Positive(t, objects(t, content)) }},
		{"save-shiviz", "run.shiviz.txt", func(t *testing.T, content []byte) {
			require.Regexp(t, `(?m)^\S+ \{"\S+":\d+`, string(content), "a host and its clock")
			require.Contains(t, string(content), "S1")
		}},
		{"save-history", "run.history.html", func(t *testing.T, content []byte) {
			require.Contains(t, string(content), "<html")
			require.Contains(t, string(content), "c1")
		}},
		{"picture-svg", "stage.svg", requireSVG("S1", 20)},
		{"picture-timeline", "timeline.svg", func(t *testing.T, content []byte) {
			requireSVG("leads term", 7)(t, content)
			require.Contains(t, string(content), "<circle", "the story's stop")
		}},
		{"picture-png", "stage.png", func(t *testing.T, content []byte) {
			require.True(t, bytes.HasPrefix(content, []byte("\x89PNG\r\n\x1a\n")))
			require.Greater(t, len(content), 5_000)
		}},
		{"save", "run.graft", func(t *testing.T, content []byte) { require.NotEmpty(t, content) }},
	} {
		t.Run(row.id, func(t *testing.T) {
			q := p.in(t)
			name, content := q.saveFromMenu(row.id)
			require.Equal(t, row.name, withoutFigures(name))
			row.check(t, content)
			require.Equal(t, before, q.frameText(), "saving changes nothing")
		})
	}
}

// runNatively runs a script outside the browser. No command may fail.
func runNatively(t *testing.T, text string) *history.History {
	t.Helper()
	file, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	require.Empty(t, runner.Run().Differences)
	return runner.History()
}

// replayed runs a script natively and returns the hash of its trace.
func replayed(t *testing.T, text string) string {
	t.Helper()
	sum := sha256.Sum256(runNatively(t, text).Trace())
	return hex.EncodeToString(sum[:])
}

// objects returns the number of lines, and checks that each is a JSON object.
func objects(t *testing.T, content []byte) int {
	t.Helper()
	lines := strings.Split(strings.TrimSpace(string(content)), "\n")
	for _, line := range lines {
		var object map[string]any
		require.NoError(t, json.Unmarshal([]byte(line), &object), line)
	}
	return len(lines)
}

// requireSVG returns a check for a picture that needs no other file: well-formed, without scripts or style variables,
// and with a text in it.
func requireSVG(text string, elementsAbove int) func(t *testing.T, content []byte) {
	return func(t *testing.T, content []byte) {
		decoder := xml.NewDecoder(bytes.NewReader(content))
		elements := 0
		for {
			token, err := decoder.Token()
			if err == io.EOF {
				break
			}
			require.NoError(t, err)
			if start, is := token.(xml.StartElement); is {
				if elements++; elements == 1 {
					require.Equal(t, xml.Name{Space: "http://www.w3.org/2000/svg", Local: "svg"}, start.Name)
				}
				require.NotEqual(t, "script", start.Name.Local)
			}
		}
		require.Greater(t, elements, elementsAbove)
		require.Contains(t, string(content), text)
		require.NotContains(t, string(content), "var(", "the picture needs no style sheet")
	}
}

// Porcupine's page shows the keys and values of a script, which may come from anyone.
func TestSlowHistoryShowsValuesAsText(t *testing.T) {
	t.Parallel()
	first, second := strconv.Quote(`<img src=x onerror=document.title='changed'>`), strconv.Quote(`</script><b>&lt;   &`)
	const key = "<i>"
	p := openPage(t)
	p.callText("load", fmt.Sprintf("glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n"+
		"propose 1 set %[1]s %[2]s\nstabilize\npropose 1 set %[1]s %[3]s\nstabilize\n", key, first, second))
	_, text := p.saveFromMenu("save-history")
	file := filepath.Join(t.TempDir(), "history.html")
	require.NoError(t, os.WriteFile(file, text, 0o644))

	tab := started.NewTabAt(t, "file://"+filepath.ToSlash(file))
	tab.Resize(t, 1600, 800, false)
	tab.Navigate(t, tab.URL)
	tab.WaitUntil(t, `document.querySelector(".target-rect") !== null`)
	shown := func(expression string) string {
		return strings.ReplaceAll(e2e.Evaluate[string](t, tab, expression), "\u00a0", " ")
	}
	for i, want := range []struct{ value, states string }{
		{first, "New state:\n" + first + "\n"},
		{second, "Previous state:\n" + first + "\n\nNew state:\n" + second + "\n"},
	} {
		require.Equal(t, "by hand at S1: set "+key+" "+want.value+" -> ok", shown(fmt.Sprintf(`document.querySelectorAll(".history-text")[%d].textContent`, i)))
		at := e2e.Evaluate[point](t, tab, fmt.Sprintf(`(() => {
			const b = document.querySelector('.target-rect[data-index="%d"]').getBoundingClientRect();
			return { X: b.x + b.width / 2, Y: b.y + b.height / 2 };
		})()`, i))
		hover := func() {
			tab.SendMouseEvent(t, input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseMoved, X: at.X, Y: at.Y})
		}
		click := func() { tab.Click(t, at.X, at.Y) }
		for _, do := range []func(){hover, click} {
			do()
			tab.WaitUntil(t, `document.querySelector(".tooltip").style.display === "block"`)
			require.Zero(t, e2e.Evaluate[int](t, tab, `document.querySelectorAll("img, b, i").length`))
			require.Contains(t, shown(`document.querySelector(".tooltip").innerText`), want.states)
		}
		click() // A second click clears the selection.
	}
	require.Equal(t, "Porcupine", shown("document.title"))
}

// withoutFigures removes the figures that tell one run's files from another's.
func withoutFigures(name string) string {
	return regexp.MustCompile(`-\d+-nodes-\d+-events-\w{4}`).ReplaceAllString(name, "")
}
