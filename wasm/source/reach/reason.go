package reach

import (
	"slices"
	"strings"

	"glassraft/wasm/source/probe"
)

// Reason says why no known run reaches a line.
type Reason uint8

const (
	Unknown       Reason = iota // runs call the function, but none takes the way to this line
	NotCalled                   // no known run calls the function in an event
	Panics                      // the line is a panic
	UsesRawNode                 // the line belongs to raft.Node, which the engine doesn't use
	NoBootstrap                 // the engine puts the first configuration on the disk
	OwnStorage                  // the line belongs to raft.MemoryStorage
	OwnLogger                   // the engine gives each node a logger
	BuildsMessage               // the function only passes a message to Step, and the engine builds that message itself
	ValidConfig                 // the line refuses a raft.Config, and the engine checks its options first
)

// Why returns why no known run reaches a function or a line. It means nothing for a site that Find finds, or before the index is complete.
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

// Unused returns the reason if the engine never calls the function that a site is in, whatever the run. Otherwise it returns Unknown.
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

// Above returns the nearest line above a line of the same function that a known run reaches, or nil if there is none.
func (x *Index) Above(line *probe.Site) (above *probe.Site) {
	for _, site := range line.File.Sites {
		isAbove := site.Kind.IsLine() && site.Line < line.Line && site.Declaration() == line.Declaration()
		if _, found := x.Find(site); found && isAbove {
			above = site
		}
	}
	return above
}
