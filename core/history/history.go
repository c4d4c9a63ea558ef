package history

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"glassraft/core"
	"glassraft/fsm"
)

// EventID identifies an event of a history, and the place in the tree after it.
type EventID int

// Start is the place before the first event.
const Start EventID = 0

// ErrNoSuchEvent is returned if the history has no event with this id, or none in
// this direction.
var ErrNoSuchEvent = errors.New("no such event")

// EventsMax is the maximum number of events in a history: replaying that many
// takes a browser several seconds.
const EventsMax = 1_000_000

// History is the tree of all events done since one configuration, and the cluster
// at the current place in it.
type History struct {
	config      core.Config
	machine     func() fsm.StateMachine // see NewOf; nil: the one that config names
	newObserver func() core.Observer

	places []place // by EventID; places[0] is Start
	marks  marks
	// elections lists, by term, the events at which a node started to campaign or
	// to lead, oldest first.
	elections map[core.Term][]EventID
	splits    []split // on all branches
	at        EventID
	line      []EventID // see Line; nil if it must be computed
	// checkpoints maps places to the copies made there.
	// Invariant: there is none at Start, and the depth of each is a multiple of
	// stride.
	checkpoints map[EventID]checkpoint
	stride      int
	work        int // see Work

	tries   int           // the number of calls of Try in progress, which can be nested
	changed []changedNext // what these calls changed, oldest first

	// Invariant: cluster and observer are the result of replaying the events from
	// Start to at on a new cluster and a new observer.
	cluster  *core.Cluster
	observer core.Observer
	effects  core.Effects // of the event at
}

// place is one event and its position in the tree.
type place struct {
	event    core.Event // nil at Start
	parent   EventID
	children []EventID        // in the order in which they were first done
	next     EventID          // the child that Forward enters; Start if there is none
	depth    int              // the number of events from Start to here, including this one
	now      core.Time        // virtual time after the event
	print    core.Fingerprint // of everything done from Start to here
	silent   bool             // see core.Silent
}

// New returns an empty history. newObserver creates the observers that watch the
// run, and may be nil. It returns the errors of core.NewCluster.
func New(config core.Config, newObserver func() core.Observer) (*History, error) {
	return NewOf(config, nil, newObserver)
}

// NewOf is like New, but takes the state machine, as core.NewClusterOf does.
func NewOf(config core.Config, machine func() fsm.StateMachine, newObserver func() core.Observer) (*History, error) {
	h := &History{config: config, machine: machine, newObserver: newObserver, places: make([]place, 1), stride: strideMin, checkpoints: map[EventID]checkpoint{}, elections: map[core.Term][]EventID{}}
	if err := h.reset(); err != nil {
		return nil, err
	}
	return h, nil
}

// Cluster returns the cluster at the current place. Callers must not modify it;
// use Do for that. Seek and Back replace it.
func (h *History) Cluster() *core.Cluster { return h.cluster }

// Observer returns the observer at the current place, or nil if there is none.
func (h *History) Observer() core.Observer { return h.observer }

// Effects returns the effects of the current event, or nil at Start. They are
// valid until the next move.
func (h *History) Effects() core.Effects { return h.effects }

// Config returns the configuration that the run started with.
func (h *History) Config() core.Config { return h.config }

// At returns the current place.
func (h *History) At() EventID { return h.at }

// Len returns the number of events in all branches.
func (h *History) Len() int { return len(h.places) - 1 }

// Event returns the event at a place, or nil for Start and unknown ids.
func (h *History) Event(id EventID) core.Event { return h.place(id).event }

// Parent returns the place before an event. The parent of Start is Start.
func (h *History) Parent(id EventID) EventID { return h.place(id).parent }

// Children returns the events done at a place, oldest first.
func (h *History) Children(id EventID) []EventID { return h.place(id).children }

// Depth returns the number of events from Start to a place.
func (h *History) Depth(id EventID) int { return h.place(id).depth }

// Time returns the virtual time at a place.
func (h *History) Time(id EventID) core.Time { return h.place(id).now }

// Fingerprint identifies everything the cluster did from Start to a place; it is
// 0 at Start.
func (h *History) Fingerprint(id EventID) core.Fingerprint { return h.place(id).print }

// Silent reports whether an event only let time pass.
func (h *History) Silent(id EventID) bool { return h.place(id).silent }

// Work returns how much work was done so far, including replays: one for each
// event, and one more for each of its ticks.
func (h *History) Work() int { return h.work }

// Line returns the current branch: from the first event through the current place
// to the end that was visited last. Callers must not modify it.
func (h *History) Line() []EventID {
	if h.line != nil {
		return h.line
	}
	h.line = h.pathTo(h.End(h.at))
	return h.line
}

// End returns the last event of the branch that continues at a place. If there
// are several branches, it follows the one that was visited last.
func (h *History) End(id EventID) EventID {
	for next := h.place(id).next; next != Start; next = h.places[id].next {
		id = next
	}
	return id
}

func (h *History) has(id EventID) bool { return id >= 0 && int(id) < len(h.places) }

// place returns the place with an id, or an empty one if the id is unknown.
func (h *History) place(id EventID) *place {
	if !h.has(id) {
		return &place{}
	}
	return &h.places[id]
}

// Do does an event at the current place. If the same event was already done
// there, Do enters that branch. If Cluster.Do returns an error, or the history is
// full (core.ErrLimit), Do returns the error and changes nothing.
func (h *History) Do(e core.Event) (core.Effects, error) {
	id, known := h.child(e)
	if !known && h.Len() >= EventsMax {
		return nil, fmt.Errorf("%w: %d events", core.ErrLimit, EventsMax)
	}
	var message *core.Message // the message that the event is about
	if about := core.MessageOf(e); !known && about != (core.MsgID{}) {
		message, _ = h.cluster.Message(about)
	}
	if err := h.step(e); err != nil {
		return nil, err
	}
	if !known {
		id = EventID(len(h.places))
		parent := &h.places[h.at]
		parent.children = append(parent.children, id)
		h.places = append(h.places, place{
			event:  e,
			parent: h.at,
			depth:  parent.depth + 1,
			now:    h.cluster.Now(),
			print:  parent.print.Add(h.cluster.Now(), h.effects),
			silent: core.Silent(e, h.effects),
		})
		mark := markOf(h.Mark(h.at).Commit, e, message, h.effects, h.cluster)
		h.splitVotes(id, &mark)
		h.marks.set(id, mark)
		if mark.elects() {
			h.elections[mark.Term] = append(h.elections[mark.Term], id)
		}
	}
	h.follow(h.at, id)
	h.at = id
	h.keep()
	return h.effects, nil
}

// follow makes child the event that Forward enters at parent.
func (h *History) follow(parent, child EventID) {
	if h.places[parent].next == child {
		return
	}
	atEnd := h.places[parent].next == Start && h.line != nil && len(h.line) == h.places[parent].depth
	if h.tries > 0 {
		h.changed = append(h.changed, changedNext{parent, h.places[parent].next})
	}
	h.places[parent].next = child
	if atEnd && h.places[child].next == Start {
		h.line = append(h.line, child)
	} else {
		h.line = nil
	}
}

// child looks for the event among those already done at the current place. Two
// events are the same if they are the same script command.
func (h *History) child(e core.Event) (EventID, bool) {
	children := h.places[h.at].children
	if len(children) == 0 || e == nil {
		return Start, false
	}
	text := e.String()
	for _, id := range children {
		if h.places[id].event.String() == text {
			return id, true
		}
	}
	return Start, false
}

// changedNext is a place and its previous next.
type changedNext struct{ at, next EventID }

// Try calls do at the current place. If do returns an error or panics, Try undoes
// everything that do did; a panic then continues. The cost depends on do, not on
// the size of the tree.
func (h *History) Try(do func() error) error {
	at, size, line, changed := h.at, len(h.places), h.line, len(h.changed)
	h.tries++
	ended := false
	defer func() {
		if !ended {
			// The panic may have left the cluster in the middle of an event.
			if err := h.reset(); err != nil {
				panic("invariant: a run can begin again: " + err.Error())
			}
			h.takeBack(at, size, line, changed)
		}
		h.tries--
		if h.tries == 0 {
			h.changed = nil
		}
	}()
	err := do()
	ended = true
	if err != nil {
		h.takeBack(at, size, line, changed)
	}
	return err
}

// takeBack returns to the place at and undoes all changes to the tree since it
// had size places.
func (h *History) takeBack(at EventID, size int, line []EventID, changed int) {
	if back := h.Seek(at); back != nil {
		panic("invariant: a place cannot be returned to: " + back.Error())
	}
	h.undo(size, changed)
	h.line = line
}

// undo restores the tree from when it had size places and changed had this
// length.
func (h *History) undo(size, changed int) {
	for _, c := range slices.Backward(h.changed[changed:]) {
		h.places[c.at].next = c.next
	}
	h.changed = h.changed[:changed]
	// New children are last in their parents' lists, so each can be cut off from
	// the end.
	for id := len(h.places) - 1; id >= size; id-- {
		parent := &h.places[h.places[id].parent]
		parent.children = parent.children[:len(parent.children)-1]
		if mark := h.marks.at(EventID(id)); mark.elects() {
			list := h.elections[mark.Term]
			h.elections[mark.Term] = list[:len(list)-1]
		}
	}
	h.splits = slices.DeleteFunc(h.splits, func(s split) bool { return int(s.event) >= size })
	clear(h.places[size:])
	h.places = h.places[:size]
	maps.DeleteFunc(h.checkpoints, func(id EventID, _ checkpoint) bool { return int(id) >= size })
}

// Forward repeats the next event of the branch. It returns ErrNoSuchEvent at the
// end.
func (h *History) Forward() (core.Effects, error) {
	next := h.places[h.at].next
	if next == Start {
		return nil, fmt.Errorf("%w: this is the end of the branch", ErrNoSuchEvent)
	}
	return h.Do(h.places[next].event)
}

// Back undoes the current event. It returns ErrNoSuchEvent at Start.
func (h *History) Back() error {
	if h.at == Start {
		return fmt.Errorf("%w: this is the start", ErrNoSuchEvent)
	}
	return h.Seek(h.places[h.at].parent)
}
