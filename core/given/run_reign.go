package given

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/say/english"
)

// playReign executes one term: the election, and then the replication of older entries, of the leader's empty entry and
// of its writes. It uses partitions to control which nodes receive which entries. before holds the logs at the start of
// the term.
func (r *scriptedRun) playReign(next reign, before []Log) {
	leader := idOf(next.leader)
	emptyEntry := len(before[next.leader]) + 1
	followers := next.holders(emptyEntry)
	voters := votersFor(before, before[next.leader])
	r.comment("Term %d: %v wins, with votes from %s.", next.term, leader, english.List(voters.ids()))

	r.campaign(next)
	if followers != r.everyone { // Stop as soon as the leader has won, so that a partition can block its first append.
		r.do("stabilize %d", leader)
		r.do("stabilize %s", (r.everyone &^ singleton(next.leader)).join(" "))
		r.do("deliver-msgs %d", leader)
	}
	waiting := next.stragglers(before)
	for _, node := range waiting.list() {
		r.connect(followers | waiting)
		r.feed(node, next)
		waiting &^= singleton(node)
	}
	r.connect(followers)
	if next.leavesNoEntry() {
		r.comment("%v crashes before its own empty entry is on its disk.", leader)
		r.do("crash %d", leader)
		r.do("restart %d async-storage-writes=false", leader)
	}
	r.do("stabilize")

	last := len(next.after[next.leader])
	for index := emptyEntry + 1; index <= last; index++ {
		r.connect(next.holders(index))
		r.writes++
		r.do("propose %d set x %d", leader, r.writes)
		if index == last || next.holders(index+1) != next.holders(index) {
			r.do("stabilize")
		}
	}
}

// campaign makes the leader of next a candidate in the planned term, with the network healed.
func (r *scriptedRun) campaign(next reign) {
	if r.err != nil {
		return
	}
	node := r.cluster().Nodes()[next.leader]
	switch {
	case next.leavesNoEntry():
		// A new leader always appends an empty entry. It needs asynchronous writes to send appends before that entry is
		// on its disk, so that a crash can then lose the entry.
		r.do("crash %d", node.ID())
		r.do("restart %d async-storage-writes=true", node.ID())
	case node.IsLeader(): // A leader doesn't campaign.
		r.do("crash %d", node.ID())
		r.do("restart %d", node.ID())
	}
	for term := node.Saved().Vote.Term + 1; term < next.term; term++ { // Use up the terms that nobody wins.
		r.connect(singleton(next.leader))
		r.do("campaign %d", node.ID())
		if r.everyone.size() > 1 { // In a one-node cluster, stabilize would elect the node.
			r.do("stabilize")
		}
	}
	r.connect(r.everyone)
	r.do("campaign %d", node.ID())
}

// feed delivers the leader's messages to a straggler one at a time, until its log has the planned length. Comparing
// lengths is enough, because a plan never overwrites or removes entries.
func (r *scriptedRun) feed(straggler int, next reign) {
	for r.err == nil {
		leader := r.cluster().Nodes()[next.leader]
		follower := r.cluster().Nodes()[straggler]
		last, _ := follower.Disk().LastIndex() // The store in memory never fails.
		inFlight := r.cluster().InFlight()
		first := slices.IndexFunc(inFlight, func(m *core.Message) bool { return m.To() == follower.ID() })
		switch {
		case int(last) >= len(next.after[straggler]):
			return
		case first >= 0:
			r.do("deliver %v now", inFlight[first].ID)
			r.do("process-ready %d", follower.ID())
			r.do("deliver-msgs %d", leader.ID())
		case leader.HasReady():
			r.do("process-ready %d", leader.ID())
		default:
			r.err = fmt.Errorf("term %d: nothing is on its way to %v", next.term, follower.ID())
		}
	}
}

// holders returns the leader, and the nodes that receive the entry of the leader's own term at index.
func (r reign) holders(index int) nodeSet {
	return singleton(r.leader) | nodesWhere(r.after, func(log Log) bool { return log.lastTerm() == r.term && len(log) >= index })
}

// stragglers returns the nodes that receive entries of earlier terms from the leader, but none of the leader's own
// term.
func (r reign) stragglers(before []Log) (set nodeSet) {
	for node, log := range r.after {
		if log.lastTerm() < r.term && len(log) > len(before[node]) {
			set |= singleton(node)
		}
	}
	return set
}
