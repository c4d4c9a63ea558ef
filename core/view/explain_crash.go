package view

import (
	"fmt"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains crashes, power cuts, restarts and pauses: what a node loses, and how it continues.

func (s *explainer) explainCrash(e core.Crash) string {
	n, _ := s.before.Node(e.Node)
	return s.describeShutdown(e, n) + s.describeLostVolatileState(n) + s.describeLostWork(n) + s.describeRequestResults()
}

// describeShutdown says how a node stops, and what still reached its disk.
func (s *explainer) describeShutdown(e core.Crash, n *Node) string {
	switch e.How {
	case core.CrashClean:
		done := s.describeWork()
		if done == "" {
			return fmt.Sprintf("%v shuts down cleanly. It had no work left in its queue.", e.Node)
		}
		return fmt.Sprintf("%v shuts down cleanly: first it %s. But it sends no more messages.%s", e.Node, done, s.describeSkippedEntries())
	case core.CrashTorn:
		written := s.describeWrites()
		switch {
		case len(written) == 0:
			return fmt.Sprintf("%v crashes during a write, before anything reaches the disk.", e.Node)
		case s.tornWriteCompleted(n):
			return fmt.Sprintf("%v crashes just after writing %s to disk, so nobody hears about it.", e.Node, listPhrases(written))
		}
		return fmt.Sprintf("%v crashes during a write. Only %s reached the disk.", e.Node, listPhrases(written))
	}
	return fmt.Sprintf("%v crashes.", e.Node)
}

// describeSkippedEntries explains queued entries that a clean shutdown did not apply; "" if it applied all.
func (s *explainer) describeSkippedEntries() string {
	installed, ok := s.effects.First(core.KindSnapshotInstalled).(core.SnapshotInstalled)
	if !ok {
		return ""
	}
	for _, fx := range s.effects.Of(core.KindOperationDone) {
		if op := fx.(core.OperationDone).Operation; op.Apply && entryID(op.Entries[0]).Index <= installed.ID.Index {
			return " Its driver skips the queued entries that the snapshot covers."
		}
	}
	return ""
}

// tornWriteCompleted reports whether a torn write reached the disk completely.
func (s *explainer) tornWriteCompleted(n *Node) bool {
	for _, fx := range s.effects.Of(core.KindOperationLost) {
		if lost := fx.(core.OperationLost); lost.Kept > 0 {
			return lost.Kept == lost.Operation.Records()
		}
	}
	// A synchronous write covers everything that was only in memory.
	now, _ := s.after.Node(n.ID)
	return now.Saved == HardState{n.Term, n.Vote, n.Commit} && len(s.lostEntries(n)) == 0
}

// describeLostVolatileState says what a node loses when it stops, and what its disk keeps.
func (s *explainer) describeLostVolatileState(n *Node) string {
	text := " Its role, its timers and its state machine were only in memory, so they’re gone. Its disk keeps "
	if n.DurableMachine {
		text = " Its role and its timers were only in memory, so they’re gone. Its disk keeps the state machine, "
	}
	now, _ := s.after.Node(n.ID)
	return text + diskContentsText(now.Term, now.Vote, now.Log.Last()) + "."
}

// describeLostWork names the operations that a crash prevented, and the entries that were
// not in any operation yet.
func (s *explainer) describeLostWork(n *Node) string {
	const namedMax = 3
	var responses []*raftpb.Message
	lost, named := s.lostEntries(n), 0
	text := ""
	for _, fx := range s.effects.Of(core.KindOperationLost) {
		fx := fx.(core.OperationLost)
		responses = append(responses, remoteResponses(fx.Operation)...)
		for _, e := range fx.Operation.Entries {
			delete(lost, entryID(e))
		}
		if sentence := s.describeLostOperation(n, fx); sentence != "" {
			if named++; named <= namedMax {
				text += sentence
			}
		}
	}
	if more := named - namedMax; more > 0 {
		text += fmt.Sprintf(" %s never done.", spellLeadingOne(fmt.Sprintf("%d more of its operations %s", more, english.Choose(more, "was", "were"))))
	}
	if len(responses) > 0 {
		text += fmt.Sprintf(" It never sends its %s to %s.", english.Choose(len(responses), "response", "responses"), listNodes(receivers(responses)))
	}
	if unsaved := len(lost); unsaved > 0 {
		entry := "entry"
		if named > 0 {
			entry = "more entry"
		}
		text += fmt.Sprintf(" %s %s lost, because %s on disk yet.", spellLeadingOne(english.Count(unsaved, entry)), english.Choose(unsaved, "is", "are"), english.Choose(unsaved, "it wasn’t", "they weren’t"))
	}
	return text
}

// receivers returns the receivers of messages, sorted and without duplicates.
func receivers(messages []*raftpb.Message) []core.NodeID {
	var to []core.NodeID
	for _, m := range messages {
		to = append(to, core.NodeID(m.GetTo()))
	}
	slices.Sort(to)
	return slices.Compact(to)
}

// lostEntries returns the entries that the node had only in memory, and that
// are gone.
func (s *explainer) lostEntries(n *Node) map[core.LogID]bool {
	lost := map[core.LogID]bool{}
	now, _ := s.after.Node(n.ID)
	for _, e := range n.Log.Entries {
		kept, ok := now.Log.At(e.ID.Index)
		if !e.OnDisk && (!ok || kept.ID != e.ID) {
			lost[e.ID] = true
		}
	}
	return lost
}

// describeLostOperation explains an operation that was not done, or only in part; "" if
// it only had responses to send, or was just completed.
func (s *explainer) describeLostOperation(n *Node, fx core.OperationLost) string {
	op := fx.Operation
	if op.Apply {
		return fmt.Sprintf(" %v hadn’t applied %s yet, but %s committed and on disk.", n.ID, entriesText(op.Entries), english.Choose(len(op.Entries), "that’s", "they’re"))
	}
	if unwritten := s.unwrittenPartsText(n, op, fx.Kept); unwritten != "" {
		return fmt.Sprintf(" %v hadn’t written %s yet, so that’s lost.", n.ID, unwritten)
	}
	return ""
}

func (s *explainer) explainPowerCut() string {
	var ids []core.NodeID
	writes := 0
	for _, fx := range s.effects {
		switch fx := fx.(type) {
		case core.NodeCrashed:
			ids = append(ids, fx.Node)
		case core.OperationLost:
			if fx.Operation.Records() > 0 {
				writes++
			}
		}
	}
	text := fmt.Sprintf("The power fails, and %s %s at once. Everything in memory is gone, but everything on disk survives.", listNodes(ids), inflectForNodes(ids, "stops", "stop"))
	if writes > 0 {
		text += fmt.Sprintf(" %s %s never done.", spellLeadingOne(english.Count(writes, "queued write")), english.Choose(writes, "was", "were"))
	}
	return text + s.describeRequestResults()
}

func (s *explainer) explainRestart(e core.Restart) string {
	n, _ := s.after.Node(e.Node)
	disk := "with an empty log"
	if last := n.Log.Last().Index; last > 0 {
		disk = fmt.Sprintf("with the log on its disk, up to index %d", last)
	}
	text := fmt.Sprintf("%v restarts as a follower in term %d, %s.%s", e.Node, n.Term, disk, s.describeOptionChanges())
	if restarted, _ := s.effects.First(core.KindNodeRestarted).(core.NodeRestarted); restarted.Durable {
		return text + s.describeDurableMachine(n)
	}
	snapshot := n.Log.Snapshot.ID.Index
	switch {
	case snapshot > 0 && n.Commit > snapshot:
		return text + fmt.Sprintf(" Its state machine starts from the snapshot up to index %d, and still has to apply the committed entries after that, up to index %d.", snapshot, n.Commit)
	case snapshot > 0:
		return text + fmt.Sprintf(" Its state machine starts from the snapshot up to index %d.", snapshot)
	case n.Commit > 0:
		return text + fmt.Sprintf(" Its state machine starts empty, and has to apply all committed entries, up to index %d.", n.Commit)
	}
	return text
}

// describeRaisedCommit explains that a driver raised the commit index at a restart, because raft
// would panic if it were below the applied index; "" if the driver did not.
func (s *explainer) describeRaisedCommit() string {
	fx, ok := s.effects.First(core.KindHardStateSaved).(core.HardStateSaved)
	if !ok {
		return ""
	}
	reason := "an applied entry must have been committed"
	if n, _ := s.after.Node(fx.Node); n.Log.Snapshot.ID.Index == fx.After.Commit {
		reason = "a snapshot covers only committed entries"
	}
	return fmt.Sprintf(" The commit index on disk was only %d. %v’s driver raises it to %d, because %s.", fx.Before.Commit, fx.Node, fx.After.Commit, reason)
}

// describeOptionChanges names the options that changed with this restart.
func (s *explainer) describeOptionChanges() string {
	if fx, ok := s.effects.First(core.KindOptionsChanged).(core.OptionsChanged); ok {
		return fmt.Sprintf(" From now on it runs with “%s”.", strings.TrimSpace(fx.Changes()))
	}
	return ""
}

// describeDurableMachine explains how a state machine that survived on disk continues.
func (s *explainer) describeDurableMachine(n *Node) string {
	text := " Its state machine is also on disk, but hasn’t applied anything yet."
	if s.breakTookEffect(n.ID, core.BreakAppliedUnset) {
		text = " Its state machine is also on disk."
	} else if n.Applied > 0 {
		text = fmt.Sprintf(" Its state machine is also on disk, and continues after index %d.", n.Applied)
	}
	if n.Commit > n.Applied {
		text += fmt.Sprintf(" It still has to apply the committed entries up to index %d.", n.Commit)
	}
	return text
}

func (s *explainer) explainPause(e core.Pause) string {
	text := fmt.Sprintf("%v freezes: it takes no messages, its clock stops, and its disk does nothing. For the others, time goes on.", e.Node)
	if n, _ := s.after.Node(e.Node); n.Role == core.Leader.String() {
		text += fmt.Sprintf(" %v still thinks it’s the leader for term %d.", n.ID, n.Term)
	}
	return text
}

func (s *explainer) explainResume(e core.Resume) string {
	if n, _ := s.after.Node(e.Node); n.Stuck {
		return fmt.Sprintf("%v is no longer frozen, but it’s still stuck in a write, because its disk hangs.", e.Node)
	}
	text := fmt.Sprintf("%v is no longer frozen, and continues where it left off. Its clock never catches up on the ticks it missed.", e.Node)
	n, _ := s.after.Node(e.Node)
	if n.Role == core.Leader.String() {
		text += fmt.Sprintf(" %v still thinks it’s the leader for term %d.", n.ID, n.Term)
	}
	waiting := 0
	for _, m := range s.after.Messages {
		if m.To == e.Node && m.Due <= s.after.Now && !m.Held {
			waiting++
		}
	}
	if waiting > 0 {
		text += fmt.Sprintf(" %s %s waiting for it.", spellLeadingOne(english.Count(waiting, "message")), english.Choose(waiting, "is", "are"))
	}
	return text
}
