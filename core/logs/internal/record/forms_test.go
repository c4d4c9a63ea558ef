package record_test

import (
	"io"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

// order returns the numbers in the file of all lines, in the order in which they are read.
func order(text string) (numbers []int) {
	r := record.NewReader(strings.NewReader(text))
	for r.Next() {
	}
	for line := range r.Lines {
		numbers = append(numbers, r.Numbering().InFile(line+1))
	}
	return numbers
}

func TestTheOldestLineComesFirst(t *testing.T) {
	t.Parallel()
	second := func(s string) string { return "2026-03-02 10:00:0" + s + ".000000 I | etcdmain: a\n" }
	micro := func(s string, n int) string {
		return strings.Replace(second(s), ".000000", ".00000"+strconv.Itoa(n), 1)
	}
	for name, row := range map[string]struct {
		text string
		want []int
	}{
		"joined logs":        {second("1") + second("5") + second("1") + second("5") + second("1") + second("5"), []int{1, 2, 3, 4, 5, 6}},
		"a short log first":  {second("9") + second("1") + second("4") + second("7"), []int{1, 2, 3, 4}},
		"ties as written":    {micro("8", 1) + micro("8", 2) + micro("8", 2) + micro("8", 3) + micro("4", 1) + micro("4", 2) + second("1"), []int{7, 5, 6, 1, 2, 3, 4}},
		"less than a stride": {micro("2", 1) + micro("2", 2) + micro("1", 1) + micro("1", 2) + second("0"), []int{5, 3, 4, 1, 2}},
		"two ties":           {micro("2", 1) + micro("2", 2) + micro("1", 1) + micro("1", 2), []int{3, 4, 1, 2}},
		"tac":                {second("3") + "\t/a/b.go:1 +0x1\nmain.f()\npanic: a\n" + second("2") + second("1"), []int{6, 5, 4, 3, 2, 1}},
		"a viewer":           {second("3") + second("2") + "panic: a\nmain.f()\n\t/a/b.go:1 +0x1\n" + second("1"), []int{6, 2, 3, 4, 5, 1}},
		"a trace in a cell":  {"time,message\n2026-03-02T10:00:02Z,\"panic: a\nmain.f()\"\n2026-03-02T10:00:01Z,b\n", []int{4, 2, 2}},
		"text between JSON":  {"$ jq .\n{\n  \"msg\": \"a\"\n}\npanic: a\n{\n  \"level\": \"info\",\n  \"msg\": \"b\",\n  ...\n", []int{1, 3, 5, 8, 9}},
		"entries in a line":  {`["a","b","c"]`, []int{1, 2, 3}},
		"brackets in a line": {"[pod/a/etcd] b\n[2026-03-02] c\n", []int{1, 2}},
	} {
		require.Equal(t, row.want, order(row.text), name)
	}
}

func TestMonthsInOtherLanguages(t *testing.T) {
	t.Parallel()
	for _, date := range []string{"Okt 02", "oct.  2", "ott 02", "out 02", "paź 02", "окт 02", "Eki 02", "10月 02", "10월  2", "říj 02"} {
		r := record.NewReader(strings.NewReader(date + " 23:59:58 host3 etcd[811]: 8e9e05c52164694d became leader at term 2"))
		require.True(t, r.Next(), date)
		require.Equal(t, at("2000-10-02 23:59:58"), r.Record.At, date)
		require.Equal(t, "host3", r.Record.Writer, date)
	}
}

func TestAnExportGivesItsTimeAndWriterToABareMessage(t *testing.T) {
	t.Parallel()
	for _, when := range []string{`"Mar 2, 2026 @ 10:00:01.250"`, "1772445601250", "1772445601.25", "1772445601250000000", "2026-03-02T11:00:01.25+01:00"} {
		r := record.NewReader(strings.NewReader("@timestamp,host.name,message\n" + when + ",host3,8e9e05c52164694d became leader at term 2\n"))
		require.True(t, r.Next(), when)
		require.Equal(t, at("2026-03-02 10:00:01.25"), r.Record.At-r.Record.Zone, when)
		require.Equal(t, "host3", r.Record.Writer, when)
	}
}

// FuzzForms checks that any file can be read, and that Lines has the text for each number that a report may cite.
func FuzzForms(f *testing.F) {
	for _, seed := range []string{
		`{"data":{"result":[{"stream":{"pod":"a"},"values":[["1766073965000000000","{\"level\":\"info\",\"msg\":\"a\"}"],["1766073964000000000","b\nc"]]}]}}`,
		"[\n {\n \"jsonPayload\": {\"message\": \"a\", \"ts\": 1.5, \"b\": [1, null]},\n \"severity\": \"INFO\", \"timestamp\": 1766073965\n },\n[{\"field\":\"@message\",\"value\":[\"a\"]}]]",
		"sep=;\nlabels;Time;Line\n\"{pod=\"\"a\"\"}\";\"Dec 18, 2026 @ 16:06:05.123\";\"{\"\"log\"\":\"\"a\"\"}\n\"\n",
		"2026-03-02T10:00:02Z {pod=\"etcd-1\", a=\"b\"} \x1b[31ma\x1b[m\r",
		"déc.  3 10:00:03 h etcd[1]: a\n 3月 02 10:00:02 h etcd[1]: a\nmain.f()\n\ta.go:1\nMar  2 10:00:01 h etcd[1]: a\n",
		strings.Repeat(`{"time":"2026-03-02T10:00:01Z","log":"a"}`+"\n"+`{"time":"2026-03-02T10:00:02Z","log":"b"}`+"\n", 4),
		"PK\x05\x06" + strings.Repeat("\x00", 18), "BZh91AY&SY",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		record.Walk("a", strings.NewReader(text), func(_ string, content io.Reader, err error) bool {
			if err != nil {
				return true
			}
			plain, _ := io.ReadAll(io.LimitReader(content, 1<<16))
			known := []int{}
			record.Lines(strings.NewReader(string(plain)), func(number int, _ []byte) bool {
				known = append(known, number)
				return true
			})
			require.True(t, slices.Equal(known, slices.Compact(slices.Sorted(slices.Values(order(string(plain)))))))
			return true
		})
	})
}
