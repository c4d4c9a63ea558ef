//go:build js && wasm

package main

import (
	"fmt"
	"slices"
	"syscall/js"

	"honnef.co/go/js/dom/v2"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// The model decides what the bar's menu contains. This file handles the menu's position and the keyboard focus, which
// only the browser knows.

const (
	barMenu       = "[data-root=actions]"
	barMenuButton = "[data-root=context] [aria-haspopup]"
)

// onRightClick opens the bar's menu at the pointer. Outside the stage, or if the bar is hidden, the browser shows its
// own context menu.
func (p *page) onRightClick(e *dom.MouseEvent, target *element) {
	button := p.querySelector(barMenuButton)
	hasBar := button != nil && button.OffsetWidth() > 0
	if !hasBar || !isInside(target, "[data-root=stage]") {
		return
	}
	e.PreventDefault()
	p.drag = dragState{} // On a touch screen, the long press that opens the menu has also started a drag.
	var click app.RightClick
	if node := closest(target, "[data-act="+string(action.SelectNode)+"]"); node != nil {
		click.Node, _ = action.ParseNode(node.GetAttribute("data-arg"))
	}
	x, y := pointerPosition(e)
	p.placeBarMenu(fmt.Sprintf("%.0fpx + 4px", x), fmt.Sprintf("%.0fpx + 4px", y))
	p.update(click)
}

func (p *page) placeBarMenuAbove(button *element) {
	box := button.GetBoundingClientRect()
	p.placeBarMenu(fmt.Sprintf("%.0fpx - 50%%", box.Left()+box.Width()/2), fmt.Sprintf("%.0fpx - 100%% - 8px", box.Top()))
}

// placeBarMenu sets the menu's upper left corner. left and top are CSS expressions such as "40px - 50%", where
// percentages refer to the menu's own size. The style sheet keeps the menu inside the window.
func (p *page) placeBarMenu(left, top string) {
	style := p.querySelector(barMenu).Get("style")
	style.Call("setProperty", "--left", left)
	style.Call("setProperty", "--top", top)
}

// focusBarMenuButton moves the focus to the button that opens the menu. Call it before the menu closes.
func (p *page) focusBarMenuButton() {
	if button := p.querySelector(barMenuButton); button != nil {
		button.Focus()
	}
}

// handleBarMenuKey handles a key while the bar's menu is open, and reports whether the menu consumed it. If the key
// is any other shortcut of the page, it closes the menu and returns false, so that the caller runs the shortcut.
func (p *page) handleBarMenuKey(e *dom.KeyboardEvent, name string, target *element) bool {
	if p.model.Dialogs.Menu != action.BarMenu {
		return false
	}
	closeMenu := app.Act{ID: action.ToggleMenu, Arg: action.BarMenu}
	switch name {
	case "ArrowDown", "ArrowUp", "Home", "End":
		p.moveBarMenuFocus(name, target)
	case "Escape", "Tab", "Shift+Tab":
		p.focusBarMenuButton()
		p.update(closeMenu)
	case "Enter", " ":
		return true // The browser clicks the focused item.
	default:
		if p.model.Dispatcher.Handles(name) {
			p.update(closeMenu)
		}
		return false
	}
	e.PreventDefault()
	return true
}

// moveBarMenuFocus moves the focus within the menu for an arrow key, Home or End. The arrow keys wrap around.
func (p *page) moveBarMenuFocus(key string, from *element) {
	var items []js.Value
	buttons := p.document.Call("querySelectorAll", barMenu+" button")
	for i := range buttons.Length() {
		if button := buttons.Index(i); button.Get("offsetWidth").Int() > 0 {
			items = append(items, button)
		}
	}
	at := slices.IndexFunc(items, from.Underlying().Equal)
	count := len(items)
	if count == 0 { // The menu isn't drawn yet.
		return
	}
	to := map[string]int{"ArrowDown": at + 1, "ArrowUp": max(at, 0) - 1, "Home": 0, "End": -1}[key]
	items[(to+count)%count].Call("focus")
}
