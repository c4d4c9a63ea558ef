package follow

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Near and Far limit how many events are searched, backwards and forwards, while a message is inside its sender. Most
// messages leave within ten events. Once a message is in the network, there is no limit.
const (
	Near = 256  // quick enough to use for every event that is shown
	Far  = 4096 // may take a browser some seconds
)

const (
	windowMin = 16 // how many events the first search goes back; each retry goes four times as far

	// Seeking backwards in a long history replays thousands of events, so a Follower caches a cluster (base) that lags
	// lagMin events behind the requested depth.
	lagMin     = 128
	lagMax     = 160  // if base lags further than this, it is advanced
	catchUpMax = 2048 // if base lags further than this, seeking in the history is quicker
)

// Follower follows messages along one branch of a history. Call Use first.
type Follower struct {
	history     *history.History
	branch      []history.EventID // the branch's events, in order
	fingerprint core.Fingerprint  // at the end of the branch

	base            *core.Cluster // a cached cluster to replay from; nil at first
	baseFingerprint core.Fingerprint
}

// Use selects the branch whose last event is end. From then on, the Follower may change h's current position.
func (f *Follower) Use(h *history.History, end history.EventID) {
	if f.uses(h, end) {
		return
	}
	if h != f.history {
		f.base = nil
	}
	f.history, f.fingerprint = h, h.Fingerprint(end)
	f.branch = slices.Grow(f.branch[:0], h.Depth(end))[:h.Depth(end)]
	for i := len(f.branch) - 1; i >= 0; i-- {
		f.branch[i], end = end, h.Parent(end)
	}
	if f.base != nil && !f.isBaseOnBranch() {
		f.base = nil
	}
}

// uses reports whether the branch is already the one that ends with this event.
func (f *Follower) uses(h *history.History, end history.EventID) bool {
	if h != f.history || len(f.branch) != h.Depth(end) {
		return false
	}
	return f.eventAt(len(f.branch)) == end && f.fingerprint == h.Fingerprint(end)
}

func (f *Follower) isBaseOnBranch() bool {
	depth := f.base.Events()
	return depth <= len(f.branch) && f.history.Fingerprint(f.eventAt(depth)) == f.baseFingerprint
}

// Contains reports whether an event is on the branch.
func (f *Follower) Contains(id history.EventID) bool {
	depth := f.history.Depth(id)
	return depth > 0 && depth <= len(f.branch) && f.branch[depth-1] == id
}

// Journey returns the journey of Messages(e)[index]. The event must be on the branch. limit is Near or Far.
func (f *Follower) Journey(e *replay.Event, index, limit int) *Journey {
	m := Messages(e)[index]
	depth := f.history.Depth(e.ID)
	// pick finds the message among those that the watcher has seen. A message that was already in the network is traced
	// from the event that sent it, and is recognized by its ID.
	pick := func(s *senderWatcher) *Journey {
		if s.event != e.ID || index >= len(s.messages) {
			return nil
		}
		return s.all[s.messages[index].Raft]
	}
	if m.inFlight != nil {
		depth = m.inFlight.Origin.Event
		pick = func(s *senderWatcher) *Journey {
			for _, j := range s.all {
				if isCopyOf(j.ID, m.inFlight.ID) {
					j.ID = m.inFlight.ID
					return j
				}
			}
			return nil
		}
	}
	window := windowMin
	if m.Role == Created {
		window = 0
	}
	// Replay from further and further back, until the journey's first stop is found or the window reaches the limit.
	for ; ; window *= 4 {
		from := max(depth-window, 1)
		s, c := newSenderWatcher(m.From), f.clusterAt(from-1)
		for d := from; d <= depth; d++ {
			f.observe(s, c, f.eventAt(d), true)
		}
		j := pick(s)
		if j == nil {
			unknown := []Stop{{Kind: UnknownEarlier, Message: -1}, {Kind: UnknownLater, Message: -1}}
			return &Journey{From: m.From, To: m.To, Stops: unknown}
		}
		if j.Stops[0].Kind != UnknownEarlier || from == 1 || window == 0 || window >= limit {
			f.finish(j, s, c, limit)
			return j
		}
	}
}

// finish adds the stops that come after the cluster's latest event. It replays up to limit more events while the
// message is inside its sender, and then follows the message through the network.
func (f *Follower) finish(j *Journey, s *senderWatcher, c *core.Cluster, limit int) {
	for ; j.ID == (core.MsgID{}) && j.last() < Handled; limit-- {
		waits := j.has(WaitsForWrite, WaitsForApply, HandedOut, KeptForAdvance) // The last two outlast an event only in a blocking write.
		switch {
		case c.Events() == len(f.branch) && waits:
			s.end(Stop{Kind: StillWaiting, Message: -1})
		case c.Events() == len(f.branch):
			s.end(Stop{Kind: StillQueued, Message: -1})
		case limit == 0:
			s.end(Stop{Kind: UnknownLater, Message: -1})
		default:
			id := f.branch[c.Events()]
			kind := f.history.Mark(id).Kind
			f.observe(s, c, id, kind == core.KindReady && !waits || isThread(kind) && waits)
		}
	}
	if j.ID == (core.MsgID{}) {
		return
	}
	copies := 0
	for _, m := range c.InFlight() {
		if isCopyOf(m.ID, j.ID) {
			copies++
		}
	}
	f.addNetworkStops(j, c.Events(), copies)
}

// observe executes the next event on c. If wanted is set, and the event belongs to the watched node and doesn't just
// let time pass, it is recorded and passed to s. In any case, if the node is down afterwards, the journeys of its
// unsent messages end.
func (f *Follower) observe(s *senderWatcher, c *core.Cluster, id history.EventID, wanted bool) {
	wanted = wanted && f.history.Mark(id).Node == s.id && !f.history.Silent(id)
	if h := f.do(c, id, wanted); wanted {
		s.observe(id, h)
	}
	if n, err := c.Node(s.id); err == nil && !n.Up() {
		s.end(Stop{Kind: Crashed, Event: id, Message: -1})
	}
}

// do executes the next event on c. If recorded is set, it also records the library's calls.
func (f *Follower) do(c *core.Cluster, id history.EventID, recorded bool) execution {
	h := execution{event: f.history.Event(id)}
	if named := f.history.Mark(id).Message; named != (core.MsgID{}) {
		h.inFlight, _ = c.Message(named)
	}
	do := func() {
		var err error
		if h.effects, err = c.Do(h.event); err != nil {
			panic("invariant: an event of a history can be replayed: " + err.Error())
		}
	}
	if recorded {
		steps, _ := probe.Record(do)
		h.calls = calls.Build(steps)
	} else {
		do()
	}
	return h
}

// clusterAt returns a new cluster in the state after the first depth events of the branch.
func (f *Follower) clusterAt(depth int) *core.Cluster {
	behind := max(depth-lagMin, 0)
	switch {
	case f.base == nil || depth < f.base.Events() || depth > f.base.Events()+catchUpMax:
		if err := f.history.Seek(f.eventAt(behind)); err != nil {
			panic("invariant: the branch is in the history: " + err.Error())
		}
		f.base = clone(f.history.Cluster())
	case depth > f.base.Events()+lagMax:
		f.advance(f.base, behind)
	}
	f.baseFingerprint = f.history.Fingerprint(f.eventAt(f.base.Events()))
	c := clone(f.base)
	f.advance(c, depth)
	return c
}

func (f *Follower) advance(c *core.Cluster, depth int) {
	for _, id := range f.branch[c.Events():depth] {
		f.do(c, id, false)
	}
}

func (f *Follower) eventAt(depth int) history.EventID {
	if depth == 0 {
		return history.Start
	}
	return f.branch[depth-1]
}

func clone(c *core.Cluster) *core.Cluster {
	copied, err := c.Clone()
	if err != nil {
		panic("invariant: a cluster that replay.Record has copied can be copied: " + err.Error())
	}
	return copied
}
