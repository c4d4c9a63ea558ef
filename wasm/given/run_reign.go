package given

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/wasm/english"
)

// playReign plays one term: the election, the older entries, the leader's empty entry, and its writes. Partitions decide who gets what.
func (r *scriptedRun) playReign(next reign, before []Log) {
	leader := idOf(next.leader)
	emptyEntry := len(before[next.leader]) + 1
	followers := next.holders(emptyEntry)
	voters := votersFor(before, before[next.leader])
	r.comment("Term %d: %v wins, with votes from %s.", next.term, leader, english.List(voters.ids()))

	r.campaign(next)
	if followers != r.everyone { // Go only as far as the victory, so that a partition can stop the first append.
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

// campaign makes the next leader a candidate in its term, within reach of all nodes.
func (r *scriptedRun) campaign(next reign) {
	if r.err != nil {
		return
	}
	node := r.cluster().Nodes()[next.leader]
	switch {
	case next.leavesNoEntry(): // The library always appends an empty entry. Only with asynchronous writes can it send and yet lose that.
		r.do("crash %d", node.ID())
		r.do("restart %d async-storage-writes=true", node.ID())
	case node.IsLeader(): // A leader doesn't campaign.
		r.do("crash %d", node.ID())
		r.do("restart %d", node.ID())
	}
	for term := node.Saved().Vote.Term + 1; term < next.term; term++ { // Nobody wins these terms.
		r.connect(singleton(next.leader))
		r.do("campaign %d", node.ID())
		if r.everyone.size() > 1 { // A single node would win.
			r.do("stabilize")
		}
	}
	r.connect(r.everyone)
	r.do("campaign %d", node.ID())
}

// feed delivers the leader's messages to a straggler one by one, until its log is as long as planned. A plan only ever extends logs.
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

// holders returns the leader, and the nodes that get its own entry at an index.
func (r reign) holders(index int) nodeSet {
	return singleton(r.leader) | nodesWhere(r.after, func(log Log) bool { return log.lastTerm() == r.term && len(log) >= index })
}

// stragglers returns the nodes that get older entries from the leader, but none of its own.
func (r reign) stragglers(before []Log) (set nodeSet) {
	for node, log := range r.after {
		if log.lastTerm() < r.term && len(log) > len(before[node]) {
			set |= singleton(node)
		}
	}
	return set
}
