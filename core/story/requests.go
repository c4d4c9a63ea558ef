package story

import (
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/fsm"
)

// This file gathers the evidence about each request that an event sent to a node. fates.go tells it.

// requestState tracks the requests whose fate is open, and the latest writes that were committed.
type requestState struct {
	open      []request // oldest first
	committed [committedMax]committedWrite
	commits   int         // number of writes that were ever put into committed
	applied   core.LogID  // the highest entry that any node has applied, except for the abandoned ones
	abandoned nodeset.Set // the nodes that a forced new cluster has left behind: their logs and its log are unrelated

	due core.Time // no request becomes overdue before this time

	changed bool // the current event brought evidence
	recheck bool // a request may have got stuck
}

const (
	// openMax limits the requests that are followed: the fate of one that is in doubt may stay open forever.
	openMax = core.PendingMax
	// committedMax is the number of committed writes that are remembered, in case a broken cluster loses one.
	committedMax = 16
)

// request is a write, a read or a membership change.
type request struct {
	id   core.HandleID // its Node is the node that was asked
	kind core.EventKind
	text string // the proposal, the key of a read, or the operations of a change
	name string // what its items call it: "x = 2", "a read of x"
	sent core.Time

	leader   core.NodeID // the leader that appended it; before that, the one that the asked node knew
	term     core.Term   // the term of the node that sent it to leader
	entry    core.LogID  // zero until it is appended
	vanished bool        // its message was lost, and no copy was in flight
	copied   bool        // it was appended more than once

	holders   nodeset.Set // the nodes that have the entry on disk
	erased    nodeset.Set // the nodes on whose disk it was overwritten
	erasedBy  string      // what overwrote it last: "S3’s log"
	committed bool        // a node has applied the entry; for a read: the leader has confirmed it
	repeated  bool        // an equal request of the same session was committed before

	result core.Result
	mishap mishap // what happened to it in the current event

	toldStuck, toldOverdue, toldResult, toldFate bool
}

// mishap is the reason why a request can't get an answer.
type mishap struct {
	fate  fate
	cause string
}

// committedWrite is a write that a node has applied.
type committedWrite struct {
	id         core.HandleID
	entry      core.LogID
	text, name string
	answered   bool
}

// followNewRequest starts to follow the request that the current event sends, if any.
func (n *Narrator) followNewRequest() {
	var r request
	switch e := n.event.(type) {
	case core.Propose:
		r.id.Node, r.text, r.name = e.Node, e.Request, writeName(e.Request)
	case core.Read:
		r.id.Node, r.text, r.name = e.Node, e.Key, say.Fill("a read of {key}", say.Verbatim(clip(e.Key)))
	case core.ProposeConfChange:
		r.id.Node, r.text = e.Node, strings.TrimSpace(e.Change.Changes)
		r.name = say.Fill("the request to {change}", changeWords(e.Change, n.node(e.Node).Membership()))
	default:
		return
	}
	node, s := n.node(r.id.Node), &n.requests
	r.id, r.kind, r.leader, r.term = node.Asked().ID, n.event.Kind(), node.State().Leader, node.State().Term
	r.sent = n.cluster.Now()
	s.due = min(s.due, r.sent+overdueAfter)
	if len(s.open) == openMax {
		i := max(slices.IndexFunc(s.open, func(r request) bool { return r.toldResult }), 0)
		s.open = append(s.open[:i], s.open[i+1:]...)
	}
	s.open = append(s.open, r)
	s.recheck = true
	n.elections.wins = 0
}

// subject returns the name of the request for the start of a sentence.
func (r *request) subject() string {
	if r.kind == core.KindPropose {
		return r.name
	}
	return say.Capitalise(r.name)
}

// writeName returns "x = 2" for "set x 2", and any other request in quotes.
func writeName(request string) string {
	if c, err := fsm.ParseCommand(request); err == nil && c.Verb == fsm.Set && c.Value != "" {
		return clip(c.Key) + " = " + clip(c.Value)
	}
	return "“" + clip(request) + "”"
}

// clip makes a user's text fit into a line.
func clip(text string) string {
	const runesMax = 24
	return oneLine(english.Clip(text, runesMax))
}

func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			return ' '
		}
		return r
	}, text)
}

// find returns an open request, or nil. It assumes that the caller has evidence about it.
func (s *requestState) find(id core.HandleID) *request {
	for i := len(s.open) - 1; i >= 0; i-- {
		if s.open[i].id == id {
			s.changed = true
			return &s.open[i]
		}
	}
	return nil
}

func entryID(e *raftpb.Entry) core.LogID {
	return core.LogID{Term: core.Term(e.GetTerm()), Index: core.Index(e.GetIndex())}
}

// isOnDisk reports whether a node's disk has the request's entry, in its log or in its snapshot.
func (r *request) isOnDisk(node *core.Node) bool {
	if term, err := node.Disk().Term(uint64(r.entry.Index)); err == nil {
		return core.Term(term) == r.entry.Term
	}
	purged, _ := node.Disk().LogState()
	return r.committed && r.entry.Index <= purged.Index
}

func (r *request) appended() bool { return r.entry.Index > 0 }

func (r *request) forwarded() bool { return r.leader != r.id.Node }

// isDoomed reports whether the request's entry can never be committed: another entry was applied at its index, or one of a
// later term before it.
func (s *requestState) isDoomed(r *request) bool {
	isUndecided := r.appended() && !r.committed && !r.copied
	isOvertaken := s.applied.Index >= r.entry.Index || s.applied.Term > r.entry.Term
	return isUndecided && isOvertaken && !s.abandoned.Has(r.leader)
}

func (n *Narrator) onRequestAppended(fx core.RequestAppended) {
	s := &n.requests
	r := s.find(fx.Handle)
	switch {
	case r == nil:
		if i := slices.IndexFunc(s.committed[:], func(w committedWrite) bool { return w.id == fx.Handle }); i >= 0 {
			n.tellAppendedAgain(s.committed[i].name)
		}
	case r.appended():
		r.copied = true
		n.tellAppendedAgain(r.subject())
	default:
		r.leader, r.entry, s.recheck = fx.Leader, fx.ID, true
		if r.kind == core.KindProposeConfChange {
			n.checkChangeAccepted(r)
		}
	}
}

func (n *Narrator) onRequestDropped(fx core.RequestDropped) {
	r := n.requests.find(fx.Handle)
	if r == nil {
		return
	}
	node, cause := n.node(fx.Node), ""
	to, transferring := node.Transferee()
	switch name := fx.Node.String(); {
	case !node.Up():
	case node.State().Leader == 0:
		cause = say.Fill("{node} knew no leader", name)
	case !node.IsLeader():
		cause = say.Fill("{node} doesn’t lead, and doesn’t forward writes", name)
	case !membership.IsMember(node.Membership(), fx.Node):
		cause = say.Fill("{node} is no longer a member", name)
	case transferring:
		cause = say.Fill("{node} was handing over to {successor}", name, to)
	case node.Options().MaxUncommittedEntriesSize > 0:
		cause = say.Fill("{node} has too many uncommitted entries", name)
	}
	r.mishap = mishap{refused, cause}
	if fx.Node != r.id.Node {
		dropped := fate{one: "{request} was dropped by {node}", many: "{requests} were dropped by {node}", value: fx.Node.String()}
		r.mishap = mishap{dropped, join(cause, nobodyTold)}
	}
}

func (n *Narrator) onRequestMessageLost(fx core.MessageLost) {
	m := fx.Message
	for _, id := range m.Handles {
		if r := n.requests.find(id); r != nil {
			r.mishap.fate = fate{one: "{request} was lost on its way to {node}", many: "{requests} were lost on their way to {node}", value: m.To().String()}
			r.mishap.cause = join(say.Fill("{node} forwarded it, but {reason}", m.From(), lossText(fx)), nobodyTold)
			carries := func(o *core.Message) bool { return slices.Contains(o.Handles, id) }
			r.vanished = !slices.ContainsFunc(n.cluster.InFlight(), carries)
		}
	}
	if id, ok := m.ReadOf(); ok && !n.hasCopyInFlight(m) {
		if r := n.requests.find(id); r != nil && r.result.Outcome == core.Pending && !r.toldFate {
			stuck := stuckAt(id.Node)
			if r.toldStuck { // The same fate would count the read twice.
				stuck.one, stuck.many = "{request} is still stuck at {node}", "{requests} are still stuck at {node}"
			}
			r.toldStuck, r.toldFate = true, true
			n.tellRequest(r, stuck, say.Fill("a message about it to {node} was lost, and raft doesn’t retry", m.To()))
		}
	}
}

func (n *Narrator) hasCopyInFlight(m *core.Message) bool {
	isCopy := func(o *core.Message) bool { return o.ID.From == m.ID.From && o.ID.Seq == m.ID.Seq }
	return slices.ContainsFunc(n.cluster.InFlight(), isCopy)
}

func lossText(fx core.MessageLost) say.Text {
	switch fx.Reason {
	case core.LostReceiverDown:
		return say.Fill("{node} was down", fx.Message.To())
	case core.LostNoReceiver:
		return say.Fill("{node} doesn’t exist", fx.Message.To())
	case core.LostLinkCut:
		return "the link was cut"
	}
	return "the network dropped it"
}

func (n *Narrator) onRequestDone(fx core.RequestDone) {
	if r := n.requests.find(fx.Handle); r != nil {
		r.result = fx.Result
	}
}

func (n *Narrator) onReadyTaken(id core.NodeID, confirmed []raft.ReadState) {
	s := &n.requests
	if len(s.open) == 0 {
		return
	}
	s.recheck = s.recheck || n.node(id).IsLeader()
	for _, read := range confirmed {
		for i := range s.open {
			r := &s.open[i]
			readsHere := r.kind == core.KindRead && r.id.Node == id
			if readsHere && strings.HasSuffix(string(read.RequestCtx), " "+r.id.String()) {
				r.committed = true
			}
		}
	}
}

// onReadMessageSent follows a read that is forwarded, or confirmed by the leader.
func (n *Narrator) onReadMessageSent(m *core.Message) {
	id, _ := m.ReadOf()
	switch r := n.requests.find(id); {
	case r == nil:
	case m.Raft.GetType() == raftpb.MsgReadIndexResp:
		r.committed = true
	default:
		r.leader, r.term = m.To(), n.node(m.From()).State().Term
	}
}

// onLogWritten notices which requests a node has written or overwritten, with a leader's log or snapshot. The texts name that
// source, if the leader is known and if it is not.
func (n *Narrator) onLogWritten(id core.NodeID, known, unknown say.Text) {
	s, node := &n.requests, n.node(id)
	for i := range s.open {
		switch r := &s.open[i]; {
		case !r.appended():
		case r.isOnDisk(node):
			r.holders, r.erased = r.holders.With(id), r.erased.Without(id)
		case r.holders.Has(id):
			r.holders, r.erased = r.holders.Without(id), r.erased.With(id)
			r.erasedBy = unknown
			s.changed = true
			if leader := n.authorOfLog(node); leader != 0 {
				r.erasedBy = say.Fill(known, leader)
			}
		}
	}
}

// authorOfLog returns the leader that a node follows, if the log on its disk ends with an entry of that leader; otherwise 0.
// After a slow write, the node may follow another leader than the one that sent the entries.
func (n *Narrator) authorOfLog(node *core.Node) core.NodeID {
	if _, last := node.Disk().LogState(); last.Term == node.State().Term {
		return node.State().Leader
	}
	return 0
}

// onDiskReplaced forgets that a node had entries, so that they don't count as overwritten.
func (n *Narrator) onDiskReplaced(id core.NodeID) {
	for i := range n.requests.open {
		r := &n.requests.open[i]
		r.holders = r.holders.Without(id)
	}
}

func (n *Narrator) onApplied(fx core.Applied) {
	s, id := &n.requests, entryID(fx.Entry)
	if id.Index > s.applied.Index && !s.abandoned.Has(fx.Node) {
		s.applied, s.changed = id, true
	}
	for i := range min(s.commits, committedMax) {
		if w := &s.committed[i]; w.entry.Index == id.Index && w.answered && string(fx.Entry.GetData()) != w.text {
			w.answered = false
			n.tell(Item{Broken: true, Text: say.Fill("{request} is lost on {node}", w.name, fx.Node), Cause: "it applied another entry instead, although the client was told “ok”"})
		}
	}
	for i := range s.open {
		r := &s.open[i]
		if r.entry != id || r.committed || r.kind == core.KindPropose && string(fx.Entry.GetData()) != r.text {
			continue
		}
		r.committed, s.changed, s.recheck = true, true, true
		if r.kind == core.KindPropose {
			isSame := func(w committedWrite) bool { return w.text == r.text }
			r.repeated = strings.HasPrefix(r.text, "@") && slices.ContainsFunc(s.committed[:], isSame)
			s.committed[s.commits%committedMax] = committedWrite{id: r.id, entry: id, text: r.text, name: r.name}
			s.commits++
		}
	}
}
