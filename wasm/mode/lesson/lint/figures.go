package lint

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/script"
	"glassraft/web"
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
		var times []string
		sentence = rangePattern.ReplaceAllStringFunc(sentence, func(name string) string {
			shown := timesOfRange(name)
			if shown == nil {
				return name
			}
			times = append(times, shown...)
			return "…"
		})
		out = append(out, millisPattern.ReplaceAllStringFunc(sentence, func(ms string) string {
			if slices.Contains(times, strings.TrimSuffix(ms, " ms")) {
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
	return slices.ContainsFunc(commands, isAction[script.Figure])
}

// timesOfRange returns the times that a text may name together with a range of timeouts, or nil if that range was not measured.
func timesOfRange(name string) []string {
	for line := range strings.Lines(web.Downtimes) {
		if rest, is := strings.CutPrefix(line, name+" "); is {
			from, to, _ := strings.Cut(name, "-")
			low, _ := strconv.Atoi(from) // The bounds of a measured range always parse.
			high, _ := strconv.Atoi(to)
			times := strings.Fields(rest)
			return []string{from, strconv.Itoa(high - low), times[0], times[len(times)/2], times[len(times)-1]}
		}
	}
	return nil
}
