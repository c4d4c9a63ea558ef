package script

import (
	"cmp"
	"errors"
	"fmt"

	"go.etcd.io/raft/v3"

	"glassraft/core"
	"glassraft/core/schedule"
)

// These commands do many events.

// These are the maximum numbers of events in one command. They are necessary
// because a cluster whose driver broke its contract may exchange messages
// forever without a tick.
const (
	runMax       = 200_000
	stabilizeMax = 20_000
)

// ErrCap is returned if a command exceeds the maximum number of events.
var ErrCap = errors.New("too many events")

// deliverMsgs delivers messages like etcd/raft's deliver-msgs.
func (r *Runner) deliverMsgs(a DeliverMsgs) error {
	delivered := 0
	for _, to := range a.To {
		ids := r.messagesTo(to.Node, func(m *core.Message) bool {
			return (a.Type == nil || m.Raft.GetType() == *a.Type) && !(to.Drop && own(m))
		})
		delivered += len(ids)
		if err := r.bring(ids, to.Drop); err != nil {
			return err
		}
	}
	if delivered == 0 {
		r.printer.printf(noMessages)
	}
	return nil
}

const noMessages = "no messages\n"

// bring delivers or drops messages.
func (r *Runner) bring(ids []core.MsgID, drop bool) error {
	for _, id := range ids {
		var e core.Event = core.Deliver{Msg: id, Now: true}
		if drop {
			e = core.Drop{Msg: id}
		}
		if err := r.event(e); err != nil {
			return err
		}
	}
	return nil
}

// messagesTo returns the in-flight messages to a node that match the predicate,
// in send order.
func (r *Runner) messagesTo(id core.NodeID, so func(*core.Message) bool) []core.MsgID {
	var ids []core.MsgID
	for _, m := range r.cluster().InFlight() {
		if m.To() == id && so(m) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// own reports whether raft considers a message the node's own, which is never
// dropped. These are the responses of a thread to its node, but also a forwarded
// MsgTransferLeader, whose sender is the transferee.
func own(m *core.Message) bool {
	from := m.Raft.GetFrom()
	return from == m.Raft.GetTo() || raft.IsLocalMsgTarget(from)
}

func notHeld(m *core.Message) bool { return !m.Held }

// stabilize repeats these steps until nothing is left, like etcd/raft's
// stabilize: first every Ready, then all messages in flight, then all writes,
// and then all applies.
func (r *Runner) stabilize(a Stabilize) error {
	defer r.meanwhile(a.Level)()
	nodes, err := r.named(a.Nodes)
	if err != nil {
		return err
	}
	for start := r.history.Depth(r.history.At()); ; {
		before := r.history.Depth(r.history.At())
		if before-start > stabilizeMax {
			return fmt.Errorf("%w: %d (legal: up to %d in one command)", ErrCap, before-start, stabilizeMax)
		}
		if err := r.round(nodes); err != nil {
			return err
		}
		if r.history.Depth(r.history.At()) == before {
			return nil
		}
	}
}

// meanwhile changes the log level, unless l is nil, and returns a function that
// restores it.
func (r *Runner) meanwhile(l *Level) (back func()) {
	before := r.printer.level
	if l != nil {
		r.printer.level = *l
	}
	return func() { r.printer.level = before }
}

// named returns the given nodes, or all nodes if there are none.
func (r *Runner) named(ids []core.NodeID) ([]core.NodeID, error) {
	for _, id := range ids {
		if _, err := r.cluster().Node(id); err != nil {
			return nil, err
		}
	}
	if len(ids) > 0 {
		return ids, nil
	}
	for _, n := range r.cluster().Nodes() {
		ids = append(ids, n.ID())
	}
	return ids, nil
}

// round does one round of stabilize.
func (r *Runner) round(nodes []core.NodeID) error {
	node := func(id core.NodeID) *core.Node { return r.cluster().Nodes()[id-1] }
	phases := []struct {
		what string
		left func(core.NodeID) bool
		do   func(core.NodeID) error
		all  bool // repeat until nothing is left, instead of doing it once
	}{
		{"handling Ready", func(id core.NodeID) bool { return node(id).HasReady() }, r.ready, false},
		{"receiving messages", func(id core.NodeID) bool { return !node(id).Frozen() && len(r.messagesTo(id, notHeld)) > 0 },
			func(id core.NodeID) error { return r.bring(r.messagesTo(id, notHeld), false) }, false},
		{"processing append thread", func(id core.NodeID) bool { write, _ := node(id).NextOperations(); return write != nil }, r.appendThread, true},
		{"processing apply thread", func(id core.NodeID) bool { _, apply := node(id).NextOperations(); return apply != nil }, r.applyThread, true},
	}
	for _, phase := range phases {
		for _, id := range nodes {
			if !phase.left(id) {
				continue
			}
			r.printer.printf("> %d %s\n", uint64(id), phase.what)
			for again := true; again; again = phase.all && phase.left(id) {
				if err := r.printer.indented(func() error { return phase.do(id) }); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func (r *Runner) runFor(a RunFor) error {
	defer r.meanwhile(a.Level)()
	return r.brief(new(false), func(do func(core.Event) error) error {
		done, err := r.weather.RunFor(r.cluster(), do, a.Time, runMax)
		return capped(done, err)
	})
}

func (r *Runner) runUntil(a RunUntil) error {
	defer r.meanwhile(a.Level)()
	within := cmp.Or(a.Within, WithinUsual)
	end := r.cluster().Now() + within
	holds := false
	err := r.brief(&holds, func(do func(core.Event) error) error {
		done, err := r.weather.Run(r.cluster(), do, func(*core.Cluster) bool {
			holds = r.reached(a.Condition)
			return holds || !r.goesOn(end)
		}, runMax)
		return capped(done, err)
	})
	switch {
	case err != nil:
		return err
	case holds || a.Condition.Holds(r.situation()): // with the answers that reached has skipped
		r.noteUndecided()
		return nil
	}
	why := r.why(a.Condition) + schedule.DownReasons(r.cluster())
	if _, goesOn := r.weather.Next(r.cluster()); !goesOn {
		err = fmt.Errorf("%w, and nothing happens any more: %s", ErrExpectation, why)
	} else {
		err = fmt.Errorf("%w within %v: %s", ErrExpectation, within, why)
	}
	return core.ArgumentError{Argument: "condition", Err: err}
}

// capped converts schedule's ErrCap into this package's.
func capped(done int, err error) error {
	if errors.Is(err, schedule.ErrCap) {
		return fmt.Errorf("%w: %d (legal: up to %d in one command)", ErrCap, done, runMax)
	}
	return err
}

// goesOn reports whether something happens by itself up to a time.
func (r *Runner) goesOn(end core.Time) bool {
	e, ok := r.weather.Next(r.cluster())
	return ok && schedule.Due(r.cluster(), e) <= end
}

// brief calls run, and prints only its log lines and the effects that
// etcd/raft's scripts don't have, followed by the number of events. If there
// were no events, already says whether that is because none were needed.
func (r *Runner) brief(already *bool, run func(do func(core.Event) error) error) error {
	r.printer.brief = true
	defer func() { r.printer.brief = false }()
	start, from := r.history.Depth(r.history.At()), r.cluster().Now()
	err := run(r.event)
	r.tellHeartbeats()
	if done := r.history.Depth(r.history.At()) - start; done > 0 || !*already {
		r.printer.printf("%d events, %v to %v\n", done, from, r.cluster().Now())
	} else {
		r.printer.printf("no events: it holds already\n")
	}
	return err
}

func (r *Runner) setWeather(a SetWeather) error {
	r.weather = schedule.Options{
		Weather: schedule.Weather{
			Hostility: a.Hostility,
			Seed:      cmp.Or(a.Seed, r.history.Config().Seed),
			Until:     r.cluster().Now() + cmp.Or(a.For, WithinUsual),
		},
		CompactAfter: a.CompactAfter,
	}
	return nil
}
