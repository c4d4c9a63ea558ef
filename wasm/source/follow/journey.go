package follow

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Journey is everything that happens to one message, up to the end of the branch.
type Journey struct {
	From, To core.NodeID
	ID       core.MsgID // zero unless the message has reached the network
	Stops    []Stop     // in order; never empty
}

// Stop is something that happened to a message.
type Stop struct {
	Kind    Kind
	Event   history.EventID // history.Start for the kinds that have no event
	Message int             // the index of the message in the event's Messages; -1 if it is not among them
	Site    *probe.Site     // the source line; nil if the library isn't involved, or the line is unknown

	Copy   bool            // the stop is about a duplicate of the message, not the copy that is being followed
	Reason core.LossReason // set if Kind is Lost, unless Copy is set

	// These locate the line in any recording of the event: the index of its call in calls.All, and its index in that
	// call's Lines.
	callIndex, lineIndex int
}

// Kind says what happened at a Stop.
type Kind uint8

const (
	// A journey begins with one of these.
	Sent           Kind = iota // a line called raft.send
	Prepared                   // the library created it in advance, as the response to a thread's operation
	SentByDriver               // the driver made the message itself
	UnknownEarlier             // the earlier stops were not found; it has no event

	Queued           // raft.send put it into raft.msgs
	QueuedAfterWrite // raft.send put it into raft.msgsAfterAppend
	HandedOut        // it is among the messages of a Ready
	KeptForAdvance   // it is addressed to its own sender, and waits for Advance
	WaitsForWrite    // it is a response of a Ready's MsgStorageAppend
	WaitsForApply    // it is a response of a Ready's MsgStorageApply
	Left             // the driver sent it
	LeftAfterWrite   // the driver did the Ready's synchronous write, and then sent it
	WriteDone        // the append thread finished, and the driver sent it or passed it to its own node
	ApplyDone        // likewise for the apply thread
	LeftEarly        // a driver with a deliberate bug sent it without waiting for the write
	Duplicated
	Held
	Released

	// The journey of each copy of a message ends with one of these. Code compares kinds with Handled, so these must
	// stay last.
	Handled      // it reached the case for its type
	Ignored      // the library got it, but returned before any case for its type
	Lost         // the network lost or dropped it
	Crashed      // its node went down while it was still in memory
	Emptied      // a driver's deliberate bug reset it while the library held it
	StillQueued  // the run ends before a Ready hands it out; it has no event
	StillWaiting // the run ends before its write or apply is done; it has no event
	StillFlying  // the run ends while it is in the network; it has no event
	UnknownLater // the later stops were not found; it has no event
)

func (j *Journey) last() Kind { return j.Stops[len(j.Stops)-1].Kind }

// has reports whether the journey has a stop of one of these kinds.
func (j *Journey) has(kinds ...Kind) bool {
	return slices.ContainsFunc(j.Stops, func(s Stop) bool { return slices.Contains(kinds, s.Kind) })
}

// Line returns the stop's line in the recording e. It returns nil if the stop has no line, or if e is another event.
func (s Stop) Line(e *replay.Event) *calls.Line {
	if e.ID != s.Event {
		return nil
	}
	if s.Site == nil && s.Kind == Handled {
		line, _ := handler(findCall(e.Calls, functionDriverStep))
		return line
	}
	n := 0
	for c := range calls.All(e.Calls...) {
		if n == s.callIndex && s.lineIndex < len(c.Lines) && c.Lines[s.lineIndex].Site == s.Site {
			return c.Lines[s.lineIndex]
		}
		n++
	}
	return nil
}

// callIndexes numbers the calls of an event, so that a stop can locate its line in another recording of that event.
type callIndexes map[*calls.Call]int

func indexCalls(roots []*calls.Call) callIndexes {
	p := callIndexes{}
	for c := range calls.All(roots...) {
		p[c] = len(p)
	}
	return p
}

// withLine returns s with its line set. If line is nil, s is unchanged.
func (p callIndexes) withLine(s Stop, line *calls.Line) Stop {
	if line != nil {
		s.Site, s.callIndex, s.lineIndex = line.Site, p[line.In], slices.Index(line.In.Lines, line)
	}
	return s
}
