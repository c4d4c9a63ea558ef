package figure16

import (
	"slices"

	"glassraft/core"
)

// Summary holds statistics of a sample of times.
type Summary struct {
	Min, Median, Mean, P95, Max core.Time
}

// Summarize returns the statistics of a sample, or zeros if it is empty. The median of an even
// number of times is the mean of the two in the middle. The 95th percentile is the smallest time
// that 95 % of the sample do not exceed.
func Summarize(sample []core.Time) Summary {
	if len(sample) == 0 {
		return Summary{}
	}
	sorted := slices.Sorted(slices.Values(sample))
	n := len(sorted)
	var sum core.Time
	for _, t := range sorted {
		sum += t
	}
	return Summary{
		Min:    sorted[0],
		Median: (sorted[(n-1)/2] + sorted[n/2]) / 2,
		Mean:   sum / core.Time(n),
		P95:    sorted[(n*95+99)/100-1],
		Max:    sorted[n-1],
	}
}

// Fraction returns the fraction of the trials for which the predicate is true, or 0 if there are no
// trials.
func Fraction(trials []Trial, holds func(Trial) bool) float64 {
	if len(trials) == 0 {
		return 0
	}
	count := 0
	for _, t := range trials {
		if holds(t) {
			count++
		}
	}
	return float64(count) / float64(len(trials))
}
