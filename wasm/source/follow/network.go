package follow

import (
	"glassraft/core"
)

// addNetworkStops adds a message's stops in the network, from the events after depth. copies is the number of its
// copies that are in flight at that depth. Finding the line that handled a copy takes a replay, so it is done only for
// the followed copy.
func (f *Follower) addNetworkStops(j *Journey, depth, copies int) {
	for _, id := range f.branch[depth:] {
		if copies == 0 {
			return
		}
		mark := f.history.Mark(id)
		if mark.Kind == core.KindRestart && j.From == j.To && mark.Node == j.To {
			j.Stops = append(j.Stops, Stop{Kind: Lost, Event: id, Message: -1, Reason: core.LostReceiverDown})
			return
		}
		if !isCopyOf(mark.Message, j.ID) {
			continue
		}
		stop := Stop{Event: id, Copy: mark.Message != j.ID}
		switch mark.Kind {
		case core.KindDuplicate:
			stop.Kind, stop.Copy = Duplicated, false
			copies++
		case core.KindHold:
			stop.Kind = Held
		case core.KindRelease:
			stop.Kind = Released
		default:
			stop.Kind = Handled
			if mark.Lost {
				stop.Kind = Lost
			}
			if !stop.Copy {
				stop = f.withDetails(stop)
			}
			copies--
		}
		j.Stops = append(j.Stops, stop)
	}
	if copies > 0 {
		hasEnded := false
		for _, s := range j.Stops {
			hasEnded = hasEnded || s.Kind >= Handled && !s.Copy
		}
		j.Stops = append(j.Stops, Stop{Kind: StillFlying, Message: -1, Copy: hasEnded})
	}
}

// withDetails completes a message's last stop with the line that handled the message, or with the reason why it was
// lost.
func (f *Follower) withDetails(stop Stop) Stop {
	h := f.do(f.clusterAt(f.history.Depth(stop.Event)-1), stop.Event, stop.Kind == Handled)
	if reason, lost := h.loss(h.inFlight.ID); lost {
		stop.Reason = reason
		return stop
	}
	return indexCalls(h.calls).arrival(stop, findCall(h.calls, functionDriverStep))
}

func isCopyOf(a, b core.MsgID) bool { return a.From == b.From && a.Seq == b.Seq }
