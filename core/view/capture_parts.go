package view

import (
	"glassraft/core"
	"glassraft/core/internal/hooks"
)

func init() {
	hooks.RefreshFrame = func(f any, c *core.Cluster, parts hooks.Parts) { f.(*Frame).refresh(c, parts) }
}

// refresh updates some parts of the frame in place; see hooks.RefreshFrame.
func (f *Frame) refresh(c *core.Cluster, parts hooks.Parts) {
	f.Event, f.Now = c.Events(), c.Now()
	nodes := c.Nodes()
	if len(f.Nodes) != len(nodes) {
		f.Nodes = make([]Node, len(nodes))
	}
	for i, n := range nodes {
		f.Nodes[i].refresh(n, parts)
	}
	if parts&hooks.PartMessages != 0 {
		f.Messages = captureMessages(c.InFlight(), f.Messages)
	}
	if parts&hooks.PartLinks != 0 {
		f.Links = captureLinks(c)
	}
}

func (v *Node) refresh(n *core.Node, parts hooks.Parts) {
	v.captureState(n)
	if parts&hooks.PartLog != 0 {
		v.Log = captureLog(n, &v.Log, true)
	}
	if parts&hooks.PartMembership != 0 {
		v.captureMembership(n)
	}
	if parts&hooks.PartRole != 0 {
		v.captureRole(n)
	}
	if parts&hooks.PartRequests != 0 {
		v.captureRequests(n)
	}
	if parts&hooks.PartWork != 0 {
		v.captureWork(n, v.Pending)
	}
	if parts&hooks.PartValues != 0 {
		previous := Node{Values: v.Values, Sessions: v.Sessions, kvVersion: v.kvVersion}
		v.Values, v.Sessions, v.kvVersion = nil, nil, nil
		v.captureValues(n, &previous)
	}
}
