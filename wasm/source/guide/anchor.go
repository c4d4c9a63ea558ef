package guide

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/wasm/source/probe"
)

// anchor identifies a line of the library, or a part of a condition, without a line number. It consists of a function's
// name, a colon, and a snippet of source. Exactly one line or part in that function must contain the snippet, or else
// exactly one must equal it:
//
//	raftLog.commitTo: l.committed =
//
// If no snippet is unique, start with a unique line. Each arrow then moves on to the first match after it:
//
//	stepFollower: case pb.MsgApp → electionElapsed
type anchor string

// line returns the statement or case that the anchor identifies, or nil if the anchor doesn't resolve.
func (a anchor) line() *probe.Site { return search{a, false}.find().site }

// part returns the part of a condition that the anchor identifies, or nil if the anchor doesn't resolve.
func (a anchor) part() *probe.Site { return search{a, true}.find().site }

type search struct {
	anchor anchor
	isPart bool
}

type found struct {
	site *probe.Site
	err  error
}

// searchCache needs no lock, because only one goroutine may use the instrumented library (see package probe).
var searchCache = map[search]found{}

func (s search) find() found {
	f, known := searchCache[s]
	if !known {
		if f.site, f.err = s.resolve(); f.err != nil {
			f.err = fmt.Errorf("anchor %q: %w", s.anchor, f.err)
		}
		searchCache[s] = f
	}
	return f
}

func (s search) resolve() (*probe.Site, error) {
	name, path, _ := strings.Cut(string(s.anchor), ": ")
	f := function(name)
	if f == nil {
		return nil, errors.New("there is no such function")
	}
	var at *probe.Site
	steps := strings.Split(path, " → ")
	for i, tokens := range steps {
		list := matches(f, tokens, s.isPart && i == len(steps)-1)
		if at != nil {
			list = slices.DeleteFunc(list, func(m *probe.Site) bool { return m.ID <= at.ID })
		} else {
			differs := func(m *probe.Site) bool { return m.Text() != tokens }
			if equal := slices.DeleteFunc(slices.Clone(list), differs); len(equal) == 1 {
				list = equal
			}
		}
		if len(list) == 0 || at == nil && len(list) > 1 {
			return nil, fmt.Errorf("%q has %d matches", tokens, len(list))
		}
		at = list[0]
	}
	return at, nil
}

// matches returns the lines or parts of a function that contain the tokens, in order. Of nested matches, it keeps the innermost.
func matches(f *probe.Site, tokens string, parts bool) (list []*probe.Site) {
	for _, s := range probe.Library().Sites[f.ID+1:] {
		if s.Declaration() != f {
			break
		}
		hasWantedKind := parts && s.Kind == probe.Condition || !parts && s.Kind.IsLine()
		if !hasWantedKind || !strings.Contains(s.Text(), tokens) {
			continue
		}
		if n := len(list); n > 0 && s.To <= list[n-1].To {
			list = list[:n-1]
		}
		list = append(list, s)
	}
	return list
}

var functions map[string]*probe.Site

// function returns the declared function with this name, or nil.
func function(name string) *probe.Site {
	if library := probe.Library(); functions == nil && library != nil {
		functions = map[string]*probe.Site{}
		for _, s := range library.Sites[1:] {
			if s.Parent == nil {
				functions[s.Name] = s
			}
		}
	}
	return functions[name]
}

// Check returns an error for each anchor or function name in this package that doesn't match the library's source.
func Check() error {
	// Resolve every anchor, so that searchCache holds all the errors.
	for _, d := range outcomes {
		d.when.site()
		d.at.site()
	}
	for _, o := range sendingOutcomes {
		o.site()
	}
	Meaning(nil)
	RulesAt(nil)
	Landmarks()
	for _, a := range interventionAnchors() {
		a.line()
	}
	var errs []error
	for s, f := range searchCache {
		if s.anchor != "" {
			errs = append(errs, f.err)
		}
	}
	for _, name := range functionNames() {
		if function(name) == nil {
			errs = append(errs, fmt.Errorf("there is no function %s", name))
		}
	}
	return errors.Join(errs...)
}
