package site

import (
	"cmp"
	"html"
	"regexp"
	"slices"
	"strings"

	"glassraft/tools/site/internal/first"
	"glassraft/tools/site/internal/textedit"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// New visitors see the home page. The build renders its first screen into index.html, so that it appears before any script has run.
// preload.js hides it from all other visitors. The program takes it over like a link's first screen: see web/src/first-screen.js.

// early marks the elements that are removed once the program runs.
const early = ` data-early=""`

var (
	// rootTag matches the opening tag of a region of the page. Its submatches are the attributes before data-root, and the region's key.
	rootTag = regexp.MustCompile(`<\w+([^<>]*) data-root="([^"]+)"[^<>]*>`)
	// stageTag's submatch is the layers of the stage.
	stageTag = regexp.MustCompile(`(?s)<svg class="stage"[^>]*>(.*?)</svg>`)
)

// prerender renders the home page into index.html. It has two pictures, of which the style sheet shows one.
func prerender(index []byte) ([]byte, error) {
	wide, errWide := first.Home(false)
	narrow, errNarrow := first.Home(true)
	if err := cmp.Or(errWide, errNarrow); err != nil {
		return nil, err
	}
	tree, layers := newSceneTree(wide), string(stageTag.FindSubmatch(index)[1])
	index = rootTag.ReplaceAllFunc(index, func(tag []byte) []byte {
		if strings.Contains(layers, string(tag)) {
			return tag
		}
		return slices.Concat(tag, []byte(tree.innerHTML(string(rootTag.FindSubmatch(tag)[2]), early, func(string) bool { return true })))
	})
	index, err := textedit.ReplaceOnce(index, layers, tree.pictureHTML("wide", layers)+newSceneTree(narrow).pictureHTML("narrow", layers)+layers)
	if err != nil {
		return nil, err
	}
	// hideHomePage in web/src/opening.js removes these attributes.
	return textedit.ReplaceOnce(index, `<body data-root="page"`, `<body data-root="page" data-opening="home" data-lesson="yes" data-home="yes"`)
}

// sceneTree finds the elements of a scene by key and by parent.
type sceneTree struct {
	byKey    map[string]vdom.Element
	children map[string][]vdom.Element
}

func newSceneTree(elements []vdom.Element) sceneTree {
	t := sceneTree{map[string]vdom.Element{}, map[string][]vdom.Element{}}
	for _, e := range elements {
		t.byKey[e.Key] = e
		t.children[e.Parent] = append(t.children[e.Parent], e)
	}
	return t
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

// innerHTML returns the children of an element as HTML, with their wanted attributes. Each child also gets those in mark.
func (t sceneTree) innerHTML(key, mark string, wanted func(name string) bool) string {
	text := ""
	for _, e := range t.children[key] {
		if tag := strings.TrimPrefix(e.Tag, "svg:"); tag != "title" {
			content := html.EscapeString(e.Text) + t.innerHTML(e.Key, "", wanted)
			text += "<" + tag + mark + t.attributes(e.Key, wanted) + ">" + content + "</" + tag + ">"
		}
	}
	return text
}

// pictureHTML returns the stage as an SVG of its own, with a group for each of the layers in index.html. Nothing in it can be used
// yet, so it has only what it needs to be seen.
func (t sceneTree) pictureHTML(class, layers string) string {
	isVisual := func(name string) bool {
		isForInput := slices.Contains([]string{"tabindex", "data-act", "data-arg", "data-drag", "data-testid"}, name)
		return !isForInput && name != "role" && !strings.HasPrefix(name, "aria-")
	}
	viewBox := t.attributes(ui.RootStage, func(name string) bool { return name == "viewBox" })
	text := `<svg class="` + class + `" width="100%" height="100%" aria-hidden="true"` + viewBox + early + `>`
	for _, layer := range rootTag.FindAllStringSubmatch(layers, -1) {
		text += "<g" + layer[1] + t.attributes(layer[2], isVisual) + ">" + t.innerHTML(layer[2], "", isVisual) + "</g>"
	}
	return text + "</svg>"
}
