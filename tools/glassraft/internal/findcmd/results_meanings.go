package findcmd

import (
	"fmt"
	"regexp"
	"strings"

	"glassraft/core/script"
)

// changedCondition matches the subjects whose meaning has changed since release 1.7, except in the conditions that
// unchangedCondition matches.
var (
	changedCondition   = regexp.MustCompile(`\b(violated|recovers|recovery|(every|any)\.(up|role))\b`)
	unchangedCondition = regexp.MustCompile(`^(not recovers|violated\([^)]+\) > \d+|(every|any)\.role = (leader|follower|(pre-)?candidate))$`)
)

// checkMeanings returns an error if the search may have meant something else in the release that saved it. Its runs so
// far would then say nothing about what it means today.
func (r shardResults) checkMeanings() error {
	m, err := script.ParseMeanings(r.Meanings)
	switch {
	case err != nil:
		return fmt.Errorf("meanings: %w", err)
	case m == script.MeaningsToday:
		return nil
	}
	const advice = "an earlier release saved this search, in which %q may have had another meaning; start it again with a new file"
	for _, c := range r.Conditions {
		if changedCondition.MatchString(c) && !unchangedCondition.MatchString(c) {
			return fmt.Errorf(advice, c)
		}
	}
	if option := "blocking-writes=true"; strings.Contains(r.World, option) {
		return fmt.Errorf(advice, option)
	}
	return nil
}
