package situation

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

type span struct{ least, most core.Time }

func (s span) text() say.Text {
	if s.least == s.most {
		return say.Fill("{time} ms", millis(s.least))
	}
	return say.Fill("{least} to {most} ms", millis(s.least), millis(s.most))
}

// Durations returns a range of times, such as "1 to 5 ms".
func Durations(least, most core.Time) say.Text { return span{least, most}.text() }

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
	// A node has no link to itself, so that latency is 0.
	link, _, _ := f.History.Cluster().Link(core.LinkID{From: from, To: to})
	if f.node(from).Far != f.node(to).Far {
		return span{link.LatencyMin + core.FarDelay, link.LatencyMax + core.FarDelay}
	}
	return span{link.LatencyMin, link.LatencyMax}
}

// addSlowPath adds text, which is about the slow network between a node and its peers, and the repairs. If some peers
// are in the other data centre, and only the distance makes the links too slow, the first repair brings the far nodes
// back.
func (f *facts) addSlowPath(s *Situation, text say.Text, id core.NodeID, peers ...core.NodeID) {
	s.add(text)
	across := filter(peers, func(peer core.NodeID) bool { return f.node(peer).Far != f.node(id).Far })
	areLinksTooSlow := across == nil || f.roundTrip(id, across...).most-2*core.FarDelay >= f.timeoutOf(id).least
	if areLinksTooSlow {
		s.Moves = append(s.Moves, f.fasterLinks())
	}
	if across != nil {
		far := f.nodes(isFar)
		bringBack := forEach(far, say.Fill("Bring back {nodes}", names(far)), func(id core.NodeID) core.Event { return core.SetDistance{Node: id} })
		s.add(say.Fill("The distance between the data centres accounts for {delay} each way.", availability.Duration(core.FarDelay)), bringBack)
	}
	s.secondMove, s.isTooSlow = lesson("random-timeouts", "Timeouts"), true
}

// roundTrip returns the range of the round-trip times between a node and some peers.
func (f *facts) roundTrip(id core.NodeID, peers ...core.NodeID) span {
	all := span{least: core.Never}
	for _, peer := range peers {
		there, back := f.latency(id, peer), f.latency(peer, id)
		all = span{min(all.least, there.least+back.least), max(all.most, there.most+back.most)}
	}
	return all
}

// isTooSlow reports whether a peer's response can take longer than n's shortest election timeout. If peer is n, the
// response is n's own vote, which has to be saved.
func (f *facts) isTooSlow(n *view.Node, peer core.NodeID) bool {
	isInTouch := f.answers(n, peer) || f.diagnosis(n.ID).MovedOn.Has(peer)
	return isInTouch && f.roundTrip(n.ID, peer).most+f.writeTime(peer).most >= f.timeoutOf(n.ID).least
}

// isTooEarlyToJudge reports whether n's election timeout is so long that there has hardly been time for an election
// since the user last acted.
func (f *facts) isTooEarlyToJudge(n *view.Node) bool {
	elapsed := f.Frame.Now - f.History.Time(stop.SinceLatestAction(f.History).Action)
	isSlow := func(id core.NodeID) bool { return f.isTooSlow(n, id) }
	timeout := f.timeoutOf(n.ID).most
	isLong := n.ClockSpeed == 0 && timeout >= 1000*core.Millisecond
	return isLong && f.Occasion != Quiet && elapsed < 2*timeout && filter(voters(n.Membership), isSlow) == nil
}

// addTiming adds the relevant times and speeds if clocks, disks or links may keep a node from hearing from a majority
// in time.
func (f *facts) addTiming(s *Situation, n *view.Node) {
	isInTime := func(id core.NodeID) bool { return f.answers(n, id) && !f.isTooSlow(n, id) }
	if !n.Membership.IsQuorum(isInTime) {
		f.addRoundTrips(s, n, voters(n.Membership))
		s.isTooSlow = s.isTooSlow || f.isTooSlow(n, n.ID)
	}
	f.addSpeeds(s)
}

// addRoundTrips adds a node's round-trip times to some peers, if their responses may take longer than its election
// timeout.
func (f *facts) addRoundTrips(s *Situation, n *view.Node, peers []core.NodeID) {
	slow := filter(peers, func(id core.NodeID) bool { return id != n.ID && f.isTooSlow(n, id) })
	if slow == nil {
		return
	}
	trip, timeout := f.roundTrip(n.ID, slow...), f.timeoutOf(n.ID)
	differs := func(e core.SetLink) bool { return trip != span{2 * e.Link.LatencyMin, 2 * e.Link.LatencyMax} }
	isUniform := !slices.ContainsFunc(f.links, differs) && f.hasSameTimeouts()
	text := say.Fill("A round trip between {node} and {others} takes {trip}, and {node}’s election timeout is {timeout}.", n.ID, anyOf(slow), trip.text(), timeout.text())
	if isUniform && f.hasCampaigned() && !f.options(n.ID).CheckQuorum { // With CheckQuorum, the timeout also limits a leader.
		text = say.Fill("A round trip takes {trip}, but candidates wait only {timeout}.", trip.text(), timeout.text())
	}
	write := f.writeTime(slow...)
	if trip.most < timeout.least || write.most >= timeout.least {
		text = say.Fill("A disk write on {others} takes {write} and a round trip {trip}, but {node}’s election timeout is {timeout}.",
			anyOf(slow), write.text(), trip.text(), n.ID, timeout.text())
		s.omitsWriteTime = true // The sentence already gives it.
	}
	hasSlowDisk := slices.ContainsFunc(slow, f.isDiskSlow)
	if hasSlowDisk && write.most > trip.most { // addSpeeds offers the repair.
		s.add(text)
		s.isTooSlow = true
		return
	}
	f.addSlowPath(s, text, n.ID, slow...)
}

// hasCampaigned reports whether any node is asking for votes, or has done so since the user last acted.
func (f *facts) hasCampaigned() bool {
	return f.nodes(campaigns) != nil || len(f.changesSince(stop.SinceLatestAction(f.History).Action, stop.Campaigns, stop.AsksForPreVotes)) > 0
}

// addTimeout adds a candidate's election timeout, if its range is so narrow that split votes are likely, or if nothing
// else explains why there is no leader.
func (f *facts) addTimeout(s *Situation, n *view.Node) {
	timeout := f.timeoutOf(n.ID)
	isNarrow := timeout.most-timeout.least < f.links[0].Link.LatencyMin
	if isNarrow && f.hasSameTimeouts() && !s.isTooSlow {
		s.add(say.Fill("All nodes wait {timeout}, so they tend to time out together and split the vote.", timeout.text()), timeOut(n.ID))
		s.secondMove = lesson("random-timeouts", "Timeouts")
	} else if s.Sentence == "" {
		s.Sentence = say.Fill("{node} waits {timeout} before each election.", n.ID, timeout.text())
	}
}

func (f *facts) hasSameTimeouts() bool {
	return f.nodes(func(n *view.Node) bool { return f.timeoutOf(n.ID) != f.timeoutOf(1) }) == nil
}

// addLateHeartbeats adds the relevant times if the gap between a leader's heartbeats can exceed a follower's election
// timeout.
func (f *facts) addLateHeartbeats(s *Situation, leader, follower core.NodeID) {
	interval, latency, timeout := f.ticks(leader, f.options(leader).HeartbeatTick), f.latency(leader, follower), f.timeoutOf(follower)
	if max(interval+latency.most-latency.least, latency.most) >= timeout.least {
		f.addSlowPath(s, say.Fill("{leader}’s heartbeats leave every {interval} ms and take {latency} to reach {node}, which waits only {timeout}.",
			leader, millis(interval), latency.text(), follower, timeout.text()), follower, leader)
	}
}

// fasterLinks returns the move that gives slow links the default latency, or less if the timeouts are shorter than the
// default ones.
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

// longerTimeouts returns a sentence and a move that restarts the members with longer election timeouts, as an operator
// would if elections fail because of slow links or disks. In any other situation, the sentence is "". Members that are
// down restart too, because a single short timeout would disrupt the next election.
func (f *facts) longerTimeouts(s *Situation) (say.Text, Move) {
	const (
		answersPerTimeout = 3  // A vote may queue behind another write, and then the winner's first heartbeat must arrive.
		roundTo           = 50 // ticks
	)
	isUnsettled := f.leader == nil || f.Occasion == Circles
	if !s.isTooSlow || !isUnsettled || !f.hasCampaigned() {
		return "", Move{}
	}
	nodes, tick, least := filter(f.nodes(f.isCountedOn), f.canReturn), f.History.Config().TickInterval, 0
	for _, id := range nodes {
		answer := f.roundTrip(id, nodes...).most + f.writeTime(nodes...).most
		ownTick := min(tick, f.ticks(id, 1)) // A fast clock needs more ticks.
		least = max(least, int(answersPerTimeout*answer/ownTick), f.options(id).ElectionTick)
	}
	least += roundTo - least%roundTo
	var changes core.OptionChanges
	// Parsing a number can't fail here, and isPossible checks the range.
	_ = changes.SetOption("election-tick", strconv.Itoa(least))
	_ = changes.SetOption("election-tick-top", strconv.Itoa(2*least))
	m := Move{Label: "Use longer timeouts"}
	for _, id := range nodes {
		if f.node(id).Up {
			m.Events = append(m.Events, ShutDown(f.node(id)))
		}
	}
	for _, id := range nodes {
		m.Events = append(m.Events, core.Restart{Node: id, Options: changes})
	}
	if !f.isPossible(m) {
		return "", Move{}
	}
	timeout := span{core.Time(least) * tick, core.Time(2*least) * tick}
	return say.Fill("“Use longer timeouts” restarts the members with election timeouts of {timeout}. The links and disks stay as they are.", timeout.text()), m
}
