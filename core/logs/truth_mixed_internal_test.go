package logs

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/analysis"
	"glassraft/tools/suite"
)

const mixedNote = "may mix lines from several members"

// merged returns the cut as one file that is sorted by time. With prefixes, each line begins with the name of its log.
func (c cut) merged(prefixes bool) cut {
	all := trueLog{name: "all.log"}
	for _, l := range c.logs {
		for _, line := range l.lines {
			if prefixes {
				pod := strings.TrimSuffix(strings.TrimSuffix(l.name, ".log"), "-before")
				line.text = "[pod/" + pod + "/etcd] " + line.text
			}
			all.lines = append(all.lines, line)
		}
	}
	slices.SortStableFunc(all.lines, func(a, b trueLine) int { return cmp.Compare(a.at, b.at) })
	return cut{[]trueLog{all}, c.what + ", merged", c.reach}
}

// reports returns the causes and the text of all reports about a cut.
func (c cut) reports(t *testing.T) (causes []string, text string) {
	t.Helper()
	all, _ := c.read(t).Explain(Options{}) // A cut may have no line about raft.
	for _, r := range all {
		causes, text = append(causes, r.Causes...), text+r.String()
	}
	return causes, text
}

// hasSeveralWriters reports whether a cluster's logs are those of more than one member.
func (tr *truth) hasSeveralWriters() bool { return len(tr.logs) > 1 && len(tr.names) > 1 }

var destructiveAdvice = regexp.MustCompile("move its data aside|snapshot restore|once with `--force-new-cluster`")

// Without the lines about a slow disk or a pause, which name no member, a report knows less about why a leader was lost.
var vaguerCauses = map[string][]string{analysis.IDSlowDisk: {analysis.IDLeaderLost}, analysis.IDLeaderFrozen: {analysis.IDLeaderLost}}

func TestMixedLogsShowNoOtherFailures(t *testing.T) {
	t.Parallel()
	for _, tr := range readTruths(t) {
		if !tr.hasSeveralWriters() {
			continue
		}
		t.Run(tr.folder, func(t *testing.T) {
			t.Parallel()
			whole := cut{tr.logs, "all logs", forever}
			allowed, _ := whole.reports(t)
			for _, id := range allowed {
				allowed = append(allowed, vaguerCauses[id]...)
			}
			causes, text := whole.merged(false).reports(t)
			require.Subset(t, allowed, causes, text)
			require.Contains(t, text, "all.log "+mixedNote)
			require.Contains(t, text, "Provide a separate log file for each member")
			require.NotRegexp(t, destructiveAdvice, text)
			tr.check(t, whole.merged(false))
			r := whole.merged(false).read(t)
			for _, d := range r.analyse() {
				require.Contains(t, r.account(d).Text, mixedNote, "the page shows the account")
			}
		})
	}
}

func TestPrefixesKeepTheFullReport(t *testing.T) {
	t.Parallel()
	for _, tr := range readTruths(t) {
		t.Run(tr.folder, func(t *testing.T) {
			t.Parallel()
			whole := cut{tr.logs, "all logs", forever}
			wantCauses, wantText := whole.reports(t)
			causes, text := whole.merged(true).reports(t)
			require.Equal(t, wantCauses, causes, text)
			require.Equal(t, destructiveAdvice.FindAllString(wantText, -1), destructiveAdvice.FindAllString(text, -1))
			require.NotContains(t, wantText+text, mixedNote)
		})
	}
}

func TestMixingIsNoticedFromFewLines(t *testing.T) {
	t.Parallel()
	warnings := cut{logs: readTrueLogs(t, "wal-damaged-replaced-3.6")}.merged(false)
	warnings.logs[0].lines = slices.DeleteFunc(warnings.logs[0].lines, func(l trueLine) bool { return !l.warning })
	ends := cut{logs: readTrueLogs(t, "troubles/wiped-member-rejoins-3.4")}.merged(false)
	ends.logs[0].lines = ends.logs[0].lines[len(ends.logs[0].lines)-30:]
	const at = "2026-12-18 16:05:30.000000 "
	for name, c := range map[string]cut{
		"only warnings":                        warnings,
		"another member's lines after a panic": ends,
		"members with one id":                  cut{logs: readTrueLogs(t, "recoveries/restore-split-in-three-3.4")}.merged(false),
		"a connection to the only named writer": {logs: []trueLog{{"all.log", []trueLine{
			{text: at + "I | raft: aaaa became leader at term 2\n"},
			{text: at + "W | rafthttp: lost the TCP streaming connection with peer aaaa (stream Message reader)\n"},
			{text: at + "C | etcdmain: walpb: crc mismatch\n"},
		}}}},
	} {
		_, text := c.reports(t)
		require.Contains(t, text, mixedNote, name)
		require.NotRegexp(t, destructiveAdvice, text, name)
	}
}

// A cut in which only one member names itself looks like that member's log, so it does not count here.
func TestCutMixedLogsSayNothingFalse(t *testing.T) {
	suite.FullOnly(t, "analyses hundreds of cut logs")
	t.Parallel()
	for i, tr := range readTruths(t) {
		if !tr.hasSeveralWriters() {
			continue
		}
		t.Run(tr.folder, func(t *testing.T) {
			t.Parallel()
			checked := 0
			for seed := range *cutsFlag / 2 {
				chosen := cut{tr.logs, "all logs", forever}
				if missing := seed % (len(tr.logs) + 1); missing < len(tr.logs) {
					chosen.logs = slices.Delete(slices.Clone(tr.logs), missing, missing+1)
					chosen.what = "without " + tr.logs[missing].name
				}
				c := cutsOf(&truth{logs: chosen.merged(false).logs}).Example(seed*100 + i)
				c.what += ", " + chosen.what
				if _, text := c.reports(t); strings.Contains(text, mixedNote) {
					require.NotRegexp(t, destructiveAdvice, text)
					tr.check(t, c)
					checked++
				}
			}
			require.NotZero(t, checked, "no cut was recognised as mixed")
		})
	}
}
