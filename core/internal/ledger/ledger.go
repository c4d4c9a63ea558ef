package ledger

import (
	"iter"
	"maps"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/paged"
	"glassraft/fsm"
)

// Ledger records the requests of a run. The zero value is ready for a new run.
type Ledger struct {
	attempts paged.Array[Attempt] // indexed by serial
	latest   serial
	serials  [core.NodesMax + 1]paged.Array[serial] // indexed by a handle's Node and Seq
	sessions map[string]session                     // by client
	slots    paged.Array[slot]                      // by log index
	machines [core.NodesMax + 1]machine

	clients    map[core.ClientID]serial // the latest attempt at each simulated client's current operation
	began      map[core.ClientID]int    // the event in which each simulated client began its current operation
	lastActive serial                   // the attempt that most recently began or ended

	firstCommitted, committed core.Index // the lowest and the highest index that a leader has committed

	applied   core.LogID  // the highest entry that any node has applied, not counting abandoned nodes
	abandoned nodeset.Set // nodes left out of a forced new cluster; their logs are unrelated to its log
}

// serial numbers the attempts of a run from 1.
type serial = uint64

// Attempt is a write, a read or a membership change as one node received it.
type Attempt struct {
	Handle core.HandleID // its Node is the node that was asked
	Client core.ClientID // 0 unless a simulated client sent it
	Kind   core.EventKind
	Text   string // as in core.Handle.Request

	Asked int // the number of the event in which the node received the attempt
	// FirstAsked is the event of the first attempt at the same request, even if no node received that attempt. 0 means
	// the same as Asked. For a simulated client, it is the event in which the operation began. Otherwise, it starts
	// afresh if the previous attempt was answered.
	FirstAsked int
	Retries    int // the number of earlier attempts at the same request

	Result core.Result
	Ended  int // the number of the event in which the attempt got its result
	// ClientOutcome is how a simulated client's operation has ended, if this was its last attempt.
	ClientOutcome core.Outcome

	Entries []Entry // in the order in which leaders appended them; the client is answered only for the first
	// Confirmed reports that the asked node has received the ReadState of a read, and so knows the read index.
	Confirmed bool
	// Unchecked reports that a read has reached a leader that serves it without confirming its leadership with a
	// majority.
	Unchecked bool
	Own       OwnCopy // set only for a read

	serial            serial
	sibling           serial // the next attempt in the circular list of siblings
	previousInSession serial // the previous attempt in the same client's session, or 0
	nextRetry         serial // the attempt that retried this one, or 0
}

// Entry is a log entry that a leader has made for an attempt.
type Entry struct {
	core.LogID
	Leader  core.NodeID
	Applied bool // at least one node has applied it
	Void    bool // applied without effect: skipped as a repeated or stale request, or a change that raft emptied
	// Declined says that the state machine's response was an error, "differs" or "not found", so nothing has changed.
	Declined bool

	write string // the text of a write; empty for a membership change
}

// Entry returns the attempt's first entry, or zero.
func (a Attempt) Entry() Entry {
	if len(a.Entries) == 0 {
		return Entry{}
	}
	return a.Entries[0]
}

// session is the head of the list of a client's attempts, which continues in Attempt.previousInSession.
type session struct {
	latest  serial
	highest uint64 // the highest sequence number so far
}

// slot is what happened at one index of the log.
type slot struct {
	attempts             []serial  // the attempts that have had an entry here, oldest first
	term                 core.Term // of the entry that was applied here last
	committedTerm        core.Term // of the entry that a leader has committed here
	appliedBy, skippedBy nodeset.Set
}

// Clone returns an independent ledger that has seen the same events. Both ledgers share the slices inside each Attempt
// and slot, so those slices must never be changed in place.
func (l *Ledger) Clone() Ledger {
	c := *l
	c.attempts = l.attempts.Clone()
	c.slots = l.slots.Clone()
	c.clients = maps.Clone(l.clients)
	c.began = maps.Clone(l.began)
	c.sessions = maps.Clone(l.sessions)
	for node := range l.serials {
		c.serials[node] = l.serials[node].Clone()
	}
	return c
}

// Observe must be called after every event of a run.
func (l *Ledger) Observe(c *core.Cluster, e core.Event, effects core.Effects) {
	switch e.(type) {
	case core.Propose, core.Read, core.ProposeConfChange:
		l.begin(c, core.NodeOf(e), 0)
	}
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.ClientSent:
			l.onClientSent(c, &fx)
		case core.ClientDone:
			l.onClientDone(&fx)
		case core.StateChanged:
			l.onStateChanged(c, &fx)
		case core.MessageSent:
			if m := fx.Message; m.Raft.GetType() == raftpb.MsgReadIndexResp {
				l.onReadIndexSent(c.Nodes()[m.From()-1], readOfMessage(m.Raft))
			}
		case core.RequestAppended:
			l.onAppended(fx)
		case core.Applied:
			l.onApplied(&fx)
		case core.ReadyTaken:
			for _, read := range fx.Ready.ReadStates {
				l.onReadConfirmed(c.Nodes()[fx.Node-1], read.RequestCtx)
			}
		case core.RequestDone:
			a := l.edit(fx.Handle)
			a.Result, a.Ended = fx.Result, c.Events()
			l.lastActive = a.serial
		case core.NodeAdded:
			l.machines[fx.Node].start(c.Nodes()[fx.Node-1])
		case core.NodeRestarted:
			if m := &l.machines[fx.Node]; !fx.Durable || m.highest == 0 {
				m.start(c.Nodes()[fx.Node-1])
			}
		case core.SnapshotInstalled:
			l.machines[fx.Node] = machine{highest: fx.ID.Index}
		case core.DiskRestored:
			l.machines[fx.Node] = machine{}
		case core.DiskWiped:
			l.machines[fx.Node] = machine{}
			l.abandoned = l.abandoned.Without(fx.Node)
		case core.ClusterForced:
			l.applied, l.committed = core.LogID{}, 0
			l.abandoned = nodeset.UpTo(len(c.Nodes())).Without(fx.Node)
		}
	}
}

// edit returns the attempt with a handle, and adds it if it is new.
func (l *Ledger) edit(id core.HandleID) *Attempt {
	s := l.serials[id.Node].At(uint64(id.Seq))
	if *s == 0 {
		l.latest++
		*s = l.latest
		*l.attempts.At(*s) = Attempt{Handle: id, serial: *s, sibling: *s}
	}
	return l.attempts.At(*s)
}

// begin records the attempt that a node has just received.
func (l *Ledger) begin(c *core.Cluster, id core.NodeID, client core.ClientID) {
	node, err := c.Node(id)
	if err != nil || node.Asked() == nil {
		return
	}
	h := node.Asked()
	a := l.edit(h.ID)
	a.Client, a.Kind, a.Text = client, h.Kind(), h.Request
	a.Asked, l.lastActive = c.Events(), a.serial
	if a.Kind == core.KindRead {
		a.Own = l.ownCopy(c, node, a.Text)
		a.Unchecked = node.IsLeader() && skipsReadMajority(node)
	}
	_, isKV := node.Machine().(*fsm.KV) // In a user's state machine, "@" need not start a session.
	if isKV && a.Kind == core.KindPropose && strings.HasPrefix(a.Text, "@") {
		l.joinSession(a)
	}
}

// joinSession links an attempt to the earlier ones with the same client, sequence number and command.
func (l *Ledger) joinSession(a *Attempt) {
	request, err := fsm.ParseRequest([]byte(a.Text))
	if err != nil {
		return
	}
	if l.sessions == nil {
		l.sessions = map[string]session{}
	}
	known := l.sessions[request.Client]
	l.sessions[request.Client] = session{latest: a.serial, highest: max(known.highest, request.Sequence)}
	a.previousInSession = known.latest
	if request.Sequence > known.highest {
		return
	}
	for s := a.previousInSession; s != 0; s = l.attempts.Get(s).previousInSession {
		if isSameRequest(request, l.attempts.Get(s).Text) {
			other := l.attempts.At(s)
			a.sibling, other.sibling = other.sibling, a.serial
			a.markAsRetryOf(other)
			return
		}
	}
}

// isSameRequest reports whether text, a request from the same client, has the same sequence number and command as
// request. It compares the parsed commands, so their spelling may differ.
func isSameRequest(request fsm.Request, text string) bool {
	other, _ := fsm.ParseRequest([]byte(text)) // Only valid requests have a session.
	if other == request || other.Sequence != request.Sequence {
		return other == request
	}
	command, err := fsm.ParseCommand(request.Command)
	otherCommand, otherErr := fsm.ParseCommand(other.Command)
	return err == nil && otherErr == nil && command == otherCommand
}

func (l *Ledger) onAppended(fx core.RequestAppended) {
	a, at := l.edit(fx.Handle), l.slots.At(uint64(fx.ID.Index))
	entry := Entry{LogID: fx.ID, Leader: fx.Leader}
	if a.Kind == core.KindPropose {
		entry.write = a.Text
	}
	a.Entries = append(slices.Clip(a.Entries), entry)
	at.attempts = append(slices.Clip(at.attempts), a.serial)
}

func (l *Ledger) onApplied(fx *core.Applied) {
	id := core.LogID{Term: core.Term(fx.Entry.GetTerm()), Index: core.Index(fx.Entry.GetIndex())}
	if id.Index > l.applied.Index && !l.abandoned.Has(fx.Node) {
		l.applied = id
	}
	l.machines[fx.Node].onApplied(id.Index, fx.Err != nil)
	if fx.Err != nil {
		return
	}
	at := l.slots.At(uint64(id.Index))
	mayBeNewEntry := at.term != id.Term || len(at.attempts) > 1 // In an unsound run, two entries can share an id.
	at.term = id.Term
	at.appliedBy = at.appliedBy.With(fx.Node)
	at.skippedBy = at.skippedBy.Without(fx.Node)
	if fx.SkippedBySequence > 0 {
		at.skippedBy = at.skippedBy.With(fx.Node)
	}
	if mayBeNewEntry {
		for _, s := range at.attempts {
			l.attempts.At(s).markApplied(id, fx)
		}
	}
}

// markApplied records that an entry was applied, if it is one of the attempt's.
func (a *Attempt) markApplied(id core.LogID, fx *core.Applied) {
	i := slices.IndexFunc(a.Entries, func(e Entry) bool { return e.LogID == id && !e.Applied })
	isOtherWrite := a.Kind == core.KindPropose && string(fx.Entry.GetData()) != a.Text
	if i < 0 || isOtherWrite {
		return
	}
	isEmptied := a.Kind == core.KindProposeConfChange && fx.Entry.GetType() == raftpb.EntryNormal
	a.Entries = slices.Clone(a.Entries)
	a.Entries[i].Applied = true
	a.Entries[i].Void = isEmptied || fx.SkippedBySequence > 0
	a.Entries[i].Declined = slices.Contains([]fsm.Status{fsm.StatusError, fsm.StatusDiffers, fsm.StatusNotFound}, fx.Response.Status)
}

// onReadIndexSent marks a forwarded read as Unchecked if the leader has answered it without asking a majority.
func (l *Ledger) onReadIndexSent(leader *core.Node, id core.HandleID) {
	if id.Node != 0 && !l.Attempt(id).Confirmed && skipsReadMajority(leader) {
		l.edit(id).Unchecked = true
	}
}

// skipsReadMajority reports whether a leader serves reads without hearing from a majority. If there is a single voter,
// etcd/raft asks nobody, even if that voter is not the leader itself.
func skipsReadMajority(n *core.Node) bool {
	members := n.Membership()
	skipsLoneVoter := len(members.Voters) == 1 && !members.Joint() && members.Voters[0] != n.ID()
	return skipsLoneVoter || n.Options().LeaseReads || n.Options().Without.Has(core.RuleReadMajority)
}

func (l *Ledger) onReadConfirmed(node *core.Node, context []byte) {
	if id := readOfContext(context); id.Node == node.ID() {
		a := l.edit(id)
		// The node may have forwarded the read as a follower, and become the leader afterwards.
		if !a.Confirmed && node.IsLeader() && skipsReadMajority(node) {
			a.Unchecked = true
		}
		a.Confirmed = true
	}
}

// readOfContext returns the read that a ReadIndex context identifies, or zero. It wraps the context in a message,
// because package core can only parse a context that is inside one.
func readOfContext(context []byte) core.HandleID {
	return readOfMessage(&raftpb.Message{Type: raftpb.MsgReadIndex.Enum(), Entries: []*raftpb.Entry{{Data: context}}})
}

// readOfMessage returns the read that a message is about, or zero.
func readOfMessage(m *raftpb.Message) core.HandleID {
	id, _ := (&core.Message{Raft: m}).ReadOf()
	return id
}

// Attempt returns the attempt with a handle, or zero.
func (l *Ledger) Attempt(id core.HandleID) Attempt {
	return l.attempts.Get(l.serials[id.Node].Get(uint64(id.Seq)))
}

// All returns all attempts, oldest first.
func (l *Ledger) All() iter.Seq[Attempt] {
	return func(yield func(Attempt) bool) {
		for s := serial(1); s <= l.latest; s++ {
			if !yield(l.attempts.Get(s)) {
				return
			}
		}
	}
}

// At returns the attempts that have had an entry at an index, oldest first.
func (l *Ledger) At(index core.Index) (list []Attempt) {
	for _, s := range l.slots.Get(uint64(index)).attempts {
		list = append(list, l.attempts.Get(s))
	}
	return list
}

// Skipped reports whether a node's state machine skipped the entry at an index as a repeated or stale request. If the
// node never applied that index itself, for example because it installed a snapshot, Skipped reports whether any node
// skipped it.
func (l *Ledger) Skipped(node core.NodeID, index core.Index) bool {
	at := l.slots.Get(uint64(index))
	if at.appliedBy.Has(node) {
		return at.skippedBy.Has(node)
	}
	return at.skippedBy != 0
}

// Replaced reports whether a different entry was the last to be applied at id's index.
func (l *Ledger) Replaced(id core.LogID) bool {
	term := l.slots.Get(uint64(id.Index)).term
	return term != 0 && term != id.Term
}
