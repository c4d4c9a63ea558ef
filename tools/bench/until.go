package bench

import (
	"fmt"
	"strings"
	"time"

	"glassraft/core/script"
)

// Until is the cost of a script that waits for conditions, with short and with long logs. If
// the cost depends only on what an event changes, ten times as many entries take ten times as
// long.
type Until struct {
	Name                      string
	ShortEntries, LongEntries int
	ShortMs, LongMs           float64 // medians
	Ratio                     float64 // median of the ratios of all turns
}

// untilScript is a script that makes the logs of three nodes grow.
type untilScript struct {
	name string
	// after returns the commands that follow the first n-1 proposals.
	after func(n int) string
}

var untilScripts = []untilScript{
	{`"run until every.commit = N" after each proposal`, func(n int) string {
		return fmt.Sprintf("propose 1 set x 5\nrun until every.commit = %d\n", n+1)
	}},
	{"the same with a new key each time", func(n int) string {
		return fmt.Sprintf("propose 1 set k%d 5\nrun until every.commit = %d\n", n, n+1)
	}},
	{`"run until every.log = every.log" after every 100th`, func(n int) string {
		if n%100 != 0 {
			return "propose 1 set x 5\n"
		}
		return "propose 1 set x 5\nrun until every.log = every.log and every.commit = every.last\n"
	}},
}

// MeasureUntil measures each script with both lengths in turns, so that a busy machine slows
// both down.
func MeasureUntil() []Until {
	const turns, entries = 5, 400
	var list []Until
	for _, s := range untilScripts {
		u := Until{Name: s.name, ShortEntries: entries, LongEntries: 10 * entries}
		var short, long, ratios []float64
		s.ms(u.ShortEntries) // warms up
		for range turns {
			shortMs, longMs := s.ms(u.ShortEntries), s.ms(u.LongEntries)
			short, long, ratios = append(short, shortMs), append(long, longMs), append(ratios, longMs/shortMs)
		}
		u.ShortMs, u.LongMs, u.Ratio = median(short), median(long), median(ratios)
		list = append(list, u)
	}
	return list
}

// ms returns how long it takes to play the script up to a number of entries.
func (s untilScript) ms(entries int) float64 {
	var text strings.Builder
	text.WriteString("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nrun until leader = S1\n")
	for n := 1; n <= entries; n++ {
		text.WriteString(s.after(n))
	}
	file, err := script.Parse(text.String())
	must(err)
	runner, err := script.NewRunner(file)
	must(err)
	runner.Mute()
	start := time.Now()
	for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
		must(outcome.Err)
	}
	return ms(start)
}
