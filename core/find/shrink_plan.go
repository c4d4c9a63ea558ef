package find

import (
	"fmt"
	"iter"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// plan is a run whose events can be removed or changed. Message ids are sequence numbers, which change
// when an event is removed, so a plan identifies each message by a messageRef instead.
type plan struct {
	config core.Config
	steps  []step
	// settles is set if all Readys, operations and deliveries are processed after each step; see
	// shrink_settled.go.
	settles bool
}

type step struct {
	event   core.Event
	message messageRef // the message that the event is about; zero for other events

	// earlierSenders and causes hold indexes of steps, which are valid for the plan as it was last replayed.
	earlierSenders []int // the steps that sent the in-flight messages that message.nth counts
	causes         []int // the steps that enable this one; it becomes impossible if all of them are removed
}

// messageRef identifies a message in flight without its id.
type messageRef struct {
	from, to core.NodeID
	kind     raftpb.MessageType
	nth      int // the 0-based position among in-flight messages with the same sender, receiver and type
}

// newMessageRef returns the reference to a message in flight, and the steps that sent the earlier messages with the
// same sender, receiver and type. before is the number of events before the first step. The reference is
// zero if there is no message with this id.
func newMessageRef(c *core.Cluster, id core.MsgID, before int) (a messageRef, earlierSenders []int) {
	m, err := c.Message(id)
	if err != nil {
		return messageRef{}, nil
	}
	a = messageRef{from: m.From(), to: m.To(), kind: m.Raft.GetType()}
	for _, other := range c.InFlight() {
		if other == m {
			break
		}
		if a.matches(other) {
			earlierSenders = append(earlierSenders, other.Origin.Event-1-before)
		}
	}
	a.nth = len(earlierSenders)
	return a, earlierSenders
}

func (a messageRef) matches(m *core.Message) bool {
	return m.From() == a.from && m.To() == a.to && m.Raft.GetType() == a.kind
}

// resolve returns the id of the message in a cluster.
func (a messageRef) resolve(c *core.Cluster) (core.MsgID, bool) {
	nth := a.nth
	for _, m := range c.InFlight() {
		if !a.matches(m) {
			continue
		}
		if nth == 0 {
			return m.ID, true
		}
		nth--
	}
	return core.MsgID{}, false
}

// eventFor returns the step's event with the id that its message has in the cluster. It returns false if there is no
// such message. It also lowers the index of a Compact event to what the node can compact. Otherwise, removing an
// earlier entry would make the compaction impossible.
func (s step) eventFor(c *core.Cluster) (core.Event, bool) {
	if compact, is := s.event.(core.Compact); is {
		if n, err := c.Node(compact.Node); err == nil {
			compact.Index = min(compact.Index, n.Compactable())
			return compact, true
		}
	}
	if s.message == (messageRef{}) {
		return s.event, core.MessageOf(s.event) == core.MsgID{}
	}
	id, found := s.message.resolve(c)
	switch e := s.event.(type) {
	case core.Deliver:
		e.Msg = id
		return e, found
	case core.Drop:
		return core.Drop{Msg: id}, found
	case core.Duplicate:
		return core.Duplicate{Msg: id}, found
	case core.Hold:
		return core.Hold{Msg: id}, found
	case core.Release:
		return core.Release{Msg: id}, found
	}
	panic(fmt.Sprintf("invariant: %v is about a message", s.event))
}

// isAllowed reports whether a plan may contain an event. As in schedule.Chaos, only leaders may send
// snapshots.
func isAllowed(c *core.Cluster, e core.Event) bool {
	if send, is := e.(core.SendSnapshot); is {
		n, err := c.Node(send.Node)
		return err == nil && n.IsLeader()
	}
	return true
}

// run executes the plan's events until the goal is reached, and skips impossible ones. It returns a plan with the
// events that were executed.
func (p plan) run(s *shrinker) (done plan, reached bool) { return p.play(s, false) }

// play is like run. If atEnd is set, it does all events and checks the goal only after the last one.
func (p plan) play(s *shrinker, atEnd bool) (done plan, reached bool) {
	r, err := s.start(p.config)
	if err != nil {
		return plan{}, false
	}
	done.config, r.recovery.quickPhase = p.config, s.quickPhase
	if s.initial != nil && s.goal(r) {
		return done, true
	}
	t := newCauseTracker(r.Cluster.Events())
	for e := range p.resolvedEvents(r.Cluster) {
		next := step{event: e, causes: t.causes(r.Cluster, e)}
		next.message, next.earlierSenders = newMessageRef(r.Cluster, core.MessageOf(e), t.priorEvents)
		err := r.do(e)
		failsAsWanted := machineFailure(err) != nil && s.goal(r) // the goal can be a state machine's failure; see machine_failure.go
		if err != nil && !failsAsWanted {
			continue
		}
		t.record(e, len(done.steps))
		done.steps = append(done.steps, next)
		if !atEnd && s.goal(r) {
			return done, true
		}
	}
	return done, (r.finish() || atEnd) && s.goal(r)
}

// resolvedEvents yields the plan's events with their message ids resolved in c, and skips those that are not
// allowed. The caller must apply each event to c before it takes the next.
func (p plan) resolvedEvents(c *core.Cluster) iter.Seq[core.Event] {
	return func(yield func(core.Event) bool) {
		for _, each := range p.steps {
			if e, possible := each.eventFor(c); possible && isAllowed(c, e) && !yield(e) {
				return
			}
			for i := 0; p.settles && i < settleEventsMax && nextRoutineEvent(c) != nil; i++ {
				if !yield(nextRoutineEvent(c)) {
					return
				}
			}
		}
	}
}

// chunk returns the set of step indexes from first to first+count-1.
func (plan) chunk(first, count int) map[int]bool {
	steps := map[int]bool{}
	for i := range count {
		steps[first+i] = true
	}
	return steps
}

// withDependants returns a chunk together with all later steps that depend on it, such as a request with the messages
// that replicate it.
func (p plan) withDependants(first, count int) map[int]bool {
	gone := p.chunk(first, count)
	for i := first + count; i < len(p.steps); i++ {
		left := len(p.steps[i].causes)
		for _, cause := range p.steps[i].causes {
			if gone[cause] {
				left--
			}
		}
		if left == 0 && len(p.steps[i].causes) > 0 {
			gone[i] = true
		}
	}
	return gone
}

// without returns the plan without the steps in gone. It adjusts the remaining message references for the
// messages that those steps sent.
func (p plan) without(gone map[int]bool) plan {
	out := plan{config: p.config, steps: make([]step, 0, len(p.steps))}
	for i, s := range p.steps {
		if gone[i] {
			continue
		}
		for _, sender := range s.earlierSenders {
			if gone[sender] {
				s.message.nth--
			}
		}
		out.steps = append(out.steps, s)
	}
	return out
}

// withoutForwarding returns the plan with each forwarded proposal replaced by one that is made directly at
// the leader.
func (p plan) withoutForwarding() plan {
	forwarded := func(s step) bool {
		_, arrives := s.event.(core.Deliver)
		return arrives && s.message.kind == raftpb.MsgProp
	}
	leaders := map[core.NodeID]bool{}
	for _, s := range p.steps {
		if forwarded(s) {
			leaders[s.message.to] = true
		}
	}
	out := plan{config: p.config}
	for _, s := range p.steps {
		request, is := s.event.(core.Propose)
		switch {
		case forwarded(s):
			s = step{event: core.Propose{Node: s.message.to, Request: "set x 1"}}
		case is && !leaders[request.Node]:
			continue
		}
		out.steps = append(out.steps, s)
	}
	return out
}

// withoutBreaks returns the plan with all breaks switched off and all rules on. It returns false if that changes nothing.
func (p plan) withoutBreaks() (plan, bool) {
	out := plan{config: p.config, steps: slices.Clone(p.steps)}
	out.config.Options = p.config.Options.Mended()
	broken := out.config.Options != p.config.Options
	for i, s := range p.steps {
		if add, is := s.event.(core.AddNodes); is && add.Options != nil {
			options := add.Options.Mended()
			broken = broken || options != *add.Options
			add.Options = &options
			out.steps[i].event = add
		}
	}
	return out, broken
}

func (p plan) events() []core.Event {
	events := make([]core.Event, len(p.steps))
	for i, s := range p.steps {
		events[i] = s.event
	}
	return events
}
