package driver

import (
	"encoding/json"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

func TestKeyActions(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name      string
		keys      string
		modifiers kb.Modifier
		want      string // Keys that go down, with their names for those without a character.
	}{
		{"letters", "ab", 0, "a b"},
		{"a shifted character", "?", 0, "Shift+?"},
		{"a key without a character", kb.ArrowRight, 0, "ArrowRight"},
		{"a new line", "\n", 0, "Enter"},
		{"modifiers for each key", "ab", kb.ModifierCtrl, "Ctrl+a Ctrl+b"},
		{"not on any keyboard", "é", 0, "é"},
	}
	names := map[string]string{"\ue008": "Shift+", "\ue009": "Ctrl+", "\ue014": "ArrowRight", "\ue007": "Enter"}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			pressed, got := 0, ""
			for _, a := range keyActions(test.keys, test.modifiers)[0].Actions {
				value := a["value"].(string)
				if a["type"] == "keyUp" {
					pressed--
					continue
				}
				if pressed == 0 && got != "" {
					got += " "
				}
				pressed++
				if name, ok := names[value]; ok {
					value = name
				}
				got += value
			}
			require.Equal(t, test.want, got)
			require.Zero(t, pressed, "every key is released")
		})
	}
}

func TestMouseActions(t *testing.T) {
	t.Parallel()
	const move = `{"duration":0,"type":"pointerMove","x":10,"y":21}`
	mouse := func(actions string) string {
		return `{"type":"pointer","id":"mouse","parameters":{"pointerType":"mouse"},"actions":[` + actions + `]}`
	}
	tests := []struct {
		name  string
		event input.DispatchMouseEventParams
		want  string
	}{
		{"move", input.DispatchMouseEventParams{Type: chromedp.MouseMoved, X: 10.4, Y: 20.6}, mouse(move)},
		{
			"press the right button", input.DispatchMouseEventParams{Type: chromedp.MousePressed, X: 10, Y: 21, Button: input.MouseButtonRight},
			mouse(move + `,{"button":2,"type":"pointerDown"}`),
		},
		{
			"release the left button", input.DispatchMouseEventParams{Type: chromedp.MouseReleased, X: 10, Y: 21, Button: input.MouseButtonLeft},
			mouse(move + `,{"button":0,"type":"pointerUp"}`),
		},
		{
			"turn the wheel while Ctrl is held",
			input.DispatchMouseEventParams{Type: chromedp.MouseWheel, X: 10, Y: 21, DeltaX: 0.001, DeltaY: -100, Modifiers: int64(kb.ModifierCtrl)},
			`{"type":"key","id":"keyboard","actions":[{"type":"keyDown","value":"` + "\ue009" + `"},{"type":"pause"},{"type":"keyUp","value":"` + "\ue009" + `"}]},` +
				`{"type":"wheel","id":"wheel","actions":[{"type":"pause"},{"deltaX":0,"deltaY":-100,"duration":0,"type":"scroll","x":10,"y":21}]}`,
		},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			actions, err := mouseActions(test.event)
			require.NoError(t, err)
			got, err := json.Marshal(actions)
			require.NoError(t, err)
			require.JSONEq(t, "["+test.want+"]", string(got))
		})
	}
}
