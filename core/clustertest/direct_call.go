package clustertest

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/script"
)

// A direct call such as c.Node(1).Propose changes a node without an event. The checks don't see it, and would blame
// Raft for the consequences. This file detects such calls by comparing a node's state between steps.

// nodeState holds the parts of a node that a direct call can change.
type nodeState struct {
	state                  core.State
	saved                  core.HardState
	timer                  core.Timer
	asked                  *core.Handle
	snapshot, purged, last core.Index
	lastApplied            uint64
	up, hasReady           bool
}

func stateOf(n *core.Node) nodeState {
	timer, _ := n.Timer()
	purged, last := n.Disk().LogState()
	var lastApplied uint64
	if n.Up() {
		lastApplied = n.Machine().LastApplied()
	}
	return nodeState{
		lastApplied: lastApplied,
		state:       n.State(),
		saved:       n.Saved(),
		timer:       timer,
		asked:       n.Asked(),
		snapshot:    n.Disk().SnapshotIndex(),
		purged:      purged.Index,
		last:        last.Index,
		up:          n.Up(),
		hasReady:    n.HasReady(),
	}
}

// execute runs a command. All changes to the nodes must go through it, or they are reported as direct calls.
func (c *Cluster) execute(action script.Action) script.Outcome {
	c.noticeDirectCall()
	c.noticeFailure()
	outcome := c.runner.Do(action)
	for _, n := range c.cluster().Nodes() {
		if _, isExposed := c.exposed[n.ID()]; isExposed {
			c.exposed[n.ID()] = stateOf(n)
		}
	}
	return outcome
}

func (c *Cluster) noticeDirectCall() {
	for _, n := range c.cluster().Nodes() {
		before, isExposed := c.exposed[n.ID()]
		if isExposed && c.directCall == nil && before != stateOf(n) {
			c.directCall = fmt.Errorf("the test changed %v by a direct call on c.Node(%d), which the checks can't follow; "+
				"pass an event such as core.Propose to c.Do instead", n.ID(), uint64(n.ID()))
		}
	}
}
