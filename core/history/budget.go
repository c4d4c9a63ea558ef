package history

import (
	"errors"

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
	// Without a budget, the heap is checked whenever the size has grown by heapCheckInterval. Smaller histories than
	// heapCheckFrom can't be what has filled it.
	heapCheckFrom     = 100_000_000
	heapCheckInterval = 20_000_000
)

// ErrFull is returned, together with core.ErrLimit, if a history takes no new events.
var ErrFull = errors.New(say.Text("the run is too large to continue"))

// SetBudget makes Do refuse new events once Size has reached budget. Without a budget, Do refuses them only if the
// program is about to run out of memory. A history never has more than EventsMax events.
func (h *History) SetBudget(budget int64) { h.budget = budget }

// Size returns a deterministic estimate of the time and memory that it takes to load the history. See Budget.
func (h *History) Size() int64 { return h.tree[len(h.tree)-1].size }

// checkRoom returns ErrFull if the history takes no new event.
func (h *History) checkRoom() error {
	var why say.Text
	switch {
	case h.Len() >= EventsMax:
		why = say.Fill("it has {count} events", EventsMax)
	case h.budget > 0 && h.Size() >= h.budget:
		why = "a larger one couldn’t be opened again"
	case h.budget == 0 && h.isHeapFull():
		why = say.Fill("it needs more than {size} MiB of memory (GOMEMLIMIT can allow more)", h.heapBytesMax>>20)
	default:
		return nil
	}
	return say.Error("{name}: {value}", core.ErrLimit, say.Error("{failure}, because {reason}", ErrFull, why))
}

func (h *History) isHeapFull() bool {
	if h.Size() < max(heapCheckFrom, h.heapCheckedAt+heapCheckInterval) {
		return false
	}
	if heap.IsFull(h.heapBytesMax) {
		return true
	}
	h.heapCheckedAt = h.Size()
	return false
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
