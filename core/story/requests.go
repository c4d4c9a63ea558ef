package story

import (
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/logged"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/fsm"
)

// The ledger knows what became of each request. This file records details that explain why, such as a lost message.
// fates.go turns both into items.

// requestState tracks the requests about which the story may have more to say, and the latest acknowledged writes.
type requestState struct {
	open              []request // oldest first
	acknowledged      [acknowledgedMax]acknowledgedWrite
	acknowledgedCount int // number of writes that were ever put into acknowledged

	nextOverdue core.Time // no request becomes overdue before this time

	changed bool // the current event may have decided a request; see settleRequests
	recheck bool // a request may have got stuck; see tellWhatIsStuck
}

const (
	// openMax limits the number of tracked requests, because the fate of a request that is in doubt may never be
	// decided.
	openMax = core.PendingMax
	// acknowledgedMax is the number of acknowledged writes that are remembered, in case a broken cluster loses one.
	acknowledgedMax = 16
)

// request is one attempt at a write, a read or a membership change.
type request struct {
	id   core.HandleID // its Node is the node that was asked
	kind core.EventKind
	text string // the proposal, the key of a read, or the operations of a change
	name string // what its items call it: "x = 2", "a read of x"
	sent core.Time

	storedOn      nodeset.Set // the nodes that have the attempt's first entry on disk
	overwrittenOn nodeset.Set // the nodes on whose disk the entry was overwritten
	overwrittenBy string      // what last overwrote the entry: "S3’s log"

	// These are for reads.
	message     core.MsgID  // the latest MsgReadIndex or MsgReadIndexResp for the read
	forwardedTo core.NodeID // the receiver of message, if that is a MsgReadIndex
	queuedAt    core.NodeID // the node where the read waits for a majority or for a commit, if any
	leaseOf     core.NodeID // the node that last handled the read, if it uses lease-based reads

	mishap mishap // set if the current event dropped the request, or lost a message about it

	hasMoved     bool                // it has reached another node or a log since the last check for obstacles
	sawCommit    bool                // tellCommittedElsewhere has handled it
	toldObstacle ledger.ObstacleKind // 0 unless the story has called it stuck

	toldOverdue, toldResult, toldFate bool
	// toldLoss is set once the story has called the request lost or overwritten. Wiping or restoring a disk can still
	// bring it back.
	toldLoss bool
}

// mishap is the reason why a request can't get an answer.
type mishap struct {
	fate  fate
	cause string
}

// acknowledgedWrite is a write whose client was told "ok".
type acknowledgedWrite struct {
	index core.Index
	text  string
}

// followNewRequest starts to track the request that the current event submits, if any.
func (n *Narrator) followNewRequest() {
	var r request
	switch e := n.event.(type) {
	case core.Propose:
		r.id.Node, r.text, r.name = e.Node, e.Request, writeName(e.Request)
	case core.Read:
		r.id.Node, r.text, r.name = e.Node, e.Key, say.Fill("a read of {key}", say.Verbatim(clip(e.Key)))
	case core.ProposeConfChange:
		r.id.Node, r.text = e.Node, strings.TrimSpace(e.Change.Changes)
		r.name = say.Fill("the request to {change}", changeText(e.Change, n.node(e.Node).Membership()))
	default:
		return
	}
	node, s := n.node(r.id.Node), &n.requests
	r.id, r.kind = node.Asked().ID, n.event.Kind()
	r.leaseOf = leaseHolder(node)
	r.sent = n.cluster.Now()
	s.nextOverdue = min(s.nextOverdue, r.sent+overdueAfter)
	if len(s.open) == openMax {
		i := max(slices.IndexFunc(s.open, func(r request) bool { return r.toldResult }), 0)
		s.open = append(s.open[:i], s.open[i+1:]...)
	}
	r.hasMoved = true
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

// commandName is like writeName, but omits the session ID, and uses the short form "x=2".
func commandName(request string) string {
	if r, err := fsm.ParseRequest([]byte(request)); err == nil {
		request = r.Command
	}
	if c, err := fsm.ParseCommand(request); err == nil && c.Verb == fsm.Set {
		return clip(c.Key) + "=" + clip(c.Value)
	}
	return writeName(request)
}

// clipRunesMax is the number of characters of a user's text that fit into a line.
const clipRunesMax = 24

func clip(text string) string { return oneLine(english.Clip(text, clipRunesMax)) }

func oneLine(text string) string {
	return strings.Map(func(r rune) rune {
		if r < ' ' || r >= 0x7f && r < 0xa0 {
			return ' '
		}
		return r
	}, text)
}

// touch returns the tracked request with an id, or nil. It also marks the request as changed, so that its fate and
// obstacles are checked again.
func (s *requestState) touch(id core.HandleID) *request {
	for i := len(s.open) - 1; i >= 0; i-- {
		if s.open[i].id == id {
			s.changed, s.recheck, s.open[i].hasMoved = true, true, true
			return &s.open[i]
		}
	}
	return nil
}

// leaseHolder returns a node's id if it would confirm a read from its lease, and otherwise 0. The only voter needs no lease.
func leaseHolder(node *core.Node) core.NodeID {
	if node.Options().LeaseReads && membership.VotersOf(node.Membership()).All().Len() > 1 {
		return node.ID()
	}
	return 0
}

func (n *Narrator) onRequestAppended(fx core.RequestAppended) {
	a, r := n.ledger.Attempt(fx.Handle), n.requests.touch(fx.Handle)
	isAgain := len(a.Entries) > 1
	switch {
	case a.Client != 0:
	case isAgain && a.Kind == core.KindPropose:
		n.tellAppendedAgain(writeName(a.Text))
	case r == nil:
	case isAgain:
		n.tellAppendedAgain(r.subject())
	case r.kind == core.KindProposeConfChange:
		n.tellIfChangeRefused(r, fx)
	}
}

func (n *Narrator) onRequestDropped(fx core.RequestDropped) {
	r := n.requests.touch(fx.Handle)
	if r == nil {
		return
	}
	node, cause := n.node(fx.Node), ""
	to, transferring := node.Transferee()
	switch name := fx.Node.String(); {
	case !node.Up():
	case node.State().Leader == 0:
		cause = say.Fill("{node} knew no leader", name)
	case logged.Contains(n.effects, logged.NoForwarding):
		cause = say.Fill("{node} doesn’t lead, and doesn’t forward writes", name)
	case !membership.IsMember(node.Membership(), fx.Node):
		cause = say.Fill("{node} is no longer a member", name)
	case transferring:
		cause = say.Fill("{node} was handing over to {successor}", name, to)
	case logged.Contains(n.effects, logged.LogFull):
		cause = say.Fill("{node} has too many uncommitted entries", name)
	}
	r.mishap = mishap{refused, cause}
	if fx.Node != r.id.Node {
		dropped := fate{one: "{request} was dropped by {node}", many: "{requests} were dropped by {node}", value: fx.Node.String()}
		r.mishap = mishap{dropped, cause}
	}
}

func (n *Narrator) onRequestMessageLost(fx core.MessageLost) {
	m := fx.Message
	for _, id := range m.Handles {
		if r := n.requests.touch(id); r != nil {
			r.mishap.fate = fate{one: "{request} was lost on its way to {node}", many: "{requests} were lost on their way to {node}", value: m.To().String()}
			r.mishap.cause = say.Fill("{node} forwarded it, but {reason}", m.From(), lossText(fx))
		}
	}
	if id, isRead := m.ReadOf(); isRead {
		if r := n.requests.touch(id); r != nil {
			r.mishap.cause = say.Fill("a message about it to {node} was lost, and raft doesn’t retry", m.To())
		}
	}
}

func (n *Narrator) hasCopyInFlight(m *core.Message) bool {
	isCopy := func(o *core.Message) bool { return o.ID.From == m.ID.From && o.ID.Seq == m.ID.Seq }
	return slices.ContainsFunc(n.cluster.InFlight(), isCopy)
}

// onReadMessageSent records that a read is being forwarded to the leader, or that the leader has sent its confirmation.
func (n *Narrator) onReadMessageSent(m *core.Message) {
	id, _ := m.ReadOf()
	if r := n.requests.touch(id); r != nil {
		r.message, r.queuedAt, r.leaseOf = m.ID, 0, leaseHolder(n.node(m.From()))
		r.forwardedTo = 0
		if m.Raft.GetType() == raftpb.MsgReadIndex {
			r.forwardedTo = m.To()
		}
	}
}

// followRead marks a read for another check when its message is delivered, because the receiver may queue the read or
// silently drop it.
func (n *Narrator) followRead(delivered core.MsgID) {
	delivered.Copy = 0
	for i := range n.requests.open {
		if r := &n.requests.open[i]; r.message == delivered {
			r.hasMoved, n.requests.recheck = true, true
		}
	}
}

// onLogWritten updates storedOn and overwrittenOn after a node has written entries or a snapshot. known and unknown are
// the texts for overwrittenBy, for when the leader that sent the data is known and when it is not.
func (n *Narrator) onLogWritten(id core.NodeID, known, unknown say.Text) {
	s, node := &n.requests, n.node(id)
	for i := range s.open {
		r := &s.open[i]
		switch entry := n.ledger.Attempt(r.id).Entry(); {
		case entry.Index == 0:
		case entry.IsOnDisk(node):
			r.storedOn, r.overwrittenOn = r.storedOn.With(id), r.overwrittenOn.Without(id)
		case r.storedOn.Has(id):
			r.storedOn, r.overwrittenOn = r.storedOn.Without(id), r.overwrittenOn.With(id)
			r.overwrittenBy = unknown
			s.changed = true
			if leader := n.authorOfLog(node); leader != 0 {
				r.overwrittenBy = say.Fill(known, leader)
			}
		}
	}
}

// authorOfLog returns the leader that a node follows, if the log on its disk ends with an entry of that leader;
// otherwise 0. By the time a slow write finishes, the node may no longer follow the leader that sent the entries.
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
		r.storedOn = r.storedOn.Without(id)
	}
}

// onApplied detects the loss of an acknowledged write: a node applies a different entry at its index.
func (n *Narrator) onApplied(fx core.Applied) {
	s := &n.requests
	s.changed = true
	for i := range min(s.acknowledgedCount, acknowledgedMax) {
		if w := &s.acknowledged[i]; w.index == core.Index(fx.Entry.GetIndex()) && string(fx.Entry.GetData()) != w.text {
			w.index = 0
			n.tell(Item{
				Broken: true,
				Text:   say.Fill("{request} is lost on {node}", writeName(w.text), fx.Node),
				Cause:  "it applied another entry instead, although the client was told “ok”",
			})
		}
	}
}
