package diagram

import (
	"cmp"
	"fmt"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
	"glassraft/wasm/picture/stage"
)

// labelChoices returns an arrow's possible labels, best first. They are built lazily, as most arrows are never drawn.
func (a *arrow) labelChoices() []string {
	if a.labels != nil {
		return a.labels
	}
	v := view.MessageOf(a.message)
	name, detail := a.nameAndDetail(&v)
	name, term := say.Shown(name), termName(v.Term)
	switch {
	case v.Term == 0:
		a.labels = []string{name}
	case v.Snapshot: // InstallSnapshot has no arrowhead of its own, so the label keeps the name.
		a.labels = []string{name + "\n" + term + ": " + detail, term}
	case detail != "":
		a.labels = []string{name + "\n" + term + ": " + detail, term + ": " + detail, term + ":\n" + detail, term}
	case a.isReply:
		a.labels = []string{term + ": " + name, term + ":\n" + name, term}
	default:
		a.labels = []string{name + "\n" + term, term + ": " + name, term}
	}
	return a.labels
}

// name returns an arrow's sender, receiver and label, on one line.
func (a *arrow) name() string {
	return fmt.Sprintf("%v → %v, %s", a.start.row, a.to, strings.ReplaceAll(a.labelChoices()[0], "\n", " "))
}

// nameAndDetail returns an RPC's name in the Raft paper and a summary of its contents. For a reply, name is the answer,
// such as "yes".
func (a *arrow) nameAndDetail(v *view.Message) (name, detail string) {
	switch m := a.message.Raft; m.GetType() {
	case raftpb.MsgVote:
		return "RequestVote", ""
	case raftpb.MsgPreVote:
		return "PreVote", ""
	case raftpb.MsgTimeoutNow:
		return "TimeoutNow", ""
	case raftpb.MsgSnap:
		return "InstallSnapshot", indexes(1, v.Index)
	case raftpb.MsgApp:
		if v.Entries == 0 {
			return "AppendEntries", entryCount(0)
		}
		return "AppendEntries", indexes(v.Index+1, v.Index+core.Index(v.Entries))
	case raftpb.MsgHeartbeat:
		if v.LastRead != 0 {
			return say.Text("heartbeat"), say.Shown(say.Text("for a read"))
		}
	case raftpb.MsgVoteResp:
		if v.Reject {
			return say.Text("no"), ""
		}
		return say.Text("yes"), ""
	case raftpb.MsgAppResp:
		if v.Reject {
			return say.Fill("no match at #{index}", v.Index), ""
		}
		if a.refuses() {
			return say.Text("no"), ""
		}
		return say.Fill("ok #{index}", v.Index), ""
	}
	return stage.Labels(v, false)[0], ""
}

// rpcSymbol returns the arrowhead for the Raft paper's RPC that an arrow makes or answers.
func (a *arrow) rpcSymbol() symbol {
	if a.message == nil {
		return otherArrow
	}
	switch a.message.Raft.GetType() {
	case raftpb.MsgVote, raftpb.MsgVoteResp:
		return voteArrow
	case raftpb.MsgApp, raftpb.MsgHeartbeat, raftpb.MsgHeartbeatResp:
		return appendArrow
	case raftpb.MsgAppResp:
		if a.promptedBy == nil || a.promptedBy.message.Raft.GetType() != raftpb.MsgSnap {
			return appendArrow
		}
	}
	return otherArrow
}

// refuses reports whether a reply is a rejection. An MsgAppResp to an outdated leader has no Reject flag, and is
// recognised by its missing index.
func (a *arrow) refuses() bool {
	if a.message == nil {
		return false
	}
	m := a.message.Raft
	return m.GetReject() || m.GetType() == raftpb.MsgAppResp && m.Index == nil
}

func termName(term core.Term) string { return say.Shown(say.Fill("t{term}", term)) }

func entryCount(n int) string { return say.Shown(say.Count(n, "{n} entry", "{n} entries")) }

func indexes(first, last core.Index) string {
	if first >= last {
		return fmt.Sprintf("#%d", last)
	}
	return fmt.Sprintf("#%d–%d", first, last)
}

func entryName(raw *raftpb.Entry) (name string, isNoOp bool) {
	e := view.EntryOf(raw)
	return english.Clip(say.Shown(cmp.Or(e.Words(), say.Text("empty"))), lettersMax), e.Kind == view.KindNoOp
}
