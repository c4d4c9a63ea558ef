package logs_test

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"hash/crc32"
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
)

// stored is a line as a log store has it.
type stored struct {
	pod, line string
	at        time.Time
}

type object = map[string]any

func (s stored) fields() (all object) {
	d := json.NewDecoder(strings.NewReader(s.line))
	d.UseNumber()
	if err := d.Decode(&all); err != nil {
		panic(err)
	}
	return all
}

func (s stored) nanos() string { return strconv.FormatInt(s.at.UnixNano(), 10) }

func (s stored) millis() string { return s.at.Format("2006-01-02T15:04:05.000Z") }

// newestFirst returns the lines of all members.
func newestFirst(all []log) (lines []stored) {
	for i, l := range all {
		each(func(line string, at time.Time) string {
			lines = append(lines, stored{fmt.Sprintf("etcd-%d", i+1), line, at})
			return ""
		})(l.text)
	}
	slices.SortStableFunc(lines, func(a, b stored) int { return a.at.Compare(b.at) })
	slices.Reverse(lines)
	return lines
}

func mapped[T any](lines []stored, change func(stored) T) (all []T) {
	for _, s := range lines {
		all = append(all, change(s))
	}
	return all
}

// documents are exports in JSON.
var documents = map[string]func([]stored) any{
	"Loki": func(lines []stored) any { // A label such as the level splits the log of a pod into several streams.
		var streams []object
		for _, pod := range []string{"etcd-1", "etcd-2", "etcd-3"} {
			for _, info := range []bool{true, false} {
				values := [][]string{}
				for _, s := range lines {
					if s.pod == pod && strings.Contains(s.line, `"level":"info"`) == info {
						values = append(values, []string{s.nanos(), s.line})
					}
				}
				streams = append(streams, object{"stream": object{"container": "etcd", "pod": pod}, "values": values})
			}
		}
		return object{"status": "success", "data": object{"resultType": "streams", "result": streams}}
	},
	"Grafana": func(lines []stored) any {
		return mapped(lines, func(s stored) any {
			return object{"line": s.line, "timestamp": s.nanos(), "fields": object{"pod": s.pod}}
		})
	},
	"Elasticsearch in no order": func(lines []stored) any {
		lines = slices.Clone(lines)
		slices.SortStableFunc(lines, func(a, b stored) int { return len(a.line) - len(b.line) })
		return object{"took": 3, "hits": object{"total": object{"value": len(lines)}, "hits": mapped(lines, func(s stored) any {
			return object{"_index": "logs", "sort": []int64{s.at.UnixMilli()}, "_source": object{
				"@timestamp": s.millis(), "message": s.line, "log": object{"offset": 7}, "host": object{"name": "node"}, "kubernetes": object{"pod": object{"name": s.pod}},
			}}
		})}}
	},
	"Elasticsearch's fields": func(lines []stored) any {
		return object{"hits": object{"hits": mapped(lines, func(s stored) any {
			return object{"fields": object{"@timestamp": []string{s.millis()}, "message": []string{s.line}, "kubernetes.pod.name": []string{s.pod}}}
		})}}
	},
	"CloudWatch with Fluent Bit": func(lines []stored) any {
		return object{"nextToken": "f/1", "events": mapped(lines, func(s stored) any {
			inner, _ := json.Marshal(object{"log": s.line + "\n", "kubernetes": object{"pod_name": s.pod}})
			return object{"timestamp": s.at.UnixMilli(), "message": string(inner), "logStreamName": "all"}
		})}
	},
	"Logs Insights": func(lines []stored) any {
		return object{"status": "Complete", "results": mapped(lines, func(s stored) any {
			return []object{
				{"field": "@timestamp", "value": s.at.Format("2006-01-02 15:04:05.000")}, {"field": "@message", "value": s.line},
				{"field": "@logStream", "value": "application.var.log.containers." + s.pod + "_kube-system_etcd-0a1b.log"},
			}
		})}
	},
	"Google Cloud": func(lines []stored) any {
		return mapped(lines, func(s stored) any {
			payload := s.fields()
			severity := strings.Replace(strings.ToUpper(fmt.Sprint(payload["level"])), "WARN", "WARNING", 1)
			payload["message"] = payload["msg"]
			delete(payload, "msg")
			delete(payload, "level")
			return object{"jsonPayload": payload, "severity": severity, "timestamp": s.at, "resource": object{"labels": object{"pod_name": s.pod}}}
		})
	},
}

func asCSV(separator rune, header []string, row func(stored) []string) func([]stored) string {
	return func(lines []stored) string {
		var b strings.Builder
		w := csv.NewWriter(&b)
		w.Comma, w.UseCRLF = separator, true
		_ = w.WriteAll(append([][]string{header}, mapped(lines, row)...))
		return b.String()
	}
}

// exports returns all forms that have the lines of several members.
func exports() map[string]func([]stored) string {
	all := map[string]func([]stored) string{
		"Grafana's CSV": asCSV(',', []string{"labels", "Time", "Line", "tsNs"}, func(s stored) []string {
			return []string{`{"pod":"` + s.pod + `"}`, s.at.Format(time.DateTime), s.line, s.nanos()}
		}),
		"Kibana's CSV": asCSV(';', []string{"@timestamp", "kubernetes.pod.name", "log", "message"}, func(s stored) []string {
			return []string{s.at.Add(time.Hour).Format("Jan 2, 2006 @ 15:04:05.000"), s.pod, "-", s.line}
		}),
		"Google Cloud's CSV": asCSV(',', []string{"insertId", "jsonPayload.message", "resource.labels.pod_name", "textPayload", "timestamp"}, func(s stored) []string {
			return []string{"a1", "", s.pod, s.line + "\n", s.millis()}
		}),
		"one entry on each line, in no order": func(lines []stored) string {
			all := mapped(lines, func(s stored) string {
				b, _ := json.Marshal(object{"@timestamp": s.millis(), "message": s.line, "kubernetes": object{"pod_name": s.pod}})
				return string(b) + "\n"
			})
			slices.SortStableFunc(all, func(a, b string) int {
				return int(crc32.ChecksumIEEE([]byte(a))>>1) - int(crc32.ChecksumIEEE([]byte(b))>>1)
			})
			return strings.Join(all, "")
		},
		"logcli": func(lines []stored) string {
			return "Common labels: {job=\"etcd\"}\n" + strings.Join(mapped(lines, func(s stored) string {
				return fmt.Sprintf("%s {pod=%q, stream=\"stderr\"}  %s\n", s.at.Format(time.RFC3339), s.pod, s.line)
			}), "")
		},
	}
	for name, document := range documents {
		all[name] = func(lines []stored) string { b, _ := json.MarshalIndent(document(lines), "", "  "); return string(b) }
		all[name+" in one line"] = func(lines []stored) string { b, _ := json.Marshal(document(lines)); return string(b) }
	}
	return all
}

var namesFile = regexp.MustCompile(`^(This report is based on|Line numbers in|The last line of|The last error in) `)

// essence returns the report of some logs without what depends on their form, and the messages of the lines that it cites.
func essence(t *testing.T, all []log) (text string, cited []string) {
	t.Helper()
	a := accounts(t, all)[0]
	for _, p := range a.Report {
		if namesFile.MatchString(p.Text) {
			continue
		}
		text += p.Text + "\n"
		for _, l := range p.Lines {
			_, at, _ := strings.Cut(strings.ReplaceAll(a.Quote(l), `\`, ""), `"ts":"`)
			cited = append(cited, at[:min(len(at), 27)])
		}
	}
	slices.Sort(cited)
	return text, cited
}

func requireSameEssence(t *testing.T, want, got []log) {
	t.Helper()
	wantText, wantCited := essence(t, want)
	gotText, gotCited := essence(t, got)
	require.Equal(t, wantText, gotText)
	require.Equal(t, wantCited, gotCited)
}

func TestEveryExportGivesTheSameReport(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	lines := newestFirst(all)
	for name, export := range exports() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			requireSameEssence(t, all, []log{{"export", export(lines)}})
		})
	}
}

func turnedRound(text string) string {
	lines := slices.Collect(strings.Lines(text))
	slices.Reverse(lines)
	return strings.Join(lines, "")
}

func indented(text string) string {
	var b bytes.Buffer
	for line := range strings.Lines(text) {
		_ = json.Indent(&b, []byte(line), "", "  ")
	}
	return b.String()
}

func TestEveryLayoutGivesTheSameReport(t *testing.T) {
	t.Parallel()
	want := plain(t, sample(t, "leader-killed/*"))
	for name, layout := range map[string]func(string) string{
		"newest first":           turnedRound,
		"indented":               indented,
		"indented, newest first": func(s string) string { return indented(turnedRound(s)) },
		"jq's colours":           func(s string) string { return strings.ReplaceAll(indented(s), `  "`, "  \x1b[34;1m\x1b[K\"") },
		"an array":               func(s string) string { return "[" + strings.ReplaceAll(strings.TrimSpace(s), "\n", ",\n") + "]" },
		"carriage returns":       func(s string) string { return strings.ReplaceAll(s, "\n", "\r") },
		"Grafana's text": func(s string) string {
			return "Common labels: {\"job\":\"etcd\"}\nLine limit: 1000\n\n\n" + turnedRound(each(func(line string, at time.Time) string {
				return at.Format("2006-01-02 15:04:05.000\t") + line
			})(s))
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			all := slices.Clone(want)
			for i := range all {
				all[i].text = layout(all[i].text)
			}
			requireSameEssence(t, want, all)
		})
	}
}

func TestCitedNumbersAreThoseOfTheFile(t *testing.T) {
	t.Parallel()
	all := plain(t, sample(t, "leader-killed/*"))
	for _, text := range []string{turnedRound(all[0].text), indented(all[0].text), exports()["Loki"](newestFirst(all)), exports()["Google Cloud's CSV"](newestFirst(all))} {
		a, lines := accounts(t, []log{{"a", text}})[0], strings.Split(text, "\n")
		require.NotEmpty(t, a.Quotes)
		for _, q := range a.Quotes {
			_, message, _ := strings.Cut(q.Text, `"msg":"`)
			require.Contains(t, lines[q.Line.Number-1], message[:10])
		}
	}
	text := explain(t, read(t, []log{{"a.json", exports()["Loki in one line"](newestFirst(all))}}), logs.Options{})
	require.Contains(t, text, "The numbers in this report count entries")
}

func TestACutExportIsNoAllClear(t *testing.T) {
	t.Parallel()
	text := exports()["Grafana in one line"](newestFirst(plain(t, sample(t, "healthy-start/*"))))
	require.ErrorContains(t, logs.NewReader().Read("a.json", strings.NewReader(text[:len(text)-40])), "the JSON is damaged or truncated")
}

func zipped(all ...log) string {
	var b strings.Builder
	w := zip.NewWriter(&b)
	for _, l := range all {
		member, _ := w.Create(l.name)
		_, _ = io.WriteString(member, l.text)
	}
	_ = w.Close()
	return b.String()
}

func tarred(all ...log) string {
	var b strings.Builder
	w := tar.NewWriter(&b)
	for _, l := range all {
		_ = w.WriteHeader(&tar.Header{Name: l.name, Size: int64(len(l.text))})
		_, _ = io.WriteString(w, l.text)
	}
	_ = w.Close()
	return b.String()
}

func TestEachMemberOfAnArchiveIsALog(t *testing.T) {
	t.Parallel()
	want, gzipped := plain(t, sample(t, "leader-killed/*")), forms["gzip"]
	members := []log{
		{"host1/etcd.log", want[0].text}, {`host2\etcd.log.gz`, gzipped(want[1].text)}, {"../host3/etcd.log", want[2].text},
		{"__MACOSX/host1/._etcd.log", "junk"}, {"bin/etcd", "\x7fELF\x02\x01\x01"},
	}
	for name, archive := range map[string]string{
		"zip": zipped(members...), "tar.gz": gzipped(tarred(members...)), "zip in tar": tarred(log{"a.zip", zipped(members...)}),
	} {
		requireSameEssence(t, want, []log{{name, archive}})
		r := logs.NewReader()
		require.NoError(t, r.Read(name, io.MultiReader(strings.NewReader(archive))), "as from a pipe")
		require.Contains(t, explain(t, r, logs.Options{}), "host2/etcd.log:82")
	}
}

func TestFormsThatAreNotReadAreNamed(t *testing.T) {
	t.Parallel()
	deep := "text"
	for range 5 {
		deep = zipped(log{"a.zip", deep})
	}
	database := strings.Repeat("\x00", 16) + "\xed\xda\x0c\xed"
	for content, says := range map[string]string{
		"\xfd7zXZ\x00\x00":                                 "compressed with xz (unpack it with xz -dk FILE)",
		zipped(log{"b.zst", "\x28\xb5\x2f\xfd"}):           "a/b.zst: it is compressed with zstd",
		forms["gzip"]("LPKSHHRH\x00"):                      "journalctl --file",
		database:                                           "not a log, but a bbolt database",
		"\x04\x00\x00\x00\x00\x00\x00\x84\x08\x04\x10\x00": "WAL file",
		zipped(log{"[Content_Types].xml", "<a>"}):          "save it as CSV",
		zipped(log{"b.log", "text"})[:40]:                  "damaged or truncated",
		deep:                                               "too many nested layers",
	} {
		require.True(t, logs.MayBeLog([]byte(content)), says)
		_, err := logs.Accounts(sources([]log{{"a", content}}))
		require.ErrorContains(t, err, says)
		require.ErrorIs(t, err, logs.ErrNoRaft)
		require.NotContains(t, err.Error(), logs.ErrNoRaft.Error())
	}
	text := accounts(t, append(sample(t, "healthy-start/*"), log{"db", database}))[0].Text
	requireQuiet(t, text)
	require.Contains(t, text, "A file was skipped: `db: it is not a log")
}
