package availability

import (
	"slices"

	"glassraft/core"
	"glassraft/core/internal/nodeset"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// Cause says what has held up the clients' writes.
type Cause struct {
	Kind     CauseKind
	Obstacle Obstacle    // what drew it out
	Leader   core.NodeID // the leader that worked, or had last worked; 0 if there was none
	Other    core.NodeID // for a handover, the successor; for a deposed leader, the node that raised the term
	Nodes    nodeset.Set // for DisksSlow and ClientsElsewhere
}

// Obstacle says what most of a cause's time went into, other than a timeout, an election and a commit at their usual speed.
type Obstacle uint8

const (
	NoObstacle      Obstacle = iota
	MajorityMissing          // no node at all could reach a majority of its voters
	MajoritySlow             // every majority included a slow disk
	VotesLost                // the network lost messages of an election at random
	RetriesLate              // a leader worked and had nothing to commit, but no client had tried again
	obstacles
)

// CauseKind classifies a Cause.
type CauseKind uint8

const (
	Unknown          CauseKind = iota // a leader worked, and no fault explains the wait
	NoLeader                          // no leader has worked yet
	Crashed                           // the leader crashed
	PowerCut                          // all nodes crashed at once
	Panicked                          // the leader panicked
	Stopped                           // the leader stopped cleanly, without a handover
	HandingOver                       // the leader began to hand over, and the outcome isn't known
	HandedOver                        // its successor campaigned on its order, and won that election
	HandoverFailed                    // the handover ended in any other way
	Frozen                            // the leader was paused
	Removed                           // the leader was removed from the cluster
	CutOff                            // the network separated the leader from a majority that was running
	NoMajority                        // too many of the leader's voters were missing for other reasons
	NoQuorum                          // no node could reach a majority, and the old leader was not the reason
	SteppedDown                       // the leader hadn't heard from a majority in time (CheckQuorum)
	Deposed                           // another node started an election
	DeposedOnReturn                   // a node raised its term while it was cut off, and came back
	LaterTerm                         // the leader was deposed by a term whose candidate is no longer known
	LeaderDiskHung                    // the leader's disk hung
	DisksHung                         // the leader had no majority without followers whose disks hung
	DisksSlow                         // the writes waited for slow disks
	LinksSlow                         // the writes waited for slow links or distant nodes
	MessagesLost                      // a leader worked, but the network lost messages at random
	ClientsElsewhere                  // a leader worked, but the clients were at nodes that were out of touch with it
)

// Text returns the cause as a clause, such as "S1 crashed".
func (c Cause) Text() say.Text {
	impliesNoMajority := slices.Contains([]CauseKind{NoMajority, NoQuorum, DisksHung, PowerCut}, c.Kind)
	switch {
	case c.Obstacle == MajorityMissing && !impliesNoMajority:
		// Translators: {cause} is a clause such as "S1 crashed".
		return say.Fill("{cause}, and no node could reach a majority", c.kindText())
	case c.Obstacle == MajoritySlow && c.Kind == DisksSlow:
		return say.Count(c.Nodes.Len(), "{cause}, and the majority needed it", "{cause}, and every majority included one of them", c.kindText())
	case c.Obstacle == MajoritySlow:
		return say.Fill("{cause}, and slow disks held up the election", c.kindText())
	case c.Obstacle == VotesLost:
		return say.Fill("{cause}, and lost messages held up the election", c.kindText())
	case c.Obstacle == RetriesLate:
		return say.Fill("{cause}, and the clients were slow to retry", c.kindText())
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
	case HandedOver:
		return say.Fill("{leader} handed over to {successor}", c.Leader, c.Other)
	case HandingOver:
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
	case NoQuorum:
		return "no node could reach a majority"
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
	case DisksSlow:
		return say.Count(c.Nodes.Len(), "{nodes}’s disk was slow", "the disks of {nodes} were slow", english.List(c.Nodes.IDs()))
	case LinksSlow:
		return say.Fill("messages between {leader} and its followers were slow", c.Leader)
	case MessagesLost:
		return say.Fill("messages between {leader} and its followers were lost", c.Leader)
	case ClientsElsewhere:
		return say.Fill("the clients had sent their writes to {nodes}, which couldn’t answer", english.List(c.Nodes.IDs()))
	}
	return "there was a working leader, but no write got through"
}
