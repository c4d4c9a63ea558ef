package find

import (
	"errors"

	"glassraft/core"
	"glassraft/core/internal/session"
)

// Play executes the run with the given seed. It calls the callback after each event, and stops if the callback returns
// false. The events of Begin get a single call, in which Run.Event is nil. The run ends early if no event is possible,
// or if it reaches a limit of the simulator (core.ErrLimit).
func (w World) Play(seed uint64, after func(*Run) bool) error {
	if after == nil {
		return errors.New("the function after is nil")
	}
	if err := w.Validate(); err != nil {
		return err
	}
	return w.play(seed, after)
}

// A generator returns the next event of a run, or false if there is none.
type generator func(*Run) (core.Event, bool)

// play is Play for a valid world.
func (w World) play(seed uint64, after func(*Run) bool) error {
	r, continues, err := w.start(seed, after)
	if err != nil || !continues {
		return err
	}
	r.depth = newDepth(&w, r.Cluster)
	next, aimed, extends := w.timedEvents(seed), w.isAimed(seed), w.varies("events")
	if aimed {
		next = w.aimedEvents(seed, r.Cluster)
	}
	if w.SeekKnownFaults {
		next, aimed = w.seekKnownFault(seed, r.Cluster, next), true
	}
	if w.dropsRepeatedRequests() {
		next = withoutRepeatedRequests(next)
	}
	const refusalsMax = 1000 // in a row
	for refusals := 0; refusals < refusalsMax && w.hasEventsLeft(r, extends); {
		e, ok := next(r)
		if !ok {
			return nil
		}
		err := r.do(r.machine.Adapt(e, seed, r.Cluster))
		if errors.Is(err, core.ErrLimit) {
			return nil // for example, too many messages are waiting for a paused node
		}
		if err != nil && aimed && isStaleEvent(err) {
			refusals++
			continue
		}
		if err != nil {
			return err
		}
		refusals = 0
		r.depth.observe(r)
		if !after(r) {
			return nil
		}
	}
	return nil
}

// hasEventsLeft reports whether a run should continue. If extends is set, the run continues for Events/2 events after
// each new situation, up to twice Events, because a bug often appears some time after the situation that triggers it.
func (w World) hasEventsLeft(r *Run, extends bool) bool {
	events := r.Cluster.Events()
	if events < len(w.Begin)+w.Events {
		return true
	}
	return extends && events < min(r.depth.lastReachedAt+w.Events/2, len(w.Begin)+2*w.Events)
}

// start creates the run with the given seed and does its initial events. It returns false if the callback
// after stopped the run.
func (w World) start(seed uint64, after func(*Run) bool) (*Run, bool, error) {
	if len(w.Begin) > 0 {
		w, err := w.withInitialRun()
		if err != nil {
			return nil, false, err
		}
		r := w.initial.clone()
		return r, after(r), nil
	}
	config, events := w.setup(seed)
	r, err := newRun(config, w.machine())
	if err != nil {
		return nil, false, err
	}
	for _, e := range events {
		if err := r.do(e); err != nil {
			return nil, false, err
		}
		if !after(r) {
			return nil, false, nil
		}
	}
	return r, true, nil
}

// withInitialRun returns the world with initial set: the run after the events of Begin.
func (w World) withInitialRun() (World, error) {
	if w.initial != nil || len(w.Begin) == 0 {
		return w, nil
	}
	var err error
	w.initial, err = replay(w.Config, w.machine(), w.Begin)
	if err == nil {
		_, err = w.initial.Cluster.Clone() // It fails if a state machine can't take a snapshot.
	}
	return w, err
}

// setup returns the configuration and the initial events of the run with this seed.
//
// If the options have a break, half of the runs give it only to the last node, because some bugs do no harm if all
// nodes have them.
func (w World) setup(seed uint64) (core.Config, []core.Event) {
	if len(w.Begin) > 0 {
		return w.Config, w.Begin
	}
	config := w.Config
	config.Seed = seed
	config.Options = w.options(seed)
	if w.hasSlowApply(seed) {
		config.Disk = withSlowApply(config.Disk)
	}
	add := w.firstNodes(seed)
	events := []core.Event{add}
	if config.Options.Breaks != 0 && add.Count > 1 && core.Draw(seed, drawSingleBrokenNode, 0, 0)%2 == 0 {
		options := config.Options
		config.Options.Breaks = 0
		add.Count--
		events = []core.Event{add, core.AddNodes{Count: 1, Options: &options}}
	}
	if w.Clients > 0 && !w.machine().OnlyRequests() {
		events = append(events, core.AddClients{Count: w.Clients, Options: w.Client})
	}
	return config, events
}

// options returns the nodes' options in the run with a seed.
func (w World) options(seed uint64) core.Options {
	if len(w.Options) > 0 && len(w.Begin) == 0 {
		return pick(seed, drawOptions, w.Options)
	}
	return w.variedOptions(seed)
}

// dropsRepeatedRequests reports whether the runs need withoutRepeatedRequests. Only Requests and Begin can supply
// requests that lack a session and whose effects are observed. A world without Vary is excluded, because saved searches
// need its runs to stay the same.
func (w World) dropsRepeatedRequests() bool { return w.Vary && len(w.Requests)+len(w.Begin) > 0 }

// withoutRepeatedRequests wraps a generator so that it immediately drops any message that duplicates a request without
// a session. Such a request would take effect twice even if etcd/raft and the state machine are correct.
func withoutRepeatedRequests(next generator) generator {
	var duplicates []core.MsgID
	return func(r *Run) (core.Event, bool) {
		for _, fx := range r.Effects {
			if sent, is := fx.(core.MessageSent); is && session.RepeatsRequest(sent.Message) {
				duplicates = append(duplicates, sent.Message.ID)
			}
		}
		for len(duplicates) > 0 {
			id := duplicates[0]
			duplicates = duplicates[1:]
			if _, err := r.Cluster.Message(id); err == nil {
				return core.Drop{Msg: id}, true
			}
		}
		return next(r)
	}
}
