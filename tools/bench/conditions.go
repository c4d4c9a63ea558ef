package bench

import (
	"fmt"
	"strings"
	"time"

	"glassraft/core/script"
)

// ConditionResult is the cost of a script that waits for conditions, with short and with long logs. If
// the cost depends only on what an event changes, ten times as many entries take ten times as
// long.
type ConditionResult struct {
	Name                      string
	ShortEntries, LongEntries int
	ShortMs, LongMs           float64 // median times for the short and the long log, in milliseconds
	Ratio                     float64 // median of the ratios of all repetitions
}

// conditionScript is a script that makes the logs of three nodes grow.
type conditionScript struct {
	name string
	// commands returns the commands for the nth proposal.
	commands func(n int) string
}

var conditionScripts = []conditionScript{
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
	{`"expect safe" after each write`, func(n int) string {
		return fmt.Sprintf("propose 1 set x %d\nstabilize\nexpect safe\n", n)
	}},
	{`"expect safe" after each write, with a new key each time`, func(n int) string {
		return fmt.Sprintf("propose 1 set k%d 5\nstabilize\nexpect safe\n", n)
	}},
	{`"expect safe" after each write and after a read of it`, func(n int) string {
		return fmt.Sprintf("propose 1 set x %d\nstabilize\nexpect safe\nread 2 x\nstabilize\nexpect safe\n", n)
	}},
	{`"expect safe" after each write, while an earlier write never returns`, func(n int) string {
		commands := fmt.Sprintf("propose 1 set x %d\nstabilize 1 2\ndeliver-msgs 3\nexpect safe\n", n)
		if n == 1 {
			return "stabilize\npartition 1,2 | 3\npropose 3 set x lost\n" + commands
		}
		return commands
	}},
}

// MeasureConditions measures each script with short and long logs alternately, so that other load affects both equally.
func MeasureConditions() []ConditionResult {
	const turns, entries = 5, 400
	var list []ConditionResult
	for _, s := range conditionScripts {
		u := ConditionResult{Name: s.name, ShortEntries: entries, LongEntries: 10 * entries}
		var short, long, ratios []float64
		s.measureMillis(u.ShortEntries) // The first round is only a warm-up.
		for range turns {
			shortMs, longMs := s.measureMillis(u.ShortEntries), s.measureMillis(u.LongEntries)
			short, long, ratios = append(short, shortMs), append(long, longMs), append(ratios, longMs/shortMs)
		}
		u.ShortMs, u.LongMs, u.Ratio = median(short), median(long), median(ratios)
		list = append(list, u)
	}
	return list
}

// measureMillis returns how long it takes to play the script up to a number of entries.
func (s conditionScript) measureMillis(entries int) float64 {
	var text strings.Builder
	text.WriteString("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nrun until leader = S1\n")
	for n := 1; n <= entries; n++ {
		text.WriteString(s.commands(n))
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
	return millisSince(start)
}
