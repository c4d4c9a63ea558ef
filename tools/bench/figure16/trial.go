package figure16

import (
	"context"
	"errors"
	"fmt"

	"glassraft/core"
)

// Trial is the result of one leader's crash.
type Trial struct {
	Crashed core.NodeID
	Elected core.NodeID // 0 if Options.DowntimeMax passed without a new leader
	Terms   int         // how many terms the election took; more than 1 if a vote was split or the candidate could not win
	// Hopeless means that the log of the first node to time out was too short to win.
	Hopeless bool
	Downtime core.Time // time from the crash to the new leader, at most Options.DowntimeMax
}

// Downtimes returns the times without a leader, in the order of the trials.
func Downtimes(trials []Trial) []core.Time {
	times := make([]core.Time, len(trials))
	for i, t := range trials {
		times[i] = t.Downtime
	}
	return times
}

// ErrNoStableLeader means that the timeouts are too short for the broadcast time (Raft paper §5.6):
// either the nodes never agree on a leader, or the leader is deposed before it can be crashed.
var ErrNoStableLeader = errors.New("no leader lasts")

// Measure crashes one leader after the other in the same cluster. The results depend only on the timeout range and the options.
// It returns ErrNoStableLeader if there is no leader to crash, the context's error if it is cancelled, or an error of core; in
// each case together with the trials so far.
func Measure(ctx context.Context, s TimeoutRange, o Options) ([]Trial, error) {
	var trials []Trial
	var x *experiment
	for clusters := uint64(0); len(trials) < min(o.Trials, s.TrialsMax); {
		if err := ctx.Err(); err != nil {
			return trials, err
		}
		if x == nil {
			clusters++
			var err error
			if x, err = newExperiment(s, o, clusters); err != nil {
				return trials, err
			}
		}
		t, err := x.runTrial()
		if err != nil {
			return trials, err
		}
		trials = append(trials, t)
		if t.Elected == 0 {
			x = nil // This cluster would never elect a leader, so the next trial gets a new one.
			continue
		}
		if err := x.do(core.Restart{Node: t.Crashed}); err != nil {
			return trials, err
		}
		if err := x.settle(); err != nil {
			return trials, err
		}
	}
	return trials, nil
}

// settle waits until all nodes follow one leader and have the same log.
func (x *experiment) settle() error {
	ok, err := x.runUntil(x.now+x.options.DowntimeMax, x.isSettled)
	if err == nil && !ok {
		err = fmt.Errorf("%w: %v", ErrNoStableLeader, x.timeouts)
	}
	return err
}

// runTrial crashes the leader of a settled cluster and waits for a new one.
func (x *experiment) runTrial() (Trial, error) {
	leader := x.cluster.Leader(nil)
	term := leader.State().Term
	if !x.options.EqualLogs {
		if err := x.makeLogsUnequal(leader); err != nil {
			return Trial{}, err
		}
	}
	// The leader sends heartbeats to all followers at once.
	heartbeat, _ := leader.Timer()
	after := core.Time(x.random.Int64N(int64(x.timeouts.heartbeatInterval()/x.options.Tick))) * x.options.Tick
	crashAt := heartbeat.Due + after
	deposed, err := x.runUntil(crashAt, func() bool { return !leader.IsLeader() })
	if err != nil {
		return Trial{}, err
	}
	if deposed {
		return Trial{}, fmt.Errorf("%w: %v", ErrNoStableLeader, x.timeouts)
	}
	if behind := leader.Behind(crashAt); behind > 0 {
		if err := x.do(core.Tick{Node: leader.ID(), Count: behind}); err != nil {
			return Trial{}, err
		}
	}
	if err := x.do(core.Crash{Node: leader.ID()}); err != nil {
		return Trial{}, err
	}
	x.lastIndexMax, x.firstCandidate, x.firstCandidateCannotWin = nil, 0, false
	elected, err := x.runUntil(crashAt+x.options.DowntimeMax, func() bool {
		n := x.cluster.Leader(nil)
		return n != nil && n.State().Term > term
	})
	t := Trial{Crashed: leader.ID(), Hopeless: x.firstCandidateCannotWin, Downtime: x.options.DowntimeMax}
	if elected {
		n := x.cluster.Leader(nil)
		t.Elected, t.Terms, t.Downtime = n.ID(), int(n.State().Term-term), x.now-crashAt
	}
	return t, err
}

// makeLogsUnequal gives the followers logs of different lengths: the leader appends three entries, and the followers, in random
// order, are allowed to receive 0, 1, 2 and 3 of them.
func (x *experiment) makeLogsUnequal(leader *core.Node) error {
	x.lastIndexMax = map[core.NodeID]core.Index{}
	common := lastIndex(leader)
	var entries core.Index
	for _, i := range x.random.Perm(nodes) {
		if id := core.NodeID(i + 1); id != leader.ID() {
			x.lastIndexMax[id] = common + entries
			entries++
		}
	}
	for range entries - 1 {
		// A Ready after each proposal makes the leader send each entry in a MsgApp of its own.
		if err := x.do(core.Propose{Node: leader.ID(), Request: "set x 1"}, core.Ready{Node: leader.ID()}); err != nil {
			return err
		}
	}
	return nil
}
