package guide

import (
	"go/token"
	"maps"
	"slices"
	"strings"

	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Row is a call in the simplified tree.
type Row struct {
	Call    *calls.Call // the last call, if the row stands for several
	Name    string      // the shortest clear name, such as "stepLeader" or "raft.maybeCommit"
	Summary string      // the call's outcome, such as "true", "2 → 3" or "2 messages"; may be ""
	IsCode  bool        // Summary holds only values of the library, which are never translated
	Repeats int         // the number of consecutive identical calls, such as idle ticks; at least 1
	// Children are the calls that this one made, directly or through hidden small calls.
	Children []*Row
}

// Tree returns the calls of an event, with consecutive identical calls merged into one row. Unless showSmall is set, it
// hides small calls, but never the call with the deciding line or its callers.
func Tree(e *replay.Event, showSmall bool) []*Row {
	f := treeBuilder{showSmall: showSmall, deciding: map[*calls.Call]bool{}}
	if line := Decision(e); line != nil {
		for c := line.In; c != nil; c = c.Parent() {
			f.deciding[c] = true
		}
	}
	return f.add(nil, e.Calls)
}

type treeBuilder struct {
	showSmall bool
	deciding  map[*calls.Call]bool // the call with the deciding line, and its callers
}

// add appends the rows for a list of calls. A hidden look-up is dropped along with its children. Any other hidden call
// is replaced by its children.
func (f treeBuilder) add(rows []*Row, list []*calls.Call) []*Row {
	for _, c := range list {
		switch shown := f.showSmall || f.deciding[c]; {
		case !shown && isLookUp(c):
		case !shown && c.Caller != nil && !mainCalls[c.Function.Name]:
			rows = f.add(rows, c.Children())
		default:
			row := &Row{Call: c, Name: nameOf(c.Function), Summary: summary(c), IsCode: hasOnlyValues(c), Repeats: 1}
			if shown || c.Function.Name != restoreFunction {
				row.Children = f.add(nil, c.Children())
			}
			if n := len(rows) - 1; n >= 0 && !f.deciding[rows[n].Call] && isRepeat(rows[n], row) {
				row.Repeats += rows[n].Repeats
				rows = rows[:n]
			}
			rows = append(rows, row)
		}
	}
	return rows
}

// isRepeat reports whether two calls ran the same lines and look the same in the tree. Their values may differ.
func isRepeat(a, b *Row) bool {
	if a.Call.Function != b.Call.Function || a.Call.Node != b.Call.Node || a.Summary != b.Summary {
		return false
	}
	sameLine := func(a, b *calls.Line) bool { return a.Site == b.Site }
	sameRow := func(a, b *Row) bool { return a.Repeats == b.Repeats && isRepeat(a, b) }
	return slices.EqualFunc(a.Call.Lines, b.Call.Lines, sameLine) && slices.EqualFunc(a.Children, b.Children, sameRow)
}

// isLookUp reports whether a call only reads state, either for the driver or for one of the library's log messages.
func isLookUp(c *calls.Call) bool {
	if c.Caller != nil {
		return strings.Contains(c.Caller.Site.Text(), ".logger.") && !strings.Contains(c.Caller.Site.Text(), "func(")
	}
	return c.Panic == "" && (c.Node == 0 || lookUps[c.Function.Name])
}

// lookUps are the methods of a node that change nothing.
var lookUps = set("RawNode.HasReady RawNode.Status RawNode.BasicStatus RawNode.WithProgress")

// restoreFunction is confchange.Restore, which rebuilds a configuration by adding its members one by one. Its children
// are hidden by default, because they would look like real membership changes.
const restoreFunction = "Restore"

// mainCalls are the functions that get a row by default. The driver's own calls into the library needn't be listed.
var mainCalls = set(`
	newRaft raft.loadState raft.Step stepLeader stepCandidate stepFollower raft.send
	raft.tickElection raft.tickHeartbeat raft.hup raft.campaign raft.poll
	raftLog.isUpToDate ProgressTracker.QuorumActive
	raft.becomeFollower raft.becomePreCandidate raft.becomeCandidate raft.becomeLeader
	raft.resetRandomizedElectionTimeout
	raft.appendEntry raft.bcastAppend raft.maybeSendAppend raft.bcastHeartbeat raft.sendTimeoutNow
	raft.handleAppendEntries raft.handleHeartbeat raftLog.maybeAppend raftLog.matchTerm
	raftLog.findConflict raftLog.findConflictByTerm raftLog.append unstable.truncateAndAppend
	Progress.MaybeUpdate Progress.MaybeDecrTo Progress.BecomeProbe Progress.BecomeReplicate Progress.BecomeSnapshot
	raft.maybeCommit ProgressTracker.Committed raftLog.maybeCommit raftLog.commitTo
	raft.maybeSendSnapshot raft.handleSnapshot raft.restore raftLog.restore raft.appliedSnap
	raft.committedEntryInCurrentTerm sendMsgReadIndexResponse
	readOnly.addRequest readOnly.maybeAdvance raft.responseToReadIndexReq
	raft.applyConfChange raft.switchToConfig Changer.Simple Changer.EnterJoint Changer.LeaveJoint Restore
	RawNode.readyWithoutAccept RawNode.acceptReady MustSync newStorageAppendMsg newStorageApplyMsg
	unstable.stableTo raftLog.appliedTo
`)

func set(names string) map[string]bool {
	s := map[string]bool{}
	for name := range strings.FieldsSeq(names) {
		s[name] = true
	}
	return s
}

// functionNames returns the function names that this package's tables use as keys, for Check.
func functionNames() []string {
	return slices.Concat(slices.Collect(maps.Keys(mainCalls)), slices.Collect(maps.Keys(lookUps)),
		slices.Collect(maps.Keys(dispatchers)), slices.Collect(maps.Keys(summaries)))
}

// shortNameCounts counts the declared functions with each short name.
var shortNameCounts map[string]int

// nameOf returns a function's name for display. It includes the receiver if the name alone is ambiguous, or if the
// function is an exported method of RawNode.
func nameOf(f *probe.Site) string {
	if shortNameCounts == nil {
		shortNameCounts = map[string]int{}
		for _, s := range probe.Library().Sites[1:] {
			if s.Parent == nil {
				shortNameCounts[s.ShortName()]++
			}
		}
	}
	isCalledByDrivers := strings.HasPrefix(f.Name, "RawNode.") && token.IsExported(f.ShortName())
	switch {
	case f.Name == restoreFunction:
		return "confchange." + f.Name
	case f.Parent == nil && (shortNameCounts[f.ShortName()] > 1 || isCalledByDrivers):
		return f.Name
	}
	return f.ShortName()
}
