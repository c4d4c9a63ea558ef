package history

import (
	"errors"
	"maps"

	"glassraft/core"
	"glassraft/core/internal/heap"
	"glassraft/core/say"
)

// The size of a history estimates what it takes to load it, in the units of cost.go. Unlike the cost, it depends only
// on the events in the tree and their order. Seeking adds nothing to it, and neither does an event that Try undoes.

// Budget is the size up to which the web app lets a run grow. A million events with five nodes, three clients and
// "hostility rough" fit. script.Load accepts every run that was made within this budget.
const Budget = 1_000_000_000

const (
	tickCost = 5
	// A saved run has a line for each event. Long lines cost so much that the text stays below script.SaveBytesMax.
	freeLineBytes = 32
	lineByteCost  = 32
	// An event that doesn't follow the previous new event needs a seek. That copies a checkpoint, and replays the events
	// since then. In a long run, checkpoints are further apart, so the seek also costs a share of the path from Start.
	seekCost        = 20_000
	seekPathDivisor = 16
)

// The size leaves out some memory, such as that of unsent messages, and stored runs rely on how it is counted. So a
// history also watches the heap.
const (
	// Below this size and this number of events, a history can't have taken much memory. Some events have no size.
	heapCheckFrom       = 1_000_000
	heapCheckFromEvents = 10_000
	// heapCheckEvery is how far the cost grows between two checks of the heap, which takes at most 100 events. A check
	// after every event would add a tenth to the time.
	heapCheckEvery = 100 * effectCost
	// heapBlameFrom is the size from which a full heap stops a run without a budget. A smaller one is more likely a
	// test in a program that uses the memory for something else.
	heapBlameFrom = 100_000_000
	// smallCheckpointBytes is the size up to which a checkpoint is kept even if the heap is full.
	smallCheckpointBytes = 256 << 10
	// unsentBytes is the share of the heap's limit for each message that waits inside a node. That allows 107,374 by
	// default. Far more would fit, but nobody makes such a run by hand, and a small file could then take minutes to play.
	unsentBytes = 20_000
)

// ErrFull is returned, together with core.ErrLimit, if a history takes no new events.
var ErrFull = errors.New(say.Text("the run is too large to continue"))

// SetBudget makes Do refuse new events once Size has reached budget. With or without a budget, Do refuses them if the
// program is about to run out of memory, and a history never has more than EventsMax events.
func (h *History) SetBudget(budget int64) { h.budget = budget }

// LimitMemory keeps the garbage of the whole program within the memory limit of histories, also between their events.
// It changes a setting of the Go runtime, so a library must not call it.
func LimitMemory() { heap.LimitProcess() }

// Size returns a deterministic estimate of the time and memory that it takes to load the history. See Budget.
func (h *History) Size() int64 { return h.tree[len(h.tree)-1].size }

// WhyFull returns the reason why Do would refuse a new event with ErrFull, or "" if there is room.
func (h *History) WhyFull() say.Text {
	switch unsentMax := h.heap.BytesMax() / unsentBytes; {
	case h.Len() >= EventsMax:
		return say.Fill("it has {count} events", EventsMax)
	case h.budget > 0 && h.Size() >= h.budget:
		return "a larger one couldn’t be opened again"
	case uint64(h.unsentMessages()) > unsentMax:
		return withMemoryHint(say.Fill("its nodes hold more than {count} unsent messages", unsentMax))
	case (h.budget > 0 || h.Size() >= heapBlameFrom) && h.watchesHeap() && h.heap.IsStillFull():
		return withMemoryHint(say.Fill("the program uses more than {size} MiB of memory", h.heap.BytesMax()>>20))
	}
	return ""
}

// IsNearlyFull reports whether the history has nine tenths of the events or the size that it may have.
func (h *History) IsNearlyFull() bool {
	return h.Len() >= EventsMax/10*9 || h.budget > 0 && h.Size() >= h.budget/10*9
}

// withMemoryHint says how to lift a limit on memory. Only the web app is translated, and its users can't lift one.
func withMemoryHint(why say.Text) say.Text {
	if !heap.IsAdjustable {
		return why
	}
	return why + " (GOMEMLIMIT=off lifts this limit)"
}

// watchesHeap reports whether the history is large enough to check the heap. All histories in a process share the heap,
// and a small one can't be the reason why it is full.
func (h *History) watchesHeap() bool {
	return h.Size() >= heapCheckFrom || h.Len() >= heapCheckFromEvents
}

// freeMemory collects the garbage if the heap is at its limit, and drops the large checkpoints if that isn't enough. The
// small ones save memory: without them, a replay would copy every entry again, while the events' notes hold the first copies.
func (h *History) freeMemory() {
	effort := h.cost + effectCost*int64(h.work)
	if effort < h.heapCheckAt || !h.watchesHeap() {
		return
	}
	h.heapCheckAt = effort + heapCheckEvery
	if h.heap.Check() {
		maps.DeleteFunc(h.checkpoints, func(_ EventID, c checkpoint) bool { return c.cluster.CloneBytes() > smallCheckpointBytes })
	}
}

// unsentMessages returns the number of messages that the nodes hold for their next Ready.
func (h *History) unsentMessages() (count int) {
	for _, n := range h.cluster.Nodes() {
		if n.Up() {
			count += n.Internals().UnsentMessages()
		}
	}
	return count
}

// sizeOfSeek returns what it adds to the size if the next new event follows the current position.
func (h *History) sizeOfSeek() int64 {
	if int(h.at) == h.Len() {
		return 0
	}
	return seekCost + h.costOfCopy() + h.tree[h.at].pathCost/seekPathDivisor
}

// sizeOfInput returns what an event adds to the size besides the cost of its effects.
func sizeOfInput(e core.Event) int64 {
	switch e := e.(type) {
	case core.Tick:
		return tickCost * int64(e.Count)
	case core.Ready, core.Deliver, core.AppendThread, core.ApplyThread:
		return 0 // These are too frequent to print, and their lines are short.
	}
	return lineByteCost * int64(max(0, len(e.String())-freeLineBytes))
}
