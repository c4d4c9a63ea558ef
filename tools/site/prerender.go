package site

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"glassraft/wasm/app"
	"glassraft/wasm/scene"
)

// New visitors see the first minute (wasm/app/minute.go). The build draws its first picture into index.html, using the
// program's own code, so that the picture appears before any script has run. preload.js hides it from everybody else. When
// the program draws its first picture, which looks the same, patch.js removes the one in index.html.

// openingAttribute marks elements that are removed once the program runs.
const openingAttribute = ` data-early=""`

// opened draws the first picture into index.html.
func opened(index []byte) ([]byte, error) {
	var stages [2]string // for a wide and a narrow window
	var lesson, page string
	for i, class := range []string{"wide", "narrow"} {
		model, err := app.New(app.First())
		if err != nil {
			return nil, err
		}
		if err := model.Update(app.Begin{First: true, Narrow: class == "narrow", Now: func() int64 { return 0 }}); err != nil {
			return nil, err
		}
		var painter scene.Painter
		tree := newTree(painter.Draw(model).All())
		if tree.attribute(scene.RootStage, "class") != "stage" {
			return nil, fmt.Errorf("the stage has another class than stage, which its first picture in index.html would lack")
		}
		stages[i] = `<svg class="` + class + `" width="100%" height="100%" viewBox="` + tree.attribute(scene.RootStage, "viewBox") + `"` + openingAttribute + `>` +
			tree.inside(scene.RootLinks) + tree.inside(scene.RootNodes) + `</svg>`
		if i == 0 {
			lesson = strings.Replace(tree.inside(scene.RootLesson), ">", openingAttribute+">", 1)
			page = tree.attributes(scene.RootPage, func(name string) bool {
				return strings.HasPrefix(name, "data-") && name != "data-tab" && name != "data-rows"
			})
		}
	}
	for _, change := range [][2]string{
		{`<body data-root="page"`, `<body data-root="page" data-opening=""` + page},
		{`data-root="lesson">`, `data-root="lesson">` + lesson},
		{`<g class="links" data-root="stage.links">`, stages[0] + stages[1] + `<g class="links" data-root="stage.links">`},
	} {
		var err error
		if index, err = replaceOnce(index, change[0], change[1]); err != nil {
			return nil, err
		}
	}
	return index, nil
}

// tree finds the elements of a scene by key and by parent.
type tree struct {
	all      map[string]scene.Element
	children map[string][]scene.Element
}

func newTree(elements []scene.Element) tree {
	t := tree{map[string]scene.Element{}, map[string][]scene.Element{}}
	for _, e := range elements {
		t.all[e.Key] = e
		t.children[e.Parent] = append(t.children[e.Parent], e)
	}
	return t
}

func (t tree) attribute(key, name string) string {
	attrs := t.all[key].Attrs
	i := slices.IndexFunc(attrs, func(a scene.Attr) bool { return a.Name == name })
	if i < 0 {
		return ""
	}
	return attrs[i].Value
}

// attributes returns the wanted attributes of an element as HTML.
func (t tree) attributes(key string, wanted func(name string) bool) string {
	text := ""
	for _, a := range t.all[key].Attrs {
		if wanted(a.Name) {
			text += " " + a.Name + `="` + html.EscapeString(a.Value) + `"`
		}
	}
	return text
}

// inside returns the children of an element as HTML. It leaves out the attributes for interaction, since nothing reacts yet.
func (t tree) inside(key string) string {
	looks := func(name string) bool {
		return name != "role" && name != "tabindex" && name != "title" && !strings.HasPrefix(name, "data-") && !strings.HasPrefix(name, "aria-")
	}
	text := ""
	for _, e := range t.children[key] {
		if t.attribute(e.Key, "class") == "note" { // The first minute shows no notes.
			continue
		}
		tag := strings.TrimPrefix(e.Tag, "svg:")
		text += "<" + tag + t.attributes(e.Key, looks) + ">" + html.EscapeString(e.Text) + t.inside(e.Key) + "</" + tag + ">"
	}
	return text
}
