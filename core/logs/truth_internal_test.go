package logs

import (
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// truth is what really happened in a cluster. testdata/truths.txt describes its parts. All times are times of day.
type truth struct {
	folder  string
	names   map[fact.ID]string
	spans   []span
	causes  []string
	flags   []string
	logs    []trueLog
	matched map[string][]ruleMatch
}

// span is a period in which something held for a member, or a moment at which something happened to it.
type span struct {
	verb, member string
	term         uint64
	from, to     record.Time
	end          string // how or why it ended
}

// forever is the end of a span that lasts beyond the logs.
const forever = 2 * record.Day

func readTruths(t *testing.T) (all []*truth) {
	t.Helper()
	text, err := os.ReadFile("testdata/truths.txt")
	require.NoError(t, err)
	var tr *truth
	for line := range strings.Lines(string(text)) {
		words := strings.Fields(line)
		switch {
		case len(words) == 0 || words[0] == "#":
		case len(words) == 1:
			tr.flags = append(tr.flags, words[0])
		case words[0] == "cluster":
			tr = &truth{folder: words[1], names: map[fact.ID]string{}, logs: readTrueLogs(t, words[1]), matched: map[string][]ruleMatch{}}
			all = append(all, tr)
		case words[0] == "causes":
			tr.causes = words[1:]
		case words[0] == "member":
			for _, word := range words[2:] {
				id, err := strconv.ParseUint(word, 16, 64)
				require.NoError(t, err, line)
				tr.names[fact.ID(id)] = words[1]
			}
		default:
			s, rest := span{verb: words[0], member: words[1], to: forever}, words[2:]
			if s.verb == "leads" {
				s.term, err = strconv.ParseUint(rest[0], 10, 64)
				require.NoError(t, err, line)
				rest = rest[1:]
			}
			if s.from = clockTime(rest[0]); len(rest) > 1 {
				s.to, s.end = clockTime(rest[1]), strings.Join(rest[2:], "")
			}
			tr.spans = append(tr.spans, s)
		}
	}
	return all
}

// clockTime parses a time of day, such as 16:06:15.340.
func clockTime(text string) record.Time {
	at, err := time.Parse("2006 15:04:05", "1970 "+text)
	if err != nil {
		panic(err)
	}
	return record.Time(at.UnixMicro()) * record.Millisecond / 1000
}

// slack returns how far a time in a report may be from the truth: a peer needs a moment to notice, and a time may be rounded.
func (tr *truth) slack() record.Time {
	if slices.Contains(tr.flags, "whole-seconds") {
		return 1200 * record.Millisecond
	}
	return 500 * record.Millisecond
}

// find returns the spans with one of some verbs. An empty member stands for all.
func (tr *truth) find(member string, verbs ...string) (all []span) {
	for _, s := range tr.spans {
		if slices.Contains(verbs, s.verb) && (member == "" || s.member == member) {
			all = append(all, s)
		}
	}
	return all
}

// between returns the periods between spans, which must be sorted, each with the end of the span before it. The first one has none.
func between(spans []span) (all []span) {
	gap := span{from: -forever}
	for _, s := range spans {
		gap.to = s.from
		all = append(all, gap)
		gap = span{member: s.member, term: s.term, from: s.to, end: s.end}
	}
	if gap.to = forever; gap.from < forever {
		all = append(all, gap)
	}
	return all
}

// downtimes returns the periods in which no process of a member ran in the cluster.
func (tr *truth) downtimes(member string) []span { return between(tr.find(member, "runs")) }

// outages returns the periods in which nobody could commit.
func (tr *truth) outages() []span { return between(tr.find("", "leads")) }

// touches reports whether a span overlaps a period.
func (s span) touches(from, to record.Time) bool { return s.from <= to && from <= s.to }

// anyTouches reports whether one of the spans overlaps a period, which must not be empty.
func anyTouches(spans []span, from, to record.Time) bool {
	return from <= to && slices.ContainsFunc(spans, func(s span) bool { return s.touches(from, to) })
}
