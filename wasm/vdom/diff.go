package vdom

import (
	"slices"
	"sort"
)

// Patch returns the operations that turn one scene into another, in the form that patch.js reads: a JSON array of
// arrays. An empty patch is "[]".
//
// Each operation begins with a letter: c creates an element, m moves it, r removes it, a sets an attribute, d deletes
// an attribute, t sets the text, v sets a control's value, and e empties the page.
func Patch(before, after Scene) []byte {
	w := &patchWriter{out: append(make([]byte, 0, 64*len(after)+2), '[')}
	if SameGroups(before, after) {
		for i := len(after) - 1; i >= 0; i-- {
			w.diffGroup(before[i], after[i])
		}
		return w.finish()
	}
	old := make(map[string]int, len(before))
	for i, g := range before {
		old[g.Key()] = i
	}
	kept := make([]bool, len(before))
	var roots []string
	var siblingLists [][]sibling // the groups in each root, parallel to roots
	for i, g := range after {
		first := &g.Elements[0]
		was, known := old[first.Key]
		s := sibling{newIndex: i, oldIndex: was, kept: known && sameElement(&before[was].Elements[0], first)}
		if s.kept {
			kept[was] = true
		}
		root := slices.Index(roots, first.Parent)
		if root < 0 {
			root, roots, siblingLists = len(roots), append(roots, first.Parent), append(siblingLists, nil)
		}
		siblingLists[root] = append(siblingLists[root], s)
	}
	for i, g := range before {
		switch {
		case kept[i]:
		case g.IsRoot:
			w.diffElement(&g.Elements[0], nil, &Element{Key: g.Key()}, nil)
		default:
			w.writeOp("r", g.Key())
		}
	}
	for _, siblings := range siblingLists {
		w.diffGroups(before, after, siblings)
	}
	return w.finish()
}

// diffGroups writes the operations for the groups of one root. It works from last to first, so that the sibling before
// which a group is inserted already exists.
func (w *patchWriter) diffGroups(before, after Scene, siblings []sibling) {
	markMoved(siblings)
	next := ""
	for i := len(siblings) - 1; i >= 0; i-- {
		s := siblings[i]
		g := after[s.newIndex]
		switch first := &g.Elements[0]; {
		case s.kept:
			if s.moved && !g.IsRoot {
				w.writeInsertOp("m", next, first.Key, first.Parent)
			}
			w.diffGroup(before[s.oldIndex], g)
		case g.IsRoot:
			w.diffElement(&Element{}, nil, first, nil)
		default:
			w.createGroup(g, next)
		}
		next = g.Key()
	}
}

// SameGroups reports whether two scenes have the same groups in the same order, which is the usual case.
func SameGroups(before, after Scene) bool {
	if len(before) != len(after) {
		return false
	}
	for i, g := range after {
		if was := before[i]; was != g && !sameElement(&was.Elements[0], &g.Elements[0]) {
			return false
		}
	}
	return true
}

// sameElement reports whether a and b describe the same DOM node. Their attributes and text may differ.
func sameElement(a, b *Element) bool { return a.Key == b.Key && a.Parent == b.Parent && a.Tag == b.Tag }

// sibling describes one child of a parent in the new scene. The child is either a group or an element.
type sibling struct {
	newIndex int  // its index in the new scene, or in the new group's Elements
	oldIndex int  // likewise in the old scene or group; valid only if kept is true
	kept     bool // the sibling is already in the DOM
	moved    bool // the sibling is kept, but must be moved
}

// markMoved marks the fewest siblings that must move to turn the old order into the new one. The siblings that stay put
// form a longest increasing subsequence of the old indexes.
func markMoved(siblings []sibling) {
	if inOrder(siblings) {
		return
	}
	var ends []int // ends[n] is the sibling that ends the best subsequence of length n+1
	previous := make([]int, len(siblings))
	for i, s := range siblings {
		if !s.kept {
			continue
		}
		siblings[i].moved = true
		n := sort.Search(len(ends), func(n int) bool { return siblings[ends[n]].oldIndex >= s.oldIndex })
		previous[i] = -1
		if n > 0 {
			previous[i] = ends[n-1]
		}
		if n == len(ends) {
			ends = append(ends, i)
		}
		ends[n] = i
	}
	for i := ends[len(ends)-1]; i >= 0; i = previous[i] {
		siblings[i].moved = false
	}
}

// inOrder reports whether the siblings that are kept have the same order as before.
func inOrder(siblings []sibling) bool {
	last := -1
	for _, s := range siblings {
		if s.kept {
			if s.oldIndex < last {
				return false
			}
			last = s.oldIndex
		}
	}
	return true
}

// createGroup writes the operations that create a group before the sibling nextKey. Parents come first in a group and
// siblings are in order, so each inner element can be appended to its parent.
func (w *patchWriter) createGroup(g *Group, nextKey string) {
	w.createElement(&g.Elements[0], nextKey, g.Animated...)
	for i := range g.Elements[1:] {
		w.createElement(&g.Elements[i+1], "")
	}
}

// createElement writes the operation that creates an element with its text and attributes. The element is inserted
// before the sibling nextKey, or appended if nextKey is "".
func (w *patchWriter) createElement(e *Element, nextKey string, animated ...Attr) {
	w.writeInsertOp("c", nextKey, e.Key, e.Parent, e.Tag)
	w.appendOperands(e.Text)
	for _, a := range animated {
		w.appendOperands(a.Name, a.Value)
	}
	for _, a := range e.Attrs {
		w.appendOperands(a.Name, a.Value)
	}
	if e.HasValue {
		w.values = append(w.values, e)
	}
}

// diffGroup writes the differences between two versions of a group.
func (w *patchWriter) diffGroup(was, is *Group) {
	if was == is {
		return
	}
	before, after := was.Elements, is.Elements
	switch {
	case &before[0] == &after[0]: // They share their elements, so only Animated can differ.
	case SameElements(before, after):
		for i := 1; i < len(after); i++ {
			w.diffElement(&before[i], nil, &after[i], nil)
		}
	default:
		w.diffElements(was, is)
		return
	}
	w.diffElement(&before[0], was.Animated, &after[0], is.Animated)
}

// SameElements reports whether two versions of a group have the same elements in the same order.
func SameElements(before, after []Element) bool {
	if len(before) != len(after) {
		return false
	}
	for i := range after {
		if !sameElement(&before[i], &after[i]) {
			return false
		}
	}
	return true
}

// diffElements handles a group in which elements were added, removed or moved. Removals come first, because patch.js
// sets the text of an element only if it has no children.
func (w *patchWriter) diffElements(was, is *Group) {
	before, after := was.Elements, is.Elements
	children, kept := matchElements(before, after)
	for i, parent := range parentIndexes(before) {
		if !kept[i] && kept[parent] { // Remove only the topmost elements: their descendants go with them.
			w.writeOp("r", before[i].Key)
		}
	}
	w.diffElement(&before[0], was.Animated, &after[0], is.Animated)
	for _, siblings := range children {
		markMoved(siblings)
		next := ""
		for i := len(siblings) - 1; i >= 0; i-- {
			s := siblings[i]
			e := &after[s.newIndex]
			if s.moved {
				w.writeInsertOp("m", next, e.Key, e.Parent)
			}
			if s.kept {
				w.diffElement(&before[s.oldIndex], nil, e, nil)
			} else {
				w.createElement(e, next)
			}
			next = e.Key
		}
	}
}

// matchElements matches old and new elements by key. children[i] lists the children of after[i], and kept[i] reports
// whether before[i] stays in the DOM. An element is kept only if its parent is too.
func matchElements(before, after []Element) (children [][]sibling, kept []bool) {
	old := make(map[string]int, len(before))
	for i := range before {
		old[before[i].Key] = i
	}
	children, kept = make([][]sibling, len(after)), make([]bool, len(before))
	exists, parent := make([]bool, len(after)), parentIndexes(after)
	kept[0], exists[0] = true, true
	for i := 1; i < len(after); i++ {
		was, known := old[after[i].Key]
		if known && exists[parent[i]] && sameElement(&before[was], &after[i]) {
			kept[was], exists[i] = true, true
		}
		children[parent[i]] = append(children[parent[i]], sibling{newIndex: i, oldIndex: was, kept: exists[i]})
	}
	return children, kept
}

// parentIndexes returns the index of each element's parent, and 0 for the first element. An element's parent or one of
// its siblings is usually just before it, so scanning backwards is faster than building a map.
func parentIndexes(elements []Element) []int {
	parent := make([]int, len(elements))
	for i := range elements {
		for j := i - 1; j > 0; j-- {
			if elements[j].Key == elements[i].Parent {
				parent[i] = j
				break
			}
			if elements[j].Parent == elements[i].Parent {
				parent[i] = parent[j]
				break
			}
		}
	}
	return parent
}

// diffElement writes the differences between two versions of an element: attributes, text and value.
func (w *patchWriter) diffElement(was *Element, wasAnimated []Attr, is *Element, animated []Attr) {
	w.diffAttributes(is.Key, wasAnimated, animated)
	if was == is {
		return
	}
	w.diffAttributes(is.Key, was.Attrs, is.Attrs)
	if is.Text != was.Text {
		w.writeOp("t", is.Key, is.Text)
	}
	if is.HasValue && (is.Value != was.Value || !was.HasValue) {
		w.values = append(w.values, is)
	}
}

func (w *patchWriter) diffAttributes(key string, was, is []Attr) {
	for i, a := range is {
		if i < len(was) && was[i] == a { // fast path: the same attribute at the same position
			continue
		}
		if !slices.Contains(was, a) {
			w.writeOp("a", key, a.Name, a.Value)
		}
	}
	for i, a := range was {
		if i < len(is) && is[i].Name == a.Name {
			continue
		}
		if !slices.ContainsFunc(is, func(o Attr) bool { return o.Name == a.Name }) {
			w.writeOp("d", key, a.Name)
		}
	}
}

// ResetPatch returns a patch that empties the page and then builds the scene.
func ResetPatch(s Scene) []byte {
	w := &patchWriter{out: []byte{'['}}
	w.writeOp("e")
	if patch := Patch(nil, s); len(patch) > len("[]") {
		return append(append(w.out, ','), patch[1:]...)
	}
	return w.finish()
}
