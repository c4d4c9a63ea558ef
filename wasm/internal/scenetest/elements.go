package scenetest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/scene"
	"glassraft/wasm/vdom"
)

// Find returns the element with the key, and reports whether it exists.
func Find(s vdom.Scene, key string) (vdom.Element, bool) {
	for _, g := range s {
		if i := slices.IndexFunc(g.Elements, func(e vdom.Element) bool { return e.Key == key }); i >= 0 {
			return vdom.Scene{g}.All()[i], true
		}
	}
	return vdom.Element{}, false
}

// Elements returns a scene's elements by key.
func Elements(s vdom.Scene) map[string]vdom.Element {
	byKey := map[string]vdom.Element{}
	for _, e := range s.All() {
		byKey[e.Key] = e
	}
	return byKey
}

// Drawn returns the elements whose keys have the prefix.
func Drawn(s vdom.Scene, prefix string) []vdom.Element {
	var list []vdom.Element
	for _, e := range s.All() {
		if strings.HasPrefix(e.Key, prefix) {
			list = append(list, e)
		}
	}
	return list
}

// WithAttr returns the elements that have an attribute with a value; "" stands for any value.
func WithAttr(s vdom.Scene, name, value string) []vdom.Element {
	return slices.DeleteFunc(s.All(), func(e vdom.Element) bool {
		got := Attr(e, name)
		return got == "" || value != "" && got != value
	})
}

// Attr returns an attribute of an element, or "" if the element does not have it.
func Attr(e vdom.Element, name string) string {
	for _, a := range e.Attrs {
		if a.Name == name {
			return a.Value
		}
	}
	return ""
}

// RequireTestID returns the first element with a data-testid, and all the text in it.
func RequireTestID(t *testing.T, m *app.Model, id string) (vdom.Element, string) {
	t.Helper()
	s := scene.Draw(m)
	for _, e := range s.All() {
		if Attr(e, "data-testid") == id {
			return e, TextIn(s, e.Key)
		}
	}
	require.FailNow(t, "the page has no such element", id)
	return vdom.Element{}, ""
}

// TextIn returns the text of an element and of everything inside it.
func TextIn(s vdom.Scene, key string) string {
	inside := map[string]bool{key: true} // parents come before their children
	text := ""
	for _, g := range s {
		for _, e := range g.Elements {
			if inside[e.Key] || inside[e.Parent] {
				inside[e.Key] = true
				text += e.Text
			}
		}
	}
	return text
}

// TextsOf returns the texts of the elements with a data-testid.
func TextsOf(s vdom.Scene, id string) (texts []string) {
	for _, e := range s.All() {
		if Attr(e, "data-testid") == id {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

// Words joins the texts of all elements whose keys have the prefix.
func Words(m *app.Model, prefix string) string {
	var texts []string
	for _, e := range scene.Draw(m).All() {
		if strings.HasPrefix(e.Key, prefix) && e.Text != "" {
			texts = append(texts, e.Text)
		}
	}
	return strings.Join(texts, " | ")
}

// WordsIn joins the texts of the SVG text elements in the group with the given key.
func WordsIn(s vdom.Scene, key string) string {
	var words []string
	for _, g := range s {
		for _, e := range g.Elements {
			if g.Key() == key && e.Tag == "svg:text" {
				words = append(words, strings.TrimSpace(e.Text))
			}
		}
	}
	return strings.Join(words, " / ")
}

// Outline lists the elements inside a root: tag, text, and the attributes that
// show their state.
func Outline(m *app.Model, root string) string {
	inside := map[string]bool{root: true}
	var b strings.Builder
	for _, e := range scene.Draw(m).All() {
		if !inside[e.Parent] {
			continue
		}
		inside[e.Key] = true
		marks := ""
		for _, a := range e.Attrs {
			switch {
			case slices.Contains([]string{"aria-current", "aria-pressed", "aria-disabled", "data-arg"}, a.Name):
				marks += " " + a.Name + "=" + a.Value
			case a.Name == "class" && e.Text == "":
				marks += " ." + a.Value
			}
		}
		if e.Text != "" || marks != "" {
			fmt.Fprintf(&b, "%s:%s %s\n", e.Tag, marks, strings.ReplaceAll(e.Text, "\n", "⏎"))
		}
	}
	return b.String()
}
