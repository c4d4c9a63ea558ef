package challenge

import (
	"cmp"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/core/view"
)

// nodeMoves describes the moves whose text needs no detail except the node. Each value holds the Move.Label and a
// template for Move.Words.
var nodeMoves = map[core.EventKind][2]say.Text{
	core.KindCampaign:        {"Time out", "Time out {node}"},
	core.KindCrash:           {"Crash", "Crash {node}"},
	core.KindRestart:         {"Restart", "Restart {node}"},
	core.KindPause:           {"Freeze", "Freeze {node}"},
	core.KindResume:          {"Unfreeze", "Unfreeze {node}"},
	core.KindReady:           {"Write and send", "Let {node} write and send"},
	core.KindAppendThread:    {"Finish a write", "Finish {node}’s write"},
	core.KindApplyThread:     {"Apply", "Let {node} apply"},
	core.KindTakeSnapshot:    {"Take a snapshot", "Take a snapshot on {node}"},
	core.KindCompact:         {"Compact the log", "Compact {node}’s log"},
	core.KindWipeDisk:        {"Wipe the disk", "Wipe {node}’s disk"},
	core.KindCopyDisk:        {"Back up the disk", "Back up {node}’s disk"},
	core.KindRestoreDisk:     {"Restore the backup", "Restore {node}’s backup"},
	core.KindForceNewCluster: {"Force a new cluster", "Force a new cluster on {node}"},
}

// Words describes a command in the style of Move.Words, such as "Crash S1".
func Words(action script.Action) say.Text {
	do, _ := action.(script.Do)
	_, words := describeMove(action, core.NodeOf(do.Event))
	return words
}

// describeMove returns Move.Label and Move.Words for a command. For uncommon commands, it falls back to the script
// syntax.
func describeMove(action script.Action, id core.NodeID) (label, words say.Text) {
	switch a := action.(type) {
	case script.Do:
		label, words = describeEvent(a.Event, id)
	case script.RunFor:
		label = say.Fill("Let {time} pass", a.Time)
	case script.TickTimeout:
		label, words = "Send heartbeats", say.Fill("Let {node} send heartbeats", id)
		if a.Election {
			label, words = "Let an election timeout pass", say.Fill("Let an election timeout pass on {node}", id)
		}
	case script.Stabilize:
		label = "Deliver everything"
		if len(a.Nodes) > 0 {
			label = say.Fill("Deliver everything to {nodes}", english.ListValues(a.Nodes))
		}
	}
	label = cmp.Or(label, action.String())
	return label, cmp.Or(words, label)
}

func describeEvent(e core.Event, id core.NodeID) (label, words say.Text) {
	switch e := e.(type) {
	case core.Propose:
		request := say.Verbatim(view.RequestLabel(e.Request))
		return say.Fill("Write {request}", request), say.Fill("Write {request} at {node}", request, id)
	case core.Read:
		return say.Fill("Read {key}", say.Verbatim(e.Key)), say.Fill("Read {key} at {node}", say.Verbatim(e.Key), id)
	case core.ProposeConfChange:
		label = say.Capitalise(cmp.Or(view.ChangeWords(e.Change.Changes), say.Text("leave the joint configuration")))
		return label, say.Fill("{change}, asked at {node}", label, id)
	case core.TransferLeader:
		return say.Fill("Hand over to {node}", e.To), say.Fill("Let {leader} hand over to {node}", e.Node, e.To)
	case core.Crash:
		if e.How == core.CrashTorn {
			return "Crash during the write", say.Fill("Crash {node} during its write", id)
		}
	case core.Cut:
		return say.Fill("Cut the link from {sender} to {receiver}", e.From, e.To), ""
	case core.Heal:
		if e.From != 0 {
			return say.Fill("Repair the link from {sender} to {receiver}", e.From, e.To), ""
		}
		return "Heal the network", ""
	case core.Partition:
		if id != 0 && len(e.Groups) == 1 && len(e.Groups[0]) == 1 {
			return "Cut off", say.Fill("Cut off {nodes}", id)
		}
		groups := make([]string, len(e.Groups))
		for i, group := range e.Groups {
			groups[i] = english.ListValues(group)
		}
		if len(groups) < 2 {
			return say.Fill("Cut off {nodes}", say.Commas(groups)), ""
		}
		// Translators: the network is cut into groups of nodes. "{group} from {next}" joins all but the first, to make {others}.
		return say.Fill("Cut off {group} from {others}", groups[0], say.Join("{group} from {next}", groups[1:]...)), ""
	case core.PowerCut:
		return "Cut the power", ""
	}
	if texts, ok := nodeMoves[e.Kind()]; ok {
		return texts[0], say.Fill(texts[1], id)
	}
	return "", ""
}

// messageNouns holds the name of each message type, followed by its name when Reject is set.
var messageNouns = map[raftpb.MessageType][2]say.Text{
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

func messageNoun(m *core.Message) say.Text {
	nouns := messageNouns[m.Raft.GetType()]
	if m.Raft.GetReject() {
		nouns[0] = nouns[1]
	}
	return cmp.Or(nouns[0], say.Text("message"))
}

func describeMessageMove(kind core.EventKind, m *core.Message) (label, words say.Text) {
	switch kind {
	case core.KindDeliver:
		label, words = "Deliver", "Deliver {sender}’s {message} to {receiver}"
	case core.KindDrop:
		label, words = "Drop", "Drop {sender}’s {message} to {receiver}"
	default:
		label, words = "Duplicate", "Duplicate {sender}’s {message} to {receiver}"
	}
	return label, say.Fill(words, m.From(), messageNoun(m), m.To())
}

// distinguishingDetail returns the words that distinguish a message from others of its type on its link, or "" if there are none.
func distinguishingDetail(m *core.Message, inFlight []*core.Message) string {
	r := m.Raft
	for _, other := range inFlight {
		if other == m || other.From() != m.From() || other.To() != m.To() || other.Raft.GetType() != r.GetType() {
			continue
		}
		switch {
		case other.Raft.GetTerm() != r.GetTerm():
			return say.Fill("term {term}", r.GetTerm())
		case r.GetType() == raftpb.MsgApp && len(r.Entries) == 0:
			return say.Fill("commit index {index}", r.GetCommit())
		case r.GetType() == raftpb.MsgApp, r.GetType() == raftpb.MsgAppResp:
			return say.Fill("index {index}", r.GetIndex()+uint64(len(r.Entries)))
		}
	}
	return ""
}
