package record_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

// describe returns a line of text for each record and each stray line with a message.
func describe(text string) (all []string) {
	add := func(rec *record.Record) {
		if len(rec.Message) > 0 {
			all = append(all, strings.Trim(fmt.Sprintf("%s|%c|%s|%s", rec.Writer, max(rec.Level, '-'), rec.Message, rec.ErrorText()), "|"))
		}
	}
	r := record.NewReader(strings.NewReader(text))
	r.Stray = add
	for r.Next() {
		add(&r.Record)
	}
	return all
}

const (
	warning  = `{"level":"warn","ts":"2026-03-02T10:00:00.000Z","caller":"wal/wal.go:1","msg":"a slow disk","error":"no luck"}`
	warned   = "W|a slow disk|no luck"
	fields   = `"caller":"wal/wal.go:1","error":"no luck","msg":"a slow disk"`
	capnslog = "2018-03-14 09:26:51.402118 W | wal: a slow disk"
	stamp    = "2026-03-02T10:00:00.123456789Z "
)

var (
	inString = fmt.Sprintf("%q", warning+"\n")
	escaped  = strings.ReplaceAll(warning, `"`, "&quot;")
)

var lineForms = map[string]struct {
	text string
	want []string
}{
	"console":                 {"2026-03-02T10:00:00.000Z\twarn\twal/wal.go:1\ta slow disk\t{\"error\": \"no luck\"}", []string{warned}},
	"console with spaces":     {`2026-03-02T10:00:00.000Z    warn    bbolt   wal/wal.go:1  a slow disk   {"error": "no luck"}`, []string{warned}},
	"console with a trace":    {"2026-03-02T10:00:00.000Z\tfatal\twal/wal.go:1\tboom\ngo.etcd.io/etcd/server/v3/etcdmain.Main\n\t/src/main.go:40\nmain.main", []string{"F|boom"}},
	"sorted keys with spaces": {`{ "caller": "wal/wal.go:1", "error": "no luck", "level": "warn", "msg": "a slow disk" }`, []string{warned}},
	"other names":             {`{"error":"no luck","message":"a slow disk","severity":"WARNING","time":"2026-03-02T10:00:00Z"}`, []string{warned}},
	"a field called host":     {`{"host":"example.org","caller":"netutil/netutil.go:1","level":"warn","msg":"a slow disk","error":"no luck"}`, []string{warned}},

	"Fluent Bit":    {`{"date":1772445600.1,"kubernetes":{"host":"h","pod_name":"etcd-0"},"log":` + inString + `}`, []string{"etcd-0|" + warned}},
	"Loki":          {`{"labels":{"pod":"etcd-0"},"line":` + inString + `,"timestamp":"2026-03-02T10:00:00Z"}`, []string{"etcd-0|" + warned}},
	"Elasticsearch": {`{"_id":"1","_source":{"level":"error","message":` + inString + `,"host":{"name":"h1"}}}`, []string{"h1|" + warned}},
	"CloudWatch":    {`{"logStreamName":"etcd-0","timestamp":1772445600000,"message":` + inString + `}`, []string{"etcd-0|" + warned}},
	"Google, text":  {`{"insertId":"1","resource":{"labels":{"pod_name":"etcd-0"}},"severity":"ERROR","textPayload":` + inString + `}`, []string{"etcd-0|" + warned}},
	"Google, JSON":  {`{"insertId":"1","jsonPayload":{` + fields + `},"resource":{"labels":{"pod_name":"etcd-0"}},"severity":"WARNING"}`, []string{"etcd-0|" + warned}},
	"Talos":         {"192.0.2.1: " + warning, []string{"192.0.2.1|" + warned}},

	"escaped and broken":     {stamp + escaped[:70] + "\n" + escaped[70:163] + "\n" + escaped[163:], []string{warned}},
	"copied out of a string": {inString, []string{warned}},
	"typographic quotes":     {strings.NewReplacer(`{"`, "{“", `:"`, ":“", `,"`, ",“", `"`, "”").Replace(warning), []string{warned}},
	"quoted":                 {"> " + warning + "\n> > " + capnslog, []string{warned, "W|a slow disk"}},
	"backticks":              {"```json\n`" + warning + "`\n" + capnslog + "```", []string{warned, "W|a slow disk"}},
	"broken between words":   {warning[:90] + "\n" + warning[90:] + "\n" + strings.Replace(warning, "slow disk", "slow\ndisk", 1), []string{warned, warned}},
	"the start is cut off":   {warning[5:], []string{"-|a slow disk|no luck"}},
	"a pager cut the error":  {warning[:len(warning)-4] + ">", []string{"W|a slow disk|no lu ..."}},
	"the message is cut":     {warning[:strings.Index(warning, "disk")] + "di...", []string{"W|a slow di ..."}},
	"lost newlines":          {warning + warning + " " + stamp + warning, []string{warned, warned, warned}},
	"lost newlines in text":  {capnslog + " " + capnslog + "raft2018/03/14 09:26:52 INFO: x", []string{"W|a slow disk", "W|a slow disk", "I|x"}},
	"lost after a cut":       {warning[:len(warning)-4] + warning, []string{"W|a slow disk|no lu ...", warned}},

	"k3s": {"Mar  2 10:00:00 h k3s[7]: " + warning + "\nMar  2 10:00:00 h k3s[7]: E0302 10:00:00.000001 7 kubelet.go:1] no pod\n" +
		`Mar  2 10:00:00 h k3s[7]: time="2026-03-02T10:00:00Z" level=error msg="no tunnel"`, []string{"h|" + warned}},
	"Rancher": {"2026/03/02 10:00:00 [ERROR] no cluster\n" + capnslog, []string{"W|a slow disk"}},
}

func TestLinesAsPeopleHaveThem(t *testing.T) {
	t.Parallel()
	for name, row := range lineForms {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			require.Equal(t, row.want, describe(row.text))
		})
	}
}

func TestAPanicIsFoundInEveryWrapper(t *testing.T) {
	t.Parallel()
	for wrapper, writer := range map[string]string{
		"%s":                                          "",
		"> %s":                                        "",
		stamp + "%s":                                  "",
		stamp + "stderr F %s":                         "",
		"Mar  2 10:00:00 h etcd[7]: %s":               "h|",
		"Mar  2 10:00:00 h k3s[7]: %s":                "h|",
		"[pod/etcd-0/etcd] " + stamp + "%s":           "etcd-0|",
		"etcd1  | %s":                                 "etcd1|",
		"etcd-0 etcd %s":                              "etcd-0|",
		"192.0.2.1: %s":                               "192.0.2.1|",
		`{"log":%q,"stream":"stderr"}`:                "",
		`{"MESSAGE":%q,"_HOSTNAME":"h"}`:              "h|",
		`{"labels":{"pod":"etcd-0"},"line":%q}`:       "etcd-0|",
		`{"severity":"ERROR","message":%q,"pod":"a"}`: "a|",
	} {
		crash := fmt.Sprintf(wrapper+"\n", "panic: boom")
		for _, before := range []string{warning, warning[:70], capnslog} {
			got := strings.ReplaceAll(strings.Join(describe(fmt.Sprintf(wrapper+"\n", before)+crash), "\n")+"\n", "|E|", "|-|")
			require.Contains(t, "\n"+got, "\n"+writer+"-|panic: boom\n", "%s after %s", wrapper, before)
		}
	}
	require.Empty(t, describe(`{"SYSLOG_IDENTIFIER":"kubelet","MESSAGE":"panic: boom"}`+"\nMar  2 10:00:00 h kubelet[7]: panic: boom"))
}

func TestAPanicInTheJournalHasTheZoneOfTheRecords(t *testing.T) {
	t.Parallel()
	r := record.NewReader(strings.NewReader("Mar  2 12:00:00 h etcd[7]: " + warning + "\nMar  2 12:00:03 h etcd[7]: panic: boom"))
	require.True(t, r.Next())
	require.True(t, r.Next())
	require.Equal(t, at("2000-03-02 10:00:03"), r.Record.At)
}

func TestOneInfoLineShowsEtcd(t *testing.T) {
	t.Parallel()
	for caller, want := range map[string]bool{
		"mvcc/index.go:214": true, "fileutil/purge.go:96": true, "v3@v3.6.0/raft.go:988": true, "traceutil/trace.go:171": true,
		"controller/main.go:7": false, "storage/cache.go:7": false,
	} {
		r := record.NewReader(strings.NewReader(`{"level":"info","ts":"2026-03-02T10:00:00Z","caller":"` + caller + `","msg":"x"}`))
		require.True(t, r.Next())
		require.Equal(t, want, r.Record.FromEtcd(), caller)
	}
}

const nodeLeads = "1 became leader at term 12"

var programLines = []string{
	`[2025/03/04 09:15:00.000 +00:00] [INFO] [raft.go:9] ["` + nodeLeads + `"] [a=b] ["c d"="e"]`,
	`time="2025-03-04T09:15:00.1Z" level=info msg="` + nodeLeads + `" module=raft`,
	"2025-03-04 09:15:00.000 UTC [orderer.consensus.etcdraft] run -> INFO 02a " + nodeLeads + " channel=a node=1",
	"2025/03/04 09:15:00 raft.go:5: INFO: " + nodeLeads,
	"I0304 09:15:00.000000 17 log.go:34] " + nodeLeads,
	"I250304 09:15:00.000000 8 raft/raft.go:7 ⋮ [n1,s1,r5/1:‹/a›] 1  " + nodeLeads,
}

func TestALineMayBeCutAnywhere(t *testing.T) {
	t.Parallel()
	lines := append([]string{warning, escaped, inString, `{"log":` + inString + "}", capnslog, lineForms["console"].text}, programLines...)
	for _, line := range lines {
		var b strings.Builder
		for i := range line {
			b.WriteString(line[:i] + "\n" + line[i:] + "\n" + line[:i] + "\n" + line[:i] + line + "\n")
		}
		require.NotEmpty(t, describe(b.String()))
	}
}

// Each of these lines would take minutes if the time were quadratic.
func TestLongDamagedLines(t *testing.T) {
	t.Parallel()
	require.Len(t, describe(strings.Repeat(`{"level":`, 50_000)), 1)
	require.Len(t, describe(strings.Repeat(warning[:len(warning)-4], 5000)), 5000)
}

// FuzzLines reads damaged lines. Whatever they are, it must not fail.
func FuzzLines(f *testing.F) {
	for _, row := range lineForms {
		f.Add(row.text)
	}
	for _, line := range programLines {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, text string) {
		r := record.NewReader(strings.NewReader(text))
		r.Stray = func(rec *record.Record) { rec.FromEtcd() }
		for r.Next() {
			require.Positive(t, r.Record.Line)
			r.Record.FromEtcd()
			r.Record.ErrorText()
		}
	})
}

// A log is decoded in pieces, which must not end inside a colour or a line ending.
func TestLongLogsKeepTheirLines(t *testing.T) {
	t.Parallel()
	const line, count = "\x1b[34;1mword\x1b[0m", 5000
	for _, ending := range []string{"\n", "\r\n", "\r\r\n", "\r"} {
		for shift := range len(line + ending) {
			var got []string
			text := strings.Repeat("\x1b", shift) + strings.Repeat(line+ending, count)
			record.Lines(strings.NewReader(text), func(number int, text []byte) bool {
				got = append(got, string(text))
				return number == len(got)
			})
			require.True(t, slices.Equal(slices.Repeat([]string{"word"}, count), got), "ending %q, shift %d", ending, shift)
		}
	}
}
