package reach

import (
	"slices"
	"strings"

	"glassraft/wasm/source/probe"
)

// Reason says why no known run reaches a line.
type Reason uint8

const (
	Unknown       Reason = iota // runs call the function, but none gets to this line
	NotCalled                   // no known run calls the function in an event
	Panics                      // the line is a panic
	UsesRawNode                 // the line belongs to raft.Node, which the simulator doesn't use
	NoBootstrap                 // the simulator writes the initial configuration to disk instead of calling Bootstrap
	OwnStorage                  // the line belongs to raft.MemoryStorage
	OwnLogger                   // the line is in logger.go, and the simulator gives each node its own logger
	BuildsMessage               // the function only passes Step a message, which the simulator builds itself
	ValidConfig                 // the line rejects an invalid raft.Config, and the simulator checks its options first
)

// Why returns why no known run reaches a function or a line. The result is meaningful only if the index is complete and
// Find doesn't find the site.
func (x *Index) Why(site *probe.Site) Reason {
	if reason := Unused(site); reason != Unknown {
		return reason
	}
	function, text := site.Declaration(), site.Text()
	_, called := x.Find(function)
	panics := strings.HasPrefix(text, "panic(") || strings.Contains(text, ".Panic(") || strings.Contains(text, ".Panicf(")
	switch {
	case !called:
		return NotCalled
	case site.Kind == probe.Statement && panics:
		return Panics
	case site.Kind == probe.Return && function.Name == "Config.validate":
		return ValidConfig
	}
	return Unknown
}

// Unused reports why the simulator never calls the function that contains a site, in any run. It returns Unknown if
// there is no such reason.
func Unused(site *probe.Site) Reason {
	switch name := site.Declaration().Name; {
	case strings.HasPrefix(name, "node."), slices.Contains([]string{"StartNode", "RestartNode", "setupNode", "newNode"}, name):
		return UsesRawNode
	case name == "RawNode.Bootstrap":
		return NoBootstrap
	case strings.HasPrefix(name, "MemoryStorage."), name == "NewMemoryStorage":
		return OwnStorage
	case site.File.Name == "logger.go":
		return OwnLogger
	case slices.Contains([]string{"RawNode.Propose", "RawNode.ProposeConfChange", "RawNode.ReadIndex"}, name):
		return BuildsMessage
	}
	return Unknown
}

// Above returns the nearest earlier line in the same function that a known run reaches, or nil if there is none.
func (x *Index) Above(line *probe.Site) (above *probe.Site) {
	for _, site := range line.File.Sites {
		isAbove := site.Kind.IsLine() && site.Line < line.Line && site.Declaration() == line.Declaration()
		if _, found := x.Find(site); found && isAbove {
			above = site
		}
	}
	return above
}
