package e2e_test

import (
	"encoding/base64"
	"fmt"
	"net/http"
	"path/filepath"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

const (
	checkConnection = " Please check the connection and reload the page."
	putAgain        = " Please reload the page; if that does not help, the site has to be put on its server again."
	fault           = "Glassraft has stopped because of a fault of its own"
)

// Whatever fails, the page stays readable and says in one sentence what happened and what to do. Once the cause is
// gone, the Reload button brings the page back.
func TestSlowBootFailuresAreExplained(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	of := func(fail func(http.ResponseWriter, *http.Request, http.Handler)) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) { fail(w, r, harness.Handler) }
	}
	// plain makes the module fail in both forms, uncompressed and .gz, as on a host that does not compress responses
	// itself.
	plain := func(fail func(http.ResponseWriter, *http.Request, http.Handler)) e2e.Overrides {
		uncompressed := func(w http.ResponseWriter, r *http.Request) {
			r.Header.Del("Accept-Encoding")
			fail(w, r, harness.Handler)
		}
		return e2e.Overrides{"/glassraft.wasm": uncompressed, "/glassraft.wasm.gz": uncompressed}
	}
	program := func(class string) e2e.Overrides {
		return e2e.Overrides{
			"/boot.js":    bootWith(t, "globalThis.Go = "+class),
			"/preload.js": javascript("WebAssembly.compileStreaming = async () => new WebAssembly.Module(new Uint8Array([0, 0x61, 0x73, 0x6d, 1, 0, 0, 0]));"),
		}
	}
	tests := []struct {
		name      string
		overrides e2e.Overrides
		want      string // A regular expression.
	}{
		{
			"no WebAssembly", e2e.Overrides{"/preload.js": javascript("delete globalThis.WebAssembly;")},
			"Glassraft needs WebAssembly, which this browser does not offer or has switched off. Please try another browser.",
		},
		{
			"WebAssembly forbidden", e2e.Overrides{"/": func(w http.ResponseWriter, r *http.Request) {
				w.Header().Set("Content-Security-Policy", "script-src 'self'")
				http.ServeFile(w, r, filepath.Join(harness.Dir, "index.html"))
			}},
			"Glassraft needs WebAssembly, which this site's Content-Security-Policy or the browser's settings forbid here. " +
				"Please try another browser, or ask whoever runs the site to allow 'wasm-unsafe-eval'.",
		},
		{
			"no module", e2e.Overrides{"/glassraft.wasm": http.NotFound},
			`Glassraft did not load: the server answered “404 Not Found” for “glassraft\.[0-9a-f]{12}\.wasm”.` + putAgain,
		},
		{
			"a server in trouble", e2e.Overrides{"/glassraft.wasm": func(w http.ResponseWriter, _ *http.Request) {
				http.Error(w, "sorry", http.StatusServiceUnavailable)
			}},
			"Glassraft did not load: the server answered “503 Service Unavailable” for .*" + putAgain,
		},
		{
			"no answer", e2e.Overrides{"/glassraft.wasm": func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) }},
			"Glassraft did not load: the server cannot be reached." + checkConnection,
		},
		{"a module cut short", plain(half), `Glassraft did not load: the download ended at \d\d?%.` + checkConnection},
		{
			"a compressed module cut short", e2e.Overrides{"/glassraft.wasm": of(half)},
			`Glassraft did not load: the download (ended|stopped) at \d\d?%.` + checkConnection,
		},
		{"a connection that breaks", plain(breakOff), `Glassraft did not load: the download stopped at \d\d?%.` + checkConnection},
		{
			"a connection that breaks, compressed", e2e.Overrides{"/glassraft.wasm": of(breakOff)},
			`Glassraft did not load: the download (ended|stopped) at \d\d?%.` + checkConnection,
		},
		{
			"a page in place of the module", plain(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
				_, _ = w.Write([]byte("<!doctype html><p>Not here.</p>")) // Ignore the error: the browser has disconnected.
			}),
			"Glassraft did not load: what the server sent for “glassraft.*” is not the Raft library." + putAgain,
		},
		{
			"an answer without content", plain(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusNoContent) }),
			"Glassraft did not load: what the server sent for “glassraft.*” is not the Raft library." + putAgain,
		},
		{"a damaged module", plain(damaged), "Glassraft did not load: the Raft library arrived damaged." + putAgain},
		{
			"a program that panics at its start", program("class { async run() { this.exit(2); } };"),
			fault + ` \(exit status 2\). Please reload the page.`,
		},
		{
			"a program that traps", program(`class { async run() { throw new WebAssembly.RuntimeError("unreachable"); } };`),
			fault + ` \(unreachable\). Please reload the page.`,
		},
		{
			"a callback that traps", program(`class { run() {
				setTimeout(() => { throw new WebAssembly.RuntimeError("out of bounds"); });
				return new Promise(() => {});
			} };`),
			fault + ` \(out of bounds\). Please reload the page.`,
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			var healed atomic.Bool
			overrides := e2e.Overrides{}
			for path, fail := range test.overrides {
				overrides[path] = func(w http.ResponseWriter, r *http.Request) {
					if healed.Load() {
						harness.Handler.ServeHTTP(w, r)
						return
					}
					fail(w, r)
				}
			}
			tab := open(t, overrides)
			sentence := tab.WaitFailure(t)
			require.Regexp(t, "^"+test.want+"$", sentence)
			require.Equal(t, sentence, e2e.Evaluate[string](t, tab, `glassraft.ready.catch((error) => error.message)`))
			require.True(t, e2e.Evaluate[bool](t, tab, `document.getElementById("loading").hidden`))
			for _, readable := range []string{"h1", testID("stage"), testID("failure-sentence"), testID("reload")} {
				require.True(t, e2e.Evaluate[bool](t, tab, query(readable)+".checkVisibility()"), readable)
			}
			require.False(t, e2e.Evaluate[bool](t, tab, query(testID("rescue"))+".checkVisibility()"), "there is no run to save")

			healed.Store(true)
			tab.WaitNavigation(t, func() { clickIn(t, tab, testID("reload")) })
			tab.WaitReady(t)
		})
	}
}

func TestSlowOldBrowserGetsASentenceInsteadOfThePicture(t *testing.T) {
	t.Parallel()
	for feature, remove := range map[string]string{
		"light-dark": `CSS.supports = (_, value) => !value.includes("light-dark");`,
		"popovers":   "delete HTMLElement.prototype.popover;",
	} {
		t.Run(feature, func(t *testing.T) {
			t.Parallel()
			tab := open(t, e2e.Overrides{"/preload.js": javascript(remove)})
			require.Contains(t, tab.WaitFailure(t), "too old")
			require.True(t, e2e.Evaluate[bool](t, tab, query(testID("failure-sentence"))+".checkVisibility()"))
			require.False(t, e2e.Evaluate[bool](t, tab, query(testID("stage"))+".checkVisibility()"))
		})
	}
}

// preload.js only makes the start faster.
func TestSlowPageStartsWithoutItsPreloader(t *testing.T) {
	t.Parallel()
	open(t, e2e.Overrides{"/preload.js": http.NotFound}).WaitReady(t)
}

// Without boot.js, no script can notice the failure, so after a while the style sheet shows what to do.
func TestSlowPageWithoutItsLoader(t *testing.T) {
	t.Parallel()
	for name, isReduced := range map[string]bool{"with motion": false, "with reduced motion": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			tab := open(t, e2e.Overrides{"/boot.js": http.NotFound})
			if isReduced {
				tab.EmulateMedia(t, "prefers-reduced-motion", "reduce")
			}
			const visible = `.checkVisibility({ visibilityProperty: true })`
			e2e.Evaluate[any](t, tab, `document.getAnimations().forEach((animation) => { animation.pause(); animation.currentTime = 5_000; })`)
			require.False(t, e2e.Evaluate[bool](t, tab, query(testID("late"))+visible))
			e2e.Evaluate[any](t, tab, `document.getAnimations().forEach((animation) => animation.finish())`) // Skip the wait.
			require.True(t, e2e.Evaluate[bool](t, tab, query(testID("late"))+visible))
			require.Contains(t, e2e.Evaluate[string](t, tab, query(testID("late"))+".textContent"), "reload the page")
		})
	}
}

// endProgramScript lets a test end the real program as a panic would: it repeats what wasm_exec.js does in runtime.wasmExit and
// afterwards.
const endProgramScript = `
	const run = Go.prototype.run;
	Go.prototype.run = function (instance) {
		globalThis.endProgram = (status) => {
			this.exited = true;
			this.exit(status);
			this._resolveExitPromise();
		};
		return run.call(this, instance);
	};`

// openEndablePage opens the page with a program that endProgram(status) can end.
func openEndablePage(t *testing.T) *page {
	t.Helper()
	tab := open(t, e2e.Overrides{"/boot.js": bootWith(t, endProgramScript)})
	tab.WaitReady(t)
	p := &page{tab, t}
	p.call("pause()")
	return p
}

// If the program ends while the page is in use, the last picture stays, and the page offers the saved run.
func TestSlowPageKeepsTheRunWhenTheProgramEnds(t *testing.T) {
	t.Parallel()
	const (
		older = `localStorage.setItem("glassraft.run.a", JSON.stringify({ saved: btoa("older"), written: 1 }));`
		newer = `localStorage.setItem("glassraft.run.b", JSON.stringify({ saved: btoa("newer\0\xff"), written: 2, more: "x" }));`
		noise = `localStorage.setItem("glassraft.run.c", "{"); localStorage.setItem("glassraft.run.d", "null");
			localStorage.setItem("glassraft.run.e", '{"saved":"~~~","written":9}'); localStorage.setItem("other", '{"saved":"eA==","written":9}');`
	)
	tests := []struct{ name, before, want string }{
		{"nothing kept", noise, ""},
		{"a kept run", older, "older"},
		{"the newest of the kept", newer + older + noise, "newer\x00\xff"},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			p := openEndablePage(t)
			nodes := evaluate[int](p, `document.querySelectorAll(".node").length`)
			// Do this in one go: two seconds after the start, the program also saves the run that plays by itself.
			evaluate[any](p, "(() => { localStorage.clear(); "+test.before+" endProgram(2); })()")
			require.Equal(t, fault+" (exit status 2). Please reload the page.", p.WaitFailure(t))
			require.Equal(t, nodes, evaluate[int](p, `document.querySelectorAll(".node").length`), "the last picture stays")
			require.Equal(t, "Go program has already exited",
				evaluate[string](p, `(() => { try { glassraft.step(1); } catch (error) { return error.message; } })()`))
			require.Equal(t, test.want != "", evaluate[bool](p, query(testID("rescue"))+".checkVisibility()"))
			if test.want != "" {
				name, text := p.Download(t, func() { clickIn(t, p.Tab, testID("rescue")) })
				require.Equal(t, "glassraft-run.graft", name)
				require.Equal(t, test.want, string(text))
			}
			p.WaitNavigation(t, func() { clickIn(t, p.Tab, testID("reload")) })
			p.WaitReady(t)
		})
	}
}

// The page offers a run from an earlier visit even if the program does not load.
func TestPageOffersTheRunWhenItDoesNotLoad(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	tab := harness.NewTab(t, e2e.Overrides{"/glassraft.wasm": http.NotFound})
	saved := base64.StdEncoding.EncodeToString([]byte("kept"))
	tab.Preload(t, fmt.Sprintf(`localStorage.setItem("glassraft.run.1", '{"saved":"%s"}')`, saved))
	tab.Navigate(t, tab.URL)
	tab.WaitFailure(t)
	_, text := tab.Download(t, func() { clickIn(t, tab, testID("rescue")) })
	require.Equal(t, "kept", string(text))
}

// Opened with a double click, index.html says that it needs a web server.
func TestSlowAPageWithoutAServer(t *testing.T) {
	t.Parallel()
	harness, err := startOnce()
	require.NoError(t, err)
	tab := harness.NewTabAt(t, "file://"+filepath.ToSlash(filepath.Join(harness.Dir, "index.html")))
	tab.Navigate(t, tab.URL)
	tab.WaitUntil(t, `document.querySelector("#failure-sentence")?.textContent.startsWith("Glassraft needs a web server")`)
}
