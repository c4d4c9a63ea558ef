package knownfault

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/inspect"
	"glassraft/core/schedule"
)

// With find.World.SeekKnownFaults, most runs begin with a route: a list of phases that lead towards one bug from
// whatever state the cluster is in. While a phase waits, the cluster runs normally, without random faults. A route that
// doesn't suit the run's options simply fails to trigger its bug.
//
// Most routes create their phases before they have chosen their nodes. That is why the helpers take functions or
// **core.Node, which they evaluate when the phase runs. Membership changes use etcd/raft's notation: v4 adds the voter
// S4, l4 makes it a learner, and r4 removes it.

// Route steers one run towards a known bug.
type Route struct {
	phases []phase
	c      *core.Cluster
	// leader and other are the two nodes that the route acts on; see chooseNodes. Comments call them "the leader" and
	// "the other node", even after their roles have changed.
	leader, other *core.Node
	changeIndex   core.Index // the index of the change that beginChange has proposed

	EndsStuck bool // the route leads to a liveness bug
}

// phase returns the next event, or nil to let the cluster run, and reports whether the phase is over.
type phase func() (e core.Event, over bool)

// DrawRoute uses a random number to pick a route. Half of the time, it returns a route to a safety violation or a
// panic. If stuck is set, it returns a route to a liveness bug another quarter of the time. Otherwise it returns nil.
func DrawRoute(random uint64, c *core.Cluster, stuck bool) *Route {
	var routes []func(*Route) []phase
	for _, row := range catalogue {
		if row.route != nil {
			routes = append(routes, row.route)
		}
	}
	i := random % uint64(2*len(routes))
	j := random / uint64(2*len(routes)) % uint64(2*len(stuckRoutes))
	p := &Route{c: c}
	switch {
	case len(c.Nodes()) == 0:
		return nil
	case i < uint64(len(routes)):
		p.phases = routes[i](p)
	case stuck && j < uint64(len(stuckRoutes)):
		p.phases, p.EndsStuck = stuckRoutes[j](p), true
	default:
		return nil
	}
	return p
}

// Next returns the route's next event, or nil if it has none left.
func (p *Route) Next() core.Event {
	for len(p.phases) > 0 {
		e, over := p.phases[0]()
		if over {
			p.phases = p.phases[1:]
		} else if e == nil {
			e, _ = schedule.Next(p.c)
			return e
		}
		if e != nil {
			return e
		}
	}
	return nil
}

// oneEvent returns a phase of one event.
func oneEvent(event func() core.Event) phase {
	return func() (core.Event, bool) { return event(), true }
}

// until returns a phase that lets the cluster run until a condition holds.
func until(holds func() bool) phase { return func() (core.Event, bool) { return nil, holds() } }

// chooseNodes returns a phase that waits for a leader that has applied an entry of its term, and then sets p.leader and
// p.other. If the leader is the only voter, both are the same node.
func (p *Route) chooseNodes() phase {
	return until(func() bool {
		p.leader, p.other = nil, nil
		for _, n := range p.c.Nodes() {
			if n.IsLeader() && inspect.TermAt(n, n.Applied()) == n.State().Term {
				p.leader, p.other = n, p.otherVoter(n)
			}
		}
		return p.leader != nil
	})
}

// otherVoter returns the last voter besides a node in that node's configuration, or the node itself if there is none.
func (p *Route) otherVoter(n *core.Node) *core.Node {
	for _, id := range slices.Backward(n.Membership().Voters) {
		if other, err := p.c.Node(id); err == nil && other != n {
			return other
		}
	}
	return n
}

// propose returns the event that proposes a membership change to the leader.
func (p *Route) propose(changes string, transition core.Transition) core.Event {
	change := core.ConfChange{Changes: changes, Transition: transition}
	return core.ProposeConfChange{Node: p.leader.ID(), Change: change}
}

// change returns the phases that propose a membership change, and wait until the leader has applied it.
func (p *Route) change(format string, node func() core.NodeID, transition core.Transition) []phase {
	var index core.Index
	return []phase{
		oneEvent(func() core.Event {
			index = inspect.LastIndex(p.leader) + 1
			return p.propose(fmt.Sprintf(format, uint64(node())), transition)
		}),
		until(func() bool { return p.leader.Applied() >= index }),
		p.finishReadys(&p.leader),
	}
}

// finishReadys returns a phase that processes a node's Readys.
func (p *Route) finishReadys(n **core.Node) phase {
	return func() (core.Event, bool) {
		if (*n).HasReady() {
			return core.Ready{Node: (*n).ID()}, false
		}
		return nil, true
	}
}

// reduceVotersTo returns the phases that choose a leader, and remove other voters until count are left.
func (p *Route) reduceVotersTo(count int) []phase {
	var index core.Index
	return []phase{p.chooseNodes(), func() (core.Event, bool) {
		p.other = p.otherVoter(p.leader)
		enough := len(p.leader.Membership().Voters) <= count
		if enough || p.leader.Applied() < index {
			return nil, enough
		}
		index = inspect.LastIndex(p.leader) + 1
		return p.propose(fmt.Sprintf("r%d", uint64(p.other.ID())), core.TransitionAuto), false
	}}
}

// write returns the phases that write a new value at a leader, and wait until it is applied there.
func (p *Route) write(leader **core.Node) []phase {
	var index core.Index
	return []phase{
		oneEvent(func() core.Event {
			index = inspect.LastIndex(*leader) + 1
			return core.Propose{Node: (*leader).ID(), Request: fmt.Sprintf("set x %d", p.c.Events())}
		}),
		func() (core.Event, bool) {
			if _, applies := (*leader).Pending(); len(applies) > 0 && (*leader).Applied() < index {
				// Apply the write before the commit index is on disk.
				return core.ApplyThread{Node: (*leader).ID(), Now: true}, false
			}
			return nil, (*leader).Applied() >= index
		},
	}
}

// win returns a phase in which a node campaigns as soon as it may, and that ends when it leads.
func (p *Route) win(node **core.Node) phase {
	campaigned := false
	return func() (core.Event, bool) {
		n := *node
		if !campaigned && n.Up() && !n.HasReady() && n.Applied() == n.State().Commit {
			campaigned = true
			return core.Campaign{Node: n.ID()}, false
		}
		return nil, n.IsLeader()
	}
}

// crashBeforeHardState returns a phase that crashes the other node between the entries and the hard state of a write.
func (p *Route) crashBeforeHardState() phase {
	return func() (core.Event, bool) {
		if records, whole := p.other.NextWrite(); records > 1 && !whole {
			return core.Crash{Node: p.other.ID(), How: core.CrashTorn, Keep: records - 1}, true
		}
		return nil, false
	}
}

func (p *Route) restartOther() phase {
	return oneEvent(func() core.Event { return core.Restart{Node: p.other.ID()} })
}

func isolate(ids ...core.NodeID) core.Event { return core.Partition{Groups: [][]core.NodeID{ids}} }

// toTornChanges adds two voters while a follower is paused. The follower gets both changes in one write, which is
// torn. Then the leader and the new voters are cut off from the old ones.
func (p *Route) toTornChanges() []phase {
	return slices.Concat(
		[]phase{
			p.chooseNodes(),
			until(func() bool {
				writes, _ := p.other.Pending()
				return len(writes) == 0 && p.other.Saved().Commit > 0
			}),
			oneEvent(func() core.Event { return core.Pause{Node: p.other.ID()} }),
			oneEvent(func() core.Event { return core.AddNodes{Count: 2} }),
		},
		p.change("v%d", func() core.NodeID { return p.newestNode() - 1 }, core.TransitionAuto),
		p.change("v%d", p.newestNode, core.TransitionAuto),
		[]phase{
			oneEvent(func() core.Event { return core.Resume{Node: p.other.ID()} }),
			func() (core.Event, bool) {
				for _, m := range p.c.InFlight() {
					if m.To() == p.other.ID() {
						return core.Deliver{Msg: m.ID, Now: true}, false
					}
				}
				return isolate(p.leader.ID(), p.newestNode()-1, p.newestNode()), true
			},
			p.crashBeforeHardState(), p.restartOther(),
		},
		p.write(&p.leader),
		[]phase{p.win(&p.other)},
	)
}

// toVoteForLostLog makes a follower ask for votes while its disk hangs. The follower then crashes, and campaigns again
// before the votes arrive.
func (p *Route) toVoteForLostLog() []phase {
	campaign := oneEvent(func() core.Event { return core.Campaign{Node: p.other.ID()} })
	setDisk := func(speed core.Permille) phase {
		return oneEvent(func() core.Event { return core.SetDisk{Node: p.other.ID(), Speed: speed} })
	}
	return slices.Concat(
		[]phase{p.chooseNodes(), setDisk(core.Hangs)},
		p.write(&p.leader),
		[]phase{
			until(func() bool { return inspect.LastIndex(p.other) == inspect.LastIndex(p.leader) }),
			campaign, p.finishReadys(&p.other),
			oneEvent(func() core.Event { return core.Crash{Node: p.other.ID()} }),
			p.restartOther(), setDisk(1000), campaign,
			until(func() bool { return p.other.IsLeader() }),
		},
	)
}

// toRemovedLeader makes the leader of two voters remove itself. The other node takes over and commits a write, and then
// the old leader gets a read.
func (p *Route) toRemovedLeader() []phase {
	return slices.Concat(
		p.reduceVotersTo(2),
		p.change("r%d", func() core.NodeID { return p.leader.ID() }, core.TransitionAuto),
		[]phase{
			until(func() bool { return len(p.other.Membership().Voters) == 1 }),
			oneEvent(func() core.Event { return isolate(p.leader.ID()) }),
			p.win(&p.other),
		},
		p.write(&p.other),
		p.read(),
	)
}

// toEarlyRead crashes a single voter that has just acknowledged a write, and reads as soon as it leads again.
func (p *Route) toEarlyRead() []phase {
	return slices.Concat(
		p.reduceVotersTo(1), // the leader is also the other node
		p.write(&p.leader),
		[]phase{
			oneEvent(func() core.Event { return core.Crash{Node: p.leader.ID()} }),
			p.restartOther(),
			p.win(&p.leader),
		},
		p.read(),
	)
}

// read returns the phases that read at the leader, and wait for the result.
func (p *Route) read() []phase {
	return []phase{
		oneEvent(func() core.Event { return core.Read{Node: p.leader.ID(), Key: "x"} }),
		until(func() bool { return p.leader.Asked() == nil || p.leader.Asked().Done() }),
	}
}

// toEmptyChange enters a joint configuration, and then proposes to leave it with an empty change that has
// TransitionExplicit.
func (p *Route) toEmptyChange() []phase {
	return slices.Concat(
		[]phase{p.chooseNodes()},
		p.change("v%d", func() core.NodeID { return p.other.ID() }, core.TransitionExplicit),
		[]phase{oneEvent(func() core.Event { return p.propose("", core.TransitionExplicit) })},
	)
}

// toEntryInTerm0 keeps a node out of the first election, and tears its first write. Then a node that has no
// entries yet asks it for a pre-vote.
func (p *Route) toEntryInTerm0() []phase {
	nodes := p.c.Nodes()
	p.leader, p.other = nodes[0], nodes[1%len(nodes)]
	heal := oneEvent(func() core.Event { return core.Heal{} })
	return []phase{
		oneEvent(func() core.Event { return isolate(p.other.ID()) }),
		p.win(&p.leader), heal,
		oneEvent(func() core.Event { return isolate(p.leader.ID(), p.other.ID()) }),
		p.crashBeforeHardState(), heal,
		oneEvent(func() core.Event { return isolate(p.leader.ID()) }),
		p.restartOther(),
		oneEvent(func() core.Event { return core.Campaign{Node: nodes[2%len(nodes)].ID()} }),
	}
}

// toNoVoterLeft removes one voter after the other.
func (p *Route) toNoVoterLeft() []phase {
	return append(p.reduceVotersTo(1), p.change("r%d", func() core.NodeID { return p.leader.ID() }, core.TransitionAuto)[0])
}
