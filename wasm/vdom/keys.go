package vdom

import "fmt"

// Keys must be unique on the page, and patch.js rejects duplicates. A duplicate key is a bug in the drawing code, but
// the page should still show both elements. The functions in this file therefore give the later element a new key.

// DeduplicateKeys makes the keys of a group's elements unique.
func DeduplicateKeys(elements []Element) {
	if len(elements) < 2 {
		return
	}
	taken := make(map[string]bool, len(elements))
	for i := range elements {
		taken[elements[i].Key] = true
	}
	if len(taken) == len(elements) {
		return
	}
	clear(taken)
	// newKeys maps an original key to the new key of the latest element that had it.
	newKeys := make(map[string]string, len(elements))
	for i := range elements {
		e := &elements[i]
		if parent, inside := newKeys[e.Parent]; inside {
			e.Parent = parent
		}
		key := uniqueKey(taken, e.Key)
		taken[key], newKeys[e.Key] = true, key
		e.Key = key
	}
}

// DeduplicateGroupKeys makes the keys of a scene's groups unique. It replaces each duplicate with a renamed copy,
// because other scenes may share the original.
func DeduplicateGroupKeys(s Scene) {
	taken := make(map[string]bool, len(s))
	for i, g := range s {
		if g.IsRoot {
			continue // A root's key is fixed in index.html.
		}
		if key := uniqueKey(taken, g.Key()); key != g.Key() {
			s[i] = g.withKeySuffix(key[len(g.Key()):])
		}
		taken[s[i].Key()] = true
	}
}

// uniqueKey returns the key if it is not taken, and otherwise the key with a number appended.
func uniqueKey(taken map[string]bool, key string) string {
	unique := key
	for n := 2; taken[unique]; n++ {
		unique = fmt.Sprintf("%s~%d", key, n)
	}
	return unique
}

// withKeySuffix returns a copy of the group with a suffix on each key.
func (g *Group) withKeySuffix(suffix string) *Group {
	elements := make([]Element, len(g.Elements))
	for i, e := range g.Elements {
		e.Key += suffix
		if i > 0 {
			e.Parent += suffix
		}
		elements[i] = e
	}
	return &Group{Elements: elements, Animated: g.Animated, IsRoot: g.IsRoot, Stamp: g.Stamp}
}
