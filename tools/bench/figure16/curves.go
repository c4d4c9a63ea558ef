package figure16

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/web"
)

// PictureTrials is how many crashes the page's figures show for each range of timeouts: enough for smooth
// curves, but few enough for a test to repeat all of them.
const PictureTrials = 400

// Curve is the distribution of downtimes for one range of timeouts.
type Curve struct {
	Range string // such as "150-155"
	// Downtimes[i] is the time without a leader, in ms, that 5*i % of the crashes do not exceed.
	Downtimes []int
}

// Median returns the time that half of the crashes do not exceed.
func (c Curve) Median() int { return c.Downtimes[len(c.Downtimes)/2] }

// MeasuredCurves returns the curves in the page's figures, in the order of TimeoutRanges.
func MeasuredCurves() []Curve { return ParseCurves(web.Downtimes) }

// ParseCurves parses the output of Remeasure.
func ParseCurves(text string) []Curve {
	var curves []Curve
	for line := range strings.Lines(text) {
		words := strings.Fields(line)
		if words[0] == "#" {
			continue
		}
		c := Curve{Range: words[0]}
		for _, word := range words[1:] {
			t, err := strconv.Atoi(word)
			if err != nil {
				panic("invariant: a measurement is in whole ms: " + err.Error())
			}
			c.Downtimes = append(c.Downtimes, t)
		}
		curves = append(curves, c)
	}
	return curves
}

// measuredHeader is the comment at the start of web.Downtimes.
const measuredHeader = `# By go run ./tools/glassraft bench -pictures; a test measures it again.
# For each range of election timeouts the ms without a leader that 0, 5, 10, ... 100 % of the crashes do not exceed.
`

// Remeasure runs the measurements for the page's figures and writes them in the format of
// web.Downtimes. It returns the errors of Measure.
func Remeasure(ctx context.Context, w io.Writer, o Options) error {
	o.Trials = PictureTrials
	lines := measuredHeader
	for _, s := range TimeoutRanges() {
		trials, err := Measure(ctx, s, o)
		if err != nil {
			return fmt.Errorf("%v: %w", s, err)
		}
		lines += s.String()
		for _, t := range Percentiles(Downtimes(trials), 5) {
			lines += " " + formatMillis(t, o)
		}
		lines += "\n"
	}
	_, err := io.WriteString(w, lines)
	return err
}

// Percentiles returns the smallest times that 0, step, ... 100 % of the sample do not exceed; the
// first is the minimum. The sample must not be empty, and 100 must be a multiple of step.
func Percentiles(sample []core.Time, step int) []core.Time {
	sorted := slices.Sorted(slices.Values(sample))
	var list []core.Time
	for p := 0; p <= 100; p += step {
		list = append(list, sorted[max((len(sorted)*p+99)/100, 1)-1])
	}
	return list
}
