package heap

import (
	"math"
	"os"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
	"sync"
	"sync/atomic"
)

// defaultBytesMax fits a laptop, and is more than a million ordinary events need.
const defaultBytesMax = 2 << 30

// IsAdjustable is false in a browser, whose users can't set GOMEMLIMIT.
const IsAdjustable = runtime.GOOS != "js"

// isProcessLimited is true if the runtime's memory limit is this package's, and not the user's.
var isProcessLimited atomic.Bool

// BytesMax returns how much memory the program may use: 2 GiB, or more if GOMEMLIMIT allows it. A smaller GOMEMLIMIT
// doesn't lower it, because that only asks Go to collect the garbage more often.
func BytesMax() uint64 {
	limit := debug.SetMemoryLimit(-1)
	if isProcessLimited.Load() || limit == math.MaxInt64 && os.Getenv("GOMEMLIMIT") != "off" { // The runtime reports "off" like no setting.
		return defaultBytesMax
	}
	return max(defaultBytesMax, uint64(limit))
}

// LimitProcess makes Go collect the garbage before the process outgrows BytesMax, unless GOMEMLIMIT sets another limit.
// A Guard can do that only when it is checked, so garbage from other work could double the memory.
func LimitProcess() {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(defaultBytesMax)
		isProcessLimited.Store(true)
	}
}

// Guard keeps the heap below a limit for as long as collecting the garbage can do that. Go alone would let it grow to
// a multiple of what is in use. It is safe for concurrent use.
type Guard struct {
	bytesMax uint64

	mu        sync.Mutex
	collectAt uint64 // the size of the heap at which Check next collects the garbage
	isFull    bool   // the last collection left less than a tenth of bytesMax free
	sample    [1]metrics.Sample
}

// ProcessGuard returns the guard for BytesMax. There is only one, so that what it has learned about the heap spares
// each new history a collection.
var ProcessGuard = sync.OnceValue(func() *Guard { return NewGuard(BytesMax()) })

// NewGuard returns a guard for a heap of up to bytesMax. Only tests need another one than ProcessGuard.
func NewGuard(bytesMax uint64) *Guard {
	g := &Guard{bytesMax: bytesMax, sample: [1]metrics.Sample{{Name: "/memory/classes/heap/objects:bytes"}}}
	g.plan(0)
	return g
}

// BytesMax returns the guard's limit.
func (g *Guard) BytesMax() uint64 { return g.bytesMax }

// Check collects the garbage if the heap is near the limit, and reports whether that left too little room.
// Otherwise it is cheap enough to call after every event.
func (g *Guard) Check() (isFull bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.allocatedBytes() >= g.collectAt && g.collect()
}

// IsStillFull reports whether Check has found too little room, and the program hasn't let go of enough since then.
func (g *Guard) IsStillFull() bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.isFull && g.collect()
}

func (g *Guard) collect() (isFull bool) {
	debug.FreeOSMemory() // A mere collection would leave gaps that the process still holds.
	liveBytes := g.allocatedBytes()
	g.plan(liveBytes)
	if isProcessLimited.Load() {
		g.allowGrowth(g.collectAt - liveBytes)
	}
	return g.isFull
}

// allowGrowth lets the heap grow by some bytes within the runtime's limit. That limit also counts the gaps between
// objects. If it left no room, Go would collect the garbage all the time, and Check would never find the heap full.
func (g *Guard) allowGrowth(bytes uint64) {
	samples := []metrics.Sample{{Name: "/memory/classes/total:bytes"}, {Name: "/memory/classes/heap/released:bytes"}}
	metrics.Read(samples)
	held, margin := samples[0].Value.Uint64()-samples[1].Value.Uint64(), g.bytesMax/16
	debug.SetMemoryLimit(int64(max(g.bytesMax, held+bytes+margin)))
}

// plan decides when to collect next. That is well before the limit if possible, because the process needs more than
// its heap. But there is always some room, so that a program with a full heap doesn't collect after every event.
func (g *Guard) plan(liveBytes uint64) {
	room := g.bytesMax / 10
	g.isFull = liveBytes+room > g.bytesMax
	if !g.isFull { // Look again soon after the heap may have become full.
		room = min(room, g.bytesMax-room-liveBytes+g.bytesMax/50)
	}
	g.collectAt = max(g.bytesMax/4*3, liveBytes+room)
}

func (g *Guard) allocatedBytes() uint64 {
	metrics.Read(g.sample[:])
	return g.sample[0].Value.Uint64()
}
