package findcmd

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/check"
	"glassraft/core/script"
)

// changedCondition matches the subjects whose meaning has changed since release 1.7, except in the conditions that
// unchangedCondition matches.
var (
	changedCondition   = regexp.MustCompile(`\b(violated|recovers|recovery|(every|any)\.(up|role))\b`)
	unchangedCondition = regexp.MustCompile(`^(not recovers|violated\([^)]+\) > \d+|(every|any)\.role = (leader|follower|(pre-)?candidate))$`)
)

// doubt returns an error if the search has no mark, and its i-th condition may have meant something else in the release
// that saved it. Runs in which the condition didn't hold then say nothing about what it means today.
func (r shardResults) doubt(i int) error {
	const (
		reason         = "an earlier release saved this search, in which %q may have had another meaning"
		blockingWrites = "blocking-writes=true"
	)
	switch c := r.Conditions[i]; {
	case r.Meanings != "":
		return nil
	case changedCondition.MatchString(c) && !unchangedCondition.MatchString(c), mayBeUnchecked(c, r.World):
		return fmt.Errorf(reason, c)
	case strings.Contains(r.World, blockingWrites):
		return fmt.Errorf(reason, blockingWrites)
	}
	return nil
}

// These match the text of a find.World.
var (
	initialNodes = regexp.MustCompile(`^begin=\[(?:\] nodes=|"add-nodes )(\d+)`)
	brokenRaft   = regexp.MustCompile(`\b(break|without)=`)
	// In such a world, it may be that no run's recovery is promised or can be simulated.
	unusualRecovery = regexp.MustCompile(`^begin=\["|\b(break|without|election-tick|heartbeat-tick)=`)
)

// mayBeUnchecked reports whether a search in a world may have been unable to check a condition. Releases up to 1.7
// didn't record that, and said "never".
func mayBeUnchecked(condition, world string) bool {
	c, err := script.ParseCondition(condition)
	if err != nil || c.CheckVaries() != nil {
		return true
	}
	nodes := 0
	if match := initialNodes.FindStringSubmatch(world); match != nil {
		nodes, _ = strconv.Atoi(match[1])
	}
	isUnchecked := func(p check.Property) bool {
		switch {
		case p.IsStepRule():
			return !strings.Contains(world, "check-steps=true") || brokenRaft.MatchString(world)
		case p == check.Linearizability:
			return strings.Contains(world, "machine=appender")
		}
		return !slices.Contains(check.Properties(), p)
	}
	return int(c.LastNode()) > nodes || slices.ContainsFunc(c.Properties(), isUnchecked) || c.AboutRecovery() && unusualRecovery.MatchString(world)
}
