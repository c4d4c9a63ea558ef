//go:build js && wasm

package main

import (
	"strings"
	"unicode/utf8"

	"honnef.co/go/js/dom/v2"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/mode/lesson/editor"
)

// onKeyDown sends a key to the model, unless it belongs to the focused control or to the browser. The keys of an
// input method don't arrive here, because web/src/input-method.js stops them.
func (p *page) onKeyDown(e *dom.KeyboardEvent, target *element) {
	name := keyName(e)
	if name == "" || p.pending != nil || p.handleBarMenuKey(e, name, target) {
		return
	}
	var msg app.Msg
	switch tag, pressed := target.TagName(), name == "Enter" || name == " "; {
	case isTextField(target) && !isPageKeyInInput(name, target):
		switch enter := target.GetAttribute("data-enter"); {
		case name == "Enter" && enter != "":
			msg = app.Act{ID: action.ID(enter)}
		case target.GetAttribute("role") == "combobox" && (name == "ArrowUp" || name == "ArrowDown"), name == "Ctrl+k":
			msg = app.Key{Key: name}
		case target.GetAttribute("data-input") == editor.Field && (name == "Ctrl+z" || name == "Ctrl+y"):
			msg = app.EditorUndo{Redo: name == "Ctrl+y"}
		case name == "Escape" && target.GetAttribute("role") == "searchbox":
			msg = app.Key{Key: name}
		default:
			return // All other keys go to the text field.
		}
	case p.model.Dialogs.IsOpen() && tag == "SELECT" && name == "Enter":
		msg = app.Submit{} // Enter submits the form, as it does in text fields.
	case p.model.Dialogs.IsOpen():
		return // the browser handles the keys in a dialog
	case tag == "SELECT", tag == "INPUT" && (isHorizontalArrow(name) || name == "Home" || name == "End"):
		return // sliders and selects have keys of their own
	case target.HasAttribute("data-slide") && slideKeys[name] != "":
		msg = app.Act{ID: action.ID(target.GetAttribute("data-slide")), Arg: slideKeys[name]}
	case scrollKeys[name] != app.ScrollDiagram{} && target.GetAttribute("data-root") == "diagram":
		msg = scrollKeys[name]
	case (tag == "BUTTON" || tag == "SUMMARY") && pressed:
		return // the browser turns these into clicks
	case tag == "A" && pressed:
		e.PreventDefault()
		target.Call("click") // These links look like buttons, so Space works too.
		return
	case isHorizontalArrow(name) && scrollsWithArrows(target):
		return // the browser scrolls the region
	case name == "ArrowUp" && target.HasAttribute("data-up"):
		msg = app.Act{ID: action.ID(target.GetAttribute("data-up"))}
	case name == "ArrowDown" && target.HasAttribute("data-down"):
		msg = app.Act{ID: action.ID(target.GetAttribute("data-down"))}
	case pressed && target.HasAttribute("data-act"):
		msg = clickMessage(target)
	case p.readsOn(name):
		e.PreventDefault()
		return
	case e.Get("repeat").Truthy() && p.model.Dispatcher.ActionFor(name).ID == action.MakeMove:
		return // Ignore auto-repeat: after a move, the same letter selects a different move.
	case p.model.Dispatcher.Handles(name):
		msg = app.Key{Key: name}
	default:
		return
	}
	e.PreventDefault()
	p.update(msg)
}

// readsOn scrolls to the rest of the lesson's narration if a key would advance while some is out of sight, and reports
// whether it did.
func (p *page) readsOn(key string) bool { return p.advancesLesson(key) && host.Call("readOn").Bool() }

// advancesLesson reports whether a key is a shortcut for the lesson's main button. That includes keys such as Space
// while a question is open, although they have no action then.
func (p *page) advancesLesson(key string) bool {
	if !p.model.Lessons.HasLesson() {
		return false
	}
	id := p.model.Dispatcher.ActionFor(key).ID
	if id == "" {
		_, isTaken := p.model.Lessons.SlideAction(key)
		return isTaken
	}
	return id == p.model.Lessons.ForwardAction()
}

// slideKeys says by how many steps each key moves a control with data-slide.
var slideKeys = map[string]string{
	"ArrowLeft":  "-1",
	"ArrowDown":  "-1",
	"ArrowRight": "1",
	"ArrowUp":    "1",
	"PageDown":   "-10",
	"PageUp":     "10",
	"Home":       "-1000000",
	"End":        "1000000",
}

// scrollKeys says how far each key scrolls the diagram while the diagram has the focus.
var scrollKeys = map[string]app.ScrollDiagram{
	"ArrowLeft":  {X: -120},
	"ArrowRight": {X: 120},
	"ArrowUp":    {Y: -92},
	"ArrowDown":  {Y: 92},
	"Home":       {X: -1e9},
	"End":        {X: 1e9},
}

// keyName returns the name of a key for app.Key, or "" if the key is left to the browser.
func keyName(e *dom.KeyboardEvent) string {
	name := e.Key()
	if letter, isLetter := shortcutLetter(name, e.Get("code").String()); isLetter {
		name = letter
		if e.ShiftKey() { // Caps Lock must not turn one shortcut into another.
			name = strings.ToUpper(letter)
		}
	}
	switch {
	case e.AltKey():
		return ""
	case e.CtrlKey() || e.MetaKey():
		name = strings.ToLower(name)
		switch {
		case name == "z" && e.ShiftKey():
			return "Ctrl+y"
		case name == "k", name == "y", name == "z":
			return "Ctrl+" + name
		}
		return ""
	case e.ShiftKey():
		return "Shift+" + name
	}
	return name
}

// shortcutLetter returns the lower-case Latin letter that a key stands for in a shortcut. key and code are the
// properties of a KeyboardEvent. On a Latin layout, that is the letter that the key types. On a layout for another
// script, such as Russian, it is the letter that a US keyboard has in the same place.
func shortcutLetter(key, code string) (letter string, ok bool) {
	char, _ := utf8.DecodeRuneInString(key)
	// The gap between the two ranges has more Latin letters, and the punctuation and symbols of Latin layouts.
	isOtherScript := char >= '\u0370' && char < '\u1d00' || char >= '\u3000' && char != utf8.RuneError
	if place, isLetterKey := strings.CutPrefix(code, "Key"); isLetterKey && isOtherScript {
		key = place
	}
	letter = strings.ToLower(key)
	return letter, len(letter) == 1 && letter >= "a" && letter <= "z"
}

func isTextField(target *element) bool {
	switch target.TagName() {
	case "TEXTAREA":
		return true
	case "INPUT":
		kind := asInput(target).Type()
		return kind != "range" && kind != "checkbox"
	}
	return false
}

// isPageKeyInInput reports whether Page Up or Page Down was pressed in a single-line field. Presentation remotes send
// these keys, and such a field has no use for them.
func isPageKeyInInput(key string, target *element) bool {
	return target.TagName() == "INPUT" && (key == "PageDown" || key == "PageUp")
}

// overflowsHorizontally reports whether an element's content is wider than the element.
func overflowsHorizontally(e *element) bool {
	return e.Get("scrollWidth").Int() > e.Get("clientWidth").Int()
}

func isHorizontalArrow(key string) bool { return key == "ArrowLeft" || key == "ArrowRight" }

// scrollsWithArrows reports whether the left and right arrow keys scroll an element. They scroll any overflowing region
// except the Source tab, where they must keep stepping through the run.
func scrollsWithArrows(e *element) bool {
	return overflowsHorizontally(e) && e.HasAttribute("data-root") && e.GetAttribute("data-root") != "source"
}
