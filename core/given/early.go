package given

import "slices"

// copyEarly changes a plan so that followers receive their entries as early as possible without spoiling a later
// election. The search leaves logs empty for as long as it can, which is valid, but looks nothing like a real cluster.
func copyEarly(plan []reign, final []Log) {
	for i, r := range plan {
		for node, log := range final {
			available := log.Shared(r.after[r.leader])
			for length := len(r.after[node]) + 1; length <= available; length++ {
				if !spoilsElection(plan[i:], node, log[:length]) {
					extendLog(plan[i:], node, log[:length])
				}
			}
		}
	}
}

// spoilsElection reports whether a later leader would lose if a node had these entries from the plan's first reign on.
func spoilsElection(plan []reign, node int, entries Log) bool {
	for i := 0; i+1 < len(plan) && len(plan[i].after[node]) < len(entries); i++ {
		logs := slices.Clone(plan[i].after)
		logs[node] = entries
		if !canWin(logs, plan[i+1].leader) {
			return true
		}
	}
	return false
}

// extendLog gives a node these entries in every reign in which it lacks them.
func extendLog(plan []reign, node int, entries Log) {
	for _, r := range plan {
		if len(r.after[node]) < len(entries) {
			r.after[node] = entries
		}
	}
}
