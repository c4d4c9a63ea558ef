package probe

import "go.etcd.io/raft/v3/raftpb"

// StepsMax is the maximum number of steps that Record keeps. It is six times what the largest event in the lessons
// needs, and a browser can still show that many without a noticeable wait.
const StepsMax = 100_000

// Step reports that a site was executed or evaluated.
type Step struct {
	Site    int             // the ID of a Site, or one of the constants below
	Value   string          // the value as text, such as "true" for a condition; "" for a function or a line
	Message *raftpb.Message // identifies the value if it is a message; its fields may have changed since the step
}

const (
	Returned = -1 // the current function has ended; its results come before this step
	OnNode   = -2 // the current function runs on the node whose ID is the step's value
	Panicked = -3 // a panic has ended the current function; the step's value is the panic's value
)

// Recording reports whether values are being recorded. The traced copy checks it first, so that an unrecorded replay
// doesn't pay for collecting them.
var Recording bool

// onStep receives each step, unless it is nil.
var onStep func(Step)

// Record calls do, and returns the steps that the library took. If complete is false, it has kept only the first StepsMax.
func Record(do func()) (steps []Step, complete bool) {
	complete = true
	Recording, onStep = true, func(s Step) {
		if len(steps) == StepsMax {
			Recording, onStep, complete = false, nil, false
			return
		}
		steps = append(steps, s)
	}
	defer func() { Recording, onStep = false, nil }()
	do()
	return steps, complete
}

// Watch calls do, and calls onSite with the ID of each function and line that runs. It is much quicker than Record, and
// has no limit.
func Watch(do func(), onSite func(site int)) {
	onStep = func(s Step) { onSite(s.Site) }
	defer func() { onStep = nil }()
	do()
}

// onBool, if set, receives each boolean value. While it is set, no values are passed to onStep.
var onBool func(site int, holds bool)

// WatchTruths is like Watch, but slower. It also calls onResult with each boolean value, such as a condition's result.
func WatchTruths(do func(), onSite func(site int), onResult func(site int, holds bool)) {
	Recording, onBool = true, onResult
	defer func() { Recording, onBool = false, nil }()
	Watch(do, func(site int) {
		if site > 0 {
			onSite(site)
		}
	})
}
