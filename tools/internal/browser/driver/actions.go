package driver

import (
	"fmt"
	"math"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"
)

// This file translates input to the actions of the W3C protocols, which WebDriver and WebDriver BiDi share. Each device is a
// source with a list of actions, and the browser performs the first action of every source, then the second, and so on.

type (
	inputSource struct {
		Type       string            `json:"type"`
		ID         string            `json:"id"`
		Parameters map[string]string `json:"parameters,omitempty"`
		Actions    []action          `json:"actions"`
	}
	action map[string]any
)

var pauseAction = action{"type": "pause"}

// mouseActions returns the actions for an event of the mouse while modifiers are held.
func mouseActions(event input.DispatchMouseEventParams) ([]inputSource, error) {
	x, y := roundToPixel(event.X), roundToPixel(event.Y)
	move := action{"type": "pointerMove", "x": x, "y": y, "duration": 0}
	var device inputSource
	switch event.Type {
	case input.DispatchMouseEventTypeMouseMoved:
		device = pointerSource("mouse", move)
	case input.DispatchMouseEventTypeMousePressed:
		device = pointerSource("mouse", move, action{"type": "pointerDown", "button": buttonNumber(event.Button)})
	case input.DispatchMouseEventTypeMouseReleased:
		device = pointerSource("mouse", move, action{"type": "pointerUp", "button": buttonNumber(event.Button)})
	case input.DispatchMouseEventTypeMouseWheel:
		device = inputSource{Type: "wheel", ID: "wheel", Actions: []action{{
			"type": "scroll", "x": x, "y": y, "deltaX": roundToPixel(event.DeltaX), "deltaY": roundToPixel(event.DeltaY), "duration": 0,
		}}}
	default:
		return nil, fmt.Errorf("the mouse can't do %q", event.Type)
	}
	return withModifiers(kb.Modifier(event.Modifiers), device), nil
}

func tapActions(x, y float64) []inputSource {
	return []inputSource{pointerSource("touch", action{"type": "pointerMove", "x": roundToPixel(x), "y": roundToPixel(y), "duration": 0},
		action{"type": "pointerDown", "button": 0}, action{"type": "pointerUp", "button": 0})}
}

func pointerSource(kind string, actions ...action) inputSource {
	return inputSource{Type: "pointer", ID: kind, Parameters: map[string]string{"pointerType": kind}, Actions: actions}
}

// roundToPixel rounds, because the protocols know only whole pixels.
func roundToPixel(length float64) int { return int(math.Round(length)) }

func buttonNumber(b input.MouseButton) int {
	switch b {
	case input.MouseButtonMiddle:
		return 1
	case input.MouseButtonRight:
		return 2
	default:
		return 0
	}
}

// withModifiers adds the keyboard, which holds the modifiers while the device acts.
func withModifiers(modifiers kb.Modifier, device inputSource) []inputSource {
	down, up := modifierActions(modifiers)
	if len(down) == 0 {
		return []inputSource{device}
	}
	keys := inputSource{Type: "key", ID: "keyboard", Actions: down}
	for range device.Actions {
		keys.Actions = append(keys.Actions, pauseAction)
	}
	keys.Actions = append(keys.Actions, up...)
	waiting := make([]action, len(down), len(down)+len(device.Actions))
	for i := range waiting {
		waiting[i] = pauseAction
	}
	device.Actions = append(waiting, device.Actions...)
	return []inputSource{keys, device}
}

// keyActions returns the actions that press one key after the other, each together with the modifiers. Characters such as ?
// also need Shift, as on a keyboard.
func keyActions(keys string, modifiers kb.Modifier) []inputSource {
	keyboard := inputSource{Type: "key", ID: "keyboard", Actions: []action{}}
	for _, r := range keys {
		needed := modifiers
		if kb.Keys[r] != nil && kb.Keys[r].Shift {
			needed |= kb.ModifierShift
		}
		down, up := modifierActions(needed)
		keyboard.Actions = append(keyboard.Actions, down...)
		keyboard.Actions = append(keyboard.Actions, action{"type": "keyDown", "value": keyValue(r)}, action{"type": "keyUp", "value": keyValue(r)})
		keyboard.Actions = append(keyboard.Actions, up...)
	}
	return []inputSource{keyboard}
}

func modifierActions(modifiers kb.Modifier) (down, up []action) {
	for _, m := range []struct {
		modifier kb.Modifier
		value    string
	}{
		{kb.ModifierShift, "\ue008"}, {kb.ModifierCtrl, "\ue009"}, {kb.ModifierAlt, "\ue00a"}, {kb.ModifierMeta, "\ue03d"},
	} {
		if modifiers&m.modifier != 0 {
			down = append(down, action{"type": "keyDown", "value": m.value})
			up = append(up, action{"type": "keyUp", "value": m.value})
		}
	}
	return down, up
}

// keyValues are the W3C's code points for the keys without a character, by chromedp's.
var keyValues = map[string]string{
	kb.Backspace: "\ue003", kb.Tab: "\ue004", kb.Enter: "\ue007", "\n": "\ue007", kb.Escape: "\ue00c", kb.Delete: "\ue017",
	kb.PageUp: "\ue00e", kb.PageDown: "\ue00f", kb.End: "\ue010", kb.Home: "\ue011", kb.Insert: "\ue016",
	kb.ArrowLeft: "\ue012", kb.ArrowUp: "\ue013", kb.ArrowRight: "\ue014", kb.ArrowDown: "\ue015",
	kb.F1: "\ue031", kb.F2: "\ue032", kb.F3: "\ue033", kb.F4: "\ue034", kb.F5: "\ue035", kb.F6: "\ue036",
	kb.F7: "\ue037", kb.F8: "\ue038", kb.F9: "\ue039", kb.F10: "\ue03a", kb.F11: "\ue03b", kb.F12: "\ue03c",
}

func keyValue(r rune) string {
	if value, ok := keyValues[string(r)]; ok {
		return value
	}
	return string(r)
}
