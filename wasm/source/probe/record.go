package probe

import "go.etcd.io/raft/v3/raftpb"

// StepsMax is the most steps that Record keeps. It is six times as much as the largest event of the lessons needs, and a browser
// shows that many without a noticeable wait.
const StepsMax = 100_000

// Step is one visit of a site.
type Step struct {
	Site    int             // the ID of a Site, or one of the constants below
	Value   string          // of a condition ("true" or "false"), an operand, an argument, a result, a variable or a node
	Message *raftpb.Message // set if the value is a message; it identifies the message, but its fields may have changed since
}

const (
	Returned = -1 // the current function has ended; its results come before this step
	OnNode   = -2 // the current function runs on the node whose ID is the step's value
	Panicked = -3 // a panic has ended the current function; the step's value is that of the panic
)

// Recording is true while the hooks need values. The traced copy tests it, so that a replay doesn't pay for them.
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

// Watch calls do, and calls see with the ID of each function and line that runs. It is much quicker than Record, and has no limit.
func Watch(do func(), onSite func(site int)) {
	onStep = func(s Step) { onSite(s.Site) }
	defer func() { onStep = nil }()
	do()
}

// onBool receives each value that is true or false, unless it is nil. Then no other value is recorded.
var onBool func(site int, holds bool)

// WatchTruths is like Watch, and also calls decide with each value that is true or false, such as that of a condition. It is slower.
func WatchTruths(do func(), onSite func(site int), onResult func(site int, holds bool)) {
	Recording, onBool = true, onResult
	defer func() { Recording, onBool = false, nil }()
	Watch(do, func(site int) {
		if site > 0 {
			onSite(site)
		}
	})
}
