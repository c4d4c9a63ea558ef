package lint

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/script"
	"glassraft/web"
)

// removeMeasuredValues removes from text the values that a figure supports, if the commands show a figure. The figures
// plot measured downtimes for several ranges of election timeouts (see web.Downtimes). A range such as 150-155 is
// removed if it was measured. A time such as 637 ms is removed if timesOfRange returns it for a range in the same
// sentence.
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

func showsFigure(commands []script.Action) bool {
	return slices.ContainsFunc(commands, isAction[script.Figure])
}

// timesOfRange returns the lower bound and the width of a range of timeouts, and the minimum, median and maximum
// downtime that was measured for it. It returns nil if the range was not measured.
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
