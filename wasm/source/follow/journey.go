package follow

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/wasm/source/calls"
	"glassraft/wasm/source/probe"
	"glassraft/wasm/source/replay"
)

// Journey is the way of one message, as far as the run goes.
type Journey struct {
	From, To core.NodeID
	ID       core.MsgID // zero unless the message has reached the network
	Stops    []Stop     // in order; never empty
}

// Stop is something that happened to a message.
type Stop struct {
	Kind    Kind
	Event   history.EventID // history.Start for the kinds that say so
	Message int             // the index of the message in the event's Messages; -1 if it is not among them
	Site    *probe.Site     // the line; nil if it is not the library that acts, or if the line is not known yet

	Copy   bool            // it happened to another copy of the message than the one that is followed
	Reason core.LossReason // of the kind Lost, unless Copy is set

	callIndex, lineIndex int // the line's place in the event: the number of its call in calls.All, and its own number in that call
}

// Kind says what happened at a Stop.
type Kind uint8

const (
	// A journey begins with one of these.
	Sent           Kind = iota // a line called raft.send
	Prepared                   // the library made a thread's response in advance
	SentByDriver               // the driver made the message itself
	UnknownEarlier             // the earlier stops were not found; it has no event

	Queued           // raft.send put it into raft.msgs
	QueuedAfterWrite // raft.send put it into raft.msgsAfterAppend
	HandedOut        // it is among the messages of a Ready
	KeptForAdvance   // it is for the node itself, and waits for Advance
	WaitsForWrite    // it is a response of a Ready's MsgStorageAppend
	WaitsForApply    // it is a response of a Ready's MsgStorageApply
	Left             // the driver sent it
	LeftAfterWrite   // the driver did the Ready's synchronous write, and then sent it
	WriteDone        // the append thread finished, and the driver sent it or gave it to its own node
	ApplyDone        // likewise for the apply thread
	LeftEarly        // a driver with a deliberate bug let it go without regard to the write
	Duplicated
	Held
	Released

	// The way of each copy ends with one of these.
	Handled      // it reached the case for its type
	Ignored      // the library got it, but returned before any case for its type
	Lost         // also if it was dropped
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

// Line returns the stop's line in a recording of its event, or nil if it has none.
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

// callIndexes numbers the calls of an event, so that a stop can name a line in any recording of it.
type callIndexes map[*calls.Call]int

func indexCalls(roots []*calls.Call) callIndexes {
	p := callIndexes{}
	for c := range calls.All(roots...) {
		p[c] = len(p)
	}
	return p
}

// withLine returns the stop with a line, which may be nil.
func (p callIndexes) withLine(s Stop, line *calls.Line) Stop {
	if line != nil {
		s.Site, s.callIndex, s.lineIndex = line.Site, p[line.In], slices.Index(line.In.Lines, line)
	}
	return s
}
