package logs_test

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// places are the lines that a report names, and how many it read. They depend on the form.
var places = regexp.MustCompile(` \[[^\]]*:\d+[^\]]*\]|- This report is based on .*`)

// each writes every line in another form. at is the line's own time.
func each(change func(line string, at time.Time) string) func(string) string {
	return func(text string) string {
		var b strings.Builder
		for line := range strings.Lines(text) {
			_, stamp, _ := strings.Cut(line, `"ts":"`)
			at, err := time.Parse("2006-01-02T15:04:05.000000Z", stamp[:27])
			if err != nil {
				panic(err)
			}
			b.WriteString(change(strings.TrimSuffix(line, "\n"), at) + "\n")
		}
		return b.String()
	}
}

func quoted(text string) string {
	q, _ := json.Marshal(text)
	return string(q)
}

// forms are the ways in which other tools write a log.
var forms = map[string]func(string) string{
	"Windows line ends":  func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
	"a byte order mark":  func(s string) string { return "\ufeff" + s },
	"no last line end":   func(s string) string { return strings.TrimSuffix(s, "\n") },
	"empty lines":        func(s string) string { return strings.ReplaceAll(s, "\n", "\n\n") },
	"UTF-16":             func(s string) string { return wide("\ufeff"+s, false) },
	"UTF-16, big endian": func(s string) string { return wide("\ufeff"+s, true) },
	"gzip": func(s string) string {
		var b bytes.Buffer
		z := gzip.NewWriter(&b)
		_, _ = z.Write([]byte(s))
		_ = z.Close()
		return b.String()
	},
	"kubectl --timestamps": each(func(line string, at time.Time) string {
		return at.Add(90*time.Microsecond).Format("2006-01-02T15:04:05.000000000Z ") + line
	}),
	"containerd": each(func(line string, at time.Time) string {
		return at.Format("2006-01-02T15:04:05.000000000Z") + " stderr F " + line
	}),
	"Docker": each(func(line string, at time.Time) string {
		return fmt.Sprintf(`{"log":%s,"stream":"stderr","time":%q}`, quoted(line+"\n"), at.Format(time.RFC3339Nano))
	}),
	"the journal": each(func(line string, at time.Time) string {
		return at.Format("Jan _2 15:04:05") + " host etcd[811]: " + line
	}),
	"the journal with exact times": each(func(line string, at time.Time) string {
		return at.Format("2006-01-02T15:04:05.000000+0000") + " host etcd[811]: " + line
	}),
	"the journal as JSON": each(func(line string, at time.Time) string {
		return fmt.Sprintf(`{"__CURSOR":"s=1","_HOSTNAME":"host","__REALTIME_TIMESTAMP":"%d","MESSAGE":%s}`, at.UnixMicro(), quoted(line))
	}),
	"Compose":                         each(func(line string, _ time.Time) string { return "etcd-1-1  | " + line }),
	"grep":                            each(func(line string, at time.Time) string { return fmt.Sprintf("logs/etcd.log:%d:%s", at.Second()+1, line) }),
	"stern":                           each(func(line string, _ time.Time) string { return "etcd-0 etcd " + line }),
	"a web page":                      func(s string) string { return strings.ReplaceAll(s, `"`, "&quot;") },
	"the console format":              eachRecord(inConsoleFormat),
	"the console format without tabs": func(s string) string { return strings.ReplaceAll(eachRecord(inConsoleFormat)(s), "\t", "  ") },
	"sorted keys": eachRecord(func(r jsonRecord) string {
		for name, value := range map[string]string{"level": r.level, "caller": r.caller, "msg": r.message, "ts": r.at.Format(time.RFC3339Nano)} {
			r.fields[name] = []byte(quoted(value))
		}
		return "{" + r.join("%q: %s", ", ") + "}"
	}),
	"lost newlines": func(s string) string { return strings.ReplaceAll(s, "}\n{", "} {") },
	"a narrow web page with kubectl's times": func(s string) string {
		return broken(100)(each(func(line string, at time.Time) string {
			return at.Format(time.RFC3339Nano) + " " + html.EscapeString(line)
		})(s))
	},
	"k3s": each(func(line string, at time.Time) string {
		prefix := at.Format(time.Stamp) + " host k3s[811]: "
		return prefix + line + "\n" + prefix + "E1218 16:06:05.000001     811 kubelet.go:72] no such pod"
	}),
	"a narrow chat":                    broken(110),
	"a narrow shell":                   broken(80),
	"a narrow shell and lost newlines": func(s string) string { return broken(80)(strings.ReplaceAll(s, "}\n{", "}{")) },
	"another program's lines between": each(func(line string, at time.Time) string {
		return "I1218 16:06:05.000001       1 server.go:72] starting\n" + line
	}),
}

func inConsoleFormat(r jsonRecord) string {
	parts := slices.DeleteFunc([]string{r.at.Format(time.RFC3339Nano), r.level, r.logger, r.caller, r.message, "{" + r.join("%q: %s", ", ") + "}"},
		func(part string) bool { return part == "" || part == "{}" })
	return strings.Join(parts, "\t")
}

func wide(s string, bigEndian bool) string {
	var b strings.Builder
	for _, unit := range utf16.Encode([]rune(s)) {
		pair := []byte{byte(unit), byte(unit >> 8)}
		if bigEndian {
			slices.Reverse(pair)
		}
		b.Write(pair)
	}
	return b.String()
}

// broken breaks lines at a width.
func broken(width int) func(string) string {
	return func(s string) string {
		var b strings.Builder
		for line := range strings.Lines(s) {
			for len(line) > width+1 {
				b.WriteString(line[:width] + "\n")
				line = line[width:]
			}
			b.WriteString(line)
		}
		return b.String()
	}
}

func TestEveryFormGivesTheSameReport(t *testing.T) {
	t.Parallel()
	for _, folder := range []string{"leader-killed", "slow-disk"} {
		want := places.ReplaceAllString(withoutSeen(explain(t, read(t, sample(t, folder+"/*")), logs.Options{})), "")
		for name, form := range forms {
			t.Run(folder+" from "+name, func(t *testing.T) {
				t.Parallel()
				all := plain(t, sample(t, folder+"/*"))
				for i := range all {
					all[i].text = form(all[i].text)
				}
				want := want
				if name == "k3s" { // It has no etcdctl.
					want = regexp.MustCompile(" Once writes pause, .*").ReplaceAllString(want, "")
				}
				require.Equal(t, want, places.ReplaceAllString(withoutSeen(explain(t, read(t, all), logs.Options{})), ""))
			})
		}
	}
}

// A mixture of several logs may say less, but the summary must not change.
func TestMergedLogsGiveTheSameSummary(t *testing.T) {
	t.Parallel()
	summary := func(t *testing.T, all []log) string {
		reports, err := read(t, all).Explain(logs.Options{})
		require.NoError(t, err)
		require.Len(t, reports, 1)
		var b strings.Builder
		for _, c := range reports[0].Summary {
			b.WriteString(c.Text + "\n")
		}
		return b.String()
	}
	for _, folder := range []string{"leader-killed", "leader-paused", "two-of-three-down", "cut-off-no-prevote-3.6", "restarted-too-fast"} {
		all := plain(t, sample(t, folder+"/*"))
		want := summary(t, all)
		text := ""
		var named []string
		for i, l := range all {
			text += l.text
			for line := range strings.Lines(l.text) {
				named = append(named, fmt.Sprintf("[pod/etcd-%d/etcd] %s", i+1, line))
			}
		}
		byTime := func(a, b string) int {
			_, a, _ = strings.Cut(a, `"ts":`)
			_, b, _ = strings.Cut(b, `"ts":`)
			return strings.Compare(a[:28], b[:28])
		}
		sorted := slices.Clone(named)
		slices.SortStableFunc(sorted, byTime)
		for name, merged := range map[string]string{"one after the other": text, "with names": strings.Join(named, ""), "by time": strings.Join(sorted, "")} {
			t.Run(folder+" "+name, func(t *testing.T) {
				t.Parallel()
				require.Equal(t, want, summary(t, []log{{"all.log", merged}}))
			})
		}
	}
}

// Without one of the logs, the report says which is missing, and still who led.
func TestAMissingLogIsNamed(t *testing.T) {
	t.Parallel()
	for _, missing := range []int{0, 1, 2} {
		all := sample(t, "leader-killed/*")
		text := explain(t, read(t, slices.Delete(all, missing, missing+1)), logs.Options{})
		require.Contains(t, text, fmt.Sprintf("What etcd-%d saw, because its log is missing.", missing+1))
		require.Contains(t, text, "no leader for 1.4 s")
		require.Contains(t, text, "etcd-1 became the leader at 16:06:16.75")
	}
}

// If a host loses its power, no connection breaks and none is refused. Then only the election shows when its member
// stopped.
func TestAStopThatNobodyNoted(t *testing.T) {
	t.Parallel()
	for pattern, says := range map[string][]string{
		"leader-killed/*": {
			"The leader, etcd-2, stopped suddenly, so the cluster had no leader for at least 1.0 s.",
			"stopped suddenly between 16:06:08.286 and 16:06:24.400", "etcd-2 was down for up to 16.1 s",
			"Why etcd-2 stopped. The process may have been killed, run out of memory, or exited with an error that was logged elsewhere, or the host may have lost power",
		},
		"two-of-three-down/etcd-3*": {
			"The leader, etcd-3, could not reach a quorum, so no write could succeed for at least 14.3 s.",
			"Whether the members that etcd-3 could not reach were down or cut off.", "Check the network between the members",
		},
		"two-of-three-down/*": {"etcd-2 stopped suddenly while etcd-1 was down, so there was no quorum and no write could succeed for at least 14.3 s."},
	} {
		all := plain(t, sample(t, pattern))
		for i := range all {
			var b strings.Builder
			for line := range strings.Lines(all[i].text) {
				if !strings.Contains(line, `"caller":"rafthttp/`) && !strings.Contains(line, "connection refused") {
					b.WriteString(line)
				}
			}
			all[i].text = b.String()
		}
		text := explain(t, read(t, all), logs.Options{})
		for _, phrase := range says {
			require.Contains(t, text, phrase)
		}
	}
}

func TestClocksThatDisagreeAreAligned(t *testing.T) {
	t.Parallel()
	want := explain(t, read(t, sample(t, "leader-killed/*")), logs.Options{})
	want = places.ReplaceAllString(want, "")
	for name, row := range map[string]struct {
		member int
		ahead  time.Duration
		says   string
	}{
		"ahead":             {2, 42 * time.Second, "The clock of etcd-3 is 42 s ahead of the other members' clocks"},
		"behind":            {2, -7 * time.Second, "The clock of etcd-3 is 7.0 s behind the other members' clocks"},
		"the new leader's":  {0, 2 * time.Minute, "The clock of etcd-1 is 2 min ahead of the other members' clocks"},
		"another time zone": {2, 2 * time.Hour, "The log of etcd-3 is in another time zone, 2 h ahead of the other logs"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := plain(t, sample(t, "leader-killed/*"))
			all[row.member].text = each(func(line string, at time.Time) string {
				return strings.Replace(line, at.Format("2006-01-02T15:04:05.000000Z"), at.Add(row.ahead).Format("2006-01-02T15:04:05.000000Z"), 1)
			})(all[row.member].text)
			got := places.ReplaceAllString(withoutSeen(explain(t, read(t, all), logs.Options{})), "")
			require.Contains(t, got, row.says)
			require.Equal(t, strings.Split(want, "\n")[0], strings.Split(got, "\n")[0])
			require.Contains(t, got, "etcd-1 won the election for term 3 at 16:06:16.75")
		})
	}
}
