package guide

import (
	"slices"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Intervention is a note for the user about something Glassraft does that the library's source doesn't explain.
type Intervention struct {
	Line *probe.Site // a line that ran in the event; nil if the note is about the whole event
	Text say.Text
	// IsRoutine is set if Glassraft does this in every run, so that it needs no warning. A routine note always has a
	// Line.
	IsRoutine bool
}

// Interventions returns the notes for an event, such as those about the replaced election timeout, rules that are
// switched off, and deliberate bugs in the driver.
func Interventions(e *replay.Event) []Intervention {
	n := notes{event: e, lines: linesOf(e)}
	for _, fx := range e.Effects {
		n.effect(fx)
	}
	var nodes []core.NodeID
	for _, line := range n.lines {
		if id := line.In.Node; !slices.Contains(nodes, id) {
			nodes = append(nodes, id)
		}
	}
	for _, id := range nodes {
		if node, err := e.After.Node(id); err == nil {
			n.addInactiveDefects(node)
			n.timeout(node)
		}
	}
	n.input()
	return n.list
}

const (
	drawsTimeout    anchor = "raft.resetRandomizedElectionTimeout: globalRand"
	comparesTimeout anchor = "raft.tickElection: pastElectionTimeout"
	stepsMessage    anchor = "RawNode.Step: rn.raft.Step("
	loadsCommit     anchor = "raft.loadState: committed ="
	getsSnapshot    anchor = "raft.maybeSendSnapshot: raftLog.snapshot()"
	checksReadMode  anchor = "stepLeader: != ReadOnlySafe"
	takesCommit     anchor = "raft.handleHeartbeat: commitTo"
)

// disabledRuleNotes holds a note for each rule that can be switched off, and the line that it belongs to.
// core/rules_driver.go switches rules off by changing the values that the library sees. Each text is filled in with the
// rule's title and the node.
var disabledRuleNotes = map[core.Rule]struct {
	at   anchor
	text say.Text
}{
	core.RuleOneVote: {"raft.Step: canVote :=",
		"“{rule}” is switched off on {node}. Glassraft hides the node’s vote and its leader while the library handles this request."},
	core.RuleVoteLogCheck: {"raftLog.isUpToDate: return",
		"“{rule}” is switched off on {node}. Glassraft has put the voter’s own last index and term into the request, so these are not the candidate’s values."},
	core.RuleLastTermFirst: {"raftLog.isUpToDate: return",
		"“{rule}” is switched off on {node}. Glassraft has put the voter’s own last term into the request, so only the lengths count."},
	core.RuleOwnTermCommit: {"raftLog.maybeCommit: matchTerm",
		"“{rule}” is switched off on {node}. The library doesn’t commit this entry, but Glassraft then raises its commit index from outside."},
	core.RuleConsistencyCheck: {"raftLog.maybeAppend: matchTerm",
		"“{rule}” is switched off on {node}. Glassraft has put the term of the follower’s own entry into the request, so the check passes."},
	core.RuleConflictOnlyCut: {"raftLog.maybeAppend: ci == 0",
		"“{rule}” is switched off on {node}. The library deletes nothing, but Glassraft has already cut its log off after the request’s last entry."},
	core.RuleCommitWithinMatch: {takesCommit,
		"“{rule}” is switched off on {node}. Glassraft has raised the commit index in this heartbeat above what the leader’s library put there."},
	core.RuleReadMajority: {"sendMsgReadIndexResponse: ReadOnlyLeaseBased",
		"“{rule}” is switched off on {node}. Glassraft has set the leader to lease-based reads from outside, so it asks nobody."},
	core.RuleReadAfterCommit: {"stepLeader: committedEntryInCurrentTerm",
		"“{rule}” is switched off on {node}. During this read, Glassraft replaces the leader’s term with that of its last committed entry."},
	core.RuleOneChange: {"stepLeader: r.pendingConfIndex >",
		"“{rule}” is switched off on {node}. Glassraft has set pendingConfIndex to 0, so the library sees no earlier change."},
	core.RuleMajorityVote: {"MajorityConfig.VoteResult: votedCnt >=",
		"“{rule}” is switched off on {node}. Glassraft records a yes from every voter, and repeats the node’s own vote to make the library count again."},
}

// breakAnchors maps a deliberate driver bug to the line at which it affects the library. The bugs that aren't listed
// act outside the library.
var breakAnchors = map[core.Break]anchor{
	core.BreakAppliedUnset:            "newRaft: c.Applied >",
	core.BreakAppliedUnsetGuarded:     "newRaft: c.Applied >",
	core.BreakAppliedTooHigh:          "newRaft: c.Applied >",
	core.BreakAcknowledgedBeforeWrite: stepsMessage,
	core.BreakResponsesOutOfOrder:     stepsMessage,
	core.BreakSnapshotOfOldMembership: getsSnapshot,
	core.BreakChangeAfterSnapshot:     "RawNode.ApplyConfChange: return",
}

func interventionAnchors() []anchor {
	list := []anchor{
		drawsTimeout, comparesTimeout, stepsMessage, loadsCommit, getsSnapshot, checksReadMode, takesCommit,
	}
	for _, s := range disabledRuleNotes {
		list = append(list, s.at)
	}
	for _, a := range breakAnchors {
		list = append(list, a)
	}
	return list
}

// notes collects the interventions of an event.
type notes struct {
	event *replay.Event
	lines []*calls.Line
	list  []Intervention
}

// addRoutine adds a note about a line that ran.
func (n *notes) addRoutine(at anchor, text say.Text) {
	if note := (Intervention{at.line(), text, true}); !slices.Contains(n.list, note) {
		n.list = append(n.list, note)
	}
}

// add adds a note. It attaches the note to the anchor's line if that line ran.
func (n *notes) add(at anchor, text say.Text) {
	note := Intervention{Text: text}
	if n.ran(at) {
		note.Line = at.line()
	}
	if !slices.Contains(n.list, note) {
		n.list = append(n.list, note)
	}
}

func (n *notes) ran(a anchor) bool { return a != "" && ran(a).lastIn(n.lines) >= 0 }

func (n *notes) effect(fx core.Effect) {
	switch fx := fx.(type) {
	case core.RuleIgnored:
		n.add(disabledRuleNotes[fx.Rule].at, say.Fill(disabledRuleNotes[fx.Rule].text, fx.Rule.Title(), fx.Node))
	case core.ContractBroken:
		if fx.Emptied {
			n.add("", say.Fill("The driver of {node} has a deliberate bug: after this call, it empties the message, which the library still holds.", fx.Node))
		} else {
			// Translators: {does} is a phrase without a subject that says what the buggy driver does.
			n.add(breakAnchors[fx.Break], say.Fill("The driver of {node} has a deliberate bug: it {does}.", fx.Node, fx.Break.Does()))
		}
	case core.MessageSent:
		if _, ready := n.event.Event.(core.Ready); ready && hasRaisedCommit(fx.Message) {
			n.add("", say.Fill("“{rule}” is switched off on {node}. Glassraft raises the commit index in its heartbeats after they have left the library.",
				core.RuleCommitWithinMatch.Title(), fx.Message.From()))
		}
	case core.TimeoutSet:
		n.add("", "The library has no call that sets the election timeout, so Glassraft writes it into the field randomizedElectionTimeout.")
	case core.TimerAdvanced:
		n.add("", say.Fill("Like etcd, the driver advances the election timer of {node}, which has just started, by calling Tick many times.", fx.Node))
	case core.HardStateSaved:
		if n.ran(loadsCommit) && fx.After.Commit > fx.Before.Commit {
			n.add(loadsCommit, say.Fill("The disk has commit index {saved}. The driver reports {reported} instead, because its state machine has applied that much.",
				fx.Before.Commit, fx.After.Commit))
		}
	case core.SnapshotProvided:
		if fx.Fresh {
			n.add(getsSnapshot, "This is not the snapshot on disk: the driver takes a new one of its state machine.")
		}
	case core.ChangeCovered:
		n.add("", "The driver doesn’t call ApplyConfChange for this change, because the library has already accepted a snapshot that covers it.")
	case core.NodePanicked:
		n.panicked(fx)
	}
}

// hasRaisedCommit reports whether a message is a heartbeat whose commit index Glassraft has raised.
// core/rules_driver.go stores the increase in RejectHint, which heartbeats don't otherwise use.
func hasRaisedCommit(m *core.Message) bool {
	return m.Raft.GetType() == raftpb.MsgHeartbeat && m.Raft.GetRejectHint() > 0
}

func (n *notes) panicked(fx core.NodePanicked) {
	note := Intervention{Text: say.Fill("The library panics, which would end a real program. Glassraft catches the panic, and takes only {node} down.", fx.Node)}
	if fx.Driver {
		note.Text = say.Fill("The disk or the state machine of {node} has failed outside the library, so Glassraft takes the node down.", fx.Node)
	}
	if line := panicking(n.lines); line != nil {
		note.Line = line.Site
	}
	n.list = append(n.list, note)
}

// addInactiveDefects adds notes for the node's disabled rules and deliberate bugs that had no effect in this event.
func (n *notes) addInactiveDefects(node *core.Node) {
	for _, rule := range node.Options().Without.List() {
		acted := slices.ContainsFunc(n.event.Effects, func(fx core.Effect) bool {
			ignored, is := fx.(core.RuleIgnored)
			return is && ignored.Rule == rule
		})
		switch at := disabledRuleNotes[rule].at; {
		case rule == core.RuleReadMajority && !node.Options().LeaseReads && n.ran(checksReadMode):
			n.add(checksReadMode, say.Fill("“{rule}” is switched off on {node}. Glassraft has set the leader to lease-based reads from outside.", rule.Title(), node.ID()))
		case acted || !n.ran(at):
		case rule == core.RuleOneChange && !node.Options().DisableConfChangeValidation:
			n.add(at, say.Fill("“{rule}” is switched off on {node}. If pendingConfIndex is above the applied index, Glassraft sets it to 0 before this line. That changes no decision in this event.", rule.Title(), node.ID()))
		default:
			n.add(at, say.Fill("“{rule}” is switched off on {node}, but that changes no decision in this event.", rule.Title(), node.ID()))
		}
	}
	for _, bug := range node.Options().Breaks.List() {
		acted := slices.ContainsFunc(n.event.Effects, func(fx core.Effect) bool {
			broken, is := fx.(core.ContractBroken)
			return is && broken.Break == bug
		})
		if !acted {
			n.add("", say.Fill("The driver of {node} has the deliberate bug {bug}, which doesn’t act in this event.", node.ID(), say.Verbatim(bug.String())))
		}
	}
}

func (n *notes) timeout(node *core.Node) {
	if n.ran(comparesTimeout) {
		n.addRoutine(comparesTimeout, "The values shown are the real ones. So that runs can be repeated, Glassraft has chosen the timeout in place of the library’s random one.")
	}
	if !n.ran(drawsTimeout) {
		return
	}
	_, addsNodes := n.event.Event.(core.AddNodes) // Each new node has a different timeout, so don't name one.
	if timer, runs := node.Timer(); runs && !node.IsLeader() && !addsNodes {
		n.addRoutine(drawsTimeout, say.Fill("So that runs can be repeated, Glassraft replaces this random timeout with its own. In ticks, that of {node} is {ticks}.", node.ID(), timer.Total))
	} else {
		n.addRoutine(drawsTimeout, "So that runs can be repeated, Glassraft replaces this random timeout with its own.")
	}
}

// input adds a note if the driver built or changed the event's message itself.
func (n *notes) input() {
	switch e := n.event.Event.(type) {
	case core.Propose, core.ProposeConfChange, core.Read, core.ClientAct:
		if n.ran(stepsMessage) {
			n.addRoutine(stepsMessage, "Most drivers call Propose, ProposeConfChange or ReadIndex. Glassraft builds the same message itself, so that it can follow the request.")
		}
	case core.SendSnapshot:
		n.add("", "The library has not asked for this snapshot. Glassraft builds the message itself.")
	case core.Deliver:
		m, err := n.event.Before.Message(e.Msg)
		if err == nil && hasRaisedCommit(m) && n.ran(takesCommit) && n.event.Effects.First(core.KindRuleIgnored) == nil {
			n.add(takesCommit, "Glassraft had raised the commit index in this heartbeat, and has put back the one that the leader’s library chose.")
		}
	}
}
