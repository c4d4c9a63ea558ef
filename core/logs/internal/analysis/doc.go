// Package analysis infers what happened in each cluster from the facts of its logs. Its results are values: it writes no sentence and
// gives no advice.
//
// Read survey.go first, which sorts the facts into clusters. cluster.go then lists the steps for one of them, from aligning clocks to
// finding elections, absences and periods without a leader. findings.go turns these and the known causes into a ranked list of troubles.
//
//	for _, d := range analysis.Analyse(&logs) {
//		fmt.Println(d.Causes)
//	}
package analysis
