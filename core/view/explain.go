package view

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// Explanation describes what an event did, in English.
type Explanation struct {
	Sentence string   `json:"sentence"` // a few sentences in the present tense
	Source   string   `json:"source"`   // where Raft or the library states the rule; may be empty
	Changes  []Change `json:"changes"`
	Raft     []string `json:"raft"`  // the library's own log lines
	Raw      string   `json:"raw"`   // the message, as raft.DescribeMessage prints it; may be empty
	Ready    string   `json:"ready"` // the raft.Ready, as raft.DescribeReady prints it, with long requests truncated; may be empty
}

// explainer holds an event, its effects and the frames around it. Its explain methods return
// the whole explanation of one kind of event. Its describe methods return a part: a phrase,
// or sentences that start with a space.
type explainer struct {
	event         core.Event
	effects       core.Effects
	before, after *Frame
}

// Explain says what an event did. before and after are the frames around it,
// effects is what Cluster.Do returned.
func Explain(e core.Event, effects core.Effects, before, after *Frame) Explanation {
	s := &explainer{event: e, effects: effects, before: before, after: after}
	x := Explanation{Changes: Diff(before, after), Raft: []string{}}
	x.Sentence, x.Source = s.explainEvent()
	x.Sentence += s.describeStaleConfiguration() + s.describeAbortedTransfer() + s.describeDriverActions() + s.describeStuckNode() + s.describeDuplicates() + s.describeClientResults() + s.describeDriverBugs()
	x.Sentence += s.describeIgnoredRules() + s.describeRestoredRules()
	x.Sentence = strings.TrimPrefix(x.Sentence, " ")
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.Logged:
			x.Raft = append(x.Raft, fx.Level.String()+" "+fx.Line)
		case core.ReadyTaken:
			x.Ready += raft.DescribeReady(fx.Ready, func(data []byte) string { return strconv.Quote(clipUserText(string(data))) })
		}
	}
	if m := s.message(); m != nil {
		x.Raw = m.Raw
	}
	return x
}

// explainEvent returns the sentences for the event, and where Raft or the library states the rule behind it.
func (s *explainer) explainEvent() (sentence, source string) {
	if p, ok := s.effects.First(core.KindNodePanicked).(core.NodePanicked); ok {
		return s.explainPanic(p), ""
	}
	switch e := s.event.(type) {
	case core.AddNodes:
		return s.explainAddNodes(e), ""
	case core.Tick:
		return s.explainTick(e)
	case core.SetTimeout:
		return s.explainSetTimeout(e), "Raft paper §5.2"
	case core.Campaign:
		return s.explainCampaign(e.Node, fmt.Sprintf("%v is told to campaign", e.Node)), "Raft paper §5.2"
	case core.Propose:
		return s.explainRequest(e.Node, fmt.Sprintf("to “%s”", clipUserText(e.Request))), "Raft paper §5.3"
	case core.Read:
		return s.explainRead(e), "Raft dissertation §6.4"
	case core.ProposeConfChange:
		return s.explainProposeConfChange(e), "Raft paper §6"
	case core.TransferLeader:
		return s.explainTransferLeader(e), "Raft dissertation §3.10"
	case core.Deliver:
		return s.explainDeliver()
	case core.Drop:
		return fmt.Sprintf("The network loses %s.%s", s.messageName(), s.describeRequestResults()), "Raft dissertation §3.7"
	case core.Duplicate:
		return fmt.Sprintf("The network duplicates %s.", s.messageName()), "Raft paper §5.5"
	case core.Hold:
		return fmt.Sprintf("The network holds back %s until it’s released.", s.messageName()), "Raft dissertation §3.7"
	case core.Release:
		return s.explainRelease(e), "Raft dissertation §3.7"
	case core.Ready:
		return s.explainReady(e), ""
	case core.AppendThread:
		return s.explainAppendThread(e), "Raft dissertation §3.8"
	case core.ApplyThread:
		return s.explainApplyThread(e), "Raft paper §5.3"
	case core.Crash:
		return s.explainCrash(e), "Raft paper Figure 2, §5.5"
	case core.Restart:
		return s.explainRestart(e) + s.describeRaisedCommit() + s.describeLostResponses(), "Raft paper §5.5"
	case core.PowerCut:
		return s.explainPowerCut(), "Raft paper Figure 2, §5.5"
	case core.WipeDisk:
		return s.explainWipeDisk(e), "Raft paper Figure 2"
	case core.CopyDisk:
		return s.explainCopyDisk(e), ""
	case core.ForceNewCluster:
		return s.explainForceNewCluster(e), "etcd, server/etcdserver/bootstrap.go"
	case core.RestoreDisk:
		return s.explainRestoreDisk(e), "Raft paper Figure 2"
	case core.Pause:
		return s.describeClockCatchUp(e.Node) + s.explainPause(e), ""
	case core.Resume:
		return s.explainResume(e), ""
	case core.TakeSnapshot:
		return s.explainTakeSnapshot(e), "Raft paper §7"
	case core.SendSnapshot:
		return s.explainSendSnapshot(), "Raft paper §7"
	case core.Compact:
		return s.explainCompact(e), "Raft paper §7"
	case core.ForgetLeader:
		return s.explainForgetLeader(e), "raft.RawNode.ForgetLeader"
	case core.ReportUnreachable:
		return s.explainReportUnreachable(e), "raft.RawNode.ReportUnreachable"
	case core.ReportSnapshot:
		return s.explainReportSnapshot(e), "raft.RawNode.ReportSnapshot"
	case core.SetLink:
		return s.explainSetLink(), "Raft dissertation §3.7"
	case core.Cut:
		return s.explainCut(e), "Raft dissertation §3.7"
	case core.Partition:
		return s.explainPartition(e), "Raft dissertation §3.7"
	case core.Heal:
		return s.explainHeal(e), "Raft dissertation §3.7"
	case core.SetClock:
		return s.describeClockCatchUp(e.Node) + s.explainSetClock(), "Raft dissertation §6.4.1"
	case core.SetDisk:
		return s.explainSetDisk(), ""
	case core.Wait:
		return s.explainWait(), ""
	case core.AddClients:
		return s.explainAddClients(e), "Raft dissertation §6.3"
	case core.ClientAct:
		return s.explainClientAct(e)
	case core.Mend:
		if s.after.configuredWithout != 0 {
			return "From here on, every rule of Raft is on and no driver has a bug, whatever the run’s options say.", ""
		}
		return "From here on, no driver has a bug, even if the run’s options say so.", ""
	}
	return "", ""
}

// message returns the message that the event is about; nil if there is none.
func (s *explainer) message() *Message {
	m, _ := s.before.Message(core.MessageOf(s.event))
	return m
}

// messageName names the event's message with its sender and receiver.
func (s *explainer) messageName() string { return s.message().fullName() }

// fullName names a message and its receiver: "S3’s vote request to S1".
func (m *Message) fullName() string {
	switch {
	case m.Type == raftpb.MsgTransferLeader.String():
		return fmt.Sprintf("%v’s request to %v to hand leadership to %v", m.From, m.To, m.Transferee)
	case m.Type == raftpb.MsgTimeoutNow.String():
		return fmt.Sprintf("%v’s order to %v to campaign at once", m.From, m.To)
	case m.responseName() != "":
		return m.shortName()
	}
	return fmt.Sprintf("%s to %v", m.shortName(), m.To)
}

// shortName names a message without its receiver: "S3’s vote request".
func (m *Message) shortName() string {
	switch {
	case m.Type == raftpb.MsgTransferLeader.String():
		return fmt.Sprintf("%v’s request to hand leadership to %v", m.From, m.Transferee)
	case m.Type == raftpb.MsgAppResp.String() && m.Index > 0 && !m.Reject: // this may acknowledge an append request or a snapshot
		return fmt.Sprintf("%v’s acknowledgement of index %d", m.From, m.Index)
	}
	return fmt.Sprintf("%v’s %s", m.From, cmp.Or(m.responseName(), messageNouns[m.Type], m.Type))
}

// messageNouns holds the English names of the message types, except for those that responseName handles.
var messageNouns = map[string]string{
	"MsgApp":        "append request",
	"MsgAppResp":    "response",
	"MsgVote":       "vote request",
	"MsgPreVote":    "pre-vote request",
	"MsgHeartbeat":  "heartbeat",
	"MsgSnap":       "snapshot",
	"MsgProp":       "forwarded proposal",
	"MsgTimeoutNow": "order to campaign at once",
	"MsgReadIndex":  "read request",
}

// responseName names a response in words that include its receiver: "vote for S3". It
// returns "" for other messages.
func (m *Message) responseName() string {
	switch {
	case m.Type == raftpb.MsgVoteResp.String() && m.Reject:
		return fmt.Sprintf("refusal to vote for %v", m.To)
	case m.Type == raftpb.MsgVoteResp.String():
		return fmt.Sprintf("vote for %v", m.To)
	case m.Type == raftpb.MsgPreVoteResp.String():
		return fmt.Sprintf("response to %v’s pre-vote request", m.To)
	case m.Type == raftpb.MsgHeartbeatResp.String():
		return fmt.Sprintf("response to %v’s heartbeat", m.To)
	case m.Type == raftpb.MsgReadIndexResp.String():
		return fmt.Sprintf("response to %v’s read request", m.To)
	case m.Type == raftpb.MsgAppResp.String() && m.Reject:
		return fmt.Sprintf("refusal of %v’s append request", m.To)
	}
	return ""
}

// lastStateChange returns a node's last StateChanged in this event; false if its state
// did not change.
func (s *explainer) lastStateChange(id core.NodeID) (core.StateChanged, bool) {
	for i := len(s.effects) - 1; i >= 0; i-- {
		if c, ok := s.effects[i].(core.StateChanged); ok && c.Node == id {
			return c, true
		}
	}
	return core.StateChanged{}, false
}

// raftLogged reports whether the library logged a line with this text on a node. A
// test checks that each format occurs in the pinned version's source.
func (s *explainer) raftLogged(id core.NodeID, format string, args ...any) bool {
	text := fmt.Sprintf(format, args...)
	return slices.ContainsFunc(s.effects, func(fx core.Effect) bool {
		l, ok := fx.(core.Logged)
		return ok && l.Node == id && strings.Contains(l.Line, text)
	})
}

// explainPanic explains an event that took its node down before the event was complete.
func (s *explainer) explainPanic(p core.NodePanicked) string {
	var intro string
	switch s.event.(type) {
	case core.Deliver:
		intro = fmt.Sprintf("%v receives %s. ", s.message().To, s.message().shortName())
		if m := s.message(); m.Local {
			intro = m.threadResponseText() + ". "
		}
	case core.Restart:
		intro = fmt.Sprintf("%v starts from its disk. ", p.Node)
	case core.Ready, core.AppendThread, core.ApplyThread:
		if done := s.describeWork(); done != "" {
			intro = fmt.Sprintf("%v %s. ", p.Node, done)
		}
	}
	if f := p.Machine; f != nil {
		at := "at " + entryRangeText(Entry{ID: f.Entry, Label: f.Request}, Entry{ID: f.Entry})
		switch f.Method {
		case core.MachineRestore:
			at = fmt.Sprintf("to restore the snapshot up to index %d", f.Entry.Index)
		case core.MachineSnapshot:
			at = fmt.Sprintf("to make a snapshot up to index %d", f.Entry.Index)
		}
		return fmt.Sprintf("%s%v’s state machine fails %s: “%s”. So %v is down.%s", intro, p.Node, at, f.Reason, p.Node, s.describeRequestResults())
	}
	if p.Driver {
		return fmt.Sprintf("%s%v’s own disk refuses a request from raft: “%s”. So %v is down.%s", intro, p.Node, p.Reason, p.Node, s.describeRequestResults())
	}
	return fmt.Sprintf("%s%v’s raft panics: “%s”. So %v is down.%s", intro, p.Node, p.Reason, p.Node, s.describeRequestResults())
}

// inflectForNodes returns the form of a verb or noun that agrees with the nodes.
func inflectForNodes(ids []core.NodeID, one, several string) string {
	return english.Choose(len(ids), one, several)
}

// explainCampaign says how a campaign began, or why it did not.
func (s *explainer) explainCampaign(id core.NodeID, reason string) string {
	c, changed := s.lastStateChange(id)
	switch {
	case changed && c.After.Role == core.PreCandidate:
		return fmt.Sprintf("%s. It becomes a pre-candidate: it asks whether it could win, before it starts a new term (PreVote).", reason)
	case changed && c.After.Role == core.Candidate && c.Before.Role == core.Candidate:
		return fmt.Sprintf("%s, so it tries again in term %d, and votes for itself.", reason, c.After.Term)
	case changed && c.After.Role == core.Candidate:
		return fmt.Sprintf("%s, so it becomes a candidate in term %d and votes for itself.", reason, c.After.Term)
	case s.raftLogged(id, "ignoring MsgHup because already leader"):
		return fmt.Sprintf("%s, but it’s already the leader, so nothing happens.", reason)
	case s.campaignObstacle(id) != "":
		return fmt.Sprintf("%s, but it %s.", reason, s.campaignObstacle(id))
	case s.raftLogged(id, "is starting a new election at term"):
		return fmt.Sprintf("%s, so it asks again whether it could win (PreVote).", reason)
	}
	return fmt.Sprintf("%s. Nothing changes.", reason)
}

// campaignObstacle returns why raft did not let a node campaign (raft.hup), as a phrase that
// follows "it". It returns "" if nothing kept the node from campaigning.
func (s *explainer) campaignObstacle(id core.NodeID) string {
	n, _ := s.after.Node(id)
	switch {
	case s.raftLogged(id, "there are still pending configuration changes to apply"):
		return "has to apply a committed configuration change first"
	case !s.raftLogged(id, "is unpromotable and can not campaign"):
		return ""
	case n.awaitsSnapshot():
		return "has to install a snapshot first"
	case n.Standing == StandingVoter:
		return "first has to hear that its snapshot is on disk"
	}
	return "isn’t a voter, so it may not campaign"
}

// awaitsSnapshot reports whether raft has accepted a leader's snapshot that is not
// on disk yet. Until then, Log shows what the disk holds.
func (n *Node) awaitsSnapshot() bool { return n.Up && n.Commit > n.Log.Last().Index }

// explainSendSnapshot explains a snapshot that a node was told to send.
func (s *explainer) explainSendSnapshot() string {
	sent, ok := s.effects.First(core.KindMessageSent).(core.MessageSent)
	if !ok {
		return ""
	}
	m := captureMessage(sent.Message)
	return fmt.Sprintf("%v is told to send %v a snapshot up to index %d. It does, although its raft didn’t ask for one.", m.From, m.To, m.Index)
}

// explainCompact explains a compaction, and says where the result of the discarded entries
// is kept: in the snapshot or, with core.Options.FreshSnapshots, perhaps only in the
// durable state machine.
func (s *explainer) explainCompact(e core.Compact) string {
	n, _ := s.after.Node(e.Node)
	index := n.Log.Compacted.Index
	text := fmt.Sprintf("%v discards its log up to index %d.", e.Node, index)
	switch covered := n.Log.Snapshot.ID.Index; {
	case covered >= index:
		return text + " Its snapshot has the result of those entries."
	case n.DurableMachine:
		return text + " Its state machine, which is on disk, has the result of those entries."
	default:
		return text + fmt.Sprintf(" Its snapshot has the result of those entries only up to index %d. Nothing on its disk has the rest.", covered)
	}
}

func (s *explainer) explainTakeSnapshot(e core.TakeSnapshot) string {
	taken, ok := s.effects.First(core.KindSnapshotTaken).(core.SnapshotTaken)
	if !ok {
		return ""
	}
	return fmt.Sprintf("%v writes a snapshot of its state machine to disk, up to index %d (%s). To restart, it no longer needs the log up to there.", e.Node, taken.ID.Index, english.Count(taken.Bytes, "byte"))
}
