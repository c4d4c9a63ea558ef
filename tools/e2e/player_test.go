package e2e_test

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/tools/e2e"
	"glassraft/tools/internal/player"
	"glassraft/wasm/app/link"
	"glassraft/web"
)

// unpackPlayer writes the files of the npm package to a folder.
func unpackPlayer(t *testing.T, harness *e2e.Harness, dir string) {
	t.Helper()
	files, err := player.Files(os.DirFS(harness.Dir), "1.2.3")
	require.NoError(t, err)
	for _, file := range files {
		path := filepath.Join(dir, filepath.FromSlash(file.Name))
		require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o755))
		require.NoError(t, os.WriteFile(path, file.Text, 0o644))
	}
}

// eventRecorder records the events of the first player on a page.
const eventRecorder = `<script>
	const player = document.querySelector("glassraft-player"), heard = [];
	for (const name of ["ready", "step", "end", "error"]) player.addEventListener(name, (event) => heard.push(name + " " + (event.message ?? event.detail.step)));
	const shown = () => player.shadowRoot.querySelector("iframe").contentWindow;
</script>`

// edgesOf returns JavaScript for the left, top, right and bottom edges of an element.
func edgesOf(element string) string {
	return `(({ left, top, right, bottom }) => [left, top, right, bottom])(` + element + `.getBoundingClientRect())`
}

// openHostPage opens a page of another site, with the npm package unpacked in the same folder.
func openHostPage(t *testing.T, body string, others ...string) *page {
	t.Helper()
	p := newHostPage(t, nil, body, others...)
	p.Navigate(t, p.URL)
	return p
}

// newHostPage is like openHostPage, but leaves the tab empty. If middleware is not nil, it wraps the file server.
func newHostPage(t *testing.T, middleware func(files http.Handler) http.Handler, body string, others ...string) *page {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	dir := t.TempDir()
	unpackPlayer(t, harness, filepath.Join(dir, "glassraft-player"))
	for _, folder := range others {
		require.NoError(t, os.CopyFS(filepath.Join(dir, filepath.Base(folder)), os.DirFS(folder)))
	}
	text := `<!doctype html><title>A page</title><link rel="icon" href="data:,">` + body
	require.NoError(t, os.WriteFile(filepath.Join(dir, "page.html"), []byte(text), 0o644))
	files := http.FileServer(http.Dir(dir))
	if middleware != nil {
		files = middleware(files)
	}
	server := httptest.NewServer(files)
	t.Cleanup(server.Close)
	p := &page{harness.NewTabAt(t, server.URL+"/page.html"), t}
	reducedMotion(p)
	return p
}

// examplesOfPlayer returns the HTML in the package's README, for a page and for reveal.js. docs/embedding.md has both, too.
func examplesOfPlayer(t *testing.T) (page, slides string) {
	t.Helper()
	text, err := web.Player.ReadFile("player/README.md")
	require.NoError(t, err)
	parts := strings.Split(string(text), "```")
	require.Len(t, parts, 5)
	embedding, err := os.ReadFile("../../docs/embedding.md")
	require.NoError(t, err)
	require.Contains(t, string(embedding), parts[1])
	require.Contains(t, string(embedding), parts[3])
	return strings.TrimPrefix(parts[1], "html\n"), strings.TrimPrefix(parts[3], "html\n")
}

// fakeTimers is JavaScript that stops the timers of a second or more in a page and its frames. They run only when the test
// calls advance(ms), which returns when the messages that they have posted have arrived.
const fakeTimers = `{
	const clock = top.fakeClock ??= { now: 0, lastID: 0, timers: new Map() };
	for (const [set, clear, repeats] of [["setTimeout", "clearTimeout", false], ["setInterval", "clearInterval", true]]) {
		const [realSet, realClear] = [globalThis[set].bind(globalThis), globalThis[clear].bind(globalThis)];
		globalThis[set] = (run, ms, ...rest) => {
			if (!(ms >= 1000)) return realSet(run, ms, ...rest);
			// A real timer runs it, because WebKit takes the caller's window as the source of the messages that it posts.
			const fire = () => new Promise((done) => realSet(() => { run(); done(); }));
			clock.timers.set(--clock.lastID, { fire, ms, repeats, due: clock.now + ms });
			return clock.lastID;
		};
		globalThis[clear] = (id) => void (clock.timers.delete(id) || realClear(id));
	}
	globalThis.advance = async (ms) => {
		for (const end = clock.now + ms; clock.now < end;) {
			clock.now += 500;
			for (const [id, timer] of [...clock.timers].filter(([, { due }]) => due <= clock.now)) {
				timer.due += timer.ms;
				if (!timer.repeats) clock.timers.delete(id);
				await timer.fire();
			}
			await new Promise((arrived) => {
				addEventListener("message", ({ data }) => data === "flush" && arrived());
				postMessage("flush", "*");
			});
		}
	};
}`

// The program takes longer to arrive than the player waits for a silent frame, so the frame must keep saying that it loads.
func TestSlowPlayerWaitsForASlowConnection(t *testing.T) {
	t.Parallel()
	held := make(chan struct{})
	release := sync.OnceFunc(func() { close(held) })
	defer release()
	slow := func(files http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if strings.Contains(r.URL.Path, ".wasm") {
				<-held
			}
			files.ServeHTTP(w, r)
		})
	}
	example, _ := examplesOfPlayer(t)
	p := newHostPage(t, slow, `<div style="width: 700px; height: 500px">`+example+`</div>`+eventRecorder)
	p.Preload(t, fakeTimers)
	p.Navigate(t, p.URL)
	p.WaitUntil(t, `[...fakeClock.timers.values()].some((timer) => timer.repeats)`)

	// The player starts to wait at the frame's load event. Browsers send that at different times, so the test sends its own.
	evaluate[any](p, `(async () => {
		player.shadowRoot.addEventListener("load", (event) => event.isTrusted && event.stopPropagation(), true);
		await advance(5_000);
		player.shadowRoot.querySelector("iframe").dispatchEvent(new Event("load"));
		await advance(30_000);
	})()`)
	require.Empty(t, evaluate[[]string](p, "heard"))
	release()
	p.WaitUntil(t, `heard.length > 0`)
	require.Equal(t, []string{"ready 1"}, evaluate[[]string](p, "heard"))
}

func TestSlowPlayerGivesUpOnASilentFrame(t *testing.T) {
	t.Parallel()
	p := newHostPage(t, nil, `<script type="module" src="glassraft-player/player.js"></script>
		<glassraft-player src="glassraft-player/site/notes.html"></glassraft-player>`+eventRecorder)
	p.Preload(t, fakeTimers)
	p.Navigate(t, p.URL)
	p.WaitUntil(t, `[...fakeClock.timers.values()].some((timer) => timer.ms === 10_000)`) // WebKit's driver sets timers, too.
	require.Empty(t, evaluate[[]string](p, `advance(9_000).then(() => heard)`))
	require.Regexp(t, "^error no Glassraft answers at ", evaluate[string](p, `advance(1_000).then(() => heard.join())`))
}

func TestPlayerInAPageOfItsOwn(t *testing.T) {
	t.Parallel()
	example, _ := examplesOfPlayer(t)
	p := openHostPage(t, `<div style="width: 700px; height: 500px; text-align: center">`+example+`</div>`+eventRecorder)
	p.WaitUntil(t, `heard.at(-1) === "ready 1"`)
	require.Equal(t, []float64{700, 500}, evaluate[[]float64](p, `[shown().innerWidth, shown().innerHeight]`))
	frameEdges := evaluate[[]float64](p, edgesOf(`player.shadowRoot.querySelector("iframe")`))
	require.Equal(t, evaluate[[]float64](p, edgesOf("player")), frameEdges, "centred text doesn't move the frame")
	require.Equal(t, "Glassraft: "+evaluate[string](p, `player.place.title`), evaluate[string](p, `player.shadowRoot.querySelector("iframe").title`))

	require.Equal(t, 2, evaluate[int](p, `player.next().then((place) => place.step)`))
	require.Equal(t, 3, evaluate[int](p, `player.next().then((place) => place.step)`))
	require.Equal(t, 2, evaluate[int](p, `player.back().then((place) => place.step)`))
	require.Equal(t, []string{"ready 1", "step 2", "step 3", "step 2"}, evaluate[[]string](p, "heard"))
	require.True(t, evaluate[bool](p, `shown().document.querySelector('[data-testid="lesson-step"]').textContent.startsWith("step 2 of ")`))

	entries := evaluate[int](p, "history.length")
	evaluate[any](p, `player.setAttribute("step", 8)`)
	p.WaitUntil(t, `heard.at(-1) === "step 8"`)
	require.Equal(t, 8, evaluate[int](p, `player.advance().then((place) => place.step)`))
	p.WaitUntil(t, `shown().document.querySelector('[data-testid="lesson-try"]') !== null`)
	require.False(t, evaluate[bool](p, `document.activeElement === player`), "the page keeps the keyboard")

	evaluate[any](p, `player.setAttribute("step", player.place.steps)`)
	p.WaitUntil(t, `heard.at(-1).startsWith("end ")`)
	require.True(t, evaluate[bool](p, `player.next().then((place) => place.ended && place.step === place.steps && place.lesson === "first-election")`),
		"the next lesson does not begin by itself")
	require.False(t, evaluate[bool](p, `player.back().then((place) => place.ended)`))
	require.True(t, evaluate[bool](p, `player.next().then((place) => place.step === place.steps)`), "next reaches the last step")
	require.Equal(t, entries, evaluate[int](p, "history.length"), "the browser's Back button leaves the page")

	for theme, compared := range map[string]string{"dark": "<", "light": ">"} {
		evaluate[any](p, `player.setAttribute("theme", "`+theme+`")`)
		p.WaitUntil(t, `getComputedStyle(shown().document.body).backgroundColor.match(/\d+/)[0] `+compared+` 128`)
	}

	evaluate[any](p, `player.setAttribute("lesson", "no-such-lesson")`)
	p.WaitUntil(t, `heard.at(-1) === 'error there is no lesson "no-such-lesson"'`)
	evaluate[any](p, `player.setAttribute("link", "https://example.org/#lesson1.1.900.q1YqzkhMUbJS")`)
	p.WaitUntil(t, `heard.at(-1).startsWith("error this link cannot be opened")`)
	require.Empty(t, p.ConsoleErrors())
}

// A click into the player gives it the keyboard. Escape gives the keyboard back to the surrounding page.
func TestSlowPlayerGivesTheKeysBack(t *testing.T) {
	t.Parallel()
	p := openHostPage(t, `<script type="module" src="glassraft-player/player.js"></script>
		<glassraft-player lesson="first-election"></glassraft-player>`+eventRecorder+`<script>const keys = []; addEventListener("keydown", ({ key }) => keys.push(key));</script>`)
	p.WaitUntil(t, `heard.at(-1) === "ready 1"`)
	p.keys("a")
	require.Equal(t, []string{"a"}, evaluate[[]string](p, "keys"), "a player takes the keyboard only after a click")
	at := p.box("glassraft-player").at(0.5, 0.5)
	p.Click(t, at.X, at.Y)
	p.WaitUntil(t, "document.activeElement === player")
	p.keys(kb.PageDown)
	p.WaitUntil(t, `heard.at(-1) === "step 2"`)
	p.keys(kb.Escape)
	p.WaitUntil(t, "document.activeElement === document.body")
	p.keys("b")
	require.Equal(t, []string{"a", "b"}, evaluate[[]string](p, "keys"))
}

func TestSlowEmbeddedPageObeysOnlyItsParent(t *testing.T) {
	t.Parallel()
	p := openHostPage(t, `<iframe id="player" src="glassraft-player/site/embed.html#lesson.first-election.1" width="800" height="600"></iframe>
		<iframe id="other" srcdoc="<script>send = (to, message) => to.postMessage(message, '*')</script>"></iframe>
		<script>
			const heard = [], frame = document.querySelector("#player");
			addEventListener("message", ({ data, source }) => source === frame.contentWindow && heard.push(data));
		</script>`)
	p.WaitUntil(t, `heard.some(({ event }) => event === "ready")`)
	evaluate[any](p, `(() => {
		heard.length = 0;
		frames[1].send(frame.contentWindow, { glassraft: 1, id: 1, call: "next" });
		for (const message of [null, 1, "next", [], { call: "next" }, { id: 2, call: "next" }, { glassraft: 2, id: 3, call: "next" },
			{ glassraft: 1, call: "next" }, { glassraft: 1, id: "4", call: "next" }, { glassraft: 1, id: 5, call: ["next"] },
			{ glassraft: 1, id: 6, call: "constructor" }, { glassraft: 1, id: 7, call: "x".repeat(1e6) }, { glassraft: 1, id: 8, call: "next" },
		]) frame.contentWindow.postMessage(message, "*");
	})()`)
	p.WaitUntil(t, `heard.some(({ id }) => id === 8)`)
	const expected = "; expected one of next, advance, back, play, pause"
	require.Equal(t, []string{
		`6 unknown call "constructor"` + expected, `7 unknown call "xxxxxxxxxxxxxxxxxxxx"` + expected, "undefined 2", "8 2",
	}, evaluate[[]string](p, `heard.map(({ id, error, step }) => id + " " + (error ?? step))`))

	// The surrounding page learns nothing about a lesson that readers open in the frame themselves.
	own, err := link.WrapLesson(script.MeaningsToday, "glassraft 1\ntitle Secret\nadd-nodes 1 voters=(1)\nsay Secret.\nsay Secret too.\n")
	require.NoError(t, err)
	evaluate[any](p, `(heard.length = 0, frame.contentWindow.location.replace(frame.src.replace(/#.*/, "#`+own.At(1)+`")))`)
	p.WaitUntil(t, `heard.some(({ event, steps }) => event === "step" && steps === 2)`)
	require.NotContains(t, evaluate[string](p, "JSON.stringify(heard)"), "Secret")
}

func TestSlowPlayerReportsASolvedChallenge(t *testing.T) {
	t.Parallel()
	first := web.Challenges()[0]
	c, err := challenge.Parse(first.Text)
	require.NoError(t, err)
	p := openHostPage(t, `<script type="module" src="glassraft-player/player.js"></script>
		<div style="width: 900px; height: 600px"><glassraft-player challenge="`+first.Name+`"></glassraft-player></div>`+eventRecorder+`
		<script>const solutions = []; player.addEventListener("solved", ({ detail }) => solutions.push(detail))</script>`)
	p.WaitUntil(t, `heard.length > 0`)
	for _, move := range c.Solution {
		evaluate[any](p, `shown().glassraft.move("`+move+`")`)
	}
	p.WaitUntil(t, `solutions.length > 0`)
	require.Equal(t, []string{"ready 0"}, evaluate[[]string](p, "heard"))
	require.Equal(t, first.Name, evaluate[string](p, "solutions[0].challenge"))
	require.Equal(t, first.Best, evaluate[int](p, "solutions[0].moves"))

	address, fragment, _ := strings.Cut(evaluate[string](p, "solutions[0].link"), "#")
	require.True(t, strings.HasSuffix(address, "/glassraft-player/site/index.html"), address)
	text, err := link.UnwrapResult(fragment)
	require.NoError(t, err)
	require.Equal(t, text, evaluate[string](p, "solutions[0].result"))
	result, err := challenge.Parse(text)
	require.NoError(t, err)
	require.True(t, result.Definition().SameAs(c.Definition()))
	require.Equal(t, c.Solution, result.Result.Lines)
}

func TestSlowALongLessonLeavesTheKeysToThePageAroundIt(t *testing.T) {
	t.Parallel()
	own, err := link.WrapLesson(script.MeaningsToday, "glassraft 1\nlog-level none\nadd-nodes 5 voters=(1,2,3,4,5)\nrun for 3600s\nsay One.\n")
	require.NoError(t, err)
	p := openHostPage(t, `<script type="module" src="glassraft-player/player.js"></script>
		<glassraft-player link="#`+own.At(1)+`"></glassraft-player>`+eventRecorder)
	p.WaitUntil(t, `!!player.shadowRoot?.querySelector("iframe")?.contentDocument?.querySelector("dialog.running-script[open]")`)
	require.True(t, evaluate[bool](p, "document.activeElement === document.body"))
}

func TestSlowEachCallOfNextReachesTheNextStepWithMotion(t *testing.T) {
	t.Parallel()
	p := newHostPage(t, nil, `<script type="module" src="glassraft-player/player.js"></script><glassraft-player lesson="who-may-lead"></glassraft-player>`+eventRecorder)
	p.EmulateMedia(t, "prefers-reduced-motion", "no-preference")
	p.Navigate(t, p.URL)
	p.WaitUntil(t, `heard.at(-1) === "ready 1"`)
	require.Equal(t, []int{2, 3, 4}, evaluate[[]int](p, `(async () => [await player.next(), await player.next(), await player.next()].map((place) => place.step))()`))
}
