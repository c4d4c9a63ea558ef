package e2e_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/tools/e2e"
)

// stepsMax caps every loop that steps until a condition holds.
const stepsMax = 1_000

// newThree is a script for a new cluster of three nodes.
const newThree = "glassraft 1\nconfig seed=1\nadd-nodes 3 voters=(1,2,3)\n"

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
// given functions prepare. It waits until the page is ready. When the test ends, the page must still be running,
// without any errors.
func startPageAt(t testing.TB, overrides e2e.Overrides, behind string, before ...func(*page)) *page {
	t.Helper()
	stage, err := startOnce()
	require.NoError(t, err)
	p := &page{stage.Blank(t, overrides), t}
	for _, set := range before {
		set(p)
	}
	p.Navigate(t, p.URL+behind)
	t.Cleanup(p.requireHealthy)
	p.WaitReady(t)
	return p
}

// startPage opens the page at its own address, from the unmodified site. Otherwise it works like startPageAt.
func startPage(t testing.TB, before ...func(*page)) *page {
	t.Helper()
	return startPageAt(t, nil, "", before...)
}

// calm asks for reduced motion. A lesson then shows the result of a step at once, without playing it.
func calm(p *page) { p.media("prefers-reduced-motion", "reduce") }

// openPage starts the page and pauses it.
func openPage(t testing.TB, before ...func(*page)) *page {
	t.Helper()
	p := startPage(t, before...)
	p.call("pause()")
	return p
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

// drawn does something and waits until the page has drawn the result.
func (p *page) drawn(do func()) {
	p.t.Helper()
	frames := evaluate[int](p, "glassraftHost.frames")
	do()
	p.settled(frames + 1)
}

// settled waits until the page has drawn that many frames, and then for one more. During an animation, the next frame
// may not show the latest change yet.
func (p *page) settled(frames int) {
	p.t.Helper()
	p.WaitFrame(p.t, frames)
	evaluate[bool](p, "new Promise((done) => requestAnimationFrame(() => done(true)))")
}

// click clicks the middle of an element with the mouse and waits until the page has drawn the result. The element must
// be neither disabled nor covered.
func (p *page) click(selector string) {
	p.t.Helper()
	frames := p.clickOnly(selector)
	p.settled(frames + 1)
}

// press clicks a button.
func (p *page) press(id string) {
	p.t.Helper()
	p.click(testID(id))
}

// clickNode clicks a node on the stage.
func (p *page) clickNode(id core.NodeID) {
	p.t.Helper()
	p.click(testID(nodeID(id)) + " .body")
}

// clickOnly clicks without waiting for the result. It returns the number of frames drawn before the click. First it
// lets the page draw earlier changes, because they may move the element away from under the mouse.
func (p *page) clickOnly(selector string) (frames int) {
	p.t.Helper()
	p.settled(0)
	target := evaluate[struct {
		X       float64 `json:"x"`
		Y       float64 `json:"y"`
		Frames  int     `json:"frames"`
		Problem string  `json:"problem"`
	}](p, `(() => {
		const element = `+query(selector)+`;
		if (element === null) return { problem: "is not there" };
		if (element.disabled || element.ariaDisabled === "true") return { problem: "is disabled" };
		element.scrollIntoView({ block: "nearest", inline: "nearest" });
		const box = `+boxOf+`(element);
		const x = box.x + box.width / 2, y = box.y + box.height / 2;
		const top = document.elementFromPoint(x, y);
		const hit = top !== null && (element.contains(top) || top.closest("[data-act]")?.contains(element));
		return { x, y, frames: glassraftHost.frames, problem: hit ? "" : "is covered by " + top?.outerHTML };
	})()`)
	require.Empty(p.t, target.Problem, "%s cannot be clicked", selector)
	p.Click(p.t, target.X, target.Y)
	return target.Frames
}

// keys sends keys to the focused element.
func (p *page) keys(keys string, options ...chromedp.KeyOption) {
	p.t.Helper()
	var pressed input.DispatchKeyEventParams
	for _, set := range options {
		set(&pressed)
	}
	p.Keys(p.t, keys, kb.Modifier(pressed.Modifiers))
}

// key presses a key and waits until the page has drawn the result.
func (p *page) key(key string) {
	p.t.Helper()
	p.drawn(func() { p.keys(key) })
}

func (p *page) focus(selector string) {
	p.t.Helper()
	evaluate[any](p, query(selector)+".focus()")
}

// request types a request into its field, replacing the text there.
func (p *page) request(text string) {
	p.t.Helper()
	p.focus(testID("request"))
	p.keys("a", chromedp.KeyModifiers(kb.ModifierCtrl))
	p.keys(text)
	p.WaitUntil(p.t, query(testID("request"))+".value === "+quoted(p.t, text))
}

// choose selects an option from a list, as a user would.
func (p *page) choose(id, value string) {
	p.t.Helper()
	p.drawn(func() {
		evaluate[any](p, "(() => { const control = "+query(testID(id))+"; control.value = "+quoted(p.t, value)+
			"; control.dispatchEvent(new Event('change', { bubbles: true })); })()")
	})
}

// speed selects a playback speed by its name.
func (p *page) speed(name string) {
	p.t.Helper()
	p.choose("speed", evaluate[string](p, "[..."+query(testID("speed"))+".options].find((o) => o.text === "+quoted(p.t, name)+").value"))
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

func hasLeader(f frame) bool { _, ok := f.Leader(); return ok }

func leads(over core.Term) func(frame) bool {
	return func(f frame) bool { n, ok := f.Leader(); return ok && n.Term > over }
}

func applied(index core.Index, nodes ...core.NodeID) func(frame) bool {
	return func(f frame) bool {
		for _, id := range nodes {
			if f.Nodes[id-1].Applied < index {
				return false
			}
		}
		return true
	}
}

// viewport sets the size of the window.
func viewport(width, height int64, options ...chromedp.EmulateViewportOption) func(*page) {
	var size emulation.SetDeviceMetricsOverrideParams
	for _, set := range options {
		set(&size, &emulation.SetTouchEmulationEnabledParams{})
	}
	return func(p *page) { p.Resize(p.t, width, height, size.Mobile) }
}

// media sets a media feature of the browser, such as prefers-reduced-motion.
func (p *page) media(name, value string) {
	p.t.Helper()
	p.Media(p.t, name, value)
}
