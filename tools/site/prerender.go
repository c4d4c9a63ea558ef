package site

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"glassraft/tools/site/internal/first"
	"glassraft/tools/site/internal/textedit"
	"glassraft/wasm/shape"
	"glassraft/wasm/ui"
)

// New visitors see the introduction. The build renders its first frame into index.html, using the
// program's own code, so that the picture appears before any script has run. preload.js hides that picture from all other
// visitors. When the program draws its first picture, which looks the same, patch.js removes the one in index.html.

// prerenderedAttribute marks elements that are removed once the program runs.
const prerenderedAttribute = ` data-early=""`

// prerender renders the first frame into index.html.
func prerender(index []byte) ([]byte, error) {
	var stages [2]string // the stage's SVG for a wide and for a narrow window
	var lesson, page, ways string
	for i, class := range []string{"wide", "narrow"} {
		elements, err := first.Draw(class == "narrow")
		if err != nil {
			return nil, err
		}
		tree := newSceneTree(elements)
		if tree.attribute(ui.RootStage, "class") != "stage" {
			return nil, fmt.Errorf("the stage has another class than stage, which its first picture in index.html would lack")
		}
		stages[i] = `<svg class="` + class + `" width="100%" height="100%" viewBox="` + tree.attribute(ui.RootStage, "viewBox") + `"` + prerenderedAttribute + `>` +
			tree.innerHTML(ui.RootLinks) + tree.innerHTML(ui.RootNodes) + tree.tableHTML() + `</svg>`
		if i == 0 {
			lesson = strings.Replace(tree.innerHTML(ui.RootLesson), ">", prerenderedAttribute+">", 1)
			ways = tree.waysHTML()
			page = tree.attributes(ui.RootPage, func(name string) bool {
				return strings.HasPrefix(name, "data-") && name != "data-tab" && name != "data-rows"
			})
		}
	}
	for _, change := range [][2]string{
		{`<body data-root="page"`, `<body data-root="page" data-opening=""` + page},
		{`aria-label="What to open">`, `aria-label="What to open">` + ways},
		{`data-root="lesson">`, `data-root="lesson">` + lesson},
		{`<g class="links" data-root="stage.links">`, stages[0] + stages[1] + `<g class="links" data-root="stage.links">`},
	} {
		var err error
		if index, err = textedit.ReplaceOnce(index, change[0], change[1]); err != nil {
			return nil, err
		}
	}
	return index, nil
}

// sceneTree finds the elements of a scene by key and by parent.
type sceneTree struct {
	byKey    map[string]shape.Element
	children map[string][]shape.Element
}

func newSceneTree(elements []shape.Element) sceneTree {
	t := sceneTree{map[string]shape.Element{}, map[string][]shape.Element{}}
	for _, e := range elements {
		t.byKey[e.Key] = e
		t.children[e.Parent] = append(t.children[e.Parent], e)
	}
	return t
}

func (t sceneTree) attribute(key, name string) string {
	attrs := t.byKey[key].Attrs
	i := slices.IndexFunc(attrs, func(a shape.Attr) bool { return a.Name == name })
	if i < 0 {
		return ""
	}
	return attrs[i].Value
}

// attributes returns the wanted attributes of an element as HTML.
func (t sceneTree) attributes(key string, wanted func(name string) bool) string {
	text := ""
	for _, a := range t.byKey[key].Attrs {
		if wanted(a.Name) {
			text += " " + a.Name + `="` + html.EscapeString(a.Value) + `"`
		}
	}
	return text
}

// innerHTML returns the children of an element as HTML. It leaves out tooltips and the attributes for interaction, since nothing reacts yet.
func (t sceneTree) innerHTML(key string) string {
	isVisual := func(name string) bool {
		isForInput := name == "tabindex" || strings.HasPrefix(name, "data-")
		isDescription := name == "role" || name == "title" || strings.HasPrefix(name, "aria-")
		return !isForInput && !isDescription
	}
	text := ""
	for _, e := range t.children[key] {
		tag := strings.TrimPrefix(e.Tag, "svg:")
		if tag == "title" {
			continue
		}
		content := html.EscapeString(e.Text) + t.innerHTML(e.Key)
		text += "<" + tag + t.attributes(e.Key, isVisual) + ">" + content + "</" + tag + ">"
	}
	return text
}

// tableHTML returns the table and its legend, in their place.
func (t sceneTree) tableHTML() string {
	return `<g class="log" transform="` + t.attribute(ui.RootLogs, "transform") + `" aria-hidden="true">` +
		t.innerHTML(ui.RootLogs) + t.innerHTML(ui.RootLogPan) + `</g>`
}

// waysHTML returns the buttons of the ways into the page. Each names its action, so that prerender.js can pass a click on to the
// program.
func (t sceneTree) waysHTML() string {
	text := ""
	for _, e := range t.children[ui.RootNavigation] {
		text += `<button type="button" data-early="` + t.attribute(e.Key, "data-act") + `">` + t.innerHTML(e.Key) + `</button>`
	}
	return text
}
