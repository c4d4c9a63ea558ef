package live

import (
	"errors"
	"log/slog"
	"math/rand/v2"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
)

// A node that starts again under its old ID has forgotten its log and its vote, but it can't know that: it looks just
// like a member that starts late. So the other nodes must recognise it, by these rules:
//
//  1. Start draws a random incarnation number. Every message carries the sender's roster, which lists all the
//     incarnations that it has heard of. The receiver merges that into its own.
//  2. A leader confirms an incarnation once a majority of the voters has listed it in a response of the leader's term.
//     Every later leader needs the vote of one of them, so it knows the incarnation too, and confirms no other.
//  3. Only the messages of confirmed incarnations reach raft. The exception is the election of the first leader.
//
// The rules also protect a deposed leader that hasn't noticed yet. It knows every incarnation that elected its successor.
// So if one of those voters starts again, having forgotten the later term, the old leader doesn't count it.

var errReusedID = errors.New("another process has run under this ID, and this one lacks its log: remove this member, and add a node with a new ID")

// incarnation is the process that runs under a node's ID.
type incarnation struct {
	number      uint64 // 0 if there have been several
	isConfirmed bool
}

// roster is what a node knows about incarnations. Messages carry it in the field Responses, which raft uses only within
// a node.
type roster struct {
	known        map[core.NodeID]incarnation
	encoded      []*raftpb.Message // shared with the messages that were sent, so it is never modified
	hasConfirmed bool              // the cluster has had a leader
}

// newIncarnation returns the incarnation of a node that starts. A Network refuses a reused ID, so its nodes need no
// confirmation.
func newIncarnation(t Transport) incarnation {
	_, isNetwork := t.(*Network)
	return incarnation{number: max(rand.Uint64(), 1), isConfirmed: isNetwork}
}

// merge records an incarnation. A confirmed one takes precedence; otherwise, two different ones rule each other out.
func (r *roster) merge(id core.NodeID, other incarnation) {
	old, isKnown := r.known[id]
	switch {
	case !isKnown || other.isConfirmed && !old.isConfirmed:
		r.known[id] = other
	case other.isConfirmed == old.isConfirmed && other.number != old.number && old.number != 0:
		r.known[id] = incarnation{isConfirmed: old.isConfirmed}
	default:
		return
	}
	r.hasConfirmed = r.hasConfirmed || other.isConfirmed
	r.encoded = nil
	for id, i := range r.known {
		r.encoded = append(r.encoded, &raftpb.Message{From: new(uint64(id)), Vote: new(i.number), Reject: new(!i.isConfirmed)})
	}
}

func decodeIncarnation(entry *raftpb.Message) (core.NodeID, incarnation) {
	return core.NodeID(entry.GetFrom()), incarnation{number: entry.GetVote(), isConfirmed: !entry.GetReject()}
}

// incarnationIn returns the incarnation that a message's roster lists for a node, and whether it lists one.
func incarnationIn(m *raftpb.Message, node core.NodeID) (_ incarnation, isListed bool) {
	for _, entry := range m.GetResponses() {
		if id, i := decodeIncarnation(entry); id == node {
			return i, true
		}
	}
	return incarnation{}, false
}

// isIDReused reports whether the node has heard of another incarnation with its ID.
func (n *Node) isIDReused() bool { return n.roster.known[n.config.ID].number != n.incarnation }

// stopIfIDIsReused takes the node down at once, so that it sends nothing in the other incarnation's name.
func (l *loop) stopIfIDIsReused() {
	if l.isIDReused() && l.core.Up() {
		l.fail(errReusedID)
		_ = l.core.Crash(core.CrashClean, 0)
	}
}

// admitSender merges a message's roster, and reports whether its sender may take part in the cluster.
func (l *loop) admitSender(m *raftpb.Message) bool {
	for _, entry := range m.GetResponses() {
		l.roster.merge(decodeIncarnation(entry))
	}
	from := core.NodeID(m.GetFrom())
	sender, _ := incarnationIn(m, from)
	if sender.number != l.roster.known[from].number {
		l.warn(warning{slog.LevelWarn, "dropped a message from a node that started again without its log: remove it, and add a node with a new ID", from})
		l.tellOfReusedID(m)
		return false
	}
	if t := m.GetType(); t == raftpb.MsgVoteResp || t == raftpb.MsgAppResp || t == raftpb.MsgHeartbeatResp {
		l.lastResponse[from] = m
	}
	return sender.isConfirmed || !l.roster.hasConfirmed
}

// tellOfReusedID answers a dropped pre-vote with the roster, which stops its sender. Otherwise that node could elect a
// leader with others that have lost their logs, before any leader of this cluster reaches it.
func (l *loop) tellOfReusedID(dropped *raftpb.Message) {
	if dropped.GetType() == raftpb.MsgPreVote {
		refusal := &raftpb.Message{Type: new(raftpb.MsgPreVoteResp), From: dropped.To, To: dropped.From, Reject: new(true)}
		sender{l.Node}.Send(l.config.ID, refusal, nil)
	}
}

// awaitOldCluster gives the cluster that a sole initial member may have had before time to reach it. Within two election
// timeouts, its leader sends a heartbeat, or its followers campaign.
func (l *loop) awaitOldCluster() {
	if isStub(l.config.Transport) || l.roster.known[l.config.ID].isConfirmed {
		return
	}
	time.Sleep(3 * l.config.ElectionTimeout)
	l.stepMessages()
}

// confirmIncarnations lets a leader confirm the incarnations that a majority knows. The first leader confirms its voters
// when it is elected. It confirms no others until a majority has heard of that, because they could still elect another
// first leader.
func (l *loop) confirmIncarnations() {
	isFirstLeader := !l.roster.hasConfirmed
	knowsItIsConfirmed := func(m *raftpb.Message) bool {
		sender, _ := incarnationIn(m, core.NodeID(m.GetFrom()))
		return sender.isConfirmed
	}
	for id, i := range l.roster.known {
		if i.isConfirmed || !l.core.IsLeader() {
			continue
		}
		listsIt := func(m *raftpb.Message) bool {
			listed, isListed := incarnationIn(m, id)
			return isListed && listed.number == i.number
		}
		if l.majorityResponded(listsIt) && (isFirstLeader || l.majorityResponded(knowsItIsConfirmed)) {
			l.roster.merge(id, incarnation{number: i.number, isConfirmed: true})
		}
	}
}

// majorityResponded reports whether this leader and the voters whose last response passes a test form a majority. Only
// responses of the current term count.
func (l *loop) majorityResponded(passes func(*raftpb.Message) bool) bool {
	voters, count := l.core.Membership().Voters, 0
	for _, id := range voters {
		m := l.lastResponse[id]
		if id == l.config.ID || core.Term(m.GetTerm()) == l.core.State().Term && passes(m) {
			count++
		}
	}
	return 2*count > len(voters)
}

// knownLeader returns the leader that the node reports. It reports none until it is confirmed, so a node that knows a
// leader can also help to elect the next one.
func (l *loop) knownLeader() core.NodeID {
	if !l.roster.known[l.config.ID].isConfirmed {
		return 0
	}
	return l.core.State().Leader
}
