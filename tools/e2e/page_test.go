package e2e_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/tools/e2e"
)

// stepsMax caps every loop that steps until a condition holds.
const stepsMax = 1_000

// frame is the result of glassraft.frame().
type frame struct {
	view.Frame

	Total      int      `json:"total"`
	Sentence   string   `json:"sentence"`
	Playing    bool     `json:"playing"`
	Violations []string `json:"violations"`
}

// page is the running page. Tests drive it as a user or an embedder would.
type page struct {
	*e2e.Tab

	t testing.TB
}

// startPageAt opens the page with a suffix on its address, from a site with some responses replaced, in a tab that the
// given functions prepare. It waits until the page is ready and has opened its link. When the test ends, the page must
// still be running, without any errors.
func startPageAt(t testing.TB, overrides e2e.Overrides, suffix string, before ...func(*page)) *page {
	t.Helper()
	harness, err := startOnce()
	require.NoError(t, err)
	p := &page{harness.NewTab(t, overrides), t}
	for _, set := range before {
		set(p)
	}
	p.Navigate(t, p.URL+suffix)
	t.Cleanup(p.requireHealthy)
	p.WaitReady(t)
	if strings.Contains(suffix, "#") {
		p.waitForFrames(0)
	}
	return p
}

// startPage opens the page at its own address, from the unmodified site. Otherwise it works like startPageAt.
func startPage(t testing.TB, before ...func(*page)) *page {
	t.Helper()
	return startPageAt(t, nil, "", before...)
}

// reducedMotion asks for reduced motion. The page then starts paused, and shows the result of a step at once.
func reducedMotion(p *page) { p.EmulateMedia(p.t, "prefers-reduced-motion", "reduce") }

// frameClock makes the time of the page's animations advance by ms per frame, however long the browser takes.
func frameClock(ms int) func(*page) {
	return func(p *page) {
		p.Preload(p.t, fmt.Sprintf(`{
			const draw = requestAnimationFrame.bind(globalThis);
			let drawn = 0, now = 0;
			globalThis.requestAnimationFrame = (callback) => draw((at) => {
				if (at !== drawn) [drawn, now] = [at, now + %d];
				callback(now);
			});
		}`, ms))
	}
}

// openPage starts the page with reduced motion, so that a step draws one frame instead of an animation, and ends the intro.
func openPage(t testing.TB, before ...func(*page)) *page {
	t.Helper()
	return openAnimatedPage(t, append([]func(*page){reducedMotion}, before...)...)
}

// openAnimatedPage starts the page with its animations, and pauses it.
func openAnimatedPage(t testing.TB, before ...func(*page)) *page {
	t.Helper()
	p := startPage(t, before...)
	p.pauseInFreePlay()
	return p
}

// pauseInFreePlay ends the intro and pauses the run. It waits for the layout, because the stage gets another size, and the
// page learns that size only after it has drawn.
func (p *page) pauseInFreePlay() {
	p.t.Helper()
	p.call("pause()")
	p.waitUntilStill()
}

// requireHealthy checks that the Go program has neither ended nor failed. boot.js shows a failure as soon as the
// program's run() resolves, and a program that has ended answers no calls.
func (p *page) requireHealthy() {
	if p.t.Failed() {
		p.t.Log(strings.Join(p.ConsoleErrors(), "\n"))
		return
	}
	const failure = `document.querySelector('[data-testid="failure"]')`
	require.True(p.t, evaluate[bool](p, failure+".hidden"), "the page has failed")
	p.frame()
	require.Empty(p.t, p.ConsoleErrors())
}

func evaluate[T any](p *page, expression string) T {
	p.t.Helper()
	return e2e.Evaluate[T](p.t, p.Tab, expression)
}

// call calls a method of the page's API.
func (p *page) call(call string) {
	p.t.Helper()
	evaluate[any](p, "glassraft."+call)
}

// callText calls a method of the page's API with one text.
func (p *page) callText(method, text string) {
	p.t.Helper()
	p.call(method + "(" + quoted(p.t, text) + ")")
}

// quoted returns a text as a JavaScript literal.
func quoted(t testing.TB, text string) string {
	t.Helper()
	literal, err := json.Marshal(text)
	require.NoError(t, err)
	return string(literal)
}

func (p *page) frame() frame {
	p.t.Helper()
	return evaluate[frame](p, "glassraft.frame()")
}

// frameText returns the whole frame as text, for comparisons.
func (p *page) frameText() string {
	p.t.Helper()
	return evaluate[string](p, "JSON.stringify(glassraft.frame())")
}

func (p *page) traceHash() string {
	p.t.Helper()
	return evaluate[string](p, "glassraft.traceHash()")
}

// lastLine returns the current event as a line of a script.
func (p *page) lastLine() string {
	p.t.Helper()
	return evaluate[string](p, `glassraft.script().trim().split("\n").at(-1)`)
}

func (p *page) leader() view.Node {
	p.t.Helper()
	f := p.frame()
	n, ok := f.Leader()
	require.True(p.t, ok, "there is no leader")
	return *n
}

func testID(id string) string { return fmt.Sprintf(`[data-testid="%s"]`, id) }

func nodeID(id core.NodeID) string { return fmt.Sprintf("node.%d", id) }

// boxOf is JavaScript for a function that returns an element's position and size in the window. Safari measures the
// zoomed parts of the page in enlarged pixels.
const boxOf = `((element) => {
	const { x, y, width, height } = element.getBoundingClientRect();
	let zoom = 1;
	for (let part = element; part !== null && !("currentCSSZoom" in part); part = part.parentElement) zoom *= parseFloat(getComputedStyle(part).zoom);
	return { x: x * zoom, y: y * zoom, width: width * zoom, height: height * zoom };
})`

// query returns JavaScript for the first element that matches a selector.
func query(selector string) string { return "document.querySelector('" + selector + "')" }

func (p *page) text(id string) string {
	p.t.Helper()
	return evaluate[string](p, query(testID(id))+".textContent")
}

func (p *page) attribute(id, name string) string {
	p.t.Helper()
	return evaluate[string](p, query(testID(id))+`.getAttribute("`+name+`") ?? ""`)
}

func (p *page) exists(id string) bool {
	p.t.Helper()
	return evaluate[bool](p, query(testID(id))+" !== null")
}

// waitText waits until an element contains a text.
func (p *page) waitText(id, text string) {
	p.t.Helper()
	p.WaitUntil(p.t, query(testID(id))+"?.textContent.includes("+quoted(p.t, text)+")")
}

// waitForDraw does something and waits until the page has drawn the result.
func (p *page) waitForDraw(do func()) {
	p.t.Helper()
	frames := evaluate[int](p, "glassraftHost.frames")
	do()
	p.waitForFrames(frames + 1)
}

// waitForFrames waits until the page has drawn that many frames, and then for one more. During an animation, the next frame
// may not show the latest change yet.
func (p *page) waitForFrames(frames int) {
	p.t.Helper()
	p.WaitFrame(p.t, frames)
	evaluate[bool](p, "new Promise((done) => requestAnimationFrame(() => done(true)))")
}

// until repeats an action until a condition holds.
func (p *page) until(holds func(frame) bool, do func()) frame {
	p.t.Helper()
	for range stepsMax {
		f := p.frame()
		if holds(f) {
			return f
		}
		do()
	}
	require.Fail(p.t, "the condition was never met", "within %d steps", stepsMax)
	return frame{}
}

// stepByEvents sets the switch beside Next to events, and leaves the focus where it is.
func (p *page) stepByEvents() {
	p.t.Helper()
	button := query(testID("by-events"))
	evaluate[any](p, button+".click()")
	p.WaitUntil(p.t, button+`.getAttribute("aria-pressed") === "true"`)
	p.waitForFrames(0)
}

// pressUntil presses Next until a condition holds.
func (p *page) pressUntil(holds func(frame) bool) frame {
	p.t.Helper()
	return p.until(holds, func() { p.press("next") })
}

// stepUntil is a faster pressUntil: it steps through the API, a few events at a time.
func (p *page) stepUntil(holds func(frame) bool) frame {
	p.t.Helper()
	return p.until(holds, func() { p.call("step(4)") })
}

// viewport sets the size of the window.
func viewport(width, height int64, options ...chromedp.EmulateViewportOption) func(*page) {
	var size emulation.SetDeviceMetricsOverrideParams
	for _, set := range options {
		set(&size, &emulation.SetTouchEmulationEnabledParams{})
	}
	return func(p *page) { p.Resize(p.t, width, height, size.Mobile) }
}

// in returns the same page for a subtest.
func (p *page) in(t testing.TB) *page { return &page{p.Tab, t} }

// run runs a subtest on the same page, and reports whether it passed. Subtests that share a page load their own run first,
// and close the dialogs that they open.
func (p *page) run(name string, test func(t *testing.T, p *page)) bool {
	return p.t.(*testing.T).Run(name, func(t *testing.T) { test(t, p.in(t)) })
}

// count returns the number of elements with a data-testid.
func (p *page) count(id string) int {
	p.t.Helper()
	return evaluate[int](p, fmt.Sprintf("document.querySelectorAll('%s').length", testID(id)))
}

// visible reports whether an element takes up space on the page.
func (p *page) visible(selector string) bool {
	p.t.Helper()
	b := p.box(selector)
	return b.Width > 0 && b.Height > 0
}

// style returns a computed style property of an element.
func (p *page) style(selector, property string) string {
	p.t.Helper()
	return evaluate[string](p, "getComputedStyle("+query(selector)+").getPropertyValue("+quoted(p.t, property)+")")
}

// texts returns the texts of all visible elements that match a selector.
func (p *page) texts(selector string) []string {
	p.t.Helper()
	return evaluate[[]string](p, "[...document.querySelectorAll('"+selector+"')].filter((e) => e.checkVisibility()).map((e) => e.textContent.trim())")
}

// waitForLayout waits until the browser has drawn 20 more frames.
func (p *page) waitForLayout() {
	p.t.Helper()
	evaluate[bool](p, `new Promise((resolve) => {
		let left = 20;
		const look = () => left-- === 0 ? resolve(true) : requestAnimationFrame(look);
		look();
	})`)
}

// waitUntilStill waits until the page has drawn nothing for three frames, but no longer than waitForLayout.
func (p *page) waitUntilStill() {
	p.t.Helper()
	evaluate[any](p, `(async () => {
		for (let left = 20, still = 0; left > 0 && still < 3; left--) {
			const before = glassraftHost.frames;
			await new Promise(requestAnimationFrame);
			still = glassraftHost.frames === before && !document.getAnimations().some((a) => a.playState === "running") ? still + 1 : 0;
		}
	})()`)
}

// reload reloads the page and waits until it is ready.
func (p *page) reload() {
	p.t.Helper()
	p.Reload(p.t)
	p.WaitReady(p.t)
}

// openSibling opens the page in another tab of the same browser.
func (p *page) openSibling(before ...func(*page)) *page {
	p.t.Helper()
	q := &page{p.Tab.NewSibling(p.t), p.t}
	for _, set := range before {
		set(q)
	}
	q.Navigate(q.t, q.URL)
	q.t.Cleanup(q.requireHealthy)
	q.WaitReady(q.t)
	q.pauseInFreePlay()
	return q
}

// position identifies a run and the page's position in it.
type position struct {
	hash         string
	event, total int
}

func (p *page) position() position {
	p.t.Helper()
	f := p.frame()
	return position{p.traceHash(), f.Event, f.Total}
}

// box is an element's position and size in the window, in CSS pixels.
type box struct{ X, Y, Width, Height float64 }

// at returns a point in the box, given as fractions of its width and height.
func (b box) at(x, y float64) point { return point{b.X + x*b.Width, b.Y + y*b.Height} }

// point is a point in the window, in CSS pixels.
type point struct{ X, Y float64 }

func (p *page) box(selector string) box {
	p.t.Helper()
	return evaluate[box](p, "(() => { const b = "+boxOf+"("+query(selector)+"); return { X: b.x, Y: b.y, Width: b.width, Height: b.height }; })()")
}
