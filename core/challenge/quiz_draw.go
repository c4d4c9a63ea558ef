package challenge

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/view"
)

// A result stores the seed, not the cases. Changing which cases a seed generates would therefore invalidate saved
// results. See docs/formats.md.

const (
	caseLogMax  = 6   // the highest log index in a case, so that the log fits on a phone
	caseRunsMax = 100 // runs that look for the wanted class; as many more then accept any class in the deck
	runTermsMax = 6   // elections in one run

	purposeDeck = 0x6465636b // These select independent random streams in core.Draw.
	purposeWalk = 0x77616c6b
)

// decks lists the classes of case for each quiz topic. Like cards, they are shuffled and then dealt one per round.
// About half of a deck's cases have the answer yes, so always giving the same answer scores badly.
var decks = map[string][]class{
	"votes": {
		voteLongerOlder, voteShorterNewer, voteShorterNewer, voteTaken,
		voteRepeated, voteFreed, voteShorter, voteStale,
	},
	"appends": {
		appendStale, appendMissing, appendMismatch, appendConflict,
		appendConflictTail, appendLate, appendLimited, heartbeat,
	},
	"commits": {
		ackStale, ackLate, ackMinority, ackOldTerm, ackOldTerm,
		ackCoversOld, ackCoversOld, ackPartly, ackCommits,
	},
}

// generateCase returns the case for a round, counted from 0. The rounds cycle through the topics. It takes the next
// class from the topic's shuffled deck, and tries random runs until one produces a message of that class. After
// caseRunsMax runs, it accepts any class in the deck.
func generateCase(seed uint64, topics []string, round int) (*Case, error) {
	topic, turn := topics[round%len(topics)], round/len(topics)
	deck := slices.Clone(decks[topic])
	for i := range deck {
		j := core.Draw(seed, purposeDeck+uint64(deck[0]), uint64(turn/len(deck)), uint64(i)) % uint64(i+1)
		deck[i], deck[j] = deck[j], deck[i]
	}
	wanted := deck[turn%len(deck):][:1]
	for run := range 2 * caseRunsMax {
		if run == caseRunsMax {
			wanted = deck
		}
		w := walk{seed: core.Draw(seed, purposeWalk, uint64(round), uint64(run)), wanted: wanted}
		w.run()
		if w.err != nil || w.found != nil {
			return w.found, w.err
		}
	}
	return nil, fmt.Errorf("%w%.0w", say.Error("no suitable question was found in {count} runs; try another seed", 2*caseRunsMax), core.ErrLimit)
}

// walk is a short random run with many elections and an unreliable network. It ends as soon as a message of a wanted
// class is in flight. Messages that it skips stay in flight, which supplies the late and stale messages.
type walk struct {
	seed, draws uint64
	wanted      []class
	logMin      int // the shortest log that the receiver may have

	cluster        *core.Cluster
	events         []core.Event
	nodes          []Receiver      // the current state of each node, indexed by ID-1
	queue          []*core.Message // the messages that have been neither delivered nor skipped
	isolated       nodeset.Set     // the nodes whose messages are skipped, in both directions
	previousLeader core.NodeID

	found *Case
	err   error
}

// pick returns a random number below n.
func (w *walk) pick(n int) int {
	w.draws++
	return int(core.Draw(w.seed, purposeWalk, w.draws, 0) % uint64(n))
}

func (w *walk) pickNode() core.NodeID { return core.NodeID(1 + w.pick(len(w.nodes))) }

func (w *walk) ended() bool { return w.found != nil || w.err != nil }

func (w *walk) run() {
	config := core.BaseConfig()
	config.Options.MaxCommittedSizePerReady = math.MaxUint32
	// With small messages, a new leader sends an old entry without the first entry of its own term, and an append can end
	// below the leader's commit index.
	config.Options.MaxSizePerMsg = []uint64{0, 0, 30}[w.pick(3)]
	voters := []core.NodeID{1, 2, 3, 4, 5}
	if w.wanted[0] < ackMinority {
		voters = voters[:3] // enough for these classes, and faster
	}
	w.cluster, w.err = core.NewCluster(config)
	if w.err != nil {
		return
	}
	w.nodes, w.logMin = make([]Receiver, len(voters)), 2+w.pick(2)
	w.do(core.AddNodes{Count: len(voters), Voters: voters})
	for range runTermsMax {
		id := w.pickNode()
		if id == w.previousLeader {
			id = w.pickNode()
		}
		if w.elect(id) {
			w.lead(id)
		}
	}
}

// elect makes a node campaign, sometimes against a rival. It reports whether the node is then the leader, with a log
// short enough for a case.
func (w *walk) elect(id core.NodeID) bool {
	if w.nodes[id-1].Role != core.Leader {
		absent := core.NodeID(w.pick(2 * len(w.nodes))) // About half the time, there is no such node.
		w.queue, w.isolated = nil, nodeset.Of(absent).Without(id)
		w.stepAndSearch(id, core.Campaign{Node: id})
		rival := w.pickNode()
		if w.pick(4) == 0 && rival != id {
			w.stepAndSearch(rival, core.Campaign{Node: rival})
		}
		for len(w.queue) > 0 && w.nodes[id-1].Role != core.Leader {
			w.deliverNext()
		}
	}
	return w.nodes[id-1].Role == core.Leader && len(w.nodes[id-1].Log) <= caseLogMax
}

// lead makes the leader propose writes and send heartbeats, usually while another node is isolated. The leader's last
// writes often stay uncommitted.
func (w *walk) lead(id core.NodeID) {
	for range 1 + w.pick(2) {
		if w.pick(3) == 0 || w.previousLeader == 0 {
			w.isolated = nodeset.Of(w.pickNode()).Without(id)
		} else {
			w.isolated = nodeset.Of(w.previousLeader).Without(id)
		}
		w.write(id, w.pick(5)-2)
		if w.pick(2) == 0 {
			w.stepAndSearch(id, core.Tick{Node: id, Count: w.cluster.Config().Options.HeartbeatTick})
		}
		w.deliver(w.pick(10 * len(w.nodes)))
	}
	if w.wanted[0] < appendStale { // The vote classes need more elections while the logs differ.
		for _, other := range []core.NodeID{w.previousLeader, w.pickNode()} {
			if other != 0 {
				w.stepAndSearch(other, core.Campaign{Node: other})
			}
		}
	}
	w.previousLeader = id
	if w.pick(3) > 0 {
		w.write(id, 1+w.pick(3))
		w.deliver(w.pick(2) * w.pick(len(w.nodes)+1))
	}
}

func (w *walk) write(id core.NodeID, count int) {
	for n := &w.nodes[id-1]; count > 0 && n.Role == core.Leader && len(n.Log) < caseLogMax-1; count-- {
		w.stepAndSearch(id, core.Propose{Node: id, Request: fmt.Sprintf("set %c %d", 'x'+w.pick(3), 1+w.pick(9))})
	}
}

func (w *walk) deliver(count int) {
	for ; count > 0 && len(w.queue) > 0; count-- {
		w.deliverNext()
	}
}

// deliverNext takes the oldest queued message, and either delivers it or skips it.
func (w *walk) deliverNext() {
	m := w.queue[0]
	w.queue = w.queue[1:]
	if w.isolated.Has(m.From()) || w.isolated.Has(m.To()) || w.pick(12) == 0 {
		return
	}
	if w.pick(8) == 0 {
		w.do(core.Duplicate{Msg: m.ID})
	}
	w.stepAndSearch(m.To(), core.Deliver{Msg: m.ID, Now: true})
}

// stepAndSearch calls step, and then looks for a message of a wanted class in flight. If there is one, it delivers the
// message and records the case in w.found.
func (w *walk) stepAndSearch(id core.NodeID, e core.Event) {
	sent := w.step(id, e)
	w.queue = append(w.queue, sent...)
	for _, m := range w.cluster.InFlight() {
		if w.ended() {
			return
		}
		before := &w.nodes[m.To()-1]
		if len(before.Log) < w.logMin || !slices.Contains(w.wanted, classify(m.Raft, before)) {
			continue
		}
		c := &Case{Config: w.cluster.Config(), Event: len(w.events) + 1, Message: m.Raft, Before: *before}
		deliver, frame := core.Deliver{Msg: m.ID, Now: true}, view.Capture(w.cluster)
		if effects := w.do(deliver); w.err == nil {
			c.Decision = view.Decide(deliver, effects, frame, view.CaptureAfter(frame, w.cluster))
		}
		for _, reply := range w.processReady(m.To()) {
			if reply.To() == m.From() {
				c.Reply = reply.Raft
			}
		}
		c.Events, c.After = w.events, w.nodes[m.To()-1]
		if w.err == nil {
			c.fillTexts()
			w.found = c
		}
	}
}

// step applies an event at a node, calls processReady, and returns the messages that the node sent.
func (w *walk) step(id core.NodeID, e core.Event) []*core.Message {
	w.do(e)
	return w.processReady(id)
}

// processReady handles a node's Readys, updates w.nodes, and returns the messages that the node sent.
func (w *walk) processReady(id core.NodeID) (sent []*core.Message) {
	if w.ended() {
		return nil
	}
	n := w.cluster.Nodes()[id-1]
	for n.HasReady() && !w.ended() {
		for _, fx := range w.do(core.Ready{Node: id}) {
			if s, is := fx.(core.MessageSent); is {
				sent = append(sent, s.Message)
			}
		}
	}
	r := Receiver{State: n.State()}
	if _, last := n.Disk().LogState(); last.Index > 0 {
		var err error
		r.Log, err = n.Disk().Entries(1, uint64(last.Index)+1, math.MaxUint64)
		w.err = cmp.Or(w.err, err)
	}
	for _, progress := range n.Progress() {
		r.Match = append(r.Match, int(progress.Match))
	}
	w.nodes[id-1] = r
	return sent
}

// do applies an event, unless the walk has ended.
func (w *walk) do(e core.Event) (effects core.Effects) {
	if !w.ended() {
		w.events = append(w.events, e)
		effects, w.err = w.cluster.Do(e)
	}
	return effects
}

// class is a kind of case that people tend to get wrong. The order matters, because walk compares classes with <.
type class uint8

const (
	unclassed class = iota // too easy, too long to display, or handled differently by etcd/raft and the paper

	voteStale        // the request is from an earlier term, but the candidate's log is up to date
	voteTaken        // the candidate's log is up to date, but the receiver has voted for another node
	voteRepeated     // the same candidate asks again
	voteFreed        // the receiver voted for another node, but in an earlier term
	voteLongerOlder  // the candidate's log is longer, but ends in an older term
	voteShorterNewer // the candidate's log is shorter, but ends in a newer term
	voteShorter      // the candidate's log ends in the same term, but is shorter

	appendStale        // the append matches the log, but is from an earlier term
	appendMissing      // the log ends before the append's previous entry
	appendMismatch     // the previous entry has another term
	appendConflict     // a new entry replaces an old one
	appendConflictTail // a conflict also deletes entries beyond the append's last one
	appendLate         // the log has the entries already, and more
	appendLimited      // the leader's commit index is beyond the last new entry
	heartbeat          // the heartbeat changes the receiver's role, or carries a different commit index

	ackStale     // the acknowledgement is from an earlier term
	ackLate      // its index is below the sender's match index
	ackMinority  // it completes no majority; this class and the following ones use five nodes
	ackOldTerm   // it completes a majority for an entry from an earlier term
	ackCoversOld // it commits an entry of this term, and older ones with it
	ackPartly    // it commits less than it acknowledges
	ackCommits   // it commits what it acknowledges
)

// classify returns the class of case that would result if r received m now.
func classify(m *raftpb.Message, r *Receiver) class {
	if len(r.Log) > caseLogMax || lastNew(m) > caseLogMax {
		return unclassed
	}
	stale := core.Term(m.GetTerm()) < r.Term
	switch m.GetType() {
	case raftpb.MsgVote:
		return classifyVote(m, r, stale)
	case raftpb.MsgApp:
		// etcd/raft answers an append that starts below its commit index without checking the entries.
		if core.Index(m.GetIndex()) >= r.Commit && m.GetIndex() > 0 {
			return classifyAppend(m, r, stale)
		}
	case raftpb.MsgHeartbeat:
		if !stale && (r.Role != core.Follower || core.Index(m.GetCommit()) != r.Commit) {
			return heartbeat
		}
	case raftpb.MsgAppResp:
		if r.Role == core.Leader && !m.GetReject() && core.Term(m.GetTerm()) <= r.Term {
			return classifyAck(m, r, stale)
		}
	}
	return unclassed
}

func classifyVote(m *raftpb.Message, r *Receiver, stale bool) class {
	newer, longer := cmp.Compare(int(m.GetLogTerm()), r.termAt(len(r.Log))), cmp.Compare(int(m.GetIndex()), len(r.Log))
	good := cmp.Or(newer, longer) >= 0
	sameTerm := core.Term(m.GetTerm()) == r.Term
	isOwn := r.Vote == core.NodeID(m.GetFrom())
	switch {
	case m.GetIndex() == 0:
	case stale:
		return when(good, voteStale)
	case sameTerm && isOwn:
		return when(good, voteRepeated)
	case sameTerm && r.Vote != 0:
		return when(good, voteTaken)
	case sameTerm && r.Leader != 0: // etcd/raft refuses once it knows the term's leader, even if it has not voted
	case newer < 0:
		return when(longer > 0, voteLongerOlder)
	case longer < 0 && newer > 0:
		return voteShorterNewer
	case longer < 0:
		return voteShorter
	case r.Vote != 0 && !isOwn:
		return voteFreed
	}
	return unclassed
}

func classifyAppend(m *raftpb.Message, r *Receiver, stale bool) class {
	previous, conflict := int(m.GetIndex()), r.firstConflict(m)
	matches := r.termAt(previous) == int(m.GetLogTerm())
	switch {
	case stale:
		return when(matches && len(m.GetEntries()) > 0, appendStale)
	case previous > len(r.Log):
		return appendMissing
	case !matches:
		return appendMismatch
	case conflict > 0 && len(r.Log) > lastNew(m):
		return appendConflictTail
	case int(m.GetCommit()) > lastNew(m):
		return appendLimited
	case conflict > 0:
		return appendConflict
	}
	return when(len(r.Log) > lastNew(m) && len(m.GetEntries()) > 0, appendLate)
}

func classifyAck(m *raftpb.Message, r *Receiver, stale bool) class {
	index, match, commit := int(m.GetIndex()), r.Match[m.GetFrom()-1], int(r.Commit)
	switch {
	case stale:
		return when(index > max(match, commit) && index <= len(r.Log), ackStale)
	case index <= max(match, commit):
		return when(index < match, ackLate)
	}
	matches := slices.Clone(r.Match)
	matches[m.GetFrom()-1] = index
	switch held := majorityIndex(matches); {
	case held <= commit:
		return ackMinority
	case r.termAt(held) != int(r.Term):
		return ackOldTerm
	case held < index:
		return ackPartly
	case r.termAt(commit+1) != int(r.Term):
		return ackCoversOld
	}
	return ackCommits
}

func when(holds bool, c class) class {
	if holds {
		return c
	}
	return unclassed
}
