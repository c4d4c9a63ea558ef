package view

import "glassraft/core"

// Parts is a set of those parts of a Frame that take time to capture. A whole frame costs several times as much as
// an event, so a search captures only what its condition reads.
type Parts uint16

const (
	PartLog        Parts = 1 << iota // Node.Log
	PartMembership                   // Node.Membership and Node.Standing
	PartRole                         // Node.Campaign, Node.Progress and Node.Transferee
	PartRequests                     // Node.Asked and Node.Waiting
	PartWork                         // Node.Ready and Node.Pending
	PartValues                       // Node.Values and Node.Sessions
	PartMessages                     // Frame.Messages
	PartLinks                        // Frame.Links
)

// Refresh updates some parts of the frame in place, from a cluster.
//
// It always updates Event and Now, and each node's ID, Up, DownReason, Paused, Stuck, Role, Term, Vote, Leader, Commit,
// Applied and Saved. All other fields are stale. The frame must be empty at first, and nothing else may change it.
func (f *Frame) Refresh(c *core.Cluster, parts Parts) {
	f.Event, f.Now = c.Events(), c.Now()
	nodes := c.Nodes()
	if len(f.Nodes) != len(nodes) {
		f.Nodes = make([]Node, len(nodes))
	}
	for i, n := range nodes {
		f.Nodes[i].refresh(n, parts)
	}
	if parts&PartMessages != 0 {
		f.Messages = captureMessages(c.InFlight(), f.Messages)
	}
	if parts&PartLinks != 0 {
		f.Links = captureLinks(c)
	}
}

func (v *Node) refresh(n *core.Node, parts Parts) {
	v.captureState(n)
	if parts&PartLog != 0 {
		v.Log = captureLog(n, &v.Log, true)
	}
	if parts&PartMembership != 0 {
		v.captureMembership(n)
	}
	if parts&PartRole != 0 {
		v.captureRole(n)
	}
	if parts&PartRequests != 0 {
		v.captureRequests(n)
	}
	if parts&PartWork != 0 {
		v.captureWork(n, v.Pending)
	}
	if parts&PartValues != 0 {
		previous := Node{Values: v.Values, Sessions: v.Sessions, kvVersion: v.kvVersion}
		v.Values, v.Sessions, v.kvVersion = nil, nil, nil
		v.captureValues(n, &previous)
	}
}
