package lessons

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/script"
	"glassraft/tools/bench/figure16"
)

// removeMeasuredValues removes from a text the values that the figures among the commands show. A range
// (150-155) must be one of their curves. A time (637 ms) must be the minimum, the median or
// the maximum for a range that the same sentence names, or the lower end or the width of that
// range.
func removeMeasuredValues(text string, commands []script.Action) string {
	if !showsFigure(commands) {
		return text
	}
	var out []string
	for sentence := range strings.SplitSeq(strings.Join(strings.Fields(text), " "), ". ") {
		var times []int
		sentence = rangePattern.ReplaceAllStringFunc(sentence, func(name string) string {
			for _, c := range figure16.MeasuredCurves() {
				if c.Range == name {
					from, to, _ := strings.Cut(name, "-")
					low, _ := parseNumber(from) // The bounds of a measured range always parse.
					high, _ := parseNumber(to)
					times = append(times, low, high-low, c.Downtimes[0], c.Median(), c.Downtimes[len(c.Downtimes)-1])
					return "…"
				}
			}
			return name
		})
		out = append(out, millisPattern.ReplaceAllStringFunc(sentence, func(ms string) string {
			if n, ok := parseNumber(strings.TrimSuffix(ms, " ms")); ok && slices.Contains(times, n) {
				return "…"
			}
			return ms
		}))
	}
	return strings.Join(out, ". ")
}

var (
	rangePattern  = regexp.MustCompile(`\b\d+-\d+\b`)
	millisPattern = regexp.MustCompile(`\b\d+ ms\b`)
)

// showsFigure reports whether there is a figure among the commands.
func showsFigure(commands []script.Action) bool {
	return slices.ContainsFunc(commands, func(a script.Action) bool { _, is := a.(script.Figure); return is })
}

// parseNumber parses digits. It returns false if the number is too large.
func parseNumber(digits string) (int, bool) {
	n, err := strconv.Atoi(digits)
	return n, err == nil
}
