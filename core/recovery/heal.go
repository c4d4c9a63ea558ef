package recovery

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
)

// These keep the draws of a phase independent of each other.
const (
	drawLoss uint64 = iota
	drawCompaction
	drawKeptLeader
	drawKeptLearners
	drawHeir
	drawFirstDown
)

const fullSpeed core.Permille = 1000

// heal ends all faults. The two phases of a check end them in opposite ways: one loses the messages that are in flight, and one
// compacts the logs, so that a member that is behind needs a snapshot.
func (p *phase) heal() {
	isTurnOf := func(purpose uint64) bool { return Healing(p.draw(purpose)%2) == p.healing }
	// The user may be looking at a dead end, so the nodes that are out of reach stay down if the cluster can spare them.
	wereOut := slices.DeleteFunc(p.healthy.IDs(), p.takesPart)
	for id := range p.healthy.All() {
		p.healNode(id)
	}
	p.healNetwork(isTurnOf(drawLoss))
	if isTurnOf(drawCompaction) {
		for id := range p.healthy.All() {
			p.compact(id)
		}
	}
	if p.healing == Majority && !p.crashSpare(wereOut) {
		p.crashSpare(p.drawSpares())
	}
}

// takesPart reports whether a node runs, and can talk with another.
func (p *phase) takesPart(id core.NodeID) bool {
	if n := p.node(id); !n.Up() || n.Frozen() {
		return false
	}
	for peer := range p.healthy.Without(id).All() {
		if !p.isCut(core.LinkID{From: id, To: peer}) && !p.isCut(core.LinkID{From: peer, To: id}) {
			return true
		}
	}
	return false
}

func (p *phase) isCut(id core.LinkID) bool {
	_, cut, _ := p.run.Cluster().Link(id) // Both nodes exist.
	return cut
}

func (p *phase) healNetwork(losesMessages bool) {
	c := p.run.Cluster()
	if slices.ContainsFunc(c.LinksApart(), p.isCut) {
		p.do(core.Heal{})
	}
	c = p.run.Cluster()
	link := core.Link{LatencyMin: c.Config().Link.LatencyMin, LatencyMax: c.Config().Link.LatencyMax}
	if c.UsualLink() != link || len(c.LinksApart()) > 0 {
		p.do(core.SetLink{Link: link})
	}
	for _, m := range slices.Clone(p.run.Cluster().InFlight()) {
		switch isLate := m.Due > p.now()+p.timeout; {
		case !m.Local() && (losesMessages || isLate):
			p.do(core.Drop{Msg: m.ID})
		case m.Held:
			p.do(core.Release{Msg: m.ID})
		}
	}
}

func (p *phase) healNode(id core.NodeID) {
	if p.node(id).Paused() {
		p.do(core.Resume{Node: id})
	}
	if p.node(id).DiskSpeed() != fullSpeed {
		p.do(core.SetDisk{Node: id, Speed: fullSpeed})
	}
	for e := p.lateOperation(id); e != nil && !p.isOver(); e = p.lateOperation(id) {
		p.do(e)
	}
	if !p.node(id).Up() {
		p.do(core.Restart{Node: id})
	}
	if p.node(id).ClockSpeed() != fullSpeed {
		p.do(core.SetClock{Node: id, Speed: fullSpeed})
	}
	top := p.node(id).Options().ElectionTickTop
	if timer, runs := p.node(id).Timer(); runs && timer.Election && timer.Total > top {
		p.do(core.SetTimeout{Node: id, Ticks: top})
	}
}

// lateOperation returns the next operation of a thread whose queue still has the due times of a slow disk, or nil.
func (p *phase) lateOperation(id core.NodeID) core.Event {
	isLate := func(o *core.Operation) bool { return o.Due > p.now()+p.timeout }
	write, apply := p.node(id).NextOperations()
	switch writes, applies := p.node(id).Pending(); {
	case write != nil && slices.ContainsFunc(writes, isLate):
		return core.AppendThread{Node: id, Now: true}
	case apply != nil && slices.ContainsFunc(applies, isLate):
		return core.ApplyThread{Node: id, Now: true}
	}
	return nil
}

func (p *phase) compact(id core.NodeID) {
	if !p.node(id).Up() {
		return
	}
	if p.node(id).CheckSnapshot() == nil {
		p.do(core.TakeSnapshot{Node: id})
	}
	if purged, _ := p.node(id).Disk().LogState(); p.node(id).Compactable() > purged.Index {
		p.do(core.Compact{Node: id, Index: p.node(id).Compactable()})
	}
}

// drawSpares returns the nodes that may stay down, in the order in which they are crashed. It usually begins with the leader, and
// sometimes leaves out the leader or the learners.
func (p *phase) drawSpares() []core.NodeID {
	order := p.healthy.IDs()
	first := int(p.draw(drawFirstDown) % uint64(len(order)))
	var kept nodeset.Set
	if p.draw(drawKeptLearners)%2 == 0 {
		kept = nodeset.Of(p.past.Newest.Learners...)
	}
	if leader := p.leader(); leader != nil && p.draw(drawKeptLeader)%3 == 0 {
		kept = kept.With(leader.ID())
	} else if leader != nil {
		first = slices.Index(order, leader.ID())
	}
	return slices.DeleteFunc(slices.Concat(order[first:], order[:first]), kept.Has)
}

// crashSpare crashes nodes for as long as the rest is a majority of the newest configuration, and of each that one of them uses. It
// reports whether it crashed any.
func (p *phase) crashSpare(nodes []core.NodeID) bool {
	before := p.healthy
	for _, id := range nodes {
		if rest := p.healthy.Without(id); p.isMajorityEverywhere(rest) {
			p.healthy = rest
			p.do(core.Crash{Node: id})
		}
	}
	return p.healthy != before
}

func (p *phase) isMajorityEverywhere(nodes nodeset.Set) bool {
	for id := range nodes.All() {
		if voters := membership.VotersOf(p.node(id).Membership()); voters.All() != 0 && !voters.IsQuorum(nodes) {
			return false
		}
	}
	return membership.VotersOf(p.past.Newest).IsQuorum(nodes)
}
