package availability

import (
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
)

// holdUp is what keeps writes from being answered at one moment.
type holdUp struct {
	Cause
	event int // see Outage.CauseEvent
}

func (h holdUp) isOpenHandover() bool { return h.Kind == HandingOver || h.Kind == HandoverFailed }

func (h holdUp) with(o Obstacle) holdUp {
	h.Obstacle = o
	return h
}

// evidence holds what it takes to name the hold-up after each event, besides the leadership.
type evidence struct {
	slowed  nodeset.Set // the nodes whose disks are slow, or still have writes from when they were
	distant nodeset.Set // the nodes whose links with the leader take over twice the usual time

	asked nodeset.Set // the nodes that got the waiting writes or, if none is waiting, the latest that were
	// stranded is the hold-up that the clients have met since the latest attempt to write. It may have swallowed their
	// requests, so it is to blame until they try again.
	stranded holdUp
	// hasLostMessage reports that a relevant message was lost at random in this wait, since a leader came or went.
	hasLostMessage bool
}

func hasSlowDisk(n *core.Node) bool {
	const usual = 1000
	return n.Options().WritesTakeTime() && !n.DiskHangs() && n.DiskSpeed() < usual
}

// noteSpeeds must be called whenever the leader or a fault may have changed.
func (v *evidence) noteSpeeds(c *core.Cluster, leader core.NodeID) {
	v.distant = 0
	for _, n := range c.Nodes() {
		if hasSlowDisk(n) {
			v.slowed = v.slowed.With(n.ID())
		}
		if leader != 0 && delay(c, leader, n.ID())+delay(c, n.ID(), leader) > 4*c.Config().Link.LatencyMax {
			v.distant = v.distant.With(n.ID())
		}
	}
}

// delay returns how long a message takes on average.
func delay(c *core.Cluster, from, to core.NodeID) core.Time {
	link, _, _ := c.Link(core.LinkID{From: from, To: to}) // A node has no link to itself, so that delay is 0.
	mean := (link.LatencyMin + link.LatencyMax) / 2
	if c.IsFar(from) != c.IsFar(to) {
		return mean + core.FarDelay
	}
	return mean
}

// writingSlowly returns the slowed nodes that are waiting for their disks, and forgets those that have recovered.
func (v *evidence) writingSlowly(c *core.Cluster) (nodes nodeset.Set) {
	for id := range v.slowed.All() {
		n := c.Nodes()[id-1]
		if writes, _ := n.Pending(); len(writes) > 0 && !n.DiskHangs() {
			nodes = nodes.With(id)
		} else if !hasSlowDisk(n) {
			v.slowed = v.slowed.Without(id)
		}
	}
	return nodes
}

func (v *evidence) noteLostMessage(c *core.Cluster, fx core.MessageLost, hasLeader bool) {
	if fx.Reason != core.LostOnLink || ledger.IsBlocked(c, fx.Message.From(), fx.Message.To()) {
		return
	}
	switch fx.Message.Raft.GetType() {
	case raftpb.MsgVote, raftpb.MsgVoteResp, raftpb.MsgPreVote, raftpb.MsgPreVoteResp, raftpb.MsgTimeoutNow:
		v.hasLostMessage = v.hasLostMessage || !hasLeader
	case raftpb.MsgProp, raftpb.MsgApp, raftpb.MsgAppResp:
		v.hasLostMessage = v.hasLostMessage || hasLeader
	}
}

// withoutLeader returns the hold-up while no leader works.
func (v *evidence) withoutLeader(c *core.Cluster, l *leadership) holdUp {
	writing, running := v.writingSlowly(c), nodeset.Set(0)
	for _, n := range c.Nodes() {
		if n.Up() && !n.Frozen() {
			running = running.With(n.ID())
		}
	}
	needsSlowDisk := writing != 0 && l.reach.Voters.WithoutMajority(running&^writing) != 0
	switch parties := writing & nodeset.Of(l.leader, l.loss.Other); {
	case l.lacksMajority && l.isLossOver(running):
		return holdUp{Cause: Cause{Kind: NoQuorum, Obstacle: MajorityMissing, Leader: l.leader}}
	case l.lacksMajority:
		return l.loss.with(MajorityMissing)
	case parties != 0 && l.loss.Kind == HandingOver:
		return v.slowDisks(l, parties)
	case l.loss.Kind == DisksSlow:
		return v.slowDisks(l, l.loss.Nodes)
	case needsSlowDisk:
		return l.loss.with(MajoritySlow)
	case v.hasLostMessage:
		return l.loss.with(VotesLost)
	}
	return l.loss
}

// isLossOver reports whether what cost the cluster its leader can no longer be a reason why it lacks a majority.
func (l *leadership) isLossOver(running nodeset.Set) bool {
	switch l.loss.Kind {
	case NoLeader, NoMajority, DisksHung, LeaderDiskHung, CutOff:
		return false
	case Crashed, Stopped, Panicked, Frozen:
		return running.Has(l.leader)
	case PowerCut:
		return running != 0
	}
	return true
}

// withLeader returns the hold-up while a leader works. usual is to blame if nothing else is.
func (v *evidence) withLeader(c *core.Cluster, l *leadership, usual holdUp) holdUp {
	leader, writing := c.Nodes()[l.leader-1], v.writingSlowly(c)
	isCommitting := past.LastID(leader).Index > leader.State().Commit
	isStranded := v.stranded.Kind != Unknown
	serving := v.asked & l.serving
	waitsFor := func(nodes nodeset.Set) bool {
		areAllThere := serving != 0 && serving&^nodes == 0
		return isCommitting && l.needs(nodes) || !isStranded && areAllThere
	}
	switch {
	case leader.DiskHangs() && v.asked.Has(l.leader) && serving.Without(l.leader) == 0: // Its followers can still commit and answer.
		return holdUp{Cause: Cause{Kind: LeaderDiskHung, Leader: l.leader}}
	case v.asked != 0 && serving == 0:
		v.stranded = holdUp{Cause: Cause{Kind: ClientsElsewhere, Leader: l.leader, Nodes: v.asked}}
		return v.stranded
	case writing.Has(l.leader) && leader.BlockingWrite() != nil:
		return v.slowDisks(l, nodeset.Of(l.leader))
	case writing != 0 && waitsFor(writing):
		return v.slowDisks(l, writing&serving)
	case v.hasLostMessage && (isCommitting || !isStranded):
		return holdUp{Cause: Cause{Kind: MessagesLost, Leader: l.leader}}
	case v.distant != 0 && waitsFor(v.distant):
		return holdUp{Cause: Cause{Kind: LinksSlow, Leader: l.leader}}
	case isStranded && !isCommitting:
		return v.stranded.with(RetriesLate)
	}
	return usual
}

// slowDisks blames the disks of some nodes, or all the slow ones if no majority can do without them.
func (v *evidence) slowDisks(l *leadership, nodes nodeset.Set) holdUp {
	cause := Cause{Kind: DisksSlow, Leader: l.leader, Nodes: nodes}
	if l.needs(v.slowed) {
		cause.Nodes, cause.Obstacle = v.slowed&l.reach.Able&l.reach.Voters.All(), MajoritySlow
	}
	return holdUp{Cause: cause}
}

// needs reports whether the leader had no majority without some nodes when it last worked.
func (l *leadership) needs(nodes nodeset.Set) bool {
	return l.reach.Voters.WithoutMajority(l.reach.Able&^nodes) != 0
}
