package main

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"time"
)

// percentMin is how many of the bugs that are not required the search must find, in all sets together.
const percentMin = 90

// printScores prints for each set how many of its bugs were found.
func printScores(out io.Writer, outcomes []outcome) {
	var sets []string
	total, hits := map[string]int{}, map[string]int{}
	for _, o := range outcomes {
		if !slices.Contains(sets, o.bug.set) {
			sets = append(sets, o.bug.set)
		}
		total[o.bug.set]++
		if o.verdict == found {
			hits[o.bug.set]++
		}
	}
	for _, set := range sets {
		fmt.Fprintf(out, "%s: found %d of %d\n", set, hits[set], total[set])
	}
}

// notACommand matches the lines of a printed script that don't drive the run.
var notACommand = regexp.MustCompile(`^(\s*$|#|(glassraft|config|title|say|expect) )`)

// countCommands returns the number of commands that drive the run of a script.
func countCommands(script string) int {
	return len(slices.DeleteFunc(strings.Split(script, "\n"), notACommand.MatchString))
}

// printScriptSizes prints how many scripts are short, and how long the slowest took to shrink.
func printScriptSizes(out io.Writer, outcomes []outcome) {
	const commandsMax = 30
	var scripts, short int
	var slowest time.Duration
	for _, o := range outcomes {
		if o.verdict != found {
			continue
		}
		scripts++
		slowest = max(slowest, o.shrinking)
		if countCommands(o.script) <= commandsMax {
			short++
		}
	}
	fmt.Fprintf(out, "%d of %d scripts have at most %d commands; shrinking took up to %.1f s\n", short, scripts, commandsMax, slowest.Seconds())
}

// judge returns an error if the outcomes miss the goal: every required bug and percentMin of the others are found, and no script
// is wrong.
func judge(outcomes []outcome) error {
	var errs []error
	others, hits := 0, 0
	for _, o := range outcomes {
		if o.verdict == unreachable || o.verdict == needless || o.verdict != found && o.bug.required {
			errs = append(errs, fmt.Errorf("%s: %s", o.bug.id(), o.verdict))
		}
		if !o.bug.required {
			others++
			if o.verdict == found {
				hits++
			}
		}
	}
	if 100*hits < percentMin*others {
		errs = append(errs, fmt.Errorf("found %d of the %d bugs that are not required (goal: at least %d%%)", hits, others, percentMin))
	}
	if len(errs) > 0 {
		return fmt.Errorf("the goal is missed:\n%w", errors.Join(errs...))
	}
	return nil
}
