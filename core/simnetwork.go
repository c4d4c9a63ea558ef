package core

import (
	"fmt"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// simNetwork is a cluster's simulated network. Messages stay in flight until an event
// delivers or drops them.
type simNetwork struct {
	seed     uint64
	usual    Link // settings of all links without their own
	now      *Time
	events   *int // number of events before the current one
	nodes    *[]*Node
	out      *Effects
	inFlight []*Message           // in send order
	sent     []uint32             // messages sent so far, by sender, at NodeID-1
	copies   map[MsgID]uint8      // duplicates made so far, by the original's id, while one of them is in flight
	links    [][NodesMax + 1]link // by sender, at NodeID-1, then by receiver
	blanks   []Message            // allocated, but not handed out yet; see blank
}

// link is one direction between two nodes.
type link struct {
	Link
	set    bool // use Link instead of simNetwork.usual
	cut    bool
	latest Time // when the last message that keeps the order is due
}

var _ Network = (*simNetwork)(nil)

// Send puts the message in flight, and a copy if the link duplicates it.
func (s *simNetwork) Send(from NodeID, m *raftpb.Message, handles []HandleID) {
	if from == 0 || int(from) > len(s.sent) {
		panic(fmt.Sprintf("invariant: message from unknown node %d", from))
	}
	s.sent[from-1]++
	sent := s.blank()
	sent.ID = MsgID{From: from, Seq: s.sent[from-1]}
	sent.Origin = Origin{Event: *s.events + 1, Time: *s.now}
	sent.Raft, sent.Handles = copyIfWritable(m), handles
	s.add(sent)
	if sent.Local() {
		return
	}
	if share := s.link(from, sent.To()).Duplicate; share > 0 && happens(s.seed, drawDuplicate, sent.ID, share) {
		if err := s.duplicate(sent); err != nil {
			panic("invariant: a message that was never copied has too many copies: " + err.Error())
		}
	}
}

// blank returns a new, empty message. Messages are the engine's most frequent allocation, so it
// allocates a few at once. More would waste memory, because one that is in use keeps the others.
func (s *simNetwork) blank() *Message {
	const together = 6
	if len(s.blanks) == 0 {
		s.blanks = make([]Message, together)
	}
	m := &s.blanks[0]
	s.blanks = s.blanks[1:]
	return m
}

// duplicate puts another copy of a message in flight.
func (s *simNetwork) duplicate(m *Message) error {
	id := m.ID
	id.Copy = 0
	made := s.copies[id]
	if made == CopiesMax {
		return fmt.Errorf("%w: %d copies of one message", ErrLimit, CopiesMax)
	}
	if s.copies == nil {
		s.copies = map[MsgID]uint8{}
	}
	s.copies[id] = made + 1
	id.Copy = made + 1
	s.add(&Message{ID: id, Origin: m.Origin, Raft: m.Raft, Handles: m.Handles})
	for _, request := range m.Handles {
		(*s.nodes)[request.Node-1].duplicated(request)
	}
	return nil
}

// duplicated reports whether a message in flight is or was one of several copies.
func (s *simNetwork) duplicated(m *Message) bool {
	return len(s.copies) > 0 && s.copies[MsgID{From: m.ID.From, Seq: m.ID.Seq}] > 0
}

// add draws what the link does to the message and puts it in flight. A message is never
// due before earlier messages on the same link, even if they were dropped since.
// Reordered messages are the exception: others may overtake them.
func (s *simNetwork) add(m *Message) {
	m.Sent = *s.now
	if m.Local() {
		m.Due = m.Sent
		s.inFlight = append(s.inFlight, m)
		*s.out = append(*s.out, MessageSent{Message: m})
		return
	}
	l := s.link(m.From(), m.To())
	m.Due = m.Sent + latency(s.seed, l, m.ID)
	m.doomed = l.Loss > 0 && happens(s.seed, drawLoss, m.ID, l.Loss)
	reordered := l.Reorder > 0 && happens(s.seed, drawReorder, m.ID, l.Reorder)
	if to := m.To(); to <= NodesMax {
		way := &s.links[m.From()-1][to]
		m.severed = way.cut
		m.Due = max(m.Due, way.latest)
		if reordered {
			m.Due += detour(s.seed, l, m.ID)
		} else if !m.Lost() {
			way.latest = m.Due
		}
	}
	s.inFlight = append(s.inFlight, m)
	*s.out = append(*s.out, MessageSent{Message: m})
}

// link returns the settings of the link between two nodes.
func (s *simNetwork) link(from, to NodeID) *Link {
	if to <= NodesMax && s.links[from-1][to].set {
		return &s.links[from-1][to].Link
	}
	return &s.usual
}

// cut reports whether the link between two nodes is cut.
func (s *simNetwork) cut(from, to NodeID) bool {
	return to <= NodesMax && s.links[from-1][to].cut
}

// find returns the message in flight with this id, or ErrNoSuchMessage.
func (s *simNetwork) find(id MsgID) (*Message, error) {
	for _, m := range s.inFlight {
		if m.ID == id {
			return m, nil
		}
	}
	return nil, fmt.Errorf("%w: %v", ErrNoSuchMessage, id)
}

// remove removes a message from the network.
func (s *simNetwork) remove(m *Message) {
	i := slices.Index(s.inFlight, m)
	if i < 0 {
		panic("invariant: message removed that is not in flight")
	}
	// With the usual few messages in flight, slices.Delete would slow the whole engine down by 2%.
	last := len(s.inFlight) - 1
	for ; i < last; i++ {
		s.inFlight[i] = s.inFlight[i+1]
	}
	s.inFlight[last], s.inFlight = nil, s.inFlight[:last]
	if !s.duplicated(m) {
		return
	}
	original := MsgID{From: m.ID.From, Seq: m.ID.Seq}
	// After the last copy is gone, nothing can be duplicated, so their number is not
	// needed.
	if !slices.ContainsFunc(s.inFlight, func(o *Message) bool { return o.ID.From == original.From && o.ID.Seq == original.Seq }) {
		delete(s.copies, original)
	}
}

// replace replaces a message with a changed copy. Messages are immutable, because effects
// and frames refer to them.
func (s *simNetwork) replace(old, m *Message) {
	s.inFlight[slices.Index(s.inFlight, old)] = m
}

// setCuts cuts exactly the links for which want returns true, and repairs the others.
func (s *simNetwork) setCuts(nodes int, want func(LinkID) bool) {
	var cut, mended []LinkID
	for from := NodeID(1); int(from) <= nodes; from++ {
		for to := NodeID(1); int(to) <= nodes; to++ {
			id, way := LinkID{from, to}, &s.links[from-1][to]
			if from == to || want(id) == way.cut {
				continue
			}
			way.cut = !way.cut
			if way.cut {
				cut = append(cut, id)
			} else {
				mended = append(mended, id)
			}
		}
	}
	if len(cut) > 0 {
		*s.out = append(*s.out, LinksCut{cut})
	}
	if len(mended) > 0 {
		*s.out = append(*s.out, LinksMended{mended})
	}
}
