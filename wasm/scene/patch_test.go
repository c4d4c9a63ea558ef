package scene_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// follow applies the patch between two scenes to a tree, and requires that the tree
// then shows the second scene.
func follow(t require.TestingT, d *tree, before, after vdom.Scene) {
	require.NoError(t, d.apply(vdom.Patch(before, after)))
	require.Equal(t, shownOf(after), d.shown())
	count := len(scenetest.RootKeys)
	for _, e := range after.All() {
		if e.Parent != "" {
			count++
		}
	}
	require.Len(t, d.held, count, "the tree must not hold elements that are not shown")
	require.Equal(t, "[]", string(vdom.Patch(after, after)))
}

// late are the groups that users read rather than watch. During playback they may
// be slightly out of date.
var late = []string{"next.list", "inspect"}

// without returns the scene without the groups that have these keys.
func without(s vdom.Scene, keys []string) vdom.Scene {
	return slices.DeleteFunc(slices.Clone(s), func(g *vdom.Group) bool { return slices.Contains(keys, g.Key()) })
}

// During playback, the groups in late are out of date for at most one beat.
func TestWhatIsReadFollowsWhileItPlays(t *testing.T) {
	t.Parallel()
	requireFollows(t, panels.TabNext, "next.list")
	requireFollows(t, panels.TabInspector, "inspect")
}

// requireFollows checks that a group of a panel is never out of date for long while the run plays.
func requireFollows(t *testing.T, tab, key string) {
	const beatMs = 150
	m := pagetest.Page(t, 5)
	require.NoError(t, m.Update(app.Act{ID: action.SelectNode, Arg: "1"}))
	m.Panels.Open(tab)
	require.NoError(t, m.Update(app.Act{ID: action.Play}))
	var painter scene.Painter
	stood := 0.0 // how long the group has been out of date, in ms
	pictures := 500
	if !suite.IsFull() {
		pictures = 100
	}
	for range pictures {
		const pictureMs = 16
		require.NoError(t, m.Update(app.Animate{ElapsedMs: pictureMs}))
		now, fresh := painter.Draw(m), scene.Draw(m)
		a, _ := group(now, key)
		b, _ := group(fresh, key)
		stood += pictureMs
		if fmt.Sprint(vdom.Scene{a}.All()) == fmt.Sprint(vdom.Scene{b}.All()) {
			stood = 0
		}
		require.LessOrEqual(t, stood, beatMs+pictureMs+0.0, key)
	}
	m.Session.Pause()
	require.Equal(t, scene.Draw(m).All(), painter.Draw(m).All(), "after a pause, everything must be up to date")
}

func group(s vdom.Scene, key string) (*vdom.Group, bool) {
	for _, g := range s {
		if g.Key() == key {
			return g, true
		}
	}
	return nil, false
}

func TestPatchesLeadBetweenAnyScenes(t *testing.T) {
	t.Parallel()
	l := scenetest.ListsOfPatch(t)
	suite.Check(t, func(t *rapid.T) {
		d := newTree(l)
		var drawn vdom.Scene
		parents := rapid.SliceOfN(rapid.IntRange(-3, 11), 12, 12).Draw(t, "parents")
		for range rapid.IntRange(1, 6).Draw(t, "scenes") {
			now := anyScene(t, parents, drawn)
			follow(t, d, drawn, now)
			drawn = now
		}
	})
}

// anyScene draws some of the elements in any order. Element i is inside element
// parents[i] if that is an earlier one, otherwise in a root. Each element in a root
// has a group, and some groups are shared with the other scene.
func anyScene(t *rapid.T, parents []int, other vdom.Scene) vdom.Scene {
	present := rapid.SliceOfN(rapid.Bool(), len(parents), len(parents)).Draw(t, "present")
	order := rapid.Permutation(intsBelow(len(parents))).Draw(t, "order")
	roots := []string{ui.RootWhy, ui.RootNext}
	children := map[string][]int{}
	for _, i := range order {
		key := ""
		if p := parents[i]; p >= 0 && p < i {
			key = fmt.Sprint(p)
			present[i] = present[i] && present[p]
		}
		children[key] = append(children[key], i)
	}
	var s vdom.Scene
	attrs := func() (list []vdom.Attr) {
		for _, name := range []string{"class", "title"} {
			if v := rapid.SampledFrom([]string{"", "a", "b"}).Draw(t, name); v != "" {
				list = append(list, vdom.Attr{Name: name, Value: v})
			}
		}
		return list
	}
	var list func(g *vdom.Group, i int, parent string)
	list = func(g *vdom.Group, i int, parent string) {
		if !present[i] || (parents[i] >= 0 && parents[i] < i && !present[parents[i]]) {
			return
		}
		e := vdom.Element{Key: fmt.Sprint(i), Parent: parent, Tag: "div", Attrs: attrs()}
		inside := slices.ContainsFunc(children[e.Key], func(c int) bool { return present[c] })
		if !inside {
			e.Text = rapid.SampledFrom([]string{"", "one", "two"}).Draw(t, "text")
			e.Tag = rapid.SampledFrom([]string{"div", "p", "svg:g"}).Draw(t, "tag")
		}
		g.Elements = append(g.Elements, e)
		for _, c := range children[e.Key] {
			list(g, c, e.Key)
		}
	}
	for _, i := range children[""] {
		if old, had := group(other, fmt.Sprint(i)); had && rapid.Bool().Draw(t, "keep") {
			if rapid.Bool().Draw(t, "moves") {
				old = &vdom.Group{Elements: old.Elements, Animated: []vdom.Attr{{Name: "transform", Value: rapid.SampledFrom([]string{"a", "b"}).Draw(t, "transform")}}}
			}
			s = append(s, old)
			continue
		}
		g := &vdom.Group{}
		list(g, i, rapid.SampledFrom(roots).Draw(t, "root"))
		if len(g.Elements) > 0 {
			s = append(s, g)
		}
	}
	return append(s, &vdom.Group{IsRoot: true, Elements: []vdom.Element{{Key: ui.RootStage, Attrs: attrs()}}})
}

func intsBelow(n int) []int {
	list := make([]int, n)
	for i := range list {
		list[i] = i
	}
	return list
}

func TestPatchSaysOnlyWhatChanged(t *testing.T) {
	t.Parallel()
	box := func(key string, attrs ...vdom.Attr) vdom.Element {
		return vdom.Element{Key: key, Parent: ui.RootWhy, Tag: "p", Attrs: attrs}
	}
	text := func(e vdom.Element, text string) vdom.Element { e.Text = text; return e }
	value := func(e vdom.Element, value string) vdom.Element { e.Value, e.HasValue = value, true; return e }
	for _, row := range []struct {
		name          string
		before, after vdom.Scene
		want          string
	}{
		{"nothing at all", nil, nil, `[]`},
		{"a new element", nil, scenes(text(box("k", vdom.Attr{Name: "class", Value: "c"}), "x")), `[["c","k","why","p",null,"x","class","c"]]`},
		{"an element less", scenes(box("k")), nil, `[["r","k"]]`},
		{"other text", scenes(text(box("k"), "x")), scenes(text(box("k"), "<b>")), `[["t","k","<b>"]]`},
		{"no text", scenes(text(box("k"), "x")), scenes(box("k")), `[["t","k",""]]`},
		{"another attribute", scenes(box("k", vdom.Attr{Name: "class", Value: "a"})), scenes(box("k", vdom.Attr{Name: "title", Value: "b"})), `[["a","k","title","b"],["d","k","class"]]`},
		{"another value of an attribute", scenes(box("k", vdom.Attr{Name: "class", Value: "a"})), scenes(box("k", vdom.Attr{Name: "class", Value: "b"})), `[["a","k","class","b"]]`},
		{"an empty value of a control", nil, scenes(value(box("k"), "")), `[["c","k","why","p",null,""],["v","k",""]]`},
		{"another value of a control", scenes(value(box("k"), "1")), scenes(value(box("k"), "2")), `[["v","k","2"]]`},
		{"text in place of elements", vdom.Scene{{Elements: []vdom.Element{box("k"), {Key: "l", Parent: "k", Tag: "b"}}}}, scenes(text(box("k"), "x")), `[["r","l"],["t","k","x"]]`},
		{"the last one first", scenes(box("k"), box("l"), box("m")), scenes(box("m"), box("k"), box("l")), `[["m","m","why","k"]]`},
		{"the first one last", scenes(box("k"), box("l"), box("m")), scenes(box("l"), box("m"), box("k")), `[["m","k","why",null]]`},
		{"one between two", scenes(box("k"), box("l")), scenes(box("k"), box("m"), box("l")), `[["c","m","why","p","l",""]]`},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, row.want, string(vdom.Patch(row.before, row.after)))
		})
	}
}

func scenes(elements ...vdom.Element) vdom.Scene {
	var s vdom.Scene
	for _, e := range elements {
		s = append(s, &vdom.Group{Elements: []vdom.Element{e}})
	}
	return s
}

func TestTextIsWrittenAsJSON(t *testing.T) {
	t.Parallel()
	suite.Check(t, func(t *rapid.T) {
		text := string(rapid.SliceOfN(rapid.Byte(), 1, 30).Draw(t, "text"))
		s := scenes(vdom.Element{Key: "k", Parent: ui.RootWhy, Tag: "p", Text: text})
		var operations [][]any
		require.NoError(t, json.Unmarshal(vdom.Patch(nil, s), &operations))
		require.Equal(t, string([]rune(text)), operations[0][5], "invalid UTF-8 must become U+FFFD")
	})
}

// Values come last, because a select accepts a value only once its options exist.
func TestValuesComeLast(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Update(app.Act{ID: action.NewCluster}))
	var operations [][]any
	require.NoError(t, json.Unmarshal(vdom.Patch(nil, scene.Draw(m)), &operations))
	values := 0
	for _, o := range operations {
		if o[0] == "v" {
			values++
			continue
		}
		require.Zero(t, values, "%v comes after a value", o)
	}
	require.Greater(t, values, 10)
}

func TestPictureOfTheSameMomentIsTheSame(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 5)
	scenetest.Until(t, m, pagetest.HasLeader)
	require.Equal(t, "[]", string(vdom.Patch(scene.Draw(m), scene.Draw(m))))
	require.NoError(t, m.Forward(1))
	require.NoError(t, m.Back(1))
	require.Equal(t, "[]", string(vdom.Patch(scene.Draw(m), scene.Draw(m))))
}
