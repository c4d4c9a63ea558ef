package recovery

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/say"
)

// probeKey is the key that a phase reads and writes.
const probeKey = "quiet"

// probe asks a cluster at rest for each thing that it should be able to do, one after another.
func (p *phase) probe() {
	for _, probe := range []func(leader *core.Node) bool{p.probeReads, p.probeWrites, p.probeChange, p.probeHandOver} {
		if !probe(p.leader()) || !p.await(p.unrest) {
			return
		}
	}
}

// awaitAnswers waits until some requests are answered.
func (p *phase) awaitAnswers(r Requirement, unanswered say.Text, handles []*core.Handle) bool {
	return p.await(func() lack {
		for _, h := range handles {
			removedItself := p.retired.Has(h.ID.Node) // A leader that leaves a joint configuration may be stopped before it answers.
			if h.Result().Outcome != core.Answered && !removedItself {
				return lacks(r, h.ID.Node, unanswered, h.ID.Node)
			}
		}
		return lack{}
	})
}

func (p *phase) probeReads(leader *core.Node) bool {
	var handles []*core.Handle
	for id := range p.membersUnder(leader).All() {
		handles = append(handles, p.ask(core.Read{Node: id, Key: probeKey}, id)...)
	}
	return p.awaitAnswers(reads, "{node} has still not answered a read", handles)
}

// probeWrites writes at one follower, and then at the leader more than its limits allow for several entries. It cannot know the
// requests of other state machines than fsm.KV, so for those the change of the membership is the only write.
func (p *phase) probeWrites(leader *core.Node) bool {
	if !p.isKV {
		return true
	}
	write := func(id core.NodeID, value string) bool {
		return p.awaitAnswers(writes, "a write at {node} has still not succeeded", p.ask(core.Propose{Node: id, Request: "set " + probeKey + " " + value}, id))
	}
	writer := leader.ID()
	for id := range p.membersUnder(leader).All() {
		if id != leader.ID() && !p.node(id).Options().DisableProposalForwarding {
			writer = id
		}
	}
	return write(writer, "1") && p.await(p.unrest) && write(p.leader().ID(), largeValue(leader.Options()))
}

// largeValue returns a value above each of a leader's limits that a short request can exceed.
func largeValue(o core.Options) string {
	const bytesMax = 500
	size := uint64(1)
	for _, limit := range []uint64{o.MaxSizePerMsg, o.MaxInflightBytes, o.MaxUncommittedEntriesSize, o.MaxCommittedSizePerReady} {
		if limit < bytesMax {
			size = max(size, limit+1)
		}
	}
	return strings.Repeat("2", int(size))
}

// probeChange leaves a joint configuration that waits for that, or else proposes a change that changes nothing.
func (p *phase) probeChange(leader *core.Node) bool {
	m := leader.Membership()
	change := core.ConfChange{Changes: fmt.Sprintf("v%d", uint64(m.Voters[0]))}
	if m.Joint() {
		change.Changes = ""
	}
	handles := p.ask(core.ProposeConfChange{Node: leader.ID(), Change: change}, leader.ID())
	return p.awaitAnswers(changes, "a change of the membership at {node} has still not succeeded", handles)
}

func (p *phase) probeHandOver(leader *core.Node) bool {
	from, term := leader.ID(), leader.State().Term
	heirs := (membership.VotersOf(leader.Membership()).All() & p.healthy).Without(from).IDs()
	if len(heirs) == 0 {
		return true
	}
	heir := heirs[p.draw(drawHeir)%uint64(len(heirs))]
	p.do(core.TransferLeader{Node: from, To: heir})
	return p.await(func() lack {
		if n := p.node(heir); !n.IsLeader() || n.State().Term != term+1 {
			return lacks(handsOver, heir, "a hand-over from {leader} to {successor} has still not succeeded", from, heir)
		}
		return lack{}
	})
}
