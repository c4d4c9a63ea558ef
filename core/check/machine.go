package check

import (
	"bytes"
	"strconv"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

// machineProgress records how far a node's state machine has applied the log. It is reset when a
// snapshot replaces the state, and after a crash unless the machine is durable.
type machineProgress struct {
	applied core.Index // last entry that the node applied or skipped
	inState core.Index // last entry whose request is reflected in the state; at least applied, unless the node restarted with too low an index
}

// appliedEntry is the first entry that any state machine applied at an index. Until one does, it
// is the first entry that a machine refused.
type appliedEntry struct {
	node     core.NodeID // 0: no entry
	id       core.LogID
	kind     raftpb.EntryType
	answered bool // a machine applied it and returned response
	data     []byte
	response core.Response
}

// onApplied checks State Machine Safety and Exactly Once. If the machine refused an
// entry, it did not apply it: the node had passed it the same entry before.
func (c *Checker) onApplied(fx *core.Applied) {
	n := c.node(fx.Node)
	now := &appliedEntry{
		node: n.id,
		id:   core.LogID{Term: core.Term(fx.Entry.GetTerm()), Index: core.Index(fx.Entry.GetIndex())},
		kind: fx.Entry.GetType(),
		data: fx.Entry.GetData(), response: fx.Response, answered: fx.Err == nil,
	}
	if now.answered {
		c.checkAppliedOnce(n, now)
	}
	first := &c.slots.at(uint64(now.id.Index)).applied
	switch {
	case first.node == 0:
		*first = *now
		if now.answered {
			c.checkRepeatedRequest(now)
		}
	case first.id != now.id || first.kind != now.kind || !bytes.Equal(first.data, now.data):
		c.reportViolation(StateMachineSafety, distinctNodes(first.node, n.id),
			"%v applies entry %v at index %d, where %v applied %v.", n.id, now.id, now.id.Index, first.node, describeOtherEntry(first.id, now.id))
	case now.answered && !first.answered:
		*first = *now
		c.checkRepeatedRequest(now)
	case now.answered && first.response != now.response:
		c.reportViolation(ExactlyOnce, distinctNodes(first.node, n.id),
			"%v answers entry %v with %q; %v answered it with %q.", n.id, now.id, now.response, first.node, first.response)
	}
}

// onNodePanicked reports a violation if a state machine could not apply an entry or restore a
// snapshot, because it must apply every index. Failing to take a snapshot is no violation.
func (c *Checker) onNodePanicked(fx core.NodePanicked) {
	f := fx.Machine
	if f == nil || f.Method == core.MachineSnapshot {
		return
	}
	what := "apply entry"
	if f.Method == core.MachineRestore {
		what = "restore the snapshot up to entry"
	}
	before := len(c.violations)
	c.reportViolation(ExactlyOnce, []core.NodeID{fx.Node}, "%v cannot %s %v: %s.", fx.Node, what, f.Entry, fx.Reason)
	if len(c.violations) > before {
		c.violations[before].Stack = f.Stack
	}
}

// describeOtherEntry names the entry first in a violation, in contrast to the entry now.
func describeOtherEntry(first, now core.LogID) string {
	if first == now {
		return "another entry " + first.String()
	}
	return "entry " + first.String()
}

// checkAppliedOnce checks that a machine applies every index once and in order.
func (c *Checker) checkAppliedOnce(n *nodeModel, now *appliedEntry) {
	index := now.id.Index
	request := now.kind == raftpb.EntryNormal && len(now.data) > 0
	switch {
	case index <= n.machine.applied || request && index <= n.machine.inState:
		c.reportViolation(ExactlyOnce, []core.NodeID{n.id},
			"%v applies entry %v, though its state machine has already applied everything up to index %d.", n.id, now.id, max(n.machine.applied, n.machine.inState))
	case index > n.machine.applied+1:
		c.reportViolation(ExactlyOnce, []core.NodeID{n.id},
			"%v applies entry %v, though its state machine has only applied entries up to index %d.", n.id, now.id, n.machine.applied)
	}
	n.machine.applied = max(n.machine.applied, index)
	if request {
		n.machine.inState = max(n.machine.inState, index)
	}
}

// session is a client's request with the highest sequence number, and its first
// answer.
type session struct {
	sequence uint64
	id       core.LogID
	response core.Response
}

// checkRepeatedRequest checks the answers to repeated requests. fsm.Sessions remembers a client's last
// sequence number and its answer: a repetition of that request gets the same answer, and an
// older request an error. It is called when the first machine answers an index, so it gets
// the indexes in order.
func (c *Checker) checkRepeatedRequest(now *appliedEntry) {
	if now.kind != raftpb.EntryNormal || len(now.data) == 0 || now.data[0] != '@' || c.hasCustomMachine(now.node) {
		return
	}
	client, sequence, ok := cutSession(now.data)
	if !ok || now.response.Status == fsm.StatusError && !validRequest(now.data) {
		return // the state machine cannot parse its session either
	}
	s := c.sessions[string(client)]
	if s == nil {
		s = &session{}
		c.sessions[string(client)] = s
	}
	switch {
	case sequence > s.sequence:
		*s = session{sequence: sequence, id: now.id, response: now.response}
	case sequence == s.sequence && now.response != s.response:
		c.reportViolation(ExactlyOnce, []core.NodeID{now.node},
			"%v answers entry %v, which is @%s/%d again, with %q; as entry %v it was answered with %q.",
			now.node, now.id, client, sequence, now.response, s.id, s.response)
	case sequence < s.sequence && now.response.Status != fsm.StatusError:
		c.reportViolation(ExactlyOnce, []core.NodeID{now.node},
			"%v answers entry %v, which is the stale @%s/%d, with %q, though entry %v was @%s/%d.",
			now.node, now.id, client, sequence, now.response, s.id, client, s.sequence)
	}
}

// hasCustomMachine reports whether a node runs a custom state machine, in whose requests "@" may
// mean anything.
func (c *Checker) hasCustomMachine(id core.NodeID) bool {
	n, err := c.cluster.Node(id)
	if err != nil || n.Machine() == nil {
		return false
	}
	_, ours := n.Machine().(*fsm.KV)
	return !ours
}

// cutSession parses "@client/7 ..." without allocating.
func cutSession(data []byte) (client []byte, sequence uint64, ok bool) {
	head, _, _ := bytes.Cut(data[1:], []byte(" "))
	client, digits, ok := bytes.Cut(head, []byte("/"))
	if !ok {
		return nil, 0, false
	}
	sequence, err := strconv.ParseUint(string(digits), 10, 64)
	return client, sequence, err == nil
}

func validRequest(data []byte) bool {
	_, err := fsm.ParseRequest(data)
	return err == nil
}
