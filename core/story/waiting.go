package story

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/deadend"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
)

// This file explains why requests are still waiting.

// tellStuckRequests tells why waiting requests are stuck, as soon as the run has shown the reason. It doesn't repeat
// itself.
func (n *Narrator) tellStuckRequests() {
	stuck := n.nodesWithStuckRequests()
	for i := range n.requests.open {
		r := &n.requests.open[i]
		mayHaveChanged := n.recheck || r.hasMoved || r.isUnexplained() && stuck.Has(r.id.Node)
		r.hasMoved = false
		if mayHaveChanged && !r.toldResult && !r.toldFate {
			n.tellIfStuck(r, n.ledger.Attempt(r.id))
		}
	}
}

func (r *request) isUnexplained() bool { return r.toldObstacle == 0 && !r.toldResult && !r.toldFate }

// nodesWithStuckRequests returns the nodes whose latest unexplained request is stuck. Checking every request after each
// event would be too slow, and the requests at one node get stuck together.
func (n *Narrator) nodesWithStuckRequests() (stuck nodeset.Set) {
	var tried nodeset.Set
	for i := len(n.requests.open) - 1; i >= 0; i-- {
		r := &n.requests.open[i]
		if !r.isUnexplained() || tried.Has(r.id.Node) {
			continue
		}
		tried = tried.With(r.id.Node)
		if a := n.ledger.Attempt(r.id); n.whyStuck(a, n.ledger.Obstacle(n.cluster, a)) != "" {
			stuck = stuck.With(r.id.Node)
		}
	}
	return stuck
}

// tellIfStuck tells a request's first obstacle. A read gets a second item if it is later left queued at a deposed
// leader.
func (n *Narrator) tellIfStuck(r *request, a ledger.Attempt) {
	isRead := r.kind == core.KindRead
	if isRead && n.tellDroppedRead(r, a) || !isRead && r.toldObstacle != 0 {
		return
	}
	obstacle := n.ledger.Obstacle(n.cluster, a)
	if obstacle.At == 0 {
		return
	}
	what := n.stuckAt(obstacle.At, a)
	if r.toldObstacle != 0 {
		if obstacle.Kind != ledger.Deposed || r.toldObstacle == ledger.Deposed {
			return
		}
		what.one, what.many = "{request} is still stuck at {node}", "{requests} are still stuck at {node}"
	}
	if cause := n.whyStuck(a, obstacle); cause != "" {
		r.toldObstacle = obstacle.Kind
		n.tellRequest(r, what, cause)
	}
}

// tellDroppedRead reports whether a waiting read is lost, because it is neither queued at a node nor in flight. If so,
// it adds an item.
func (n *Narrator) tellDroppedRead(r *request, a ledger.Attempt) bool {
	if holder := a.Holder(n.cluster); holder != nil {
		r.queuedAt = holder.ID()
		return false
	}
	if n.ledger.Fate(n.cluster, a) != ledger.Lost {
		r.queuedAt = 0
		return false
	}
	cause := r.mishap.cause
	hasArrived := cause == "" && r.forwardedTo != 0 && n.event.Kind() == core.KindDeliver
	if hasArrived && n.node(r.forwardedTo).State().Leader == 0 {
		cause = say.Fill("{node} knew no leader", r.forwardedTo)
	}
	if r.queuedAt != 0 {
		cause = say.Fill("{leader} stopped leading before it answered", r.queuedAt)
	}
	r.toldFate = true
	n.tellRequest(r, fate{one: "{request} got no answer", many: "{requests} got no answer"}, cause)
	return true
}

// whyStuck describes an obstacle. It returns "" if there is none, or if the obstacle is a link that hasn't lost a
// message yet.
func (n *Narrator) whyStuck(a ledger.Attempt, obstacle ledger.Obstacle) string {
	const but say.Text = "{clause}, but {reason}"
	at, entry := n.node(obstacle.At), a.Entry()
	switch obstacle.Kind {
	case ledger.Frozen:
		return say.Join(but, pick(entry.Applied, n.appliedText(), ""), frozenText(at))
	case ledger.Deposed:
		return say.Fill("it came before {node}’s first commit, so the library keeps it until {node} leads again", at.ID())
	case ledger.CutOffFromLeader:
		if n.losses.lost[entry.Leader].Has(at.ID()) {
			return say.Join(but, say.Text("it is committed"), say.Fill("messages from {leader} were lost", entry.Leader))
		}
	case ledger.NoMajority:
		r := ledger.ReachOf(n.cluster, at, a.Kind != core.KindRead)
		var stored nodeset.Set
		if entry.Index > 0 {
			stored = n.disksWith(entry)
			r.Able |= a.Counted(at)
		}
		// These voters have stored the entry, so only their replies are missing.
		unacknowledged := stored & (r.Unreached | r.Unheard) & r.Lacking() &^ r.Able
		r.Unreached &^= unacknowledged
		r.Unheard |= unacknowledged
		if !n.losses.confirmsBlockedLinks(at.ID(), r) || n.isBeingStored(entry, r.Unheard) {
			return ""
		}
		before := pick(at.ID() == a.Handle.Node, "", say.Fill("{node} forwarded it", a.Handle.Node))
		if unacknowledged != 0 {
			before = pick(r.Voters.IsQuorum(stored), n.copiesText(a), say.Fill("{nodes} stored it", listOf(unacknowledged)))
		}
		before = pick(entry.Applied, n.appliedText(), before)
		// Translators: {share} is, for example, "only 2 of 5 voters".
		return say.Join(but, before, say.Fill("{leader} can count on {share}", at.ID(), shortageText(r)))
	}
	return ""
}

// isBeingStored reports whether an entry is on its way to the disk of any of the given nodes.
func (n *Narrator) isBeingStored(entry ledger.Entry, nodes nodeset.Set) bool {
	for id := range nodes.All() {
		node := n.node(id)
		if entry.Index == 0 || entry.IsOnDisk(node) {
			continue
		}
		bringsEntries := func(m *core.Message) bool { return m.To() == id && len(m.Raft.Entries) > 0 }
		if n.node(entry.Leader).HasReady() || slices.ContainsFunc(n.cluster.InFlight(), bringsEntries) || entry.IsInLog(node) {
			return true
		}
	}
	return false
}

func frozenText(node *core.Node) string {
	return say.Fill(pick(node.Paused(), "{node} is frozen", "{node}’s disk hangs"), node.ID())
}

// overdueAfter is how long a request may wait before the story mentions it. By default, several elections fit into it.
const overdueAfter = 1000 * core.Millisecond

// tellOverdueRequests adds an item, once, for each request that has waited for overdueAfter without an explanation.
func (n *Narrator) tellOverdueRequests() {
	s, now := &n.requests, n.cluster.Now()
	if now < s.nextOverdue {
		return
	}
	s.nextOverdue = core.Never
	for i := range s.open {
		r := &s.open[i]
		switch {
		case !r.isUnexplained() || r.toldOverdue:
		case now < r.sent+overdueAfter:
			s.nextOverdue = min(s.nextOverdue, r.sent+overdueAfter)
		default:
			r.toldOverdue = true
			n.tellOverdue(r, n.ledger.Attempt(r.id))
		}
	}
}

func (n *Narrator) tellOverdue(r *request, a ledger.Attempt) {
	if n.ledger.MostInformative(a).Result.Outcome != core.Pending {
		return
	}
	what := fate{one: "{request} is still waiting at {node}", many: "{requests} are still waiting at {node}", value: r.id.Node.String()}
	if obstacle := n.ledger.Obstacle(n.cluster, a); obstacle.At != 0 {
		what, r.toldObstacle = n.stuckAt(obstacle.At, a), obstacle.Kind
	}
	what.isOverdue = true
	cause := say.Fill("no answer after {time} ms", int64((n.cluster.Now()-r.sent)/core.Millisecond))
	if full := n.fullWindows(a.Entry()); full != 0 {
		cause = join(cause, say.Fill("the window of unacknowledged appends to {nodes} is full", listOf(full)))
	}
	asked := n.node(r.id.Node)
	if leader := n.node(asked.State().Leader); a.Confirmed && leader != nil && asked.Applied() < leader.State().Commit {
		cause = join(cause, say.Fill("{node} must catch up first, and has applied only index {applied} of {commit}",
			r.id.Node, asked.Applied(), leader.State().Commit))
	}
	if r.kind == core.KindRead && deadend.ReadAwaitsNobody(n.cluster, asked) {
		cause = say.Text("only the answer to a heartbeat confirms a read, and no other member is left to send one")
	}
	if a.IsLeftBehind(n.cluster) {
		cause = say.Fill("{node} must catch up first, but it was removed, so its leader sends it no entries", r.id.Node)
	}
	n.tellRequest(r, what, join(pick(a.TookEffect(), n.appliedText(), ""), cause))
}

// fullWindows returns the voters to which a leader can't send an uncommitted entry until they acknowledge earlier ones.
func (n *Narrator) fullWindows(entry ledger.Entry) (full nodeset.Set) {
	leader := n.node(entry.Leader)
	if leader == nil || leader.State().Term != entry.Term || leader.State().Commit >= entry.Index {
		return 0
	}
	for id, p := range leader.Progress() {
		if !p.IsLearner && p.Inflights.Full() && core.Index(p.Next) <= entry.Index {
			full = full.With(id)
		}
	}
	return full
}

// describeOvertakenRead warns that an earlier read of the same key still waits at the same node, because the story
// gives both reads the same name. It returns "" if there is no such read.
func (n *Narrator) describeOvertakenRead(answered *request) string {
	isOvertaken := func(r request) bool {
		isEarlier := r.id.Node == answered.id.Node && r.id.Seq < answered.id.Seq
		return isEarlier && r.name == answered.name && !r.toldResult
	}
	if !slices.ContainsFunc(n.requests.open, isOvertaken) {
		return ""
	}
	return say.Fill("an earlier read of {key} is still unanswered", say.Verbatim(clip(answered.text)))
}
