package view

import (
	"maps"
	"slices"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// This file explains crashes, panics, power cuts, restarts and pauses: what a node loses, and how it continues.

// crashExplainer explains what a node loses when it stops.
type crashExplainer struct {
	nodeStep
	operations []core.OperationLost // the queued operations that were not done, or only in part
	entries    map[core.LogID]bool  // the entries that were only in memory, and are gone
}

func newCrashExplainer(s nodeStep) crashExplainer {
	c := crashExplainer{nodeStep: s, entries: map[core.LogID]bool{}}
	for _, fx := range s.effects.Of(core.KindOperationLost) {
		c.operations = append(c.operations, fx.(core.OperationLost))
	}
	for _, e := range s.was.Log.Entries {
		kept, ok := s.now.Log.At(e.ID.Index)
		if !e.OnDisk && (!ok || kept.ID != e.ID) {
			c.entries[e.ID] = true
		}
	}
	return c
}

func (c crashExplainer) explain(e core.Crash) string {
	return say.Sentences(
		c.describeShutdown(e),
		c.describeLostVolatileState(),
		c.describeKeptCommit(),
		c.describeLostWork(),
		describeRequestResults(c.step),
	)
}

// describeShutdown says how a node stops, and what still reached its disk.
func (c crashExplainer) describeShutdown(e core.Crash) string {
	switch e.How {
	case core.CrashClean:
		done := newWorkExplainer(c.nodeStep).describeWork()
		if done == "" {
			return say.Fill("{node} shuts down cleanly. It had no work left in its queue.", c.id)
		}
		return say.Sentences(say.Fill("{node} shuts down cleanly: first it {actions}. But it sends no more messages.", c.id, done), c.describeSkippedEntries())
	case core.CrashTorn:
		written := describeWrites(c.step)
		switch {
		case len(written) == 0:
			return say.Fill("{node} crashes during a write, before anything reaches the disk.", c.id)
		case c.tornWriteCompleted():
			return say.Fill("{node} crashes just after writing {data} to disk, so nobody hears about it.", c.id, listPhrases(written))
		}
		return say.Fill("{node} crashes during a write. Only {data} reached the disk.", c.id, listPhrases(written))
	}
	return say.Fill("{node} crashes.", c.id)
}

// describeSkippedEntries explains queued entries that a clean shutdown did not apply; "" if it applied all.
func (c crashExplainer) describeSkippedEntries() say.Text {
	installed, ok := c.effects.First(core.KindSnapshotInstalled).(core.SnapshotInstalled)
	if !ok {
		return ""
	}
	for _, fx := range c.effects.Of(core.KindOperationDone) {
		op := fx.(core.OperationDone).Operation
		if op.Apply && entryID(op.Entries[0]).Index <= installed.ID.Index {
			return "Its driver skips the queued entries that the snapshot covers."
		}
	}
	return ""
}

// tornWriteCompleted reports whether a torn write reached the disk completely.
func (c crashExplainer) tornWriteCompleted() bool {
	for _, lost := range c.operations {
		if lost.Kept > 0 {
			return lost.Kept == lost.Operation.Records()
		}
	}
	// A synchronous write covers everything that was only in memory.
	return c.now.Saved == HardState{c.was.Term, c.was.Vote, c.was.Commit} && len(c.entries) == 0
}

// describeLostVolatileState says what a node loses when it stops, and what its disk keeps.
func (c crashExplainer) describeLostVolatileState() string {
	contents := diskContentsText(c.now.Term, c.now.Vote, c.now.Log.Last())
	if c.was.DurableMachine {
		return say.Fill("Its role and its timers were only in memory, so they’re gone. Its disk keeps the state machine, {contents}.", contents)
	}
	return say.Fill("Its role, its timers and its state machine were only in memory, so they’re gone. Its disk keeps {contents}.", contents)
}

// describeKeptCommit names the commit index on disk, which lets the node apply entries before it hears from a leader.
func (c crashExplainer) describeKeptCommit() string {
	if c.now.Saved.Commit == 0 {
		return ""
	}
	return say.Fill("Unlike in the paper, it also keeps the commit index, {index}.", c.now.Saved.Commit)
}

// describeLostWork names the operations that a crash prevented, and the entries that were
// not in any operation yet.
func (c crashExplainer) describeLostWork() string {
	const namedMax = 3
	var responses []*raftpb.Message
	lost, named := maps.Clone(c.entries), 0
	text := ""
	for _, fx := range c.operations {
		responses = append(responses, remoteResponses(fx.Operation)...)
		for _, e := range fx.Operation.Entries {
			delete(lost, entryID(e))
		}
		if sentence := c.describeLostOperation(fx); sentence != "" {
			named++
			if named <= namedMax {
				text = say.Sentences(text, sentence)
			}
		}
	}
	if more := named - namedMax; more > 0 {
		text = say.Sentences(text, say.Count(more, "One more of its operations was never done.", "{n} more of its operations were never done."))
	}
	if len(responses) > 0 {
		text = say.Sentences(text, say.Count(len(responses), "It never sends its response to {receivers}.", "It never sends its responses to {receivers}.", english.ListValues(receivers(responses))))
	}
	switch unsaved := len(lost); {
	case unsaved > 0 && named > 0:
		text = say.Sentences(text, say.Count(unsaved, "One more entry is lost, because it wasn’t on disk yet.", "{n} more entries are lost, because they weren’t on disk yet."))
	case unsaved > 0:
		text = say.Sentences(text, say.Count(unsaved, "One entry is lost, because it wasn’t on disk yet.", "{n} entries are lost, because they weren’t on disk yet."))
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

// describeLostOperation explains an operation that the crash prevented or interrupted. It returns "" if the operation
// only had responses to send, or if all its data reached the disk.
func (c crashExplainer) describeLostOperation(fx core.OperationLost) say.Text {
	op := fx.Operation
	if op.Apply && c.after.unsound { // The entries may never have been written.
		return say.Fill("{node} hadn’t applied {entries} yet.", c.id, entriesText(op.Entries))
	}
	if op.Apply {
		return say.Count(len(op.Entries), "{node} hadn’t applied {entries} yet, but that’s committed and on disk.",
			"{node} hadn’t applied {entries} yet, but they’re committed and on disk.", c.id, entriesText(op.Entries))
	}
	if unwritten := unwrittenPartsText(c.was, op, fx.Kept); unwritten != "" {
		return say.Fill("{node} hadn’t written {data} yet, so that’s lost.", c.id, unwritten)
	}
	return ""
}

func explainPowerCut(s *step) string {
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
	text := say.Count(len(ids), "The power fails, and {nodes} stops at once.", "The power fails, and {nodes} stop at once.", english.ListValues(ids))
	text = say.Sentences(text, say.Text("Everything in memory is gone, but everything on disk survives."))
	if writes > 0 {
		text = say.Sentences(text, say.Count(writes, "One queued write was never done.", "{n} queued writes were never done."))
	}
	return say.Sentences(text, describeRequestResults(s))
}

func explainRestart(s nodeStep) string {
	text := say.Fill("{node} restarts as a follower in term {term}, with an empty log.", s.id, s.now.Term)
	if last := s.now.Log.Last().Index; last > 0 {
		text = say.Fill("{node} restarts as a follower in term {term}, with the log on its disk, up to index {index}.", s.id, s.now.Term, last)
	}
	text = say.Sentences(text, describeOptionChanges(s))
	if restarted, _ := s.effects.First(core.KindNodeRestarted).(core.NodeRestarted); restarted.Durable {
		return say.Sentences(text, describeDurableMachine(s))
	}
	snapshot := s.now.Log.Snapshot.ID.Index
	switch {
	case snapshot > 0 && s.now.Commit > snapshot:
		return say.Sentences(text, say.Fill("Its state machine starts from the snapshot up to index {index}, and still has to apply the committed entries after that, up to index {commit}.", snapshot, s.now.Commit))
	case snapshot > 0:
		return say.Sentences(text, say.Fill("Its state machine starts from the snapshot up to index {index}.", snapshot))
	case s.now.Commit > 0:
		return say.Sentences(text, say.Fill("Its state machine starts empty, and has to apply all committed entries, up to index {index}.", s.now.Commit))
	}
	return text
}

// describeRaisedCommit explains that a driver raised the commit index at a restart, because raft
// would panic if it were below the applied index; "" if the driver did not.
func describeRaisedCommit(s nodeStep) string {
	fx, ok := s.effects.First(core.KindHardStateSaved).(core.HardStateSaved)
	if !ok {
		return ""
	}
	reason := say.Text("an applied entry must have been committed") // Translators: The {reason} for raising the commit index.
	if s.now.Log.Snapshot.ID.Index == fx.After.Commit {
		reason = say.Text("a snapshot covers only committed entries") // Translators: The {reason} for raising the commit index.
	}
	return say.Fill("The commit index on disk was only {old}. {node}’s driver raises it to {index}, because {reason}.", fx.Before.Commit, fx.Node, fx.After.Commit, reason)
}

// describeOptionChanges names the options that changed with this restart.
func describeOptionChanges(s nodeStep) string {
	if fx, ok := s.effects.First(core.KindOptionsChanged).(core.OptionsChanged); ok {
		return say.Fill("From now on it runs with “{options}”.", say.Verbatim(strings.TrimSpace(fx.Changes())))
	}
	return ""
}

// describeDurableMachine explains how a state machine that survived on disk continues.
func describeDurableMachine(s nodeStep) string {
	n := s.now
	text := say.Text("Its state machine is also on disk, but hasn’t applied anything yet.")
	if s.after.unsound { // The applied index that raft was given may not be the state machine's.
		text = say.Text("Its state machine is also on disk.")
	} else if n.Applied > 0 {
		text = say.Fill("Its state machine is also on disk, and continues after index {index}.", n.Applied)
	}
	if n.Commit > n.Applied {
		text = say.Sentences(text, say.Fill("It still has to apply the committed entries up to index {index}.", n.Commit))
	}
	return text
}

func explainPause(s nodeStep) string {
	text := say.Fill("{node} freezes: it takes no messages, its clock stops, and its disk does nothing. For the others, time goes on.", s.id)
	if s.now.hasRole(core.Leader) {
		text = say.Sentences(text, say.Fill("{node} still thinks it’s the leader for term {term}.", s.id, s.now.Term))
	}
	return text
}

func explainResume(s nodeStep) string {
	if s.now.Stuck {
		return say.Fill("{node} is no longer frozen, but it’s still stuck in a write, because its disk hangs.", s.id)
	}
	text := say.Fill("{node} is no longer frozen, and continues where it left off. Its clock never catches up on the ticks it missed.", s.id)
	if s.now.hasRole(core.Leader) {
		text = say.Sentences(text, say.Fill("{node} still thinks it’s the leader for term {term}.", s.id, s.now.Term))
	}
	waiting := 0
	for _, m := range s.after.Messages {
		if m.To == s.id && m.Due <= s.after.Now && !m.Held {
			waiting++
		}
	}
	if waiting > 0 {
		text = say.Sentences(text, say.Count(waiting, "One message is waiting for it.", "{n} messages are waiting for it."))
	}
	return text
}

// explainPanic explains an event that took its node down before the event was complete.
func explainPanic(s nodeStep, p core.NodePanicked) string {
	var intro string
	switch s.event.(type) {
	case core.Deliver:
		intro = say.Fill("{receiver} receives {message}.", s.message().To, s.message().shortName())
		if m := s.message(); m.Local {
			intro = m.threadResponseText()
		}
	case core.Restart:
		intro = say.Fill("{node} starts from its disk.", p.Node)
	case core.Ready, core.AppendThread, core.ApplyThread:
		if done := newWorkExplainer(s).describeWork(); done != "" {
			intro = actionSentence(p.Node, done)
		}
	}
	var failure string
	switch f := p.Machine; {
	case f == nil && p.Driver:
		failure = say.Fill("{node}’s own disk refuses a request from raft: “{reason}”.", p.Node, say.Verbatim(p.Reason))
	case f == nil:
		failure = say.Fill("{node}’s raft panics: “{reason}”.", p.Node, say.Verbatim(p.Reason))
		if e, found := interruptedChange(s); found {
			failure = say.Fill("{node}’s raft panics while it applies {entry}: “{reason}”.", p.Node, entryRangeText(e, e), say.Verbatim(p.Reason))
		}
	case f.Method == core.MachineRestore:
		failure = say.Fill("{node}’s state machine fails to restore the snapshot up to index {index}: “{reason}”.", p.Node, f.Entry.Index, f.Reason)
	case f.Method == core.MachineGet:
		failure = say.Fill("{node}’s state machine fails to answer a read: “{reason}”.", p.Node, f.Reason)
	case f.Method == core.MachineSnapshot:
		failure = say.Fill("{node}’s state machine fails to make a snapshot up to index {index}: “{reason}”.", p.Node, f.Entry.Index, f.Reason)
	default:
		entry := entryRangeText(Entry{ID: f.Entry, Label: f.Request}, Entry{ID: f.Entry})
		failure = say.Fill("{node}’s state machine fails at {entry}: “{reason}”.", p.Node, entry, f.Reason)
	}
	return say.Sentences(intro, failure, say.Fill("So {node} is down.", p.Node), describeRequestResults(s.step))
}

// interruptedChange returns the configuration change that a node was applying when it went down; false if there is none.
func interruptedChange(s nodeStep) (Entry, bool) {
	next := max(s.was.Applied, s.was.CoveredIndex()) + core.Index(len(s.effects.Of(core.KindApplied))) + 1
	e, _ := s.was.Log.At(next)
	taken, _ := s.effects.First(core.KindReadyTaken).(core.ReadyTaken)
	isDue := slices.ContainsFunc(taken.Ready.CommittedEntries, func(c *raftpb.Entry) bool { return core.Index(c.GetIndex()) == next })
	if s.event.Kind() == core.KindApplyThread {
		first := slices.IndexFunc(s.was.Pending, func(o Operation) bool { return o.Thread == ThreadApply })
		isDue = first >= 0 && slices.Contains(s.was.Pending[first].Entries, e.ID)
	}
	return e, isDue && e.Kind == KindConfiguration
}
