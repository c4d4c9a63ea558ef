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

// Explanation is an event in words.
type Explanation struct {
	Sentence string   `json:"sentence"` // a few sentences in the present tense
	Source   string   `json:"source"`   // where Raft or the library states the rule; may be empty
	Changes  []Change `json:"changes"`
	Raft     []string `json:"raft"`  // the library's own log lines
	Raw      string   `json:"raw"`   // the message, as raft.DescribeMessage prints it; may be empty
	Ready    string   `json:"ready"` // the raft.Ready, as raft.DescribeReady prints it, with long requests cut; may be empty
}

// story holds everything that an explanation is made from.
type story struct {
	event         core.Event
	effects       core.Effects
	before, after *Frame
}

// Explain says what an event did. before and after are the frames around it,
// effects is what Cluster.Do returned.
func Explain(e core.Event, effects core.Effects, before, after *Frame) Explanation {
	s := &story{event: e, effects: effects, before: before, after: after}
	x := Explanation{Changes: Diff(before, after), Raft: []string{}}
	x.Sentence, x.Source = s.tell()
	x.Sentence += s.oldConfiguration() + s.aborted() + s.unasked() + s.stuck() + s.doubled() + s.clientsHear() + s.broken()
	x.Sentence = strings.TrimPrefix(x.Sentence, " ")
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.Logged:
			x.Raft = append(x.Raft, fx.Level.String()+" "+fx.Line)
		case core.ReadyTaken:
			x.Ready += raft.DescribeReady(fx.Ready, func(data []byte) string { return strconv.Quote(clip(string(data))) })
		}
	}
	if m := s.message(); m != nil {
		x.Raw = m.Raw
	}
	return x
}

// tell returns the sentence for the event and the source of its rule.
func (s *story) tell() (sentence, source string) {
	if p, ok := s.effects.First(core.KindNodePanicked).(core.NodePanicked); ok {
		return s.panic(p), ""
	}
	switch e := s.event.(type) {
	case core.AddNodes:
		return s.addNodes(e), ""
	case core.Tick:
		return s.tick(e)
	case core.SetTimeout:
		return s.setTimeout(e), "Raft paper §5.2"
	case core.Campaign:
		return s.campaigns(e.Node, fmt.Sprintf("%v is told to campaign", e.Node)), "Raft paper §5.2"
	case core.Propose:
		return s.request(e.Node, fmt.Sprintf("to “%s”", clip(e.Request))), "Raft paper §5.3"
	case core.Read:
		return s.read(e), "Raft dissertation §6.4"
	case core.ProposeConfChange:
		return s.proposeConfChange(e), "Raft paper §6"
	case core.TransferLeader:
		return s.transferLeader(e), "Raft dissertation §3.10"
	case core.Deliver:
		return s.deliver()
	case core.Drop:
		return fmt.Sprintf("The network loses %s.%s", s.what(), s.settled()), "Raft dissertation §3.7"
	case core.Duplicate:
		return fmt.Sprintf("The network duplicates %s.", s.what()), "Raft paper §5.5"
	case core.Hold:
		return fmt.Sprintf("The network holds back %s until it’s released.", s.what()), "Raft dissertation §3.7"
	case core.Release:
		return s.release(e), "Raft dissertation §3.7"
	case core.Ready:
		return s.ready(e), ""
	case core.AppendThread:
		return s.appendThread(e), "Raft dissertation §3.8"
	case core.ApplyThread:
		return s.applyThread(e), "Raft paper §5.3"
	case core.Crash:
		return s.crash(e), "Raft paper Figure 2, §5.5"
	case core.Restart:
		return s.restart(e) + s.commitRaised() + s.forgotten(), "Raft paper §5.5"
	case core.PowerCut:
		return s.powerCut(), "Raft paper Figure 2, §5.5"
	case core.WipeDisk:
		return s.wipeDisk(e), "Raft paper Figure 2"
	case core.CopyDisk:
		return s.copyDisk(e), ""
	case core.ForceNewCluster:
		return s.forceNewCluster(e), "etcd, server/etcdserver/bootstrap.go"
	case core.RestoreDisk:
		return s.restoreDisk(e), "Raft paper Figure 2"
	case core.Pause:
		return s.caughtUp(e.Node) + s.pause(e), ""
	case core.Resume:
		return s.resume(e), ""
	case core.TakeSnapshot:
		return s.takeSnapshot(e), "Raft paper §7"
	case core.SendSnapshot:
		return s.sendSnapshot(), "Raft paper §7"
	case core.Compact:
		return s.compact(e), "Raft paper §7"
	case core.ForgetLeader:
		return s.forgetLeader(e), "raft.RawNode.ForgetLeader"
	case core.ReportUnreachable:
		return s.reportUnreachable(e), "raft.RawNode.ReportUnreachable"
	case core.ReportSnapshot:
		return s.reportSnapshot(e), "raft.RawNode.ReportSnapshot"
	case core.SetLink:
		return s.setLink(), "Raft dissertation §3.7"
	case core.Cut:
		return s.cut(e), "Raft dissertation §3.7"
	case core.Partition:
		return s.partition(e), "Raft dissertation §3.7"
	case core.Heal:
		return s.heal(e), "Raft dissertation §3.7"
	case core.SetClock:
		return s.caughtUp(e.Node) + s.setClock(), "Raft dissertation §6.4.1"
	case core.SetDisk:
		return s.setDisk(), ""
	case core.Wait:
		return s.wait(), ""
	case core.AddClients:
		return s.addClients(e), "Raft dissertation §6.3"
	case core.ClientAct:
		return s.client(e)
	case core.Mend:
		return "From here on, no driver has a bug, even if the run’s options say so.", ""
	}
	return "", ""
}

// message returns the message that the event is about; nil if there is none.
func (s *story) message() *Message {
	m, _ := s.before.Message(core.MessageOf(s.event))
	return m
}

// what names the event's message and its receiver.
func (s *story) what() string { return s.message().route() }

// route names a message and its receiver: "S3’s vote request to S1".
func (m *Message) route() string {
	switch {
	case m.Type == raftpb.MsgTransferLeader.String():
		return fmt.Sprintf("%v’s request to %v to hand leadership to %v", m.From, m.To, m.Transferee)
	case m.Type == raftpb.MsgTimeoutNow.String():
		return fmt.Sprintf("%v’s order to %v to campaign at once", m.From, m.To)
	case m.response() != "":
		return m.title()
	}
	return fmt.Sprintf("%s to %v", m.title(), m.To)
}

// title names a message where the reader knows its receiver: "S3’s vote request".
func (m *Message) title() string {
	switch {
	case m.Type == raftpb.MsgTransferLeader.String():
		return fmt.Sprintf("%v’s request to hand leadership to %v", m.From, m.Transferee)
	case m.Type == raftpb.MsgAppResp.String() && m.Index > 0 && !m.Reject: // raft acknowledges snapshots in this way as well
		return fmt.Sprintf("%v’s acknowledgement of index %d", m.From, m.Index)
	}
	return fmt.Sprintf("%v’s %s", m.From, cmp.Or(m.response(), nouns[m.Type], m.Type))
}

// nouns names the types of messages in a sentence, except for those in response.
var nouns = map[string]string{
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

// response names a response in words that include its receiver: "vote for S3". It
// returns "" for other messages.
func (m *Message) response() string {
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

// changed returns a node's last StateChanged in this event; false if its state
// did not change.
func (s *story) changed(id core.NodeID) (core.StateChanged, bool) {
	for _, fx := range slices.Backward(s.effects) {
		if c, ok := fx.(core.StateChanged); ok && c.Node == id {
			return c, true
		}
	}
	return core.StateChanged{}, false
}

// logged reports whether the library logged a line with this text on a node. A
// test checks that each format occurs in the pinned version's source.
func (s *story) logged(id core.NodeID, format string, args ...any) bool {
	text := fmt.Sprintf(format, args...)
	return slices.ContainsFunc(s.effects, func(fx core.Effect) bool {
		l, ok := fx.(core.Logged)
		return ok && l.Node == id && strings.Contains(l.Line, text)
	})
}

// panic explains an event that took its node down before the event was complete.
func (s *story) panic(p core.NodePanicked) string {
	var lead string
	switch s.event.(type) {
	case core.Deliver:
		lead = fmt.Sprintf("%v receives %s. ", s.message().To, s.message().title())
		if m := s.message(); m.Local {
			lead = m.tells() + ". "
		}
	case core.Restart:
		lead = fmt.Sprintf("%v starts from its disk. ", p.Node)
	case core.Ready, core.AppendThread, core.ApplyThread:
		if done := s.readied(); done != "" {
			lead = fmt.Sprintf("%v %s. ", p.Node, done)
		}
	}
	if f := p.Machine; f != nil {
		at := "at " + spanText(Entry{ID: f.Entry, Label: f.Request}, Entry{ID: f.Entry})
		switch f.Method {
		case core.MachineRestore:
			at = fmt.Sprintf("to restore the snapshot up to index %d", f.Entry.Index)
		case core.MachineSnapshot:
			at = fmt.Sprintf("to make a snapshot up to index %d", f.Entry.Index)
		}
		return fmt.Sprintf("%s%v’s state machine fails %s: “%s”. So %v is down.%s", lead, p.Node, at, f.Reason, p.Node, s.settled())
	}
	if p.Driver {
		return fmt.Sprintf("%s%v’s own disk refuses a request from raft: “%s”. So %v is down.%s", lead, p.Node, p.Reason, p.Node, s.settled())
	}
	return fmt.Sprintf("%s%v’s raft panics: “%s”. So %v is down.%s", lead, p.Node, p.Reason, p.Node, s.settled())
}

// verb returns the form of a verb or noun that agrees with the nodes.
func verb(ids []core.NodeID, one, several string) string {
	return english.Choose(len(ids), one, several)
}

// campaigns says how a campaign began, or why it did not.
func (s *story) campaigns(id core.NodeID, reason string) string {
	c, changed := s.changed(id)
	switch {
	case changed && c.After.Role == core.PreCandidate:
		return fmt.Sprintf("%s. It becomes a pre-candidate: it asks whether it could win, before it starts a new term (PreVote).", reason)
	case changed && c.After.Role == core.Candidate && c.Before.Role == core.Candidate:
		return fmt.Sprintf("%s, so it tries again in term %d, and votes for itself.", reason, c.After.Term)
	case changed && c.After.Role == core.Candidate:
		return fmt.Sprintf("%s, so it becomes a candidate in term %d and votes for itself.", reason, c.After.Term)
	case s.logged(id, "ignoring MsgHup because already leader"):
		return fmt.Sprintf("%s, but it’s already the leader, so nothing happens.", reason)
	case s.obstacle(id) != "":
		return fmt.Sprintf("%s, but it %s.", reason, s.obstacle(id))
	case s.logged(id, "is starting a new election at term"):
		return fmt.Sprintf("%s, so it asks again whether it could win (PreVote).", reason)
	}
	return fmt.Sprintf("%s. Nothing changes.", reason)
}

// obstacle says why raft did not let a node campaign (raft.hup). Its words follow
// "it". It returns "" if nothing kept the node from campaigning.
func (s *story) obstacle(id core.NodeID) string {
	n, _ := s.after.Node(id)
	switch {
	case s.logged(id, "there are still pending configuration changes to apply"):
		return "has to apply a committed configuration change first"
	case !s.logged(id, "is unpromotable and can not campaign"):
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

// sendSnapshot explains a snapshot that a node was told to send.
func (s *story) sendSnapshot() string {
	sent, ok := s.effects.First(core.KindMessageSent).(core.MessageSent)
	if !ok {
		return ""
	}
	m := captureMessage(sent.Message)
	return fmt.Sprintf("%v is told to send %v a snapshot up to index %d. It does, although its raft didn’t ask for one.", m.From, m.To, m.Index)
}

// compact says what now holds the effects of the discarded entries. With
// core.Options.FreshSnapshots that may be the state machine alone.
func (s *story) compact(e core.Compact) string {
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

func (s *story) takeSnapshot(e core.TakeSnapshot) string {
	taken, ok := s.effects.First(core.KindSnapshotTaken).(core.SnapshotTaken)
	if !ok {
		return ""
	}
	return fmt.Sprintf("%v writes a snapshot of its state machine to disk, up to index %d (%s). To restart, it no longer needs the log up to there.", e.Node, taken.ID.Index, english.Count(taken.Bytes, "byte"))
}
