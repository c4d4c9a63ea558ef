package find

import (
	"maps"
	"slices"
	"strings"

	"glassraft/core/internal/hooks"
	"glassraft/core/recovery"
)

// recoveryCheck is what a run knows about its recovery. A check costs as much as a whole run, so it waits for the end.
type recoveryCheck struct {
	wasAsked bool // a goal depends on it
	isDue    bool // the run has ended
	isQuick  bool // a slow cluster may count as stuck

	verdict recovery.Verdict
	events  int // the cluster's event count at that verdict, plus 1; 0 if there is none
}

func (r *Run) checkRecovery() recovery.Verdict {
	if !r.hasRecoveryVerdict() {
		r.recovery.events = r.Cluster.Events() + 1
		if r.recovery.isQuick {
			r.recovery.verdict = hooks.CheckRecoveryQuickly(r.Cluster, r.Checker).(recovery.Verdict)
		} else {
			r.recovery.verdict = recovery.Check(r.Cluster, r.Checker)
		}
	}
	return r.recovery.verdict
}

func (r *Run) hasRecoveryVerdict() bool { return r.recovery.events == r.Cluster.Events()+1 }

// stuck returns the verdict if a goal has found that the run is stuck at this moment, and otherwise the zero value.
func (r *Run) stuck() recovery.Verdict {
	if r.hasRecoveryVerdict() && r.recovery.verdict.Outcome == recovery.Stuck {
		return r.recovery.verdict
	}
	return recovery.Verdict{}
}

// recoveryGap begins the keys of Coverage for the runs whose recovery was slow or not judged. The reason follows.
const recoveryGap = "recovery: "

func addRecoveryGap(c Coverage, r *Run) {
	switch v := r.recovery.verdict; {
	case !r.hasRecoveryVerdict():
	case v.Outcome == recovery.NotPromised:
		c[recoveryGap+"recovery was not promised: "+v.Reason] = 1
	case v.Outcome == recovery.Slow:
		c[recoveryGap+"the cluster recovered, but slowly"] = 1
	}
}

// RecoveryGaps is like Gaps for a condition that is script.Condition.AboutRecovery. It also counts the runs that recovered slowly.
func (r Result) RecoveryGaps() (gaps []Gap) {
	for _, key := range slices.Sorted(maps.Keys(r.Coverage)) {
		if reason, is := strings.CutPrefix(key, recoveryGap); is {
			gaps = append(gaps, Gap{r.Coverage[key], reason})
		}
	}
	return gaps
}
