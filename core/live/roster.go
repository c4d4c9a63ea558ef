package live

import (
	"errors"
	"log/slog"
	"math/rand/v2"
	"slices"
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
//  4. An initial member takes part in that election only once each of the others has listed it. A process never lists
//     a second incarnation unless a leader has confirmed it, so one survivor keeps a second cluster from forming.
//
// A Network refuses a reused ID, so a node that uses one directly counts without confirmation, and waits for nobody.
//
// The rules also protect a deposed leader that hasn't noticed yet. It knows every incarnation that elected its successor.
// So if one of those voters starts again, having forgotten the later term, the old leader doesn't count it.

var errReusedID = errors.New("another process has run under this ID, and this one lacks its log: remove this member, and add a node with a new ID")

// incarnation is the process that runs under a node's ID.
type incarnation struct {
	number      uint64 // 0 if there have been several
	isConfirmed bool
	isOnNetwork bool // its Transport is a Network, without a wrapper
}

// counts reports whether the incarnation may take part in a cluster that has had a leader.
func (i incarnation) counts() bool { return i.isConfirmed || i.isOnNetwork }

// roster is what a node knows about incarnations. Messages carry it in the field Responses, which raft uses only within
// a node.
type roster struct {
	known        map[core.NodeID]incarnation
	encoded      []*raftpb.Message // shared with the messages that were sent, so it is never modified
	hasConfirmed bool              // the cluster has had a leader
	awaited      []core.NodeID     // the initial members for which this node still waits, by rule 4
}

// newRoster returns the roster of a node that starts, with a new incarnation.
func newRoster(c Config) roster {
	_, isOnNetwork := c.Transport.(*Network)
	r := roster{known: map[core.NodeID]incarnation{}}
	r.merge(c.ID, incarnation{number: max(rand.Uint64(), 1), isOnNetwork: isOnNetwork})
	if !isOnNetwork {
		r.awaited = c.otherPeers()
	}
	return r
}

// merge records an incarnation, and reports whether that changed the roster. A confirmed incarnation takes precedence;
// otherwise, two different ones rule each other out.
func (r *roster) merge(id core.NodeID, other incarnation) (isChanged bool) {
	old, isKnown := r.known[id]
	switch {
	case !isKnown || other.isConfirmed && !old.isConfirmed:
		r.known[id] = other
	case other.isConfirmed == old.isConfirmed && other.number != old.number && old.number != 0:
		r.known[id] = incarnation{isConfirmed: old.isConfirmed}
	default:
		return false
	}
	r.hasConfirmed = r.hasConfirmed || other.isConfirmed
	r.encoded = nil
	for id, i := range r.known {
		entry := &raftpb.Message{From: new(uint64(id)), Vote: new(i.number), Reject: new(!i.isConfirmed)}
		if i.isOnNetwork {
			entry.Commit = new(uint64(1))
		}
		r.encoded = append(r.encoded, entry)
	}
	return true
}

// decodeIncarnation reads an entry of a roster, which has the number in Vote, !isConfirmed in Reject, and isOnNetwork as
// Commit = 1.
func decodeIncarnation(entry *raftpb.Message) (core.NodeID, incarnation) {
	i := incarnation{number: entry.GetVote(), isConfirmed: !entry.GetReject(), isOnNetwork: entry.GetCommit() == 1}
	return core.NodeID(entry.GetFrom()), i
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

// stopIfIDIsReused takes the node down at once, so that raft sends nothing in the other incarnation's name.
func (l *loop) stopIfIDIsReused() {
	if l.isIDReused() && l.core.Up() {
		l.fail(errReusedID)
		_ = l.core.Crash(core.CrashClean, 0)
	}
}

// admitSender merges a message's roster, and reports whether the message may be passed to raft.
func (l *loop) admitSender(m *raftpb.Message) bool {
	l.mergeRoster(m)
	from := core.NodeID(m.GetFrom())
	sender, _ := incarnationIn(m, from)
	if sender.number != l.roster.known[from].number {
		l.warn(warning{slog.LevelWarn, "dropped a message from a node that started again without its log: remove it, and add a node with a new ID", from})
		if m.GetType() == raftpb.MsgPreVote {
			l.sendRoster(from) // This stops the sender, which might otherwise campaign unnoticed until a leader reaches it.
		}
		return false
	}
	if t := m.GetType(); t == raftpb.MsgVoteResp || t == raftpb.MsgAppResp || t == raftpb.MsgHeartbeatResp {
		l.lastResponse[from] = m
	}
	if isOnlyRoster(m) || len(l.roster.awaited) > 0 {
		return false
	}
	return sender.counts() || !l.roster.hasConfirmed
}

// mergeRoster merges a message's roster, and updates the members for which this node waits. Until the cluster has had a
// leader, the node passes on all news, so that nobody waits for a timeout. It also does so after a pre-vote, which makes
// up for lost messages.
func (l *loop) mergeRoster(m *raftpb.Message) {
	hasNews := false
	for _, entry := range m.GetResponses() {
		hasNews = l.roster.merge(decodeIncarnation(entry)) || hasNews
	}
	if l.roster.hasConfirmed {
		l.roster.awaited = nil
		return
	}
	listed, _ := incarnationIn(m, l.config.ID)
	l.roster.awaited = slices.DeleteFunc(l.roster.awaited, func(id core.NodeID) bool {
		i, isKnown := l.roster.known[id]
		hasRestarted := isKnown && i.number == 0 // It has started twice, and may never list this node.
		return hasRestarted || id == core.NodeID(m.GetFrom()) && listed.number == l.incarnation
	})
	if hasNews || m.GetType() == raftpb.MsgPreVote {
		l.sendRoster(l.config.otherPeers()...)
	}
}

// sendRoster sends a message that carries only the roster. It is a pre-vote response without a term, which raft never
// sends.
func (l *loop) sendRoster(peers ...core.NodeID) {
	for _, id := range peers {
		m := &raftpb.Message{Type: new(raftpb.MsgPreVoteResp), From: new(uint64(l.config.ID)), To: new(uint64(id)), Reject: new(true)}
		sender{l.Node}.Send(l.config.ID, m, nil)
	}
}

func isOnlyRoster(m *raftpb.Message) bool {
	return m.GetType() == raftpb.MsgPreVoteResp && m.GetTerm() == 0
}

// awaitOldCluster gives the cluster that a sole initial member may have had before time to reach it. Within two election
// timeouts, its leader sends a heartbeat, or its followers campaign.
func (l *loop) awaitOldCluster() {
	if isStub(l.config.Transport) || l.roster.known[l.config.ID].counts() {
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
		isKnownToMajority := l.majorityResponded(listsIt) && (isFirstLeader || l.majorityResponded(knowsItIsConfirmed))
		if isKnownToMajority || i.isOnNetwork {
			i.isConfirmed = true
			l.roster.merge(id, i)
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

// knownLeader returns the leader that the node reports. It reports none until its incarnation counts, so a node that
// knows a leader can also help to elect the next one.
func (l *loop) knownLeader() core.NodeID {
	if !l.roster.known[l.config.ID].counts() {
		return 0
	}
	return l.core.State().Leader
}
