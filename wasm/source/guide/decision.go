package guide

import (
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Decision returns an event's deciding line. It returns nil if the library didn't run or only did look-ups. It also
// returns nil if the recording is incomplete, because the deciding line may be missing from it.
func Decision(e *replay.Event) *calls.Line {
	lines := linesOf(e)
	if !e.Complete || len(lines) == 0 {
		return nil
	}
	if line := causeOfPanic(lines); line != nil {
		return line
	}
	latest := map[*probe.Site]int{}
	for i, line := range lines {
		latest[line.Site] = i + 1
	}
	for _, d := range outcomes {
		i := d.when.lastIn(lines[:latest[d.when.line()]])
		if i >= 0 && d.at.anchor != "" {
			i = d.at.lastIn(lines[:i+1])
		}
		if i >= 0 {
			return lines[i]
		}
	}
	// No listed outcome applies. Fall back to the case for the message's type, or to the switch if it has no such case.
	for _, line := range slices.Backward(lines) {
		isCaseOrSwitch := line.Site.Kind == probe.Case || strings.HasPrefix(line.Site.Text(), "switch")
		if isCaseOrSwitch && dispatchers[line.In.Function.Name] {
			return line
		}
	}
	return lines[0]
}

// sendingOutcomes lists what can decide a call of raft.maybeSendAppend. The first that applies explains the call.
var sendingOutcomes = []observation{
	holds("raft.maybeSendAppend: IsPaused"),
	holds("raft.maybeSendAppend: prevTerm, err → err != nil"),
	fails("raft.maybeSendAppend: Inflights.Full"),
	ran("raft.maybeSendAppend: r.send("),
}

// SendingTo returns the line that decided what a leader sends to a follower in an event, or nil.
func SendingTo(e *replay.Event, follower core.NodeID) *calls.Line {
	for c := range calls.All(e.Calls...) {
		if c.Function.Name != "raft.maybeSendAppend" || c.Arguments[0].Text != strconv.Itoa(int(follower)) {
			continue
		}
		for _, o := range sendingOutcomes {
			if i := o.lastIn(c.Lines); i >= 0 {
				return c.Lines[i]
			}
		}
	}
	return nil
}

// dispatchers are the functions that choose what to do by a message's type.
var dispatchers = set("raft.Step stepLeader stepCandidate stepFollower")

// linesOf returns the lines of an event in the order in which they began. It skips look-ups, unless they panicked.
func linesOf(e *replay.Event) (lines []*calls.Line) {
	var add func([]*calls.Call)
	add = func(list []*calls.Call) {
		for _, c := range list {
			if c.Panic == "" && isLookUp(c) {
				continue
			}
			for _, line := range c.Lines {
				lines = append(lines, line)
				add(line.Calls)
			}
		}
	}
	add(e.Calls)
	return lines
}

// panicking returns the line in which a panic began, or nil.
func panicking(lines []*calls.Line) *calls.Line {
	for _, line := range slices.Backward(lines) {
		if line.In.Panic != "" {
			return line
		}
	}
	return nil
}

// causeOfPanic returns the line whose condition guards an explicit panic or, failing that, the line that panicked. It
// returns nil if there was no panic.
func causeOfPanic(lines []*calls.Line) *calls.Line {
	line := panicking(lines)
	if line == nil {
		return nil
	}
	own := line.In.Lines
	followsCondition := len(own) > 1 && len(own[len(own)-2].Conditions) > 0
	if followsCondition && strings.Contains(strings.ToLower(line.Site.Text()), "panic") {
		return own[len(own)-2]
	}
	return line
}

// observation is something to look for in a recording: that a line ran, or that a part of a condition had a given
// result.
type observation struct {
	anchor        anchor
	isPart, holds bool
}

func ran(a anchor) observation   { return observation{anchor: a} }
func holds(a anchor) observation { return observation{a, true, true} }
func fails(a anchor) observation { return observation{a, true, false} }

func (s observation) site() *probe.Site { return search{s.anchor, s.isPart}.find().site }

func (s observation) line() *probe.Site {
	site := s.site()
	if site != nil && s.isPart {
		return site.Parent
	}
	return site
}

// lastIn returns the index of the last line that matches the observation, or -1.
func (s observation) lastIn(lines []*calls.Line) int {
	site := s.site()
	shows := func(c calls.Condition) bool { return c.Site == site && c.Holds == s.holds }
	for i, line := range slices.Backward(lines) {
		if line.Site == site || slices.ContainsFunc(line.Conditions, shows) {
			return i
		}
	}
	return -1
}
