package e2e_test

import (
	"cmp"
	"slices"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/e2e"
	"glassraft/wasm/app/action"
)

// click clicks the middle of an element with the mouse and waits until the page has drawn the result. The element must
// be neither disabled nor covered.
func (p *page) click(selector string) {
	p.t.Helper()
	frames := p.clickOnly(selector)
	p.waitForFrames(frames + 1)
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
	p.waitForFrames(0)
	p.uncover(selector)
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

// clickIn clicks the middle of an element, for tests that drive a tab without a running program.
func clickIn(t testing.TB, tab *e2e.Tab, selector string) {
	t.Helper()
	at := e2e.Evaluate[point](t, tab, `(() => {
		const b = `+query(selector)+`.getBoundingClientRect();
		return { X: b.x + b.width / 2, Y: b.y + b.height / 2 };
	})()`)
	tab.Click(t, at.X, at.Y)
}

// mouse sends a mouse event at a point.
func (p *page) mouse(kind input.DispatchMouseEventType, at point, options ...chromedp.MouseOption) {
	p.t.Helper()
	event := input.DispatchMouseEventParams{Type: kind, X: at.X, Y: at.Y}
	for _, set := range options {
		set(&event)
	}
	p.SendMouseEvent(p.t, event)
}

// hold presses the left button at a point, then moves the mouse over the other points without releasing it.
func (p *page) hold(from point, over ...point) {
	p.t.Helper()
	p.mouse(input.DispatchMouseEventTypeMousePressed, from, chromedp.ButtonLeft, chromedp.ClickCount(1))
	for _, at := range over {
		p.mouse(input.DispatchMouseEventTypeMouseMoved, at, chromedp.ButtonLeft, pressed)
	}
}

// pressed marks a mouse movement as one with the left button down.
func pressed(params *input.DispatchMouseEventParams) {
	buttons := int64(1)
	params.Buttons = buttons
}

func (p *page) release(at point) {
	p.t.Helper()
	p.mouse(input.DispatchMouseEventTypeMouseReleased, at, chromedp.ButtonLeft, chromedp.ClickCount(1))
}

// drag drags the mouse from one point to another in a few steps.
func (p *page) drag(from, to point) {
	p.t.Helper()
	const steps = 4
	var over []point
	for i := 1; i <= steps; i++ {
		part := float64(i) / steps
		over = append(over, point{from.X + (to.X-from.X)*part, from.Y + (to.Y-from.Y)*part})
	}
	p.hold(from, over...)
	p.release(to)
	p.waitForLayout()
}

// wheel turns the mouse wheel at a point. The browser refuses an event that lacks a direction, so 0 becomes a tiny
// value.
func (p *page) wheel(at point, x, y float64, options ...chromedp.MouseOption) {
	p.t.Helper()
	const hair = 1e-3
	turned := func(m *input.DispatchMouseEventParams) { m.DeltaX, m.DeltaY = cmp.Or(x, hair), cmp.Or(y, hair) }
	p.waitForDraw(func() { p.mouse(input.DispatchMouseEventTypeMouseWheel, at, append(options, turned)...) })
}

// tap taps the middle of an element.
func (p *page) tap(selector string) {
	p.t.Helper()
	p.uncover(selector)
	evaluate[any](p, query(selector)+`.scrollIntoView({ block: "nearest", inline: "nearest" })`)
	at := p.box(selector).at(0.5, 0.5)
	p.waitForDraw(func() {
		evaluate[any](p, `void (globalThis.tapped = false, addEventListener("click", () => { tapped = true; }, { once: true }))`)
		p.Tap(p.t, at.X, at.Y)
		p.WaitUntil(p.t, "tapped") // The browser sends the click some time after the finger is lifted.
	})
}

// keys sends keys to the focused element.
func (p *page) keys(keys string, options ...chromedp.KeyOption) {
	p.t.Helper()
	var pressed input.DispatchKeyEventParams
	for _, set := range options {
		set(&pressed)
	}
	p.SendKeys(p.t, keys, kb.Modifier(pressed.Modifiers))
}

// key reads the words to their end, presses a key and waits until the page has drawn the result.
func (p *page) key(key string) {
	p.t.Helper()
	p.readToTheEnd()
	p.waitForDraw(func() { p.keys(key) })
}

func (p *page) focus(selector string) {
	p.t.Helper()
	evaluate[any](p, query(selector)+".focus()")
}

// blur removes the focus from the focused element. A heading may still wait for it (web/src/focus.js), so a key ends that delay first.
func (p *page) blur() {
	p.t.Helper()
	evaluate[any](p, `dispatchEvent(new Event("keydown")), document.activeElement.blur()`)
}

// tabTo presses Tab until an element has the focus.
func (p *page) tabTo(id string) {
	p.t.Helper()
	p.uncover(testID(id))
	for range 120 {
		p.keys(kb.Tab)
		if evaluate[string](p, `document.activeElement.dataset.testid ?? ""`) == id {
			return
		}
	}
	require.Fail(p.t, "Tab does not reach the element", id)
}

// pasteScript is JavaScript for a function that pastes a text into the page.
const pasteScript = `((data) => {
	const clipboardData = new DataTransfer();
	clipboardData.setData("text/plain", data);
	// Firefox takes data and dataType instead of clipboardData.
	const init = { clipboardData, data, dataType: "text/plain", bubbles: true, cancelable: true };
	document.body.dispatchEvent(new ClipboardEvent("paste", init));
})`

// paste pastes a text into the page.
func (p *page) paste(text string) {
	p.t.Helper()
	evaluate[any](p, pasteScript+"("+quoted(p.t, text)+")")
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
	p.waitForDraw(func() {
		evaluate[any](p, "(() => { const control = "+query(testID(id))+"; control.value = "+quoted(p.t, value)+
			"; control.dispatchEvent(new Event('change', { bubbles: true })); })()")
	})
}

// speed selects a playback speed by its name.
func (p *page) speed(name string) {
	p.t.Helper()
	p.choose("speed", evaluate[string](p, "[..."+query(testID("speed"))+".options].find((o) => o.text === "+quoted(p.t, name)+").value"))
}

// openTab opens a panel of free play, with its tab or from the list More.
func (p *page) openTab(tab string) {
	p.t.Helper()
	if !p.visible(".tabs") && p.visible(testID("to-story")) {
		p.press("to-story")
	}
	if evaluate[string](p, query(testID("tab."+tab))+".localName") == "option" {
		p.choose("tab.more", tab)
	} else if p.attribute("tab."+tab, "aria-current") != "true" || !evaluate[bool](p, `"raised" in document.body.dataset`) {
		p.press("tab." + tab)
	}
}

// menu clicks an action, wherever it is: in the bar, in a menu or in the palette.
func (p *page) menu(id string) {
	p.t.Helper()
	p.click(p.reveal(id))
}

// reveal opens what has an action, without the keyboard, and returns the action's selector.
func (p *page) reveal(id string) string {
	p.t.Helper()
	hasAction := func(e action.Entry) bool { return e.ID == action.ID(id) || slices.Contains(e.Opposites, action.ID(id)) }
	isOffered := func(selector string) bool {
		return evaluate[bool](p, query(selector+":not([aria-disabled])")+"?.offsetWidth > 0")
	}
	menu := "menu.Menu"
	if slices.ContainsFunc(slices.Concat(action.RequestButtons, action.NodeButtons, action.NodeColumn, action.ClusterColumn), hasAction) {
		menu = "menu.bar"
		if !p.visible(testID(menu)) {
			p.press("tools")
		}
		if button := ".context " + testID(id); isOffered(button) {
			return button
		}
	}
	p.press(menu)
	if entry := testID(menu + "." + id); isOffered(entry) {
		return entry
	}
	p.press(menu + ".palette")
	match := `[data-match="` + id + `"]`
	evaluate[any](p, query(match)+`.scrollIntoView({ block: "center" })`)
	return match
}

// field is a field of a dialog and the text to put into it.
type field struct{ name, text string }

// submit fills in fields of the open dialog and submits it.
func (p *page) submit(fields ...field) {
	p.t.Helper()
	for _, f := range fields {
		p.enter(f)
	}
	p.press("dialog-submit")
}

// enter fills in one field of the open dialog.
func (p *page) enter(f field) {
	p.t.Helper()
	id := "field." + f.name
	require.True(p.t, p.exists(id), "there is no %s", id)
	control := query(testID(id))
	switch kind := evaluate[string](p, control+".type"); kind {
	case "checkbox":
		if (f.text == "true") != evaluate[bool](p, control+".checked") {
			p.press(id)
		}
	case "select-one":
		evaluate[any](p, "(() => { const control = "+control+"; control.value = "+quoted(p.t, f.text)+
			"; control.dispatchEvent(new Event('input', { bubbles: true })); })()")
	default:
		p.focus(testID(id))
		p.keys("a", chromedp.KeyModifiers(kb.ModifierCtrl))
		p.keys(kb.Backspace)
		p.keys(f.text)
	}
	p.WaitUntil(p.t, control+`.type === "checkbox" || `+control+".value === "+quoted(p.t, f.text))
}

// saveFromMenu saves something from the menu and returns the file.
func (p *page) saveFromMenu(id string) (name string, content []byte) {
	p.t.Helper()
	item := p.reveal(id)
	at := p.box(item).at(0.5, 0.5)
	name, content = p.Download(p.t, func() { p.Click(p.t, at.X, at.Y) })
	p.WaitUntil(p.t, query(item)+" === null") // or the next call could click the button before the menu has closed
	return name, content
}
