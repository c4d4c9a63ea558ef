package heap

import (
	"math"
	"runtime"
	"runtime/debug"
)

// defaultBytesMax fits a laptop, and is more than a million ordinary events need.
const defaultBytesMax = 2 << 30

// BytesMax returns how much memory the program may use: 2 GiB, or more if GOMEMLIMIT allows it.
func BytesMax() uint64 {
	if limit := debug.SetMemoryLimit(-1); limit != math.MaxInt64 {
		return max(defaultBytesMax, uint64(limit))
	}
	return defaultBytesMax
}

// IsFull reports whether the heap has reached bytesMax, and collecting the garbage frees less than a tenth of that.
func IsFull(bytesMax uint64) bool {
	if allocatedBytes() < bytesMax {
		return false
	}
	runtime.GC()
	return allocatedBytes() > bytesMax-bytesMax/10
}

func allocatedBytes() uint64 {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}
