package bench

import (
	"fmt"
	"runtime"
	"strings"
	"time"

	"glassraft/core/script"
)

// These are the lengths of the short and the long logs.
const shortEntries, longEntries = 400, 4000

// conditionResult is the cost of a script that waits for conditions, with short and with long logs. If
// the cost depends only on what an event changes, ten times as many entries take ten times as
// long.
type conditionResult struct {
	Name            string
	ShortMs, LongMs float64 // times for the short and the long log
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

// measure plays the long script only once, because that takes seconds. It plays the short one before and after, so that other
// load affects both alike.
func (s conditionScript) measure() conditionResult {
	s.measureMillis(shortEntries) // The first round is only a warm-up.
	beforeMs := s.measureMillis(shortEntries)
	longMs := s.measureMillis(longEntries)
	afterMs := s.measureMillis(shortEntries)
	return conditionResult{Name: s.name, ShortMs: (beforeMs + afterMs) / 2, LongMs: longMs}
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
	runtime.GC() // The garbage of the previous script must not count.
	start := time.Now()
	for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
		must(outcome.Err)
	}
	return millisSince(start)
}
