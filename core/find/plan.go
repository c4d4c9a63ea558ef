package find

import (
	"fmt"
	"iter"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// plan is a run whose events can be removed or changed. The ids of messages count what their
// senders have sent, so they change with every removed event. A plan therefore describes each
// message instead.
type plan struct {
	config core.Config
	steps  []step
	// settles: all routine work is done after each step. See retell.go.
	settles bool
}

type step struct {
	event core.Event
	about address // of the message that the event is about; zero for other events

	// These are the indexes of steps, as they were when the plan was last run.
	ahead  []int // the steps that sent the messages which about.nth counts
	causes []int // the event is impossible once all of these are gone
}

// address describes a message in flight.
type address struct {
	from, to core.NodeID
	kind     raftpb.MessageType
	nth      int // among the messages in flight with the same sender, receiver and type, from 0
}

// addressOf returns the address of a message in flight, and the steps that sent the messages which
// its nth counts. before is the number of events before the first step. The address is zero if
// there is no message with this id.
func addressOf(c *core.Cluster, id core.MsgID, before int) (a address, ahead []int) {
	m, err := c.Message(id)
	if err != nil {
		return address{}, nil
	}
	a = address{from: m.From(), to: m.To(), kind: m.Raft.GetType()}
	for _, other := range c.InFlight() {
		if other == m {
			break
		}
		if a.describes(other) {
			ahead = append(ahead, other.Origin.Event-1-before)
		}
	}
	a.nth = len(ahead)
	return a, ahead
}

func (a address) describes(m *core.Message) bool {
	return m.From() == a.from && m.To() == a.to && m.Raft.GetType() == a.kind
}

// find returns the id of the message with this address.
func (a address) find(c *core.Cluster) (core.MsgID, bool) {
	nth := a.nth
	for _, m := range c.InFlight() {
		if !a.describes(m) {
			continue
		}
		if nth == 0 {
			return m.ID, true
		}
		nth--
	}
	return core.MsgID{}, false
}

// in returns the event for a cluster, with the message's id there. It returns false if there is
// no such message.
func (s step) in(c *core.Cluster) (core.Event, bool) {
	if s.about == (address{}) {
		return s.event, core.MessageOf(s.event) == core.MsgID{}
	}
	id, found := s.about.find(c)
	switch e := s.event.(type) {
	case core.Deliver:
		return core.Deliver{Msg: id, Now: e.Now}, found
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

// legal reports whether an event that is possible is also one that a search may do: only
// leaders send snapshots, see schedule.Chaos.
func legal(c *core.Cluster, e core.Event) bool {
	if send, is := e.(core.SendSnapshot); is {
		n, err := c.Node(send.Node)
		return err == nil && n.IsLeader()
	}
	return true
}

// run does the plan's events, without those that are not possible, until the goal is reached.
// It returns the events that were done.
func (p plan) run(s *shrinker) (done plan, reached bool) { return p.play(s, false) }

// play is like run. With atEnd, it does all events, and the goal counts only after the last.
func (p plan) play(s *shrinker, atEnd bool) (done plan, reached bool) {
	r, err := s.start(p.config)
	if err != nil {
		return plan{}, false
	}
	done.config = p.config
	if s.moment != nil && s.goal(r) {
		return done, true
	}
	t := newTracer(r.Cluster.Events())
	for e := range p.eventsIn(r.Cluster) {
		next := step{event: e, causes: t.causes(r.Cluster, e)}
		next.about, next.ahead = addressOf(r.Cluster, core.MessageOf(e), t.before)
		err := r.do(e)
		failsAsWanted := failureIn(err) != nil && s.goal(r) // see failure.go
		if err != nil && !failsAsWanted {
			continue
		}
		t.done(e, len(done.steps))
		done.steps = append(done.steps, next)
		if !atEnd && s.goal(r) {
			return done, true
		}
	}
	return done, (r.judgeRest() || atEnd) && s.goal(r)
}

// eventsIn yields the plan's events for a cluster in which the caller does them, without those that a search may not do.
func (p plan) eventsIn(c *core.Cluster) iter.Seq[core.Event] {
	return func(yield func(core.Event) bool) {
		for _, each := range p.steps {
			if e, possible := each.in(c); possible && legal(c, e) && !yield(e) {
				return
			}
			for i := 0; p.settles && i < routineMax && routine(c) != nil; i++ {
				if !yield(routine(c)) {
					return
				}
			}
		}
	}
}

// following returns some steps in a row and all that would not have happened without them.
func (p plan) following(first, count int) map[int]bool {
	gone := map[int]bool{}
	for i := range count {
		gone[first+i] = true
	}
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

// without returns the plan without some steps. Messages that they sent no longer count in the
// addresses of others.
func (p plan) without(gone map[int]bool) plan {
	out := plan{config: p.config, steps: make([]step, 0, len(p.steps))}
	for i, s := range p.steps {
		if gone[i] {
			continue
		}
		for _, sender := range s.ahead {
			if gone[sender] {
				s.about.nth--
			}
		}
		out.steps = append(out.steps, s)
	}
	return out
}

// direct returns the plan with requests to the leaders themselves instead of those that followers
// forwarded to them.
func (p plan) direct() plan {
	forwarded := func(s step) bool {
		_, arrives := s.event.(core.Deliver)
		return arrives && s.about.kind == raftpb.MsgProp
	}
	leaders := map[core.NodeID]bool{}
	for _, s := range p.steps {
		if forwarded(s) {
			leaders[s.about.to] = true
		}
	}
	out := plan{config: p.config}
	for _, s := range p.steps {
		request, is := s.event.(core.Propose)
		switch {
		case forwarded(s):
			s = step{event: core.Propose{Node: s.about.to, Request: "set x 1"}}
		case is && !leaders[request.Node]:
			continue
		}
		out.steps = append(out.steps, s)
	}
	return out
}

// withoutBreaks returns the plan with drivers that break no rule. It returns false if they break none now.
func (p plan) withoutBreaks() (plan, bool) {
	out := plan{config: p.config, steps: slices.Clone(p.steps)}
	broken := p.config.Options.Breaks != 0
	out.config.Options.Breaks = 0
	for i, s := range p.steps {
		if add, is := s.event.(core.AddNodes); is && add.Options != nil {
			options := *add.Options
			broken = broken || options.Breaks != 0
			options.Breaks = 0
			add.Options = &options
			out.steps[i].event = add
		}
	}
	return out, broken
}

// events returns the plan's events.
func (p plan) events() []core.Event {
	events := make([]core.Event, len(p.steps))
	for i, s := range p.steps {
		events[i] = s.event
	}
	return events
}
