package record_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"
)

// fold cuts a text into lines of the given width, as a terminal does.
func fold(text string, width int) string {
	var b strings.Builder
	for rest := []rune(text); len(rest) > 0; {
		n := min(width, len(rest))
		b.WriteString(string(rest[:n]) + "\n")
		rest = rest[n:]
	}
	return b.String()
}

var jsonRecords = []string{
	`{"level":"warn","ts":"2025-03-04T08:15:10.120Z","caller":"rafthttp/probing_status.go:68","msg":"prober detected unhealthy status","remote-peer-id":"5be1c07a92d3f481","rtt":"241µs","error":"dial tcp 192.0.2.12:2380: i/o timeout"}`,
	`{"level":"info","ts":"2025-03-04T08:15:11.120Z","caller":"etcdserver/server.go:1","msg":"published {Name:a URLs:[b]} to the cluster","member":{"id":1},"error":"none"}`,
	`{"level":"warn","ts":"2025-03-04T08:15:12.120Z","caller":"wal/wal.go:1","msg":"a slow disk","error":"no luck"}`,
}

// pastes returns a few minutes of records in each format.
func pastes() map[string][]string {
	all := map[string][]string{}
	prefixed := func(prefix string, records []string) (all []string) {
		for _, r := range records {
			all = append(all, prefix+r)
		}
		return all
	}
	const journal = "Mar 04 08:15:10 host1 etcd[811]: "
	for name, round := range map[string][]string{
		"JSON":                jsonRecords,
		"JSON with times":     prefixed(stamp, jsonRecords),
		"JSON in the journal": prefixed(journal, jsonRecords),
		"JSON from a runtime": prefixed(stamp+"stderr F ", jsonRecords),
		"JSON from Compose":   prefixed("etcd1  | ", jsonRecords),
		"JSON in a web page":  strings.Split(strings.ReplaceAll(strings.Join(jsonRecords, "\n"), `"`, "&quot;"), "\n"),
		"text": {
			"2025-03-04 08:15:10.000200 E | rafthttp: failed to read 5be1c07a92d3f481 on stream Message (read tcp 192.0.2.11:41000->192.0.2.12:2380: i/o timeout)",
			"2025-03-04 08:15:10.000300 W | etcdserver: request took too long (120µs) to execute",
			"2025-03-04 08:15:10.000400 I | rafthttp: peer 5be1c07a92d3f481 became inactive",
		},
		"text in the journal": prefixed(journal, []string{"failed to read 5be1c07a92d3f481 on stream Message (i/o timeout)", "peer 5be1c07a92d3f481 became inactive"}),
		"the console format": {
			"2025-03-04T08:15:10.120Z\twarn\trafthttp/probing_status.go:68\tprober detected unhealthy status\t" + `{"remote-peer-id": "5be1c07a92d3f481", "error": "i/o timeout"}`,
			"2025-03-04T08:15:11.120Z\twarn\twal/wal.go:1\ta slow disk\t" + `{"error": "no luck"}`,
		},
	} {
		for minute := range 4 {
			for _, r := range round {
				all[name] = append(all[name], strings.ReplaceAll(r, "08:15:", fmt.Sprintf("08:%d:", 15+minute)))
			}
		}
	}
	return all
}

func TestRecordsThatAreRunTogetherSurviveEveryWidth(t *testing.T) {
	t.Parallel()
	for name, records := range pastes() {
		want := describe(strings.Join(records, "\n"))
		require.Len(t, want, len(records), name)
		for _, glue := range []string{"", " "} {
			text := strings.Join(records, glue)
			for width := 60; width <= 300; width++ {
				if !slices.Equal(want, describe(fold(text, width))) {
					t.Errorf("%s, joined by %q, is misread at width %d", name, glue, width)
				}
			}
		}
	}
}

// foldAtWords wraps a text as a chat does, and drops the spaces at which it breaks.
func foldAtWords(text string, width int) string {
	var b strings.Builder
	for utf8.RuneCountInString(text) > width {
		runes := []rune(text)
		end := strings.LastIndexAny(string(runes[:width+1]), " \t")
		if end < 0 {
			end = len(string(runes[:width]))
		}
		b.WriteString(text[:end] + "\n")
		text = strings.TrimLeft(text[end:], " \t")
	}
	return b.String() + text + "\n"
}

// Nothing shows for certain whether a chat dropped a space at a line break, so the comparison ignores spaces.
func TestRecordsThatAreRunTogetherSurviveWrappingAtWords(t *testing.T) {
	t.Parallel()
	squeeze := func(text string) string { return strings.ReplaceAll(strings.Join(describe(text), "\n"), " ", "") }
	records := slices.Repeat(jsonRecords, 4)
	want := squeeze(strings.Join(records, "\n"))
	for _, glue := range []string{"", " "} {
		for width := 60; width <= 300; width++ {
			require.Equal(t, want, squeeze(foldAtWords(strings.Join(records, glue), width)), "joined by %q, at width %d", glue, width)
		}
	}
}

func TestPrefixesAndTextRecordsSurviveWrappingAtWords(t *testing.T) {
	t.Parallel()
	squeeze := func(text string) string { return strings.ReplaceAll(strings.Join(describe(text), "\n"), " ", "") }
	for name, records := range pastes() {
		want := squeeze(strings.Join(records, "\n"))
		var misread []int
		for width := 60; width <= 300; width++ {
			if want != squeeze(foldAtWords(strings.Join(records, " "), width)) {
				misread = append(misread, width)
			}
		}
		if misread != nil {
			t.Errorf("%s is misread at the widths %v", name, misread)
		}
	}
}

func TestLinesOfSimilarLengthAreNotTakenForWrapped(t *testing.T) {
	t.Parallel()
	got := describe("[pod/etcd-10/etcd] " + capnslog + "\n[pod/a/etcd] " + capnslog + "\n[pod/b/etcd] " + capnslog + "\n")
	require.Equal(t, []string{"etcd-10|W|a slow disk", "a|W|a slow disk", "b|W|a slow disk"}, got)
}

func TestTheEndOfARecordIsNoWriter(t *testing.T) {
	t.Parallel()
	for cut := 1; cut < len(jsonRecords[0]); cut++ {
		got := describe(jsonRecords[0][cut:] + warning)
		require.Equal(t, warned, got[len(got)-1], cut)
	}
}
