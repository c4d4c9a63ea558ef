package situation

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/say"
	"glassraft/core/view"
)

// span is a range of durations.
type span struct{ least, most core.Time }

func (s span) text() say.Text {
	if s.least == s.most {
		return say.Fill("{time} ms", millis(s.least))
	}
	return say.Fill("{least} to {most} ms", millis(s.least), millis(s.most))
}

// millis formats a time with at most one decimal.
func millis(t core.Time) string {
	return strings.TrimSuffix(fmt.Sprintf("%.1f", float64(t)/float64(core.Millisecond)), ".0")
}

func (f *facts) ticks(id core.NodeID, count int) core.Time {
	return core.Time(count) * f.History.Cluster().Nodes()[id-1].TickLength()
}

func (f *facts) timeoutOf(id core.NodeID) span {
	return span{f.ticks(id, f.options(id).ElectionTick), f.ticks(id, f.options(id).ElectionTickTop)}
}

func (f *facts) latency(from, to core.NodeID) span {
	link, _, _ := f.History.Cluster().Link(core.LinkID{From: from, To: to}) // A node's way to itself takes no time.
	if f.node(from).Far != f.node(to).Far {
		return span{link.LatencyMin + core.FarDelay, link.LatencyMax + core.FarDelay}
	}
	return span{link.LatencyMin, link.LatencyMax}
}

// addSlowWay adds a sentence about the way between a node and its peers, with the repairs. If the way leads to the other data centre,
// and its links alone are fast enough, bringing the far nodes back comes first.
func (f *facts) addSlowWay(s *Situation, text say.Text, id core.NodeID, peers ...core.NodeID) {
	s.add(text)
	across := filter(peers, func(peer core.NodeID) bool { return f.node(peer).Far != f.node(id).Far })
	areLinksTooSlow := across == nil || f.roundTrip(id, across...).most-2*core.FarDelay >= f.timeoutOf(id).least
	if areLinksTooSlow {
		s.Moves = append(s.Moves, f.fasterLinks())
	}
	if across != nil {
		far := f.nodes(isFar)
		bringBack := forEach(far, say.Fill("Bring back {nodes}", names(far)), func(id core.NodeID) core.Event { return core.SetDistance{Node: id} })
		s.add(say.Fill("That includes {delay} each way between the data centres.", Duration(core.FarDelay)), bringBack)
	}
	s.lesson = lesson("random-timeouts", "Timeouts")
}

// roundTrip covers the round trips between a node and each of its peers.
func (f *facts) roundTrip(id core.NodeID, peers ...core.NodeID) span {
	all := span{least: core.Never}
	for _, peer := range peers {
		there, back := f.latency(id, peer), f.latency(peer, id)
		all = span{min(all.least, there.least+back.least), max(all.most, there.most+back.most)}
	}
	return all
}

// writeTime returns how long a node's disk takes to save a vote, at its normal speed.
func (f *facts) writeTime(id core.NodeID) span {
	if disk := f.History.Config().Disk; f.options(id).AsyncStorageWrites {
		return span{disk.WriteMin, disk.WriteMax}
	}
	return span{}
}

// isTooSlow reports whether a peer's answer can take longer than a node's shortest election timeout.
func (f *facts) isTooSlow(n *view.Node, peer core.NodeID) bool {
	isInTouch := f.answers(n, peer) || f.reach[n.ID][peer] == check.PeerMovedOn
	return peer != n.ID && isInTouch && f.roundTrip(n.ID, peer).most+f.writeTime(peer).most >= f.timeoutOf(n.ID).least
}

// addTiming gives the numbers if clocks, disks or links may keep a node from hearing a majority in time.
func (f *facts) addTiming(s *Situation, n *view.Node) {
	isInTime := func(id core.NodeID) bool { return f.answers(n, id) && !f.isTooSlow(n, id) }
	if !n.Membership.IsQuorum(isInTime) {
		f.addRoundTrips(s, n, voters(n.Membership))
	}
	f.addSpeeds(s)
}

// addRoundTrips gives a node's round trips to some peers, if they may exceed its election timeout.
func (f *facts) addRoundTrips(s *Situation, n *view.Node, peers []core.NodeID) {
	slow := filter(peers, func(id core.NodeID) bool { return f.isTooSlow(n, id) })
	if slow == nil {
		return
	}
	trip, timeout := f.roundTrip(n.ID, slow...), f.timeoutOf(n.ID)
	differs := func(e core.SetLink) bool { return trip != span{2 * e.Link.LatencyMin, 2 * e.Link.LatencyMax} }
	isUniform := !slices.ContainsFunc(f.links, differs) && f.hasSameTimeouts()
	text := say.Fill("A round trip between {node} and {others} takes {trip}, and {node}’s election timeout is {timeout}.", n.ID, anyOf(slow), trip.text(), timeout.text())
	if isUniform && !f.options(n.ID).CheckQuorum { // With CheckQuorum, the timeout also limits a leader.
		text = say.Fill("A round trip takes {trip}, but candidates wait only {timeout}.", trip.text(), timeout.text())
	}
	write := f.writeTime(slow[0])
	if trip.most < timeout.least || write.most >= timeout.least {
		text = say.Fill("Saving a vote takes {write} and a round trip {trip}, but {node} waits only {timeout}.", write.text(), trip.text(), n.ID, timeout.text())
	}
	f.addSlowWay(s, text, n.ID, slow...)
}

// addTimeout gives a candidate's timeout if that varies too little, or if nothing else explains the wait.
func (f *facts) addTimeout(s *Situation, n *view.Node) {
	timeout := f.timeoutOf(n.ID)
	isNarrow := timeout.most-timeout.least < f.links[0].Link.LatencyMin
	if isNarrow && f.hasSameTimeouts() && s.lesson.Action == "" {
		s.add(say.Fill("All nodes wait {timeout}, so they tend to time out together and split the vote.", timeout.text()), timeOut(n.ID))
		s.lesson = lesson("random-timeouts", "Timeouts")
	} else if s.Sentence == "" {
		s.Sentence = say.Fill("{node} waits {timeout} before each election.", n.ID, timeout.text())
	}
}

func (f *facts) hasSameTimeouts() bool {
	return f.nodes(func(n *view.Node) bool { return f.timeoutOf(n.ID) != f.timeoutOf(1) }) == nil
}

// addLateHeartbeats gives the numbers if a leader's heartbeats can be further apart than a follower waits.
func (f *facts) addLateHeartbeats(s *Situation, leader, follower core.NodeID) {
	interval, way, timeout := f.ticks(leader, f.options(leader).HeartbeatTick), f.latency(leader, follower), f.timeoutOf(follower)
	if max(interval+way.most-way.least, way.most) >= timeout.least {
		f.addSlowWay(s, say.Fill("{leader}’s heartbeats leave every {interval} ms and take {latency} to reach {node}, which waits only {timeout}.",
			leader, millis(interval), way.text(), follower, timeout.text()), follower, leader)
	}
}

// addSpeeds names the clocks that are clearly off and the disks that are slow.
func (f *facts) addSpeeds(s *Situation) {
	const tolerance = normalSpeed / 5
	var clauses []say.Text
	reset := Move{Label: "Reset the speeds"}
	for _, id := range f.nodes(runs) {
		n := f.node(id)
		if n.ClockSpeed != 0 && (n.ClockSpeed < normalSpeed-tolerance || n.ClockSpeed > normalSpeed+tolerance) {
			clauses = append(clauses, say.Fill("{node}’s clock runs at {speed} speed", id, n.ClockSpeed))
			reset.Events = append(reset.Events, core.SetClock{Node: id, Speed: normalSpeed})
		}
		if n.Async && 0 < n.DiskSpeed && n.DiskSpeed < normalSpeed-tolerance {
			clauses = append(clauses, say.Fill("{node}’s disk runs at {speed} speed", id, n.DiskSpeed))
			reset.Events = append(reset.Events, core.SetDisk{Node: id, Speed: normalSpeed})
		}
	}
	s.add(sentence(clauses), reset)
}

// fasterLinks gives slow links the default latency, or less if the timeouts are shorter than the default ones.
func (f *facts) fasterLinks() Move {
	const flightsPerSlack = 5 // as in the default configuration: 20 ms, and 100 ms between a heartbeat and the shortest timeout
	most := core.Defaults().Link.LatencyMax
	for _, n := range f.Frame.Nodes {
		slack := core.Time(f.options(n.ID).ElectionTick-f.options(n.ID).HeartbeatTick) * f.History.Config().TickInterval
		most = min(most, slack/flightsPerSlack)
	}
	return Move{Label: "Speed up the links", Events: f.changeLinks(func(l *core.Link) {
		if l.LatencyMax > most {
			l.LatencyMin, l.LatencyMax = min(l.LatencyMin, most/2), most
		}
	})}
}
