package e2e_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/e2e"
)

func TestSlowTabReachesEverything(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", threeNodes+"campaign 1\nprocess-ready 1\n")
	evaluate[any](p, query(testID("home"))+".focus()") // Tab continues from here.
	var reached []string
	seen := map[string]bool{}
	for range 80 {
		p.keys(kb.Tab)
		id := evaluate[string](p, `document.activeElement.dataset.testid ?? ""`)
		if !seen[id] {
			reached = append(reached, id)
		}
		seen[id] = true
	}
	for _, id := range []string{
		"back", "play", "next", "speed", "view-messages", "menu.bar", "share", "menu.Menu", "node.1", "node.2", "node.3", "message", "request",
		"crash", "client", "log.index.1", "tab.story", "tab.more", "scrub",
	} {
		require.Contains(t, reached, id)
	}
	order := map[string]int{}
	for i, id := range reached {
		order[id] = i
	}
	require.Less(t, order["play"], order["next"])
	require.Less(t, order["node.1"], order["node.2"])
	require.Less(t, order["node.3"], order["request"])
	require.Less(t, order["request"], order["play"])
}

func TestSlowKeysDoEverything(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t)
	p.stepByEvents()
	p.callText("load", threeNodes)
	p.stepUntil(hasLeader)
	p.stepUntil(applied(1, 1, 2, 3))
	p.blur()
	leader := p.leader().ID

	event := p.frame().Event
	p.key(kb.ArrowRight)
	require.Greater(t, p.frame().Event, event)
	p.key(kb.ArrowLeft)
	require.Equal(t, event, p.frame().Event)
	p.key(kb.Home)
	require.Equal(t, 1, p.frame().Event)
	p.key(kb.End)
	require.Equal(t, p.frame().Total, p.frame().Event)

	p.key(" ")
	require.True(t, p.frame().Playing)
	p.key(" ")
	require.False(t, p.frame().Playing)

	for id := range 3 {
		p.key(fmt.Sprint(id + 1))
		require.Equal(t, "true", p.attribute(nodeID(core.NodeID(id+1)), "aria-pressed"))
	}
	p.key(kb.Escape)
	require.Equal(t, "false", p.attribute("node.3", "aria-pressed"))

	p.key(fmt.Sprint(leader))
	for _, row := range []struct{ key, line string }{
		{"x", fmt.Sprintf("crash %d", leader)},
		{"r", fmt.Sprintf("restart %d", leader)},
		{"c", fmt.Sprintf("campaign %d", leader)},
	} {
		p.key(row.key)
		require.Equal(t, row.line, p.lastLine())
	}
	p.stepUntil(hasLeader)
	p.stepUntil(applied(2, 1, 2, 3))
	p.key("p")
	p.key(kb.Enter)
	require.Equal(t, fmt.Sprintf("propose %d set x 10", leader), p.lastLine())
	require.False(t, p.exists("dialog"))

	p.stepUntil(func(f frame) bool { return len(f.Messages) > 2 })
	p.key("m")
	p.key("d")
	require.Contains(t, p.lastLine(), "deliver ")
	p.key("m")
	p.key(kb.Delete)
	require.Contains(t, p.lastLine(), "drop ")

	require.False(t, p.exists("dialog"))
	p.key("?")
	require.Contains(t, p.text("dialog"), "Play or pause")
	p.key(kb.Escape)
	require.False(t, p.exists("dialog"))

	speed := func() string { return evaluate[string](p, query(testID("speed"))+".value") }
	usual := speed()
	p.key("+")
	require.NotEqual(t, usual, speed())
	p.key("-")
	require.Equal(t, usual, speed())
}

func TestSlowFocusedElementsGetTheirKeys(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.stepByEvents()

	// The Enter that ends a word in a Japanese input method does not send the request.
	p.run("input methods keep their keys", func(t *testing.T, p *page) {
		p.stepUntil(hasLeader)
		was := p.frame().Event
		p.waitForDraw(func() {
			evaluate[any](p, `(() => {
			const field = document.querySelector('[data-input="request"]');
			// Safari ends the composition first.
			const confirm = new KeyboardEvent("keydown", { key: "Enter", bubbles: true, keyCode: 229 });
			field.dispatchEvent(new CompositionEvent("compositionend", { bubbles: true }));
			field.dispatchEvent(confirm);
			for (const isComposing of [true, false]) {
				field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true, isComposing }));
			}
		})()`)
		})
		require.Equal(t, was+1, p.frame().Event)
	})

	p.run("focused things take enter and space", func(t *testing.T, p *page) {
		p.callText("load", threeNodes)
		for _, key := range []string{kb.Enter, " "} {
			p.focus(testID("node.2"))
			p.key(key)
			require.Equal(t, "true", p.attribute("node.2", "aria-pressed"))
			require.False(t, p.frame().Playing, "space on a node selects it")
			p.key(key)
			require.Equal(t, "false", p.attribute("node.2", "aria-pressed"))
		}
		for i, key := range []string{kb.Enter, " "} {
			event := p.frame().Event
			p.focus(testID("next"))
			p.key(key)
			require.Greater(t, p.frame().Event, event, "row %d", i)
			require.False(t, p.frame().Playing)
			require.Equal(t, "next", evaluate[string](p, "document.activeElement.dataset.testid"))
			p.call("back()")
			require.Equal(t, event, p.frame().Event, "one press is one step")
		}
		// The page leaves the browser its own shortcuts.
		event := p.frame().Event
		p.keys(kb.ArrowRight, chromedp.KeyModifiers(kb.ModifierCtrl))
		require.Equal(t, event, p.frame().Event)
	})

	p.run("slider moves by keys of its own", func(t *testing.T, p *page) {
		p.callText("load", threeNodes)
		p.call("step(10)")
		end := p.frame().Event
		p.focus(testID("scrub"))
		p.key(kb.ArrowLeft)
		require.Equal(t, end-1, p.frame().Event)
		p.key(kb.Home)
		require.Equal(t, 0, p.frame().Event)
		p.key(kb.End)
		require.Equal(t, end, p.frame().Event)
		require.Equal(t, end, evaluate[int](p, "Number("+query(testID("scrub"))+".value)"))
	})

	// Tab does not leave an open dialog. When the dialog closes, the focus returns to where it was.
	p.run("focus comes back from a dialog", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		p.focus(testID("safety"))
		p.key(kb.Enter)
		for range 6 {
			p.keys(kb.Tab)
			require.NotContains(t, []string{"next", "play", "back", "request"}, evaluate[string](p, "document.activeElement?.dataset.testid ?? ''"))
		}
		p.key(kb.Escape)
		require.False(t, p.exists("dialog"))
		require.Equal(t, "safety", evaluate[string](p, "document.activeElement?.dataset.testid ?? ''"))
	})

	p.run("typing is no shortcut", func(t *testing.T, p *page) {
		p.callText("load", threeNodes)
		p.stepUntil(hasLeader)
		p.stepUntil(applied(1, 1, 2, 3))
		leader := p.leader().ID
		before := p.frameText()
		const typed = "set x pxrsmdc?123+-"
		p.request(typed)
		for _, key := range []string{kb.ArrowLeft, kb.Home, kb.ArrowRight, kb.End} {
			p.keys(key)
		}
		require.Equal(t, before, p.frameText())
		require.False(t, p.exists("dialog"))
		require.Equal(t, typed, evaluate[string](p, query(testID("request"))+".value"))

		p.key(kb.Enter)
		require.Equal(t, fmt.Sprintf("propose %d %s", leader, typed), p.lastLine())
		require.Equal(t, "request", evaluate[string](p, "document.activeElement.dataset.testid"), "the focus stays for the next request")
		p.keys(kb.Backspace)
		p.WaitUntil(t, query(testID("request"))+".value === "+quoted(t, typed[:len(typed)-1]))
	})
}

// A finger that drags a node causes no click, so the next click, by a key, counts.
func TestSlowKeysWorkAfterADrag(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 720))
	p.waitForDraw(func() {
		evaluate[any](p, `(() => {
			const node = document.querySelector('[data-drag="node"]');
			const {x, y} = node.getBoundingClientRect();
			for (const [type, by] of [["pointerdown", 0], ["pointermove", 40], ["pointerup", 40]]) {
				node.dispatchEvent(new PointerEvent(type, {bubbles: true, clientX: x + by, clientY: y + by, pointerType: "touch"}));
			}
		})()`)
	})
	was := p.frame().Event
	p.focus(testID("next"))
	p.key(kb.Enter)
	require.Greater(t, p.frame().Event, was)
}

// TestKeyboardAlone does everything that people do in their first lesson with the keyboard, from a new cluster to a
// branch.
func TestKeyboardAlone(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(800, 600)) // In a wider window, the starting points are buttons instead of a list.
	evaluate[any](p, `(() => { globalThis.pointed = 0; for (const kind of ["pointerdown", "mousedown", "touchstart"]) addEventListener(kind, () => pointed++, true); })()`)
	p.blur()

	// Create a cluster in the dialog.
	p.key("n")
	p.WaitUntil(t, `document.activeElement?.dataset.testid === "field.from"`)
	for range 2 {
		p.keys(kb.Tab)
	}
	p.WaitUntil(t, `document.activeElement?.dataset.testid === "field.nodes"`)
	p.keys("a", chromedp.KeyModifiers(kb.ModifierCtrl))
	p.keys("3")
	p.key(kb.Enter)
	require.Len(t, p.frame().Nodes, 3)

	// Elect a leader.
	p.key("1")
	require.Equal(t, "true", p.attribute("node.1", "aria-pressed"))
	p.key("c")
	p.until(hasLeader, func() { p.key(kb.ArrowRight) })
	require.Equal(t, core.NodeID(1), p.leader().ID)
	p.until(applied(1, 1, 2, 3), func() { p.key(kb.ArrowRight) })

	// Propose a value, using Tab to reach its field.
	p.key("p")
	p.WaitUntil(t, `document.activeElement?.closest("dialog") !== null`)
	for range 3 {
		if evaluate[string](p, "document.activeElement.dataset.testid ?? ''") == "field.value" {
			break
		}
		p.keys(kb.Tab)
	}
	require.Equal(t, "field.value", evaluate[string](p, "document.activeElement.dataset.testid"))
	p.keys("a", chromedp.KeyModifiers(kb.ModifierCtrl))
	p.keys("blue" + kb.Tab + "1") // Tab selects the number of writes.
	p.key(kb.Enter)
	require.Contains(t, p.text("stop-headline"), "x=blue")
	p.until(applied(2, 1, 2, 3), func() { p.key(kb.ArrowRight) })

	// Crash and restart a node.
	p.key("3")
	p.key("x")
	require.Equal(t, "crash 3", p.lastLine())
	p.key("r")
	require.Equal(t, "restart 3", p.lastLine())
	p.key(kb.Escape)

	// Read a value through the palette.
	p.waitForDraw(func() { p.keys("k", chromedp.KeyModifiers(kb.ModifierCtrl)) })
	p.WaitUntil(t, `document.activeElement?.dataset.testid === "palette-query"`)
	p.keys("read this key")
	p.WaitUntil(t, query(testID("palette-query"))+`.value === "read this key"`)
	p.key(kb.Enter)
	p.waitForFrames(0)
	require.Contains(t, evaluate[string](p, "glassraft.script()"), "\nread 1 x\n")
	p.until(func(f frame) bool { return f.Nodes[0].Asked != nil && f.Nodes[0].Asked.Answer == "blue" }, func() { p.key(kb.ArrowRight) })

	// Choose from the list of next events with Down and Enter.
	if choices := p.count("choice"); choices > 1 {
		p.key(kb.ArrowDown)
		chosen := evaluate[string](p, `document.querySelector('.choice.chosen').dataset.arg`)
		p.key(kb.Enter)
		require.Equal(t, chosen, p.lastLine())
	}

	// Use the bar's menu.
	p.focus(testID("menu.bar"))
	for _, step := range [][2]string{
		{kb.Enter, "bar-menu"},
		{kb.Escape, "menu.bar"},
		{kb.Enter, "bar-menu"},
		{kb.Home + kb.ArrowDown + kb.ArrowDown + kb.ArrowDown, "menu.bar.cut"},
	} {
		p.keys(step[0])
		p.waitForFrames(0)
		p.WaitUntil(t, "document.activeElement === "+query(testID(step[1])))
	}
	p.key(kb.Enter)
	p.tabTo("dialog-submit")
	p.key(kb.Enter)
	require.Contains(t, p.lastLine(), "cut ")
	p.blur()
	p.key("h")
	require.Equal(t, "heal", p.lastLine())

	// Go back, start a branch, and go to its end.
	hash := p.traceHash()
	for range 5 {
		p.key(kb.ArrowLeft)
	}
	p.key("2")
	p.key("x")
	require.Equal(t, "crash 2", p.lastLine())
	p.key(kb.Home)
	require.Equal(t, 1, p.frame().Event)
	p.key(kb.End)
	require.Equal(t, "crash 2", p.lastLine())
	require.NotEqual(t, hash, p.traceHash())
	require.Zero(t, evaluate[int](p, "pointed"), "no mouse was used")
}

func TestLetterShortcutsWorkOnEveryLayout(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	// press sends a key as a browser reports it, and returns whether the page has taken it.
	press := func(selector, event string) bool {
		return evaluate[bool](p, "!"+query(selector)+`.dispatchEvent(new KeyboardEvent("keydown", { bubbles: true, cancelable: true, `+event+" }))")
	}
	for event, crashes := range map[string]bool{
		`key: "X", code: "KeyX"`:                 true,  // Caps Lock
		`key: "ч", code: "KeyX"`:                 true,  // Russian
		`key: "Χ", code: "KeyX"`:                 true,  // Greek with Caps Lock
		`key: "ं", code: "KeyX"`:                 true,  // Hindi, which has a combining mark there
		`key: "x", code: "KeyB"`:                 true,  // Dvorak
		`key: "y", code: "KeyX"`:                 false, // BÉPO
		`key: "ö", code: "KeyX"`:                 false, // Turkish F
		`key: "x", code: "KeyX", shiftKey: true`: false, // Caps Lock and Shift
	} {
		p.callText("load", threeNodes)
		p.key("2")
		require.Equal(t, crashes, press("body", event), event)
		require.Equal(t, !crashes, p.frame().Nodes[1].Up, event)
		p.key(kb.Escape)
	}
	require.False(t, press(testID("request"), `key: "ч", code: "KeyX"`), "a field gets its letters")

	isPresenting := func(event string) bool {
		p.waitForDraw(func() { press("body", event) })
		return evaluate[bool](p, `document.body.dataset.present === "yes"`)
	}
	require.False(t, isPresenting(`key: "P", code: "KeyP"`))
	p.press("dialog-close") // P alone opens the form for writes.
	require.True(t, isPresenting(`key: "p", code: "KeyP", shiftKey: true`))
	require.False(t, isPresenting(`key: "З", code: "KeyP", shiftKey: true`))
	p.waitForDraw(func() { press("body", `key: "л", code: "KeyK", ctrlKey: true`) })
	require.True(t, p.exists("match"))
}

func TestSlowTheManualsSearchIgnoresAnInputMethodsEnter(t *testing.T) {
	t.Parallel()
	tab := newChangingHost(t).openBare(t, asBuilt)
	tab.Navigate(t, tab.URL+"help.html")
	heard := e2e.Evaluate[[]bool](t, tab, `((field) => [true, false].map((isComposing) => {
		let isHeard = false;
		field.addEventListener("keydown", () => { isHeard = true; });
		field.dispatchEvent(new KeyboardEvent("keydown", { key: "Enter", bubbles: true, isComposing }));
		return isHeard;
	}))(document.querySelector("#search-field"))`)
	require.Equal(t, []bool{false, true}, heard)
}
