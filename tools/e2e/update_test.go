package e2e_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// These tests update a site in place, on a host that sends Last-Modified but no Cache-Control. The dates are so old that the browser
// uses its copies for months without asking.

// release is a build of the site, by the names of its files.
type release struct {
	date  time.Time
	files map[string][]byte
}

// newRelease patches the built site into a release with a number. Its programs, its main script and its lists have names of their
// own, and the title of its first lesson has the number. Once the page is ready, it tells the top window what it runs.
func (s *changingHost) newRelease(t *testing.T, number int) release {
	t.Helper()
	var renames []string
	sources := []string{"glassraft.wasm", "boot.js", web.LessonsIndex, web.QuestionsIndex, web.ChallengesIndex, web.ScriptsIndex}
	for _, source := range sources {
		file := s.file(t, source)
		renames = append(renames, file.Name, strings.Replace(file.Name, file.SHA256[:12], fmt.Sprintf("%012d", number), 1))
	}
	rename := strings.NewReplacer(renames...).Replace
	r := release{time.Date(2010+number, 1, 1, 0, 0, 0, 0, time.UTC), map[string][]byte{}}
	for _, file := range s.harness.Report.Files {
		if file.Source == "worker.wasm" || file.Source == "source.wasm" {
			continue
		}
		text, err := os.ReadFile(filepath.Join(s.harness.Dir, file.Name))
		require.NoError(t, err)
		switch file.Source {
		case "index.html", "embed.html":
			text = []byte(rename(string(text)))
		case web.LessonsIndex:
			text = bytes.ReplaceAll(text, []byte("The first election"), fmt.Appendf(nil, "Lessons %d", number))
		case "preload.js": // On a busy machine, the page must not give up waiting for its fresh copy.
			text = append([]byte("AbortSignal.timeout = () => undefined;"), text...)
		case "boot.js":
			text = fmt.Appendf(text, `;glassraft.ready.then(() => glassraft.lesson()?.title, (error) => error.message)
				.then((title) => top.postMessage({ running: "Program %d, " + title }, "*"));`, number)
		case "glassraft.wasm":
			r.files[rename(file.Name)+".gz"], err = os.ReadFile(filepath.Join(s.harness.Dir, file.Name+".gz"))
			require.NoError(t, err)
		}
		r.files[rename(file.Name)] = text
	}
	return r
}

// publish serves each file from the first release that has it.
func (s *changingHost) publish(releases ...release) {
	s.setResponder(func(w http.ResponseWriter, r *http.Request, _ http.Handler) {
		name := strings.TrimPrefix(r.URL.Path, "/")
		for _, release := range releases {
			if text, found := release.files[name]; found {
				http.ServeContent(w, r, name, release.date, bytes.NewReader(text))
				return
			}
		}
		http.NotFound(w, r)
	})
}

// newVisitor returns an empty tab, and the address at which it finds the first lesson, either directly or in a frame on another site.
func (s *changingHost) newVisitor(t *testing.T, isFrame bool) (p *page, address string) {
	t.Helper()
	const link = "#lesson.first-election.3"
	p = &page{s.harness.NewTabAt(t, s.url), t}
	p.Preload(t, `addEventListener("message", ({ data }) => { globalThis.running ??= data.running; })`)
	if !isFrame {
		return p, s.url + "index.html" + link
	}
	blog := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `<!doctype html><iframe width="700" height="500" src="%sembed.html%s"></iframe>`, s.url, link)
	}))
	t.Cleanup(blog.Close)
	return p, strings.Replace(blog.URL, "127.0.0.1", "localhost", 1)
}

// comeBack leaves the page and opens an address, as on a later day. It returns what then runs.
func (p *page) comeBack(address string) string {
	p.t.Helper()
	p.Navigate(p.t, "about:blank")
	p.Navigate(p.t, address)
	return p.running()
}

// running waits until a release has started or failed, and returns its program and its lessons. The page may reload meanwhile, which
// would break WaitUntil.
func (p *page) running() string {
	p.t.Helper()
	var running string
	require.Eventually(p.t, func() bool {
		value, err := p.TryEvaluate(`globalThis.running ?? ""`) // It fails while the page reloads.
		return err == nil && json.Unmarshal(value, &running) == nil && running != ""
	}, 2*time.Minute, 50*time.Millisecond) // The limit only ends a test that hangs.
	return running
}

func testUpdateInPlace(t *testing.T, isFrame, keepsOldFiles bool) {
	t.Helper()
	s := newChangingHost(t)
	first, second := s.newRelease(t, 1), s.newRelease(t, 2)
	s.publish(first)
	p, address := s.newVisitor(t, isFrame)
	require.Equal(t, "Program 1, Lessons 1", p.comeBack(address))
	if keepsOldFiles {
		s.publish(second, first)
	} else {
		s.publish(second)
	}
	require.Equal(t, "Program 2, Lessons 2", p.comeBack(address))
	p.Reload(t)
	require.Equal(t, "Program 2, Lessons 2", p.running())
}

func TestUpdateThatDeletesTheOldFilesReachesAFrame(t *testing.T) {
	t.Parallel()
	testUpdateInPlace(t, true, false)
}

func TestSlowUpdateThatDeletesTheOldFilesReachesATab(t *testing.T) {
	t.Parallel()
	testUpdateInPlace(t, false, false)
}

func TestSlowUpdateThatKeepsTheOldFilesReachesAFrame(t *testing.T) {
	t.Parallel()
	testUpdateInPlace(t, true, true)
}

func TestSlowUpdateThatKeepsTheOldFilesReachesATab(t *testing.T) {
	t.Parallel()
	testUpdateInPlace(t, false, true)
}

// Reloading the page around a frame doesn't make the browser ask for the frame's page again.
func TestSlowUpdateReachesAFrameWhenItsParentReloads(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	s.publish(s.newRelease(t, 1))
	p, address := s.newVisitor(t, true)
	require.Equal(t, "Program 1, Lessons 1", p.comeBack(address))
	s.publish(s.newRelease(t, 2))
	p.Reload(t)
	require.Equal(t, "Program 2, Lessons 2", p.running())
}

// The site is updated after the host has sent the page, and before the browser asks for a file that the page names.
func TestSlowUpdateDuringTheStartReloadsThePage(t *testing.T) {
	t.Parallel()
	for name, file := range map[string]string{"the program": `^/glassraft\.`, "a list": `^/lessons/index\.`} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newChangingHost(t)
			second := s.newRelease(t, 2)
			s.publish(s.newRelease(t, 1))
			before, isGone := s.answers.Load().(responder), regexp.MustCompile(file).MatchString
			s.setResponder(func(w http.ResponseWriter, r *http.Request, files http.Handler) {
				// Only the second attempt to get the program updates the site, so that the page's scripts have arrived.
				isFirstAttempt := strings.Contains(r.URL.Path, ".wasm") && r.Header.Get("Cache-Control") != "no-cache"
				if !isGone(r.URL.Path) {
					before(w, r, files)
					return
				}
				if !isFirstAttempt {
					s.publish(second)
				}
				http.NotFound(w, r)
			})
			p, address := s.newVisitor(t, false)
			require.Equal(t, "Program 2, Lessons 2", p.comeBack(address))
		})
	}
}

func TestSlowUpdateOfAnOpenPageIsOnlyOffered(t *testing.T) {
	t.Parallel()
	s := newChangingHost(t)
	s.publish(s.newRelease(t, 1))
	p, address := s.newVisitor(t, false)
	require.Equal(t, "Program 1, Lessons 1", p.comeBack(address))
	s.publish(s.newRelease(t, 2))
	evaluate[any](p, `location.hash = "challenge.elect-s1"`)
	p.waitText("offline", "A new version of Glassraft is ready")
	require.Equal(t, "Program 1, Lessons 1", p.running())
	p.WaitNavigation(t, func() { evaluate[any](p, "void "+query(testID("offline-Reload"))+".click()") })
	require.Contains(t, p.running(), "Program 2")
	require.Equal(t, "Elect S1", evaluate[string](p, "glassraft.challenge().title"))
}

func TestUpdateReloadsOnlyForAnotherBuild(t *testing.T) {
	t.Parallel()
	runModuleTests(t, `
		const pageOf = (program, list) => '<script type="text/plain" data-module="glassraft.00000000000' + program + '.wasm" ' +
			'data-lessons="lessons/index.00000000000' + list + '.json"></script>';
		document.body.innerHTML = pageOf(1, 1);
		const check = async (respond, timing = { type: "navigate", transferSize: 0 }, timeout) => {
			const { promise, resolve } = Promise.withResolvers();
			const { checkCachedPage } = load("update.js", {
				performance: { getEntriesByType: () => [timing] }, location: { href: "page", reload: () => resolve("reload") },
				fetch: async (url, { cache, signal }) => (log(url, cache), respond(signal)), AbortSignal: { timeout: () => timeout },
			});
			log(await Promise.race([promise, checkCachedPage().then(() => "start")]));
		};`, []moduleTest{
		{"another program", `await check(() => new Response(pageOf(2, 1)))`, "page no-cache | reload"},
		{"only another list", `await check(() => new Response(pageOf(1, 2)))`, "page no-cache | reload"},
		{"the same build", `await check(() => new Response(pageOf(1, 1) + "<p>The host has added this."))`, "page no-cache | start"},
		{"a login page", `await check(() => new Response("<p>Please sign in."))`, "page no-cache | start"},
		{"an error", `await check(() => new Response(pageOf(2, 2), { status: 503 }))`, "page no-cache | start"},
		{"no network", `await check(() => raise("down"))`, "page no-cache | start"},
		{
			"a host that is too slow", `await check((signal) => (signal?.throwIfAborted(), new Response(pageOf(2, 2))), undefined, AbortSignal.abort())`,
			"page no-cache | start",
		},
		{"a page from the host", `await check(() => new Response(pageOf(2, 2)), { type: "navigate", transferSize: 300 })`, "start"},
		{"no second reload", `await check(() => new Response(pageOf(2, 2)), { type: "reload", transferSize: 0 })`, "start"},
	})
}
