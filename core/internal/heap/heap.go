package heap

import (
	"math"
	"os"
	"runtime/debug"
	"runtime/metrics"
)

// defaultBytesMax fits a laptop, and is more than a million ordinary events need.
const defaultBytesMax = 2 << 30

// BytesMax returns how much memory the program may use: 2 GiB, or more if GOMEMLIMIT allows it. A smaller GOMEMLIMIT
// doesn't lower it, because that only asks Go to collect the garbage more often.
func BytesMax() uint64 {
	limit := debug.SetMemoryLimit(-1)
	if limit == math.MaxInt64 && os.Getenv("GOMEMLIMIT") != "off" { // The runtime reports "off" like no setting.
		return defaultBytesMax
	}
	return max(defaultBytesMax, uint64(limit))
}

// LimitProcess makes Go collect the garbage before the process outgrows BytesMax, unless GOMEMLIMIT sets another limit.
// A Guard can do that only when it is checked, so garbage from other work could double the memory.
func LimitProcess() {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(defaultBytesMax)
	}
}

// Guard keeps the heap below a limit for as long as collecting the garbage can do that. Go alone would let it grow to
// a multiple of what is in use.
type Guard struct {
	bytesMax  uint64
	collectAt uint64 // the size of the heap at which Check next collects the garbage
	isFull    bool   // the last collection left less than a tenth of bytesMax free
	sample    [1]metrics.Sample
}

// NewGuard returns a guard for a heap of up to bytesMax.
func NewGuard(bytesMax uint64) *Guard {
	g := &Guard{bytesMax: bytesMax, sample: [1]metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}}
	g.plan(0)
	return g
}

// BytesMax returns the guard's limit.
func (g *Guard) BytesMax() uint64 { return g.bytesMax }

// Check collects the garbage if the heap is near the limit, and reports whether that left too little room.
// Otherwise it is cheap enough to call after every event.
func (g *Guard) Check() (isFull bool) { return g.allocatedBytes() >= g.collectAt && g.collect() }

// IsStillFull reports whether Check has found too little room, and the program hasn't let go of enough since then.
func (g *Guard) IsStillFull() bool { return g.isFull && g.collect() }

func (g *Guard) collect() (isFull bool) {
	debug.FreeOSMemory() // A mere collection would leave gaps that the process still holds.
	g.plan(g.allocatedBytes())
	return g.isFull
}

// plan decides when to collect next. That is well before the limit if possible, because the process needs more than
// its heap. But there is always some room, so that a program with a full heap doesn't collect after every event.
func (g *Guard) plan(liveBytes uint64) {
	needed := liveBytes + g.bytesMax/10
	g.collectAt, g.isFull = max(g.bytesMax/4*3, needed), needed > g.bytesMax
}

func (g *Guard) allocatedBytes() uint64 {
	metrics.Read(g.sample[:])
	return g.sample[0].Value.Uint64()
}
