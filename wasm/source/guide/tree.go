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

// Row is a call in the folded tree.
type Row struct {
	Call    *calls.Call // the last one, if it is repeated
	Name    string      // as short as is clear, such as "stepLeader" or "raft.maybeCommit"
	Summary string      // what came of it, such as "true", "2 → 3" or "2 messages"; may be ""
	IsCode  bool        // Summary holds only values of the library, which are never translated
	Repeats int         // the number of calls in a row that did the same, such as idle ticks; at least 1
	// Children are the calls that this one made, directly or through small helpers that are left out.
	Children []*Row
}

// Tree returns the calls of an event with repeated calls folded. Unless small is set, it leaves out small helpers, but never the call
// that decided, nor those that lead to it.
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
	deciding  map[*calls.Call]bool // the call that decided, and its callers
}

// add appends the rows of some calls.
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

// isLookUp reports whether a call only looks something up, for the driver or for a line of the library's log.
func isLookUp(c *calls.Call) bool {
	if c.Caller != nil {
		return strings.Contains(c.Caller.Site.Text(), ".logger.") && !strings.Contains(c.Caller.Site.Text(), "func(")
	}
	return c.Panic == "" && (c.Node == 0 || lookUps[c.Function.Name])
}

// lookUps are the methods of a node that change nothing.
var lookUps = set("RawNode.HasReady RawNode.Status RawNode.BasicStatus RawNode.WithProgress")

// restoreFunction is the function that builds a configuration by adding its members one by one. Those changes are not real ones.
const restoreFunction = "Restore"

// mainCalls are the functions that are not small helpers, apart from those that the driver calls.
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

// functionNames returns the names of all functions that the tree knows.
func functionNames() []string {
	return slices.Concat(slices.Collect(maps.Keys(mainCalls)), slices.Collect(maps.Keys(lookUps)),
		slices.Collect(maps.Keys(dispatchers)), slices.Collect(maps.Keys(summaries)))
}

// shortNameCounts counts the declared functions with each short name.
var shortNameCounts map[string]int

// nameOf returns a function's name, with its receiver if the name alone could mean another function, or if it is a node's API.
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
