package recovery

import (
	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/hooks"
)

func init() {
	hooks.CheckRecoveryQuickly = func(cluster, checker, healing any) any {
		c, observer := cluster.(*core.Cluster), checker.(*check.Checker)
		if reason := whyNotPromised(c, observer); reason != "" {
			return Verdict{Outcome: NotPromised, Reason: reason}
		}
		return playOnCopy(c, observer, healing.(Healing), shortWait, nil)
	}
}

// Check says whether a cluster would work again if the faults stopped now. The checker must have seen the whole run. Check changes
// nothing in the run, but like Cluster.Clone it must not be called while anything else uses the cluster.
//
// The verdict depends only on the run. Its seed chooses which of the two phases loses the messages that are in flight, which compacts
// the logs first, and which nodes stay down.
func Check(cluster *core.Cluster, checker *check.Checker) (worst Verdict) {
	if reason := whyNotPromised(cluster, checker); reason != "" {
		return Verdict{Outcome: NotPromised, Reason: reason}
	}
	for _, healing := range []Healing{All, Majority} {
		v := try(cluster, checker, healing)
		if v.Reason == lacksMajority && healing == Majority {
			continue // The check chose these nodes itself, so a missing majority says nothing about the run.
		}
		if v.isWorse(worst) {
			worst = v
		}
		if worst.Outcome == Stuck && worst.Fault == "" {
			break
		}
	}
	return worst
}

// try does one of Check's phases.
func try(cluster *core.Cluster, checker *check.Checker, healing Healing) Verdict {
	v := playOnCopy(cluster, checker, healing, fullWait, nil)
	if v.Outcome != Stuck {
		return v
	}
	// The checks of safety cost as much as the events, so they only run before the library is accused.
	observer := checker.Clone().(*check.Checker)
	playOnCopy(cluster, checker, healing, fullWait, observer)
	if len(observer.Violations()) > 0 {
		return Verdict{Outcome: NotPromised, Reason: isUnsafe, Healing: healing}
	}
	return v
}

// playOnCopy does a quiet phase on a copy of a cluster. The observer, which may be nil, sees its events.
func playOnCopy(cluster *core.Cluster, checker *check.Checker, healing Healing, wait patience, observer *check.Checker) Verdict {
	copied, err := cluster.Clone()
	if err != nil {
		return Verdict{Outcome: NotPromised, Reason: cannotGoOn}
	}
	v, _ := newPhase(&trial{copied, observer}, checker, healing, wait).play() // An error shows up in the verdict as NotPromised.
	return v
}

// Run is a run in which a quiet phase can be played, such as a history.History.
type Run interface {
	Cluster() *core.Cluster
	Do(core.Event) (core.Effects, error)
}

// Play does the events of one of Check's phases in a run itself, which the checker has seen. It waits only 40 election timeouts for each
// requirement, so it says Stuck where Check may say Slow. If nothing is promised from the start, it does no event. It returns the
// error of an event that the run refuses.
func Play(r Run, checker *check.Checker, healing Healing) (Verdict, error) {
	if reason := whyNotPromised(r.Cluster(), checker); reason != "" {
		return Verdict{Outcome: NotPromised, Reason: reason, Healing: healing}, nil
	}
	return newPhase(r, checker, healing, shortWait).play()
}

// trial is the copy of a run.
type trial struct {
	cluster *core.Cluster
	checker *check.Checker // may be nil
}

func (t *trial) Cluster() *core.Cluster { return t.cluster }

func (t *trial) Do(e core.Event) (core.Effects, error) {
	effects, err := t.cluster.Do(e)
	if err == nil && t.checker != nil {
		t.checker.Observe(t.cluster, e, effects)
	}
	return effects, err
}
