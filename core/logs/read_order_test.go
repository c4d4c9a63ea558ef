package logs_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// sortedByStore returns lines with the newest first, by a clock with the given precision. Lines with the same time on
// that clock are in the order of writing, unless mix changes it.
func sortedByStore(lines []stored, precision time.Duration, mix func([]stored)) []stored {
	lines = slices.Clone(lines)
	slices.Reverse(lines)
	mix(lines)
	for i := range lines {
		lines[i].at = lines[i].at.Truncate(precision)
	}
	slices.SortStableFunc(lines, func(a, b stored) int { return b.at.Compare(a.at) })
	return lines
}

func shuffle(lines []stored) {
	rand.New(rand.NewPCG(1, 2)).Shuffle(len(lines), func(i, j int) { lines[i], lines[j] = lines[j], lines[i] })
}

func joinLines(lines []stored, format func(stored) string) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(strings.TrimSpace(format(l)) + "\n")
	}
	return b.String()
}

func bare(s stored) string { return s.line }

func TestALogSortedByACoarserClockGivesTheSameReport(t *testing.T) {
	t.Parallel()
	row := func(s stored) string { return "host-" + s.pod + "\t" + s.pod + "\t" + s.millis() + "\t" + s.line }
	for _, name := range []string{"healthy-maintenance-3.6", "leader-killed"} {
		want := plain(t, sample(t, name+"/*"))
		for _, precision := range []time.Duration{time.Millisecond, time.Second} {
			for order, mix := range map[string]func([]stored){"as written": func([]stored) {}, "shuffled": shuffle} {
				t.Run(fmt.Sprint(name, " ", precision, " ", order), func(t *testing.T) {
					t.Parallel()
					got := slices.Clone(want)
					for i := range got {
						got[i].text = joinLines(sortedByStore(newestFirst(want[i:i+1]), precision, mix), bare)
					}
					requireSameEssence(t, want, got)

					all := newestFirst(want)
					newest := sortedByStore(all, precision, mix)
					slices.Reverse(all)
					for _, header := range []string{"", "Computer\tName\tTimeGenerated\tLogEntry\n"} {
						requireSameEssence(t, []log{{"a", header + joinLines(all, row)}}, []log{{"a", header + joinLines(newest, row)}})
					}
				})
			}
		}
	}
}

func TestJoinedLogsAreNotMergedWhenTheyAreReversed(t *testing.T) {
	t.Parallel()
	joined := ""
	for _, l := range plain(t, sample(t, "leader-killed/*")) {
		joined += l.text
	}
	requireSameEssence(t, []log{{"a", joined}}, []log{{"a", turnedRound(joined)}})
}

func TestAnUnclearOrderComesFirstInTheReport(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	require.NotContains(t, explain(t, read(t, all), logs.Options{}), "unclear")
	lines := newestFirst(all[:1])
	shuffle(lines)
	all[0] = log{"shuffled.log", joinLines(lines, bare)}
	require.Regexp(t, `^The order of the lines in shuffled.log is unclear`, explain(t, read(t, all), logs.Options{}))
	require.NotContains(t, explain(t, read(t, all), logs.Options{Anonymous: true}), "shuffled")
}

func TestAJournalWithTwoKindsOfTimestampHasAClearOrder(t *testing.T) {
	t.Parallel()
	for _, l := range plain(t, sample(t, "forms/journal*")) {
		require.NotContains(t, explain(t, read(t, []log{l}), logs.Options{}), "is unclear", l.name)
	}
}

func TestBlankLinesAreNotInAnUnknownFormat(t *testing.T) {
	t.Parallel()
	const line = "2026-03-02 09:55:50.000000 I | raft: a1 became leader at term 2\n"
	require.NotContains(t, explain(t, read(t, []log{{"a", "\n" + line + " \t\n" + line + "\r\n\n"}}), logs.Options{}), "known format")
	require.Contains(t, explain(t, read(t, []log{{"a", line + "\nhello\n\n"}}), logs.Options{}), "1 of the lines is not in a known format")
}
