package e2e_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
	"glassraft/tools/internal/browser"
	"glassraft/tools/site"
	"glassraft/web"
)

const (
	// subPath is the path of the site on these tests' hosts. Projects on GitHub Pages have one, too.
	subPath = "/a/b/"
	// blogPost is a page next to the site, with the embedded page in a frame.
	blogPost = "post.html"
)

// host is a static web server that serves the site as built, without any configuration.
type host struct {
	harness *e2e.Harness
	url     string

	mu    sync.Mutex
	asked []string // Paths below subPath, in the order of the requests.
}

// newHost serves the site below a path with a plain file server, which compresses nothing and sets no header except the
// type. If middleware is not nil, it wraps the file server to add what this host does differently.
func newHost(t *testing.T, middleware func(http.Handler) http.Handler) *host {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	h := &host{harness: harness}
	files := http.FileServer(http.Dir(harness.Dir))
	if middleware != nil {
		files = middleware(files)
	}
	mux := http.NewServeMux()
	mux.Handle(subPath, http.StripPrefix(strings.TrimSuffix(subPath, "/"), http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		h.mu.Lock()
		h.asked = append(h.asked, strings.TrimPrefix(r.URL.Path, "/"))
		h.mu.Unlock()
		files.ServeHTTP(w, r)
	})))
	mux.HandleFunc(subPath+blogPost, func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		_, _ = w.Write([]byte(`<!doctype html><link rel="icon" href="data:,"><p>A post.</p><iframe width="900" height="600" src="embed.html"></iframe>`))
	})
	server := httptest.NewServer(mux)
	t.Cleanup(server.Close)
	h.url = server.URL + subPath
	return h
}

// requests returns the paths that were requested so far.
func (h *host) requests() []string {
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.asked)
}

// file returns the file that was built from a source.
func (h *host) file(t *testing.T, source string) site.File {
	t.Helper()
	file, found := h.harness.Report.Of(source)
	require.True(t, found, source)
	return file
}

// On a host that compresses nothing, below any path, the page works, contacts no other host, and loads the compressed
// module.
func TestPageOnAPlainHost(t *testing.T) {
	t.Parallel()
	h := newHost(t, nil)
	p := &page{h.harness.NewTabAt(t, h.url), t}
	failures, addresses := p.WatchFailures(t), p.WatchRequests(t)
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	p.call("pause()")
	p.pressUntil(hasLeader)

	require.Empty(t, failures())
	for _, address := range addresses() {
		require.True(t, strings.HasPrefix(address, h.url), address)
	}
	program := h.file(t, "glassraft.wasm")
	timing := evaluate[struct{ Encoded, Transferred int }](p, `(() => {
		const [timing] = performance.getEntriesByName(new URL("`+program.Name+`.gz", location).href);
		return { Encoded: timing.encodedBodySize, Transferred: timing.transferSize };
	})()`)
	require.Equal(t, program.Gzip, timing.Encoded)
	require.Greater(t, timing.Transferred, program.Gzip)
	require.Less(t, timing.Transferred, program.Gzip+1000)
	for _, asked := range h.requests() {
		require.NotContains(t, asked, "scripts/", "etcd/raft's scripts are loaded only when they are needed")
	}
	p.requireHealthy()
}

func TestSlowUpstreamScriptsOnAPlainHost(t *testing.T) {
	t.Parallel()
	h := newHost(t, nil)
	p := &page{h.harness.NewTabAt(t, h.url), t}
	failures := p.WatchFailures(t)
	p.Navigate(t, p.URL)
	p.WaitReady(t)
	type script struct {
		web.Script

		Text string
	}
	scripts := evaluate[[]script](p, `(async () => {
		const index = await (await fetch(document.querySelector("script[data-scripts]").dataset.scripts)).json();
		return Promise.all(index.map(async (row) => ({ ...row, Text: await (await fetch(row.file)).text() })));
	})()`)
	require.Len(t, scripts, 28)
	for _, s := range scripts {
		want, err := os.ReadFile(filepath.Join(h.harness.Dir, filepath.FromSlash(s.File)))
		require.NoError(t, err)
		require.Equal(t, string(want), s.Text)
	}
	text, err := json.Marshal(scripts[0].Text)
	require.NoError(t, err)
	require.Empty(t, evaluate[checked](p, "glassraft.check("+string(text)+")").Differences)
	require.Empty(t, failures())
}

// However a host sends the module, the page decompresses it if necessary, falls back to the uncompressed file, and
// counts the right number of bytes.
func TestSlowPageTakesTheModuleFromAnyHost(t *testing.T) {
	t.Parallel()
	const (
		gzipped  = "gzipped"  // The page counts the compressed bytes as they arrive.
		unpacked = "unpacked" // The browser has already decompressed the module.
		plain    = "plain"
	)
	answering := func(suffix string, how func(http.ResponseWriter, *http.Request, http.Handler)) func(http.Handler) http.Handler {
		return func(files http.Handler) http.Handler {
			return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if strings.HasSuffix(r.URL.Path, suffix) {
					how(w, r, files)
					return
				}
				files.ServeHTTP(w, r)
			})
		}
	}
	coded := unpacked
	if *browserName == string(browser.WebKit) {
		coded = gzipped // It leaves .gz files as they are, so the page unpacks them.
	}
	tests := []struct {
		name       string
		middleware func(http.Handler) http.Handler
		before     string // A script that runs before the page's own.
		want       string
		wantsGzip  bool // Whether the page requests NAME.gz.
	}{
		{"a plain one", nil, "", gzipped, true},
		{"one that declares .gz as a coding", answering(".wasm.gz", func(w http.ResponseWriter, r *http.Request, files http.Handler) {
			w.Header().Set("Content-Encoding", "gzip")
			files.ServeHTTP(w, r)
		}), "", coded, true},
		{"one that knows no types, and a browser that unpacks nothing", answering(".wasm", func(w http.ResponseWriter, r *http.Request, files http.Handler) {
			w.Header().Set("Content-Type", "text/plain")
			files.ServeHTTP(w, r)
		}), "delete globalThis.DecompressionStream;", plain, false},
		{"one that knows no types of compressed files", answering(".gz", func(w http.ResponseWriter, r *http.Request, files http.Handler) {
			w.Header().Set("Content-Type", "text/html")
			files.ServeHTTP(w, r)
		}), "", gzipped, true},
		{"one that compresses", func(http.Handler) http.Handler {
			harness, err := startOnce()
			require.NoError(t, err)
			return harness.Handler
		}, "", unpacked, false},
		{"one without .gz", answering(".gz", func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
			http.NotFound(w, r)
		}), "", plain, true},
		{"one that has a page for everything", answering(".gz", func(w http.ResponseWriter, _ *http.Request, _ http.Handler) {
			_, _ = w.Write([]byte("<!doctype html><p>Not here.</p>")) // Ignore the error: the browser has disconnected.
		}), "", plain, true},
		{"one with half a .gz", answering(".wasm.gz", half), "", plain, true},
		{"one that breaks off", answering(".wasm.gz", breakOff), "", plain, true},
		{"one with a damaged .gz", answering(".wasm.gz", damaged), "", plain, true},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			h := newHost(t, test.middleware)
			p := &page{h.harness.NewTabAt(t, h.url), t}
			p.Preload(t, test.before)
			p.Navigate(t, p.URL)
			p.WaitReady(t)

			program := h.file(t, "glassraft.wasm")
			bytes := program.Raw
			if test.want == gzipped {
				bytes = program.Gzip
			}
			require.Equal(t, "Loading the Raft library: 100%", p.text("loading"))
			require.Equal(t, bytes, evaluate[int](p, `document.getElementById("progress").value`))
			require.Equal(t, bytes, evaluate[int](p, `document.getElementById("progress").max`))
			require.Equal(t, test.wantsGzip, slices.Contains(h.requests(), program.Name+".gz"))
		})
	}
}

// These functions damage a file on its way to the browser.

// half sends the first half as if it were the whole file.
func half(w http.ResponseWriter, r *http.Request, files http.Handler) {
	text := answer(w, r, files)
	send(w, text[:len(text)/2], len(text)/2)
}

// breakOff closes the connection after the first half.
func breakOff(w http.ResponseWriter, r *http.Request, files http.Handler) {
	text := answer(w, r, files)
	send(w, text[:len(text)/2], len(text))
	panic(http.ErrAbortHandler)
}

// damaged changes some bytes in the middle.
func damaged(w http.ResponseWriter, r *http.Request, files http.Handler) {
	text := answer(w, r, files)
	middle := len(text) / 2
	for i := range text[middle : middle+1000] {
		text[middle+i] ^= 0xff
	}
	send(w, text, len(text))
}

// answer returns a handler's response to a browser that has nothing cached. It sets all headers except the length.
func answer(w http.ResponseWriter, r *http.Request, files http.Handler) []byte {
	for _, conditional := range []string{"Range", "If-Range", "If-None-Match", "If-Modified-Since"} {
		r.Header.Del(conditional)
	}
	recorder := httptest.NewRecorder()
	files.ServeHTTP(recorder, r)
	maps.Copy(w.Header(), recorder.Header())
	return recorder.Body.Bytes()
}

func send(w http.ResponseWriter, text []byte, announced int) {
	w.Header().Set("Content-Length", strconv.Itoa(announced))
	_, _ = w.Write(text) // Ignore the error: the browser has disconnected.
}
