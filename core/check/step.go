package check

import (
	"maps"
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// The step*.go files check the StepRules. Each step is checked against what the node could know at that moment: the
// messages that it has received since it started, the writes that its disk has completed, and the ticks of its clock.
// From these, the checker works out the node's log, its configuration, and which peers have voted, acknowledged entries
// or answered heartbeats.
//
// The checker reads from raft only what raft decided, such as its core.State, its unsaved entries, its unsent messages,
// each Ready, and the number of waiting reads. It doesn't use raft's progress trackers, quorum code or log comparisons,
// because those are under test.
//
// A message is checked in the step that creates it, because the node may know more by the time that it appears in a
// Ready.

// stepModel is what the step checks remember between events.
type stepModel struct {
	nodes    []knowledge // indexed by node ID - 1
	inFlight map[core.MsgID]*core.Message
}

// knowledge is the checker's model of what a node has learnt and decided since it started. If you add a field, also
// hash it in addTo.
type knowledge struct {
	state  core.State
	log    diskModel // what raft's own log should be, including unsaved entries
	config configuration
	votes  nodeset.Set // the other nodes that granted a vote or a pre-vote in the current campaign
	peers  [core.NodesMax + 1]peer
	// termWentBack is true once the node's term has decreased, which violates Monotonic Term. The step rules rely on
	// that property, so the node's steps are then no longer checked.
	termWentBack bool

	clock             core.Time
	ticks             int // number of ticks since the start
	leaseEnd          int // the tick at which the lease of the node's leader ends; see checkLease
	silenceCountsFrom int // the tick from which checkStepDown measures how long the followers have been silent

	lastRequest core.HandleID // the last request that recordRead has seen
	reads       map[core.HandleID]waitingRead
	readsInRaft int            // reads waiting in raft after the last step; already hashed by core.Cluster.Digest
	heartbeats  map[string]int // by context: the event in which this leader first sent a heartbeat with that context
	highestLed  core.Term      // the highest term that the node has led; a restart keeps it
	ledBefore   bool           // the node may be leading its term for the second time, after losing its disk or writes

	handedVote    core.Vote    // the last term and vote that a Ready handed out to write
	handedApply   core.Index   // the last index that a Ready handed out to apply, or that a snapshot covers
	checkedUnsent unsentCounts // how much of raft's unsent output has already been checked
}

// peer is what a leader has heard from another node in its term.
type peer struct {
	acknowledged   core.Index
	confirmedEvent int // the value in knowledge.heartbeats of the newest context that the peer has echoed
	heardTick      int // the tick of the peer's latest response
}

// unsentCounts holds the lengths of the three queues that raft keeps for the next Ready: messages
// that can be sent at once, messages that must wait for a write, and ReadStates.
type unsentCounts struct{ atOnce, afterWrite, reads int }

func countUnsent(n *core.Node) unsentCounts {
	atOnce, afterWrite, reads := n.Internals().Unsent()
	return unsentCounts{len(atOnce), len(afterWrite), len(reads)}
}

func (m stepModel) clone() stepModel {
	m.nodes, m.inFlight = slices.Clone(m.nodes), maps.Clone(m.inFlight)
	for i := range m.nodes {
		k := &m.nodes[i]
		k.log, k.reads, k.heartbeats = k.log.clone(), maps.Clone(k.reads), maps.Clone(k.heartbeats)
	}
	return m
}

// checksSteps reports whether steps are checked. The checks end at the run's first mistake, because that step is wrong
// on purpose, and the rules for later steps assume that all earlier ones were right.
func (c *Checker) checksSteps() bool { return c.mistakeCount == 0 && c.cluster.Config().CheckSteps }

// checkSteps checks the step of each node that was involved in an event. Observe has already updated the disk models.
func (c *Checker) checkSteps(e core.Event, effects core.Effects) {
	if c.steps.inFlight == nil {
		c.steps.inFlight = map[core.MsgID]*core.Message{}
	}
	var delivered *core.Message
	if d, ok := e.(core.Deliver); ok {
		delivered = c.steps.inFlight[d.Msg]
		delete(c.steps.inFlight, d.Msg)
	}
	var acted nodeset.Set
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.NodeAdded:
			c.steps.nodes = append(c.steps.nodes, knowledge{})
			c.resetKnowledge(fx.Node)
		case core.NodeRestarted:
			c.resetKnowledge(fx.Node)
		case core.MessageSent:
			c.steps.inFlight[fx.Message.ID] = fx.Message
		case core.MessageLost:
			delete(c.steps.inFlight, fx.Message.ID)
			delivered = nil
		case core.StateChanged:
			acted = acted.With(fx.Node)
		case core.ReadyTaken:
			acted = acted.With(fx.Node)
		case core.OperationDone:
			acted = acted.With(fx.Operation.ID.Node)
		}
	}
	for i, actual := range c.cluster.Nodes() {
		k, id := &c.steps.nodes[i], actual.ID()
		if !actual.Up() || k.termWentBack {
			continue
		}
		receives := delivered != nil && delivered.To() == id
		asked := actual.Asked() != nil && actual.Asked().ID != k.lastRequest
		transfer, _ := e.(core.TransferLeader)
		hasInput := receives || asked || transfer.Node == id
		hasChanged := acted.Has(id) || actual.Clock() != k.clock || countUnsent(actual) != k.checkedUnsent
		if !hasInput && !hasChanged {
			continue
		}
		s := step{
			knowledge:     k,
			checker:       c,
			id:            id,
			actual:        actual,
			stored:        c.node(id),
			before:        k.state,
			earlierConfig: k.config,
		}
		if receives && !delivered.Local() {
			s.input = delivered.Raft
		}
		s.check(e, effects)
	}
}

// resetKnowledge initializes the knowledge of a new or restarted node from its disk.
func (c *Checker) resetKnowledge(id core.NodeID) {
	actual, k := c.cluster.Nodes()[id-1], &c.steps.nodes[id-1]
	state := actual.State()
	*k = knowledge{
		state:       state,
		log:         c.node(id).disk.clone(),
		config:      configurationOf(actual.Membership()),
		clock:       actual.Clock(),
		reads:       map[core.HandleID]waitingRead{},
		heartbeats:  map[string]int{},
		lastRequest: k.lastRequest,
		highestLed:  k.highestLed,
		handedVote:  core.Vote{Term: state.Term, Node: state.Vote},
		handedApply: actual.Applied(),
	}
}

// step is what one node did in one event.
type step struct {
	*knowledge
	checker *Checker
	id      core.NodeID
	actual  *core.Node
	stored  *nodeModel      // the checker's model of the node's disk
	input   *raftpb.Message // the message that the node received from a peer; nil if there is none
	before  core.State

	// The configuration before the step, and the one after each membership change that the step applied. A leader can
	// commit under any of them.
	earlierConfig configuration
	laterConfigs  []configuration

	ledTerm     core.Term  // the term in which the node was leader before or after the step; 0 if it wasn't
	matchedUpTo core.Index // the index up to which the input shows that the log matches the leader's

	// readsIn counts the reads and read responses that the node took on in this step. readsOut counts those that it
	// answered, forwarded or handed out. checkReadsAreKept compares the two.
	readsIn  int
	readsOut int
}

// check checks the step, and updates the node's knowledge.
func (s *step) check(e core.Event, effects core.Effects) {
	s.state = s.actual.State()
	s.termWentBack = s.state.Term < s.before.Term
	if s.state.Role == core.Leader {
		s.ledTerm = s.state.Term
	} else if s.before.Role == core.Leader {
		s.ledTerm = s.before.Term
	}
	s.countTicks(e)
	s.recordRead()
	if s.input != nil {
		s.receive(effects.First(core.KindMessageRefused) != nil)
	}
	if _, forgets := e.(core.ForgetLeader); forgets {
		s.checkForgetting()
	}
	var applied *raftpb.Entry
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.ReadyTaken:
			s.checkReady(&fx.Ready)
		case core.Applied:
			applied = fx.Entry
		case core.MembershipChanged:
			s.checkAppliedChange(applied, fx.Membership)
		}
	}
	s.checkLog()
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.StateChanged:
			if fx.Node == s.id {
				s.checkElection(fx.Before, fx.After)
				s.checkCommit(fx.Before, fx.After)
			}
		case core.MessageSent:
			if m := fx.Message; m.From() == s.id && m.ID.Copy == 0 {
				s.checkPromiseIsDurable(m.Raft)
			}
		}
	}
	s.checkUnsent()
	s.checkReadsAreKept()
	s.checkStepDown()
}

// report records that the step broke a rule. The node's ID fills the first placeholder in reason, and values fill the
// others.
func (s *step) report(rule Property, reason say.Text, values ...any) {
	s.checker.reportViolation(rule, []core.NodeID{s.id}, reason, append([]any{s.id}, values...)...)
}

// received reports whether the node received a message of this type.
func (s *step) received(kind raftpb.MessageType) bool {
	return s.input != nil && s.input.GetType() == kind
}

// stale reports whether the node received a message from an earlier term. Forwarded requests have no term.
func (s *step) stale() bool {
	term := core.Term(s.input.GetTerm())
	return term != 0 && term < s.before.Term
}

// receivedFresh reports whether the node received a message of this type that is not stale.
func (s *step) receivedFresh(kind raftpb.MessageType) bool { return s.received(kind) && !s.stale() }

// heardFromLeader reports whether the node received a message that only a leader sends, and that is not stale.
func (s *step) heardFromLeader() bool {
	return s.receivedFresh(raftpb.MsgApp) || s.receivedFresh(raftpb.MsgHeartbeat) || s.receivedFresh(raftpb.MsgSnap)
}

// respondsTo reports whether the node received a message of this type that is not stale, and m goes to its sender.
func (s *step) respondsTo(m *raftpb.Message, kind raftpb.MessageType) bool {
	return s.receivedFresh(kind) && m.GetTo() == s.input.GetFrom()
}

// receive checks how the node reacted to the term of the input, and adds the input to the node's knowledge. refused is
// true if raft returned an error for the message, as it does for a response from a node outside its configuration.
func (s *step) receive(refused bool) {
	m, from, term := s.input, core.NodeID(s.input.GetFrom()), core.Term(s.input.GetTerm())
	if s.stale() {
		if s.state != s.before {
			s.report(staleTerm, "{node} acts on a {message} of term {term} from {sender}, though it is in term {current}.", m.GetType(), term, from, s.before.Term)
		}
		return
	}
	if !refused {
		s.checkHeardTerm()
	}
	current, granted := term == s.before.Term, !m.GetReject()
	switch kind := m.GetType(); {
	case s.heardFromLeader():
		s.leaseEnd = s.ticks + s.actual.Options().ElectionTick
	case kind == raftpb.MsgVoteResp && granted && current && s.before.Role == core.Candidate,
		kind == raftpb.MsgPreVoteResp && granted && s.before.Role == core.PreCandidate:
		s.votes = s.votes.With(from)
	case kind == raftpb.MsgReadIndexResp && !refused && s.state.Role == core.Follower:
		s.readsIn++
	case kind == raftpb.MsgTransferLeader:
		s.silenceCountsFrom = s.ticks
	case kind == raftpb.MsgAppResp && current:
		p := &s.peers[from]
		p.heardTick = s.ticks
		if granted {
			p.acknowledged = max(p.acknowledged, core.Index(m.GetIndex()))
		}
	case kind == raftpb.MsgHeartbeatResp && current:
		p := &s.peers[from]
		p.heardTick, p.confirmedEvent = s.ticks, max(p.confirmedEvent, s.heartbeats[string(m.GetContext())])
	}
}

// checkUnsent checks the messages and the answers to reads that the step created.
func (s *step) checkUnsent() {
	atOnce, afterWrite, reads := s.actual.Internals().Unsent()
	for _, m := range atOnce[min(s.checkedUnsent.atOnce, len(atOnce)):] {
		s.checkMessage(m)
	}
	for _, m := range afterWrite[min(s.checkedUnsent.afterWrite, len(afterWrite)):] {
		s.checkMessage(m)
	}
	for _, r := range reads[min(s.checkedUnsent.reads, len(reads)):] {
		s.checkRead([]*raftpb.Entry{{Data: r.RequestCtx}}, core.Index(r.Index))
	}
	s.checkedUnsent = countUnsent(s.actual)
}

// checkMessage checks that a new message is justified. It skips rejections, which promise nothing. It also skips the
// node's messages to itself: checkWin and checkLeaderCommit check its own vote and acknowledgement.
func (s *step) checkMessage(m *raftpb.Message) {
	if m.GetReject() || core.NodeID(m.GetTo()) == s.id {
		return
	}
	switch m.GetType() {
	case raftpb.MsgVote, raftpb.MsgPreVote:
		s.checkVoteRequest(m)
	case raftpb.MsgVoteResp:
		s.checkVote(m, raftpb.MsgVote, "vote")
	case raftpb.MsgPreVoteResp:
		s.checkVote(m, raftpb.MsgPreVote, "pre-vote")
	case raftpb.MsgApp, raftpb.MsgHeartbeat, raftpb.MsgSnap, raftpb.MsgTimeoutNow:
		s.checkLeaderMessage(m)
	case raftpb.MsgAppResp:
		s.checkAcknowledgement(m)
	case raftpb.MsgHeartbeatResp:
		s.checkConfirmation(m)
	case raftpb.MsgReadIndex:
		s.readsOut++
	case raftpb.MsgReadIndexResp:
		s.checkRead(m.GetEntries(), core.Index(m.GetIndex()))
	}
}
