package bench

import (
	"slices"
	"time"
)

// workloadResult holds the results of one workload.
type workloadResult struct {
	Name            string
	Nodes           int
	EventsPerSecond float64
	NsPerMessage    float64
	// Ratio is the workload's time divided by the time that bareWorkload needs for the same proposals.
	Ratio float64
}

// repetitions is how many times each workload is measured. The results are medians.
const repetitions = 21

// measureWorkloads interleaves all workloads on clusters with the given number of nodes.
func measureWorkloads(nodes int) []workloadResult {
	names := []string{"bare loop", "and proto.Clone", "and fsm.KV", "Cluster.Do", "and checks"}
	workloads := []workload{
		newBareWorkload(nodes, false, false), newBareWorkload(nodes, true, false), newBareWorkload(nodes, true, true),
		newEngineWorkload(nodes, false), newEngineWorkload(nodes, true),
	}
	seconds := make([][]float64, len(workloads))
	totals := make([]batchCounts, len(workloads))
	for turn := range repetitions + 1 {
		for i, w := range workloads {
			start := time.Now()
			done := w.runBatch()
			if turn == 0 {
				continue // The first round is only a warm-up.
			}
			seconds[i] = append(seconds[i], time.Since(start).Seconds())
			totals[i].Events += done.Events
			totals[i].Messages += done.Messages
		}
	}
	rows := make([]workloadResult, len(workloads))
	for i := range workloads {
		ratios := make([]float64, repetitions)
		for turn := range ratios {
			ratios[turn] = seconds[i][turn] / seconds[0][turn]
		}
		perBatch := median(seconds[i])
		rows[i] = workloadResult{
			Name:            names[i],
			Nodes:           nodes,
			EventsPerSecond: float64(totals[i].Events) / repetitions / perBatch,
			NsPerMessage:    perBatch * 1e9 / (float64(totals[i].Messages) / repetitions),
			Ratio:           median(ratios),
		}
	}
	return rows
}

func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[len(sorted)/2]
}
