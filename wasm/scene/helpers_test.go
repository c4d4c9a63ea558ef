package scene_test

import (
	"slices"
	"strconv"
	"strings"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
	"glassraft/wasm/app"
	"glassraft/wasm/shape"
	"glassraft/web"
)

// stepsMax limits every loop that steps until a condition holds.
const stepsMax = 5_000

// page returns a page with a new cluster.
func page(t require.TestingT, nodes int) *app.Model {
	m, err := app.New(core.Defaults(), nodes)
	require.NoError(t, err)
	m.Course.Lessons = web.Lessons()
	m.Appearance.ReducedMotion = true // Steps do not glide.
	return m
}

// until steps until a condition holds.
func until(t require.TestingT, m *app.Model, holds func(*view.Frame) bool) {
	for range stepsMax {
		if holds(m.Session.Frame) {
			return
		}
		require.NoError(t, m.Forward(1))
	}
	require.Fail(t, "the condition did not become true", "within %d events", stepsMax)
}

func hasLeader(f *view.Frame) bool { _, ok := f.Leader(); return ok }

func hasMessages(n int) func(*view.Frame) bool {
	return func(f *view.Frame) bool { return len(f.Messages) >= n }
}

// attr returns an attribute of an element, or "" if the element does not have it.
func attr(e shape.Element, name string) string {
	for _, a := range e.Attrs {
		if a.Name == name {
			return a.Value
		}
	}
	return ""
}

// find returns the element with the key, and reports whether it exists.
func find(s shape.Scene, key string) (shape.Element, bool) {
	for _, g := range s {
		if i := slices.IndexFunc(g.Elements, func(e shape.Element) bool { return e.Key == key }); i >= 0 {
			return shape.Scene{g}.All()[i], true
		}
	}
	return shape.Element{}, false
}

// number parses a coordinate.
func number(t require.TestingT, text string) float64 {
	n, err := strconv.ParseFloat(text, 64)
	require.NoError(t, err)
	return n
}

// place returns an element's position on the stage.
func place(t require.TestingT, e shape.Element) (x, y float64) {
	inner, ok := strings.CutPrefix(attr(e, "transform"), "translate(")
	require.True(t, ok, e.Key)
	inner, _, _ = strings.Cut(inner, ")")
	first, second, ok := strings.Cut(inner, ",")
	require.True(t, ok, e.Key)
	return number(t, first), number(t, second)
}

// scaleOf returns the factor by which an element is scaled.
func scaleOf(t require.TestingT, e shape.Element) float64 {
	_, rest, ok := strings.Cut(attr(e, "transform"), "scale(")
	if !ok {
		return 1
	}
	factor, _, _ := strings.Cut(rest, ")")
	return number(t, factor)
}
