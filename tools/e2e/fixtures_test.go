package e2e_test

import (
	"glassraft/core"
	"glassraft/core/view"
)

// threeNodes is a script for a new cluster of three nodes.
const threeNodes = "glassraft 1\nconfig seed=1\nadd-nodes 3 voters=(1,2,3)\n"

// ledCluster is a script for three nodes: S1 leads term 1, and x is 1 on all of them.
const ledCluster = threeNodes + "campaign 1\nstabilize log-level=none\npropose 1 set x 1\nstabilize log-level=none\n"

// votesInFlight is a script for four nodes, with three vote requests in flight.
const votesInFlight = "glassraft 1\nconfig seed=1\nadd-nodes 4 voters=(1,2,3,4)\ncampaign 1\nprocess-ready 1\n"

func hasLeader(f frame) bool { _, ok := f.Leader(); return ok }

func leads(over core.Term) func(frame) bool {
	return func(f frame) bool { n, ok := f.Leader(); return ok && n.Term > over }
}

func applied(index core.Index, nodes ...core.NodeID) func(frame) bool {
	return func(f frame) bool {
		for _, id := range nodes {
			if f.Nodes[id-1].Applied < index {
				return false
			}
		}
		return true
	}
}

func node(id core.NodeID, holds func(view.Node) bool) func(frame) bool {
	return func(f frame) bool { return int(id) <= len(f.Nodes) && holds(f.Nodes[id-1]) }
}

func membership(want view.Membership) func(frame) bool {
	return func(f frame) bool {
		n, ok := f.Leader()
		m := core.Membership{}
		if ok {
			m = core.Membership(n.Membership)
		}
		return ok && m.String() == core.Membership(want).String()
	}
}

func cuts(count int) func(frame) bool {
	return func(f frame) bool {
		cut := 0
		for _, l := range f.Links {
			if l.Cut {
				cut++
			}
		}
		return cut == count
	}
}

func allUp(up bool) func(frame) bool {
	return func(f frame) bool {
		for i := range f.Nodes {
			if f.Nodes[i].Up != up {
				return false
			}
		}
		return true
	}
}
