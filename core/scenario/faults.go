package scenario

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// This file rewrites random faults for a scenario. Each repeat has other ones, so the user's repairs of them can't be
// repeated. Instead, the hostility command's period ends earlier, and it makes its own repairs.

// fault identifies what an event breaks or repairs.
type fault struct {
	kind core.EventKind // of the event that causes the fault
	node core.NodeID    // 0 for the network
}

// faultOf returns the fault that an event causes or repairs, or false if it does neither.
func faultOf(e core.Event) (fault, bool) {
	switch e.(type) {
	case core.Crash, core.Restart, core.PowerCut:
		return fault{core.KindCrash, core.NodeOf(e)}, true
	case core.Pause, core.Resume:
		return fault{core.KindPause, core.NodeOf(e)}, true
	case core.SetClock, core.SetDisk:
		return fault{e.Kind(), core.NodeOf(e)}, true
	case core.Partition, core.Cut, core.Heal:
		return fault{kind: core.KindPartition}, true
	case core.SetLink:
		return fault{kind: core.KindSetLink}, true
	}
	return fault{}, false
}

// isRepair reports whether an event undoes a fault of a node, or a cut.
func isRepair(event core.Event) bool {
	const normal core.Permille = 1000
	switch e := event.(type) {
	case core.Restart, core.Resume, core.Heal:
		return true
	case core.SetClock:
		return e.Speed == normal
	case core.SetDisk:
		return e.Speed == normal
	}
	return false
}

// trackFault updates randomFaults after an event. Message faults don't count, because "hostility calm" removes them.
func (s *scenario) trackFault(id history.EventID) {
	e := s.run.Event(id)
	f, isFault := faultOf(e)
	switch {
	case !isFault || f.kind == core.KindSetLink:
	case s.run.Origin(id).Actor == history.Faults && !isRepair(e):
		s.randomFaults[f] = true
	default:
		delete(s.randomFaults, f)
	}
}

func (s *scenario) repairsRandomFault(e core.Event) bool {
	link, _ := e.(core.SetLink)
	f, _ := faultOf(e)
	return link.ByWeather || isRepair(e) && s.randomFaults[f]
}

// hostilityLine is the latest line that starts random faults.
type hostilityLine struct {
	command    script.SetWeather
	index      int       // in scenario.lines
	start, end core.Time // scenario.ranFor at the line, and at the "hostility calm" after it; end is 0 until then
}

func (s *scenario) rewriteHostility(c script.SetWeather) {
	s.catchUp()
	c.Seed = 0
	if c.Hostility != schedule.Calm {
		s.shortenHostility()
		s.hostility, s.hasActions = hostilityLine{command: c, index: len(s.lines), start: s.ranFor}, true
	} else if s.hostility.end == 0 {
		s.hostility.end = s.ranFor
	}
	s.write(c.String())
}

// shortenHostility makes random faults that the user has ended early repair themselves, unless some are still in place
// in the user's run. The repairs need a moment of the last "run for" before "hostility calm".
func (s *scenario) shortenHostility() {
	h := s.hostility
	if length := h.end - h.start - core.Millisecond; length > 0 && length < h.command.For && len(s.randomFaults) == 0 {
		h.command.For = length
		s.lines[h.index] = h.command.String()
	}
}
