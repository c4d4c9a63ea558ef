package scene_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/vdom"
)

// tree is the page as patch.js keeps it, with the same rules.
type tree struct {
	scenetest.Lists
	held map[string]*element
}

type element struct {
	key, tag string
	root     bool
	parent   *element
	children []*element
	attrs    map[string]string
	text     string
	value    string // of a control
}

func newTree(l scenetest.Lists) *tree {
	d := &tree{Lists: l, held: map[string]*element{}}
	for _, key := range scenetest.RootKeys {
		d.held[key] = &element{key: key, root: true, attrs: map[string]string{}}
	}
	return d
}

// apply applies a patch as patch.js does, but stops at the first operation that
// patch.js would refuse.
func (d *tree) apply(patch []byte) error {
	var operations [][]any
	if err := json.Unmarshal(patch, &operations); err != nil {
		return err
	}
	for i, operation := range operations {
		if err := d.operation(operation); err != nil {
			return fmt.Errorf("operation %d %v: %w", i, operation, err)
		}
	}
	return nil
}

// operandCounts has the number of operands of each operation; a new element may have
// attributes in addition. patch.js would read a missing operand as undefined.
var operandCounts = map[string]int{"c": 5, "a": 3, "d": 2, "t": 2, "v": 2, "m": 3, "r": 1, "e": 0}

func (d *tree) operation(words []any) error {
	name, _ := words[0].(string)
	count, ok := operandCounts[name]
	whole := len(words) == count+1 || name == "c" && len(words) > count+1 && (len(words)-count-1)%2 == 0
	if !ok || !whole {
		return fmt.Errorf("unknown operation %q of %d operands", name, len(words)-1)
	}
	operands := make([]string, len(words)-1) // null becomes ""
	for i, word := range words[1:] {
		text, isText := word.(string)
		before := name == "c" && i == 3 || name == "m" && i == 2
		if !isText && (word != nil || !before) {
			return fmt.Errorf("operand %d is no text", i)
		}
		operands[i] = text
	}
	if name == "e" {
		*d = *newTree(d.Lists)
		return nil
	}
	if name == "c" {
		if err := d.create(operands[0], operands[1], operands[2], operands[3]); err != nil {
			return err
		}
		d.held[operands[0]].text = operands[4]
		for pair := range slices.Chunk(operands[count:], 2) {
			if err := d.operation([]any{"a", operands[0], pair[0], pair[1]}); err != nil {
				return err
			}
		}
		return nil
	}
	e, ok := d.held[operands[0]]
	if !ok {
		return fmt.Errorf("unknown key %q", operands[0])
	}
	switch name {
	case "a":
		if !d.AllowsAttribute(operands[1], operands[2]) {
			return fmt.Errorf("attribute %q is not allowed", operands[1])
		}
		e.attrs[operands[1]] = operands[2]
		e.setValue(e.value) // A slider keeps its value within its bounds.
	case "d":
		delete(e.attrs, operands[1])
	case "t":
		if len(e.children) > 0 {
			return fmt.Errorf("%q holds elements, which text would wipe out", e.key)
		}
		e.text = operands[1]
	case "v":
		e.setValue(operands[1])
	case "m":
		return d.move(e, operands[1], operands[2])
	case "r":
		return d.remove(e)
	}
	return nil
}

func (d *tree) create(key, parent, tag, before string) error {
	if d.held[key] != nil {
		return fmt.Errorf("key %q is taken", key)
	}
	if !d.Tags[tag] {
		return fmt.Errorf("tag %q is not allowed", tag)
	}
	e := &element{key: key, tag: tag, attrs: map[string]string{}}
	if err := d.insert(e, parent, before); err != nil {
		return err
	}
	d.held[key] = e
	return nil
}

func (d *tree) insert(e *element, parent, before string) error {
	into, ok := d.held[parent]
	if !ok {
		return fmt.Errorf("unknown key %q", parent)
	}
	for up := into; up != nil; up = up.parent {
		if up == e {
			return fmt.Errorf("%q cannot stand inside itself", e.key)
		}
	}
	sibling, ok := d.held[before]
	if before != "" && !ok {
		return fmt.Errorf("unknown key %q", before)
	}
	if sibling != nil && sibling.parent != into {
		return fmt.Errorf("%q is not inside %q", before, parent)
	}
	if into.text != "" {
		return fmt.Errorf("%q holds text, beside which %q would stand", parent, e.key)
	}
	if sibling == e {
		return nil
	}
	e.detach()
	at := len(into.children)
	if sibling != nil {
		at = slices.Index(into.children, sibling)
	}
	into.children = slices.Insert(into.children, at, e)
	e.parent = into
	return nil
}

func (d *tree) move(e *element, parent, before string) error {
	if e.root {
		return fmt.Errorf("%q is a region of the page and stays where it is", e.key)
	}
	return d.insert(e, parent, before)
}

func (d *tree) remove(e *element) error {
	if e.root {
		return fmt.Errorf("%q is a region of the page and stays where it is", e.key)
	}
	e.detach()
	d.forget(e)
	return nil
}

func (d *tree) forget(e *element) {
	delete(d.held, e.key)
	for _, child := range e.children {
		d.forget(child)
	}
}

func (e *element) detach() {
	if e.parent != nil {
		e.parent.children = slices.DeleteFunc(e.parent.children, func(o *element) bool { return o == e })
		e.parent = nil
	}
}

// setValue sets a control's value as a browser does.
func (e *element) setValue(value string) {
	e.value = value
	if e.attrs["type"] != "range" {
		return
	}
	n, err := strconv.Atoi(value)
	low, errLow := strconv.Atoi(e.attrs["min"])
	high, errHigh := strconv.Atoi(e.attrs["max"])
	if err == nil && errLow == nil && errHigh == nil {
		e.value = strconv.Itoa(max(min(n, high), low))
	}
}

// shown is an element with everything inside it, for comparisons.
type shown struct {
	Key, Tag, Text, Value string
	Attrs                 map[string]string
	Children              []shown
}

// shown returns every root with everything inside it.
func (d *tree) shown() map[string]shown {
	all := map[string]shown{}
	for _, key := range scenetest.RootKeys {
		e := d.held[key]
		all[key] = shown{Key: key, Attrs: maps.Clone(e.attrs), Children: e.inside()}
	}
	return all
}

func (e *element) inside() []shown {
	var list []shown
	for _, c := range e.children {
		list = append(list, shown{c.key, c.tag, c.text, c.value, maps.Clone(c.attrs), c.inside()})
	}
	return list
}

// shownOf returns what every root should contain according to a scene.
func shownOf(s vdom.Scene) map[string]shown {
	elements := s.All()
	children := map[string][]vdom.Element{}
	roots := map[string]vdom.Element{}
	for _, e := range elements {
		if e.Parent == "" {
			roots[e.Key] = e
			continue
		}
		children[e.Parent] = append(children[e.Parent], e)
	}
	attrs := func(e vdom.Element) map[string]string {
		all := map[string]string{}
		for _, a := range e.Attrs {
			all[a.Name] = a.Value
		}
		return all
	}
	var inside func(key string) []shown
	inside = func(key string) []shown {
		var list []shown
		for _, e := range children[key] {
			list = append(list, shown{e.Key, e.Tag, e.Text, e.Value, attrs(e), inside(e.Key)})
		}
		return list
	}
	all := map[string]shown{}
	for _, key := range scenetest.RootKeys {
		all[key] = shown{Key: key, Attrs: attrs(roots[key]), Children: inside(key)}
	}
	return all
}
