package challenge

import (
	"cmp"
	"fmt"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/english"
	"glassraft/core/script"
	"glassraft/core/view"
)

// nodeMoves has the label of each move that needs only its node, and its words in a list.
var nodeMoves = map[core.EventKind][2]string{
	core.KindCampaign:        {"Time out", "Time out %v"},
	core.KindCrash:           {"Crash", "Crash %v"},
	core.KindRestart:         {"Restart", "Restart %v"},
	core.KindPause:           {"Pause", "Pause %v"},
	core.KindResume:          {"Resume", "Resume %v"},
	core.KindReady:           {"Write and send", "Let %v write and send"},
	core.KindAppendThread:    {"Finish a write", "Finish %v’s write"},
	core.KindApplyThread:     {"Apply", "Let %v apply"},
	core.KindTakeSnapshot:    {"Take a snapshot", "Take a snapshot on %v"},
	core.KindCompact:         {"Compact the log", "Compact %v’s log"},
	core.KindWipeDisk:        {"Wipe the disk", "Wipe %v’s disk"},
	core.KindCopyDisk:        {"Back up the disk", "Back up %v’s disk"},
	core.KindRestoreDisk:     {"Restore the backup", "Restore %v’s backup"},
	core.KindForceNewCluster: {"Force a new cluster", "Force a new cluster on %v"},
}

// describeMove returns Move.Label and Move.Words for a command. A rare command stands for itself.
func describeMove(action script.Action, id core.NodeID) (label, words string) {
	switch a := action.(type) {
	case script.Do:
		label, words = describeEvent(a.Event, id)
	case script.RunFor:
		label = "Let " + a.Time.String() + " pass"
	case script.TickTimeout:
		if label, words = "Send heartbeats", "Let "+id.String()+" send heartbeats"; a.Election {
			label, words = "Let an election timeout pass", "Let an election timeout pass on "+id.String()
		}
	case script.Stabilize:
		if label = "Deliver everything"; len(a.Nodes) > 0 {
			label += " to " + english.ListValues(a.Nodes)
		}
	}
	label = cmp.Or(label, action.String())
	return label, cmp.Or(words, label)
}

func describeEvent(e core.Event, id core.NodeID) (label, words string) {
	at := " at " + id.String()
	switch e := e.(type) {
	case core.Propose:
		label = "Write " + view.RequestLabel(e.Request)
		return label, label + at
	case core.Read:
		return "Read " + e.Key, "Read " + e.Key + at
	case core.ProposeConfChange:
		label = english.Capitalise(cmp.Or(view.ChangeWords(e.Change.Changes), "leave the joint configuration"))
		return label, label + ", asked" + at
	case core.TransferLeader:
		return "Hand over to " + e.To.String(), fmt.Sprintf("Let %v hand over to %v", e.Node, e.To)
	case core.Crash:
		if e.How == core.CrashTorn {
			return "Crash during the write", "Crash " + id.String() + " during its write"
		}
	case core.Cut:
		return fmt.Sprintf("Cut the link from %v to %v", e.From, e.To), ""
	case core.Heal:
		if e.From != 0 {
			return fmt.Sprintf("Repair the link from %v to %v", e.From, e.To), ""
		}
		return "Heal the network", ""
	case core.Partition:
		if id != 0 && len(e.Groups) == 1 && len(e.Groups[0]) == 1 {
			return "Cut off", "Cut off " + id.String()
		}
		groups := make([]string, len(e.Groups))
		for i, group := range e.Groups {
			groups[i] = english.ListValues(group)
		}
		return "Cut off " + strings.Join(groups, " from "), ""
	case core.PowerCut:
		return "Cut the power", ""
	}
	if texts, ok := nodeMoves[e.Kind()]; ok {
		return texts[0], fmt.Sprintf(texts[1], id)
	}
	return "", ""
}

// messageNouns has a noun for each type of message, and one for a refusal.
var messageNouns = map[raftpb.MessageType][2]string{
	raftpb.MsgVote:          {"vote request"},
	raftpb.MsgPreVote:       {"pre-vote request"},
	raftpb.MsgVoteResp:      {"vote", "refusal"},
	raftpb.MsgPreVoteResp:   {"pre-vote", "refusal"},
	raftpb.MsgApp:           {"append request"},
	raftpb.MsgAppResp:       {"acknowledgement", "rejection"},
	raftpb.MsgHeartbeat:     {"heartbeat"},
	raftpb.MsgHeartbeatResp: {"heartbeat response"},
	raftpb.MsgSnap:          {"snapshot"},
	raftpb.MsgProp:          {"forwarded write"},
	raftpb.MsgReadIndex:     {"forwarded read"},
	raftpb.MsgReadIndexResp: {"read index"},
	raftpb.MsgTimeoutNow:    {"hand-over"},
}

func describeMessageMove(verb string, m *core.Message) (label, words string) {
	nouns := messageNouns[m.Raft.GetType()]
	if m.Raft.GetReject() {
		nouns[0] = nouns[1]
	}
	label = english.Capitalise(verb)
	return label, fmt.Sprintf("%s %v’s %s to %v", label, m.From(), cmp.Or(nouns[0], "message"), m.To())
}

// tellApart returns the words that distinguish a message from others of its type on its link, or "" if there are none.
func tellApart(m *core.Message, inFlight []*core.Message) string {
	r := m.Raft
	for _, other := range inFlight {
		if other == m || other.From() != m.From() || other.To() != m.To() || other.Raft.GetType() != r.GetType() {
			continue
		}
		switch {
		case other.Raft.GetTerm() != r.GetTerm():
			return fmt.Sprintf(" (term %d)", r.GetTerm())
		case r.GetType() == raftpb.MsgApp && len(r.Entries) == 0:
			return fmt.Sprintf(" (commit index %d)", r.GetCommit())
		case r.GetType() == raftpb.MsgApp, r.GetType() == raftpb.MsgAppResp:
			return fmt.Sprintf(" (index %d)", r.GetIndex()+uint64(len(r.Entries)))
		}
	}
	return ""
}
