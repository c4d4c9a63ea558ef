package view

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/english"
)

// This file explains ticks, timers and the speeds of clocks.

// explainTick explains which timers fired, if any.
func (s *explainer) explainTick(e core.Tick) (string, string) {
	fired := s.effects.Of(core.KindTimerFired)
	c, changed := s.lastStateChange(e.Node)
	switch {
	case len(fired) > 1:
		return fmt.Sprintf("%s pass on %v’s clock: %s", english.Count(e.Count, "tick"), e.Node, s.describeTimers(e.Node, fired)), "Raft paper §5.2"
	case s.quorumLost(e.Node):
		return s.describeQuorumLoss(e.Node), "Raft dissertation §6.2"
	case len(fired) == 0 && s.describeAbortedTransfer() != "":
		return "", "Raft dissertation §3.10" // Explain adds the sentence from describeAbortedTransfer
	case len(fired) == 0 && s.passedQuorumCheck(e.Node):
		return fmt.Sprintf("%v has heard from a majority within an election timeout, so it stays the leader (CheckQuorum).", e.Node), "Raft dissertation §6.2"
	case len(fired) == 0:
		return fmt.Sprintf("%s %s on %v’s clock. Nothing else happens.", english.Count(e.Count, "tick"), english.Choose(e.Count, "passes", "pass"), e.Node), ""
	case !fired[0].(core.TimerFired).Election:
		return s.explainHeartbeatTimer(e.Node), "Raft paper §5.2"
	}
	n, _ := s.before.Node(e.Node)
	waited := ""
	if n.Timer != nil {
		waited = " for " + formatMillis(n.Timer.Total)
	}
	reason := fmt.Sprintf("%v hasn’t heard from a leader%s", e.Node, waited)
	switch {
	case n.Role == core.PreCandidate.String():
		// The timer may have started before the node became a pre-candidate, because a Campaign
		// event does not restart it. So this sentence mentions no duration.
		reason = fmt.Sprintf("%v times out before a majority agrees to vote for it", e.Node)
	case changed && c.Before.Role == core.Candidate:
		reason = fmt.Sprintf("%v has campaigned%s without winning a majority", e.Node, waited)
	}
	return s.explainCampaign(e.Node, reason), "Raft paper §5.2"
}

// describeClockCatchUp explains the timers that fired because a node's clock had to catch up with the
// cluster's before the event; "" if none did. It ends with a space.
func (s *explainer) describeClockCatchUp(id core.NodeID) string {
	first := fmt.Sprintf("First, %v’s clock catches up with the others", id)
	if fired := s.effects.Of(core.KindTimerFired); len(fired) > 0 {
		return first + ": " + s.describeTimers(id, fired) + " "
	}
	if s.quorumLost(id) {
		return first + ". " + s.describeQuorumLoss(id) + " "
	}
	return ""
}

// describeTimers summarises the timers that fired on a node, and names the node's role and term afterwards.
func (s *explainer) describeTimers(id core.NodeID, fired core.Effects) string {
	elections := 0
	for _, fx := range fired {
		if fx.(core.TimerFired).Election {
			elections++
		}
	}
	var parts []string
	if n := len(fired) - elections; n > 0 {
		parts = append(parts, "its heartbeat timer fires "+repeatCountText(n))
	}
	if elections > 0 {
		parts = append(parts, "its election timeout expires "+repeatCountText(elections))
	}
	n, _ := s.after.Node(id)
	text := listPhrases(parts) + ". "
	if s.quorumLost(id) {
		text += s.describeQuorumLoss(id) + " "
	}
	return fmt.Sprintf("%sNow it’s %s term %d.", text, rolePhrase(n.Role), n.Term)
}

// quorumLost reports whether a leader stepped down because it had lost its majority.
func (s *explainer) quorumLost(id core.NodeID) bool {
	return s.raftLogged(id, "stepped down to follower since quorum is not active")
}

func (s *explainer) describeQuorumLoss(id core.NodeID) string {
	return fmt.Sprintf("%v hasn’t heard from a majority for an election timeout, so it steps down (CheckQuorum).", id)
}

func repeatCountText(n int) string {
	if n == 1 {
		return "once"
	}
	return english.Count(n, "time")
}

// rolePhrase returns a role as a phrase that is followed by "term N": "a candidate in".
func rolePhrase(role string) string {
	if role == core.Leader.String() {
		return "the leader for"
	}
	return "a " + role + " in"
}

func (s *explainer) explainHeartbeatTimer(id core.NodeID) string {
	n, _ := s.after.Node(id)
	if !slices.ContainsFunc(n.Progress, func(p Progress) bool { return p.Node != id }) {
		return fmt.Sprintf("%v’s heartbeat timer fires, but there is nobody to send a heartbeat to.", id)
	}
	return fmt.Sprintf("%v’s heartbeat timer fires: time to tell the others that it’s still the leader.", id)
}

// passedQuorumCheck reports whether a leader found a majority active and reset its followers'
// activity flags (raft.stepLeader, MsgCheckQuorum).
func (s *explainer) passedQuorumCheck(id core.NodeID) bool {
	was, _ := s.before.Node(id)
	now, _ := s.after.Node(id)
	active := func(p Progress) bool { return p.Node != id && p.Active }
	return slices.ContainsFunc(was.Progress, active) && !slices.ContainsFunc(now.Progress, active)
}

// explainWait says how much time passed.
func (s *explainer) explainWait() string {
	text := formatMillis(s.after.Now-s.before.Now) + " pass. Nothing else happens"
	if s.hasDueWork() {
		return text + ", although some messages or writes are due."
	}
	return text + "."
}

// hasDueWork reports whether a message or an operation is due.
func (s *explainer) hasDueWork() bool {
	due := func(at core.Time) bool { return at <= s.after.Now }
	if slices.ContainsFunc(s.after.Messages, func(m Message) bool { return due(m.Due) && !m.Held }) {
		return true
	}
	return slices.ContainsFunc(s.after.Nodes, func(n Node) bool {
		return slices.ContainsFunc(n.Pending, func(o Operation) bool { return due(o.Due) })
	})
}

// explainSetTimeout explains an election timeout that an event has set. It has no effect on a
// leader, which draws a new one when it stops leading.
func (s *explainer) explainSetTimeout(e core.SetTimeout) string {
	t, _ := s.effects.First(core.KindTimeoutSet).(core.TimeoutSet)
	n, _ := s.after.Node(e.Node)
	after := english.Count(t.After, "tick")
	switch {
	case n.Role == core.Leader.String():
		return fmt.Sprintf("%v’s election timeout is set to %s, but %v is the leader, so nothing changes.", e.Node, after, e.Node)
	case n.Timer == nil && n.awaitsSnapshot():
		return fmt.Sprintf("%v’s election timeout is set to %s, but %v has to install a snapshot first.", e.Node, after, e.Node)
	case n.Timer == nil && n.Standing == StandingVoter:
		return fmt.Sprintf("%v’s election timeout is set to %s, but %v first has to hear that its snapshot is on disk.", e.Node, after, e.Node)
	case n.Timer == nil:
		return fmt.Sprintf("%v’s election timeout is set to %s, but %v isn’t a voter, so it may not campaign.", e.Node, after, e.Node)
	}
	return fmt.Sprintf("%v’s election timeout is now %s instead of %d, until it draws a new one.", e.Node, after, t.Before)
}

// explainSetClock explains a clock that changes its speed.
func (s *explainer) explainSetClock() string {
	switch c, ok := s.effects.First(core.KindClockSet).(core.ClockSet); {
	case !ok:
		return ""
	case c.After == normalSpeed:
		return fmt.Sprintf("From its next tick on, %v’s clock runs at the right speed.", c.Node)
	default:
		return fmt.Sprintf("From its next tick on, %v’s clock runs at %v of the right speed.", c.Node, c.After)
	}
}
