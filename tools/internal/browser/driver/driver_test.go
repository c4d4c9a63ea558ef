package driver_test

import (
	"context"
	"encoding/json"
	"flag"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser"
	"glassraft/tools/internal/browser/driver"
	"glassraft/tools/suite"
)

// browserName is the browser that runs the tests.
var browserName = flag.String("browser", string(browser.Chromium), "the browser to test: chromium, firefox or webkit")

// page records what happens to it. Its policy is as strict as that of our site.
const page = `<!doctype html><html lang="en"><head><meta charset="utf-8"><link rel="icon" href="data:,"><meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self'; connect-src 'self'; require-trusted-types-for 'script'">
<title>A page</title><script src="script.js"></script></head><body><input id="text"><a href="?next">Next</a></body></html>`

const script = `
	globalThis.seen = [];
	const note = (...values) => seen.push(values.join(" "));
	addEventListener("click", (e) => note("click", e.clientX, e.clientY));
	addEventListener("keydown", (e) => note("key", e.key, e.ctrlKey, e.shiftKey));
	addEventListener("pointermove", (e) => note("move", e.clientX, e.clientY, e.buttons));
	addEventListener("wheel", (e) => { // The browser itself would zoom.
		e.preventDefault();
		note("wheel", Math.sign(e.deltaY), e.ctrlKey);
	}, { passive: false });
`

// testTab is a tab from which a test can read values.
type testTab struct {
	driver.Tab

	t   *testing.T
	url string
}

func open(t *testing.T) testTab {
	t.Helper()
	mux := http.NewServeMux()
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, page) })
	mux.HandleFunc("/script.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = io.WriteString(w, script)
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	t.Cleanup(cancel)
	b, err := driver.Start(context.Background(), browser.Name(*browserName))
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, b.Close()) })
	tab, err := b.Open(ctx)
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, tab.Close()) })
	return testTab{tab, t, server.URL + "/"}
}

// value returns the value of an expression.
func (p testTab) value(expression string) any {
	p.t.Helper()
	text, err := p.Evaluate(expression)
	require.NoError(p.t, err)
	if text == nil {
		return nil
	}
	var value any
	require.NoError(p.t, json.Unmarshal(text, &value))
	return value
}

// wait waits until a condition is true in the page.
func (p testTab) wait(condition string) {
	p.t.Helper()
	p.value(`new Promise((done) => { const look = () => (` + condition + `) ? done(true) : requestAnimationFrame(look); look(); })`)
}

// TestTab tries everything that a tab can do, in a single browser, because starting one takes longest.
func TestTab(t *testing.T) {
	suite.FullOnly(t, "needs a browser")
	p := open(t)
	do := func(name string, part func(p testTab)) {
		t.Run(name, func(t *testing.T) { part(testTab{p.Tab, t, p.url}) })
	}
	do("a script before the page's", func(p testTab) {
		require.NoError(p.t, p.Preload(`globalThis.early = document.body === null;`))
		require.NoError(p.t, p.UserAgent("Test/1"))
		require.NoError(p.t, p.Navigate(p.url))
		require.Equal(p.t, true, p.value("early"))
		require.Equal(p.t, "Test/1", p.value("navigator.userAgent"))
	})
	do("the size of a new tab", func(p testTab) {
		sibling, err := p.NewSibling()
		require.NoError(p.t, err)
		require.NoError(p.t, sibling.Navigate(p.url))
		for _, tab := range []testTab{{sibling, p.t, p.url}, p} {
			require.Equal(p.t, []any{800.0, 600.0}, tab.value("[innerWidth, innerHeight]"))
		}
		require.NoError(p.t, sibling.Close())
	})
	do("values", func(p testTab) {
		require.Equal(p.t, "A page", p.value("document.title"))
		require.Equal(p.t, []any{1.5, map[string]any{"a": nil}}, p.value("Promise.resolve([1.5, { a: null }])"))
		require.Nil(p.t, p.value("undefined"))
		_, err := p.Evaluate(`Promise.reject(new Error("no way"))`)
		require.ErrorContains(p.t, err, "no way")
	})
	do("mouse", func(p testTab) {
		at := input.DispatchMouseEventParams{Type: chromedp.MousePressed, X: 200, Y: 100, Button: input.MouseButtonLeft, ClickCount: 1}
		require.NoError(p.t, p.Mouse(at))
		require.NoError(p.t, p.Mouse(input.DispatchMouseEventParams{Type: chromedp.MouseMoved, X: 210, Y: 110, Button: input.MouseButtonLeft, Buttons: 1}))
		at.Type = chromedp.MouseReleased
		require.NoError(p.t, p.Mouse(at))
		p.wait(`seen.includes("click 200 100") && seen.includes("move 210 110 1")`)
		turn := input.DispatchMouseEventParams{Type: chromedp.MouseWheel, X: 200, Y: 100, DeltaX: 0.001, DeltaY: -100}
		require.NoError(p.t, p.Mouse(turn))
		p.wait(`seen.includes("wheel -1 false")`)
		turn.Modifiers = int64(kb.ModifierCtrl)
		require.NoError(p.t, p.Mouse(turn))
		p.wait(`seen.includes("wheel -1 true")`)
	})
	do("keys", func(p testTab) {
		p.value(`document.getElementById("text").focus()`)
		require.NoError(p.t, p.Keys("aé?"+kb.ArrowLeft+"b\b", 0))
		p.wait(`document.getElementById("text").value === "aé?"`)
		require.NoError(p.t, p.Keys("a", kb.ModifierCtrl))
		require.NoError(p.t, p.Keys("x", 0))
		p.wait(`document.getElementById("text").value === "x"`)
		for _, key := range []string{"? false true", "ArrowLeft false false", "a true false"} {
			require.Contains(p.t, p.value("seen"), "key "+key)
		}
	})
	do("a key that the page cancels", func(p testTab) {
		p.value(`addEventListener("keydown", (e) => e.preventDefault(), { once: true })`)
		require.NoError(p.t, p.Keys("yz", 0))
		p.wait(`document.getElementById("text").value.endsWith("z")`)
		require.Equal(p.t, "xz", p.value(`document.getElementById("text").value`))
	})
	do("tap", func(p testTab) {
		require.NoError(p.t, p.Resize(390, 844, true))
		require.Equal(p.t, []any{390.0, 844.0}, p.value("[innerWidth, innerHeight]"))
		p.value(`(globalThis.pointers = [], addEventListener("pointerdown", (e) => pointers.push(e.pointerType)), true)`)
		require.NoError(p.t, p.Tap(150, 300))
		p.wait(`seen.includes("click 150 300")`)
		at := input.DispatchMouseEventParams{X: 160, Y: 320, Button: input.MouseButtonLeft, ClickCount: 1}
		at.Type = chromedp.MousePressed
		require.NoError(p.t, p.Mouse(at))
		at.Type = chromedp.MouseReleased
		require.NoError(p.t, p.Mouse(at))
		p.wait("pointers.length === 2")
		require.Equal(p.t, []any{"touch", "mouse"}, p.value("pointers"))
	})
	do("media", func(p testTab) {
		for _, media := range [][2]string{
			{"prefers-color-scheme", "dark"}, {"prefers-color-scheme", "light"}, {"prefers-reduced-motion", "reduce"},
		} {
			require.NoError(p.t, p.Media(media[0], media[1]))
			require.Equal(p.t, true, p.value(`matchMedia("(`+media[0]+`: `+media[1]+`)").matches`))
		}
		require.NoError(p.t, p.Media("prefers-color-scheme", "dark"))
		require.Equal(p.t, true, p.value(`matchMedia("(prefers-reduced-motion: reduce)").matches`), "one feature does not reset another")
	})
	do("console and requests", func(p testTab) {
		requests, err := p.Watch()
		require.NoError(p.t, err)
		p.value(`void console.log("hello")`)
		p.value(`void setTimeout(() => { throw new Error("oh no"); })`)
		p.value(`fetch("missing?x").then((answer) => answer.text())`)
		require.Eventually(p.t, func() bool {
			return contains(p.Console(), false, "hello") && contains(p.Console(), true, "oh no")
		}, time.Minute, 10*time.Millisecond)
		require.Eventually(p.t, func() bool {
			all := requests()
			return len(all) == 1 && all[0] == driver.Request{URL: p.url + "missing?x", Failure: "Not Found"}
		}, time.Minute, 10*time.Millisecond)
	})
	do("download", func(p testTab) {
		file, err := p.Download(func() {
			p.value(`(() => {
				const link = document.createElement("a");
				link.href = URL.createObjectURL(new Blob(["content"]));
				link.download = "name.txt";
				link.click();
			})()`)
		})
		require.NoError(p.t, err)
		require.Equal(p.t, driver.File{Name: "name.txt", Content: []byte("content")}, file)
	})
	do("choose a file", func(p testTab) {
		path := filepath.Join(t.TempDir(), "chosen.txt")
		require.NoError(p.t, os.WriteFile(path, []byte("chosen"), 0o600))
		p.value(`void addEventListener("keydown", (event) => {
			const input = document.createElement("input");
			input.type = "file";
			input.addEventListener("change", () => { globalThis.chosen = input.files[0].name; });
			input.click();
		}, { once: true })`)
		require.NoError(p.t, p.ChooseFile(path, func() { require.NoError(p.t, p.Keys("o", 0)) }))
		p.wait(`globalThis.chosen === "chosen.txt"`)
	})
	do("a tab beside", func(p testTab) {
		p.value(`localStorage.setItem("shared", "yes")`)
		beside, err := p.NewSibling()
		require.NoError(p.t, err)
		q := testTab{beside, p.t, p.url}
		require.NoError(p.t, q.Navigate(p.url))
		require.Equal(p.t, "yes", q.value("localStorage.shared"))
		require.NoError(p.t, q.Close())
		require.Equal(p.t, "A page", p.value("document.title"))
	})
	do("another page", func(p testTab) {
		require.NoError(p.t, p.WaitNavigation(func() { p.value(`void document.querySelector("a").click()`) }))
		require.Equal(p.t, "?next", p.value("location.search"))
		p.value("void (globalThis.old = true)")
		require.NoError(p.t, p.Reload())
		require.Nil(p.t, p.value("globalThis.old"))
		picture, err := p.Screenshot()
		require.NoError(p.t, err)
		require.Equal(p.t, "\x89PNG", string(picture[:4]))
	})
}

func contains(messages []driver.Message, isError bool, text string) bool {
	for _, m := range messages {
		if m.IsError == isError && strings.Contains(m.Text, text) { // Firefox adds the place in the script.
			return true
		}
	}
	return false
}
