package availability

import (
	"glassraft/core"
	"glassraft/core/say"
)

// Cause says why an outage began.
type Cause struct {
	Kind   CauseKind
	Leader core.NodeID // the last working leader before the outage; 0 if there was none
	Other  core.NodeID // for a handover, the successor; for a deposed leader, the node that raised the term
	// LackedMajority reports that at some time in the outage, no node at all could reach a majority of its voters.
	LackedMajority bool
}

// CauseKind classifies a Cause.
type CauseKind uint8

const (
	Unknown          CauseKind = iota // a leader worked, and no fault explains the wait
	NoLeader                          // no leader has worked yet
	Crashed                           // the leader crashed
	PowerCut                          // all nodes crashed at once
	Panicked                          // the leader panicked
	Stopped                           // the leader stopped cleanly, without a handover
	ShutDown                          // the leader handed over, and then stopped cleanly
	HandedOver                        // the leader began to hand over
	HandoverFailed                    // the leader began to hand over, and gave up
	Frozen                            // the leader was paused
	Removed                           // the leader was removed from the cluster
	CutOff                            // the network separated the leader from a majority that was running
	NoMajority                        // too many of the leader's voters were missing for other reasons
	SteppedDown                       // the leader hadn't heard from a majority in time (CheckQuorum)
	Deposed                           // another node started an election
	DeposedOnReturn                   // a node raised its term while it was cut off, and came back
	LaterTerm                         // the leader was deposed by a term whose candidate is no longer known
	LeaderDiskHung                    // the leader's disk hung
	DisksHung                         // the leader had no majority without followers whose disks hung
	LeaderDiskSlow                    // the leader's disk was slow
	DisksSlow                         // the leader had no majority without followers whose disks were slow
	MessagesLost                      // the leader had no majority without links that lose messages
	ClientsElsewhere                  // a leader worked, but the clients waited for nodes that it couldn't reach
)

// Text returns the cause as a clause, such as "S1 crashed".
func (c Cause) Text() say.Text {
	impliesIt := c.Kind == NoMajority || c.Kind == DisksHung || c.Kind == PowerCut
	if c.LackedMajority && !impliesIt {
		// Translators: {cause} is a clause such as "S1 crashed".
		return say.Fill("{cause}, and no node could reach a majority", c.kindText())
	}
	return c.kindText()
}

func (c Cause) kindText() say.Text {
	switch c.Kind {
	case NoLeader:
		return "there was no working leader"
	case Crashed:
		return say.Fill("{node} crashed", c.Leader)
	case PowerCut:
		return "the power failed"
	case Panicked:
		return say.Fill("{node} panicked", c.Leader)
	case Stopped:
		return say.Fill("{leader} stopped without handing over", c.Leader)
	case ShutDown:
		return say.Fill("{leader} handed over to {successor} before it shut down", c.Leader, c.Other)
	case HandedOver:
		return say.Fill("{leader} was handing over to {successor}", c.Leader, c.Other)
	case HandoverFailed:
		return say.Fill("{leader} failed to hand over to {successor}", c.Leader, c.Other)
	case Frozen:
		return say.Fill("{node} was frozen", c.Leader)
	case Removed:
		return say.Fill("{leader} was removed from the voters", c.Leader)
	case CutOff:
		return say.Fill("{leader} was cut off from the majority", c.Leader)
	case NoMajority:
		return say.Fill("{leader} had no majority", c.Leader)
	case SteppedDown:
		return say.Fill("{leader} stepped down, because it hadn’t heard from a majority", c.Leader)
	case Deposed:
		return say.Fill("{node} started an election, which deposed {leader}", c.Other, c.Leader)
	case DeposedOnReturn:
		return say.Fill("{node} came back with a higher term, which deposed {leader}", c.Other, c.Leader)
	case LaterTerm:
		return say.Fill("a later term deposed {leader}", c.Leader)
	case LeaderDiskHung:
		return say.Fill("{node}’s disk hung", c.Leader)
	case DisksHung:
		return say.Fill("{leader} had no majority, because its followers’ disks hung", c.Leader)
	case LeaderDiskSlow:
		return say.Fill("{leader}’s disk was slow", c.Leader)
	case DisksSlow:
		return say.Fill("{leader} had to wait for its followers’ slow disks", c.Leader)
	case MessagesLost:
		return say.Fill("messages between {leader} and its followers were lost", c.Leader)
	case ClientsElsewhere:
		return say.Fill("the clients had sent their writes to nodes that {leader} couldn’t reach", c.Leader)
	}
	return "there was a working leader, but no write got through"
}
