package record_test

import (
	"bytes"
	"encoding/binary"
	"io"
	"strings"
	"testing"
	"time"
	"unicode/utf16"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs/internal/record"
)

func at(clock string) record.Time {
	t, err := time.Parse("2006-01-02 15:04:05.999999", clock)
	if err != nil {
		panic(err)
	}
	return record.Time(t.UnixMicro())
}

func TestRecords(t *testing.T) {
	t.Parallel()
	const leads = "8e9e05c52164694d became leader at term 2"
	for name, row := range map[string]struct {
		line string
		want record.Record
	}{
		"JSON": {
			`{"level":"info","ts":"2026-12-18T16:06:08.262759Z","logger":"raft","caller":"x.go:77","msg":"` + leads + `"}`,
			record.Record{At: at("2026-12-18 16:06:08.262759"), Zoned: true, Level: 'I', JSON: true},
		},
		"JSON with a zone": {
			`{"level":"info","ts":"2026-12-18T16:06:08.262+0100","caller":"x.go:77","msg":"` + leads + `"}`,
			record.Record{At: at("2026-12-18 16:06:08.262"), Zone: record.Hour, Zoned: true, Level: 'I', JSON: true},
		},
		"JSON with seconds since 1970": {
			`{"level":"warn","ts":1527101858.5,"caller":"x.go:77","msg":"` + leads + `"}`,
			record.Record{At: 1527101858500000, Zoned: true, Level: 'W', JSON: true},
		},
		"text up to 3.3": {
			"2018-03-14 09:26:51.402118 I | raft: " + leads,
			record.Record{At: at("2018-03-14 09:26:51.402118"), Level: 'I'},
		},
		"raft in 3.4": {
			"raft2026/12/18 16:06:53 INFO: " + leads,
			record.Record{At: at("2026-12-18 16:06:53"), Coarse: true, Level: 'I'},
		},
		"raft in 3.4 with an exact time before it, in another zone": {
			"2026-12-18T15:06:53.250000000Z raft2026/12/18 16:06:53 INFO: " + leads,
			record.Record{At: at("2026-12-18 16:06:53.25"), Zone: record.Hour, Zoned: true, Level: 'I'},
		},
		"the journal's short form": {
			"Mar  2 23:59:58 host3 etcd[811]: " + leads,
			record.Record{At: at("2000-03-02 23:59:58"), Coarse: true, NoYear: true, Writer: "host3"},
		},
		"the export of a log viewer": {
			"2026-12-18 16:06:08.262\tetcd-0\t" + leads,
			record.Record{At: at("2026-12-18 16:06:08.262"), Writer: "etcd-0"},
		},
		"kubectl --prefix": {
			"[pod/etcd-host1/etcd] 2018-03-14 09:26:51.402118 I | raft: " + leads,
			record.Record{At: at("2018-03-14 09:26:51.402118"), Level: 'I', Writer: "etcd-host1"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := record.NewReader(strings.NewReader("something else\n" + row.line + "\n"))
			require.True(t, r.Next())
			require.Equal(t, leads, string(r.Record.Message))
			r.Record.Message, r.Record.Fields, r.Record.More = nil, nil, nil
			row.want.Line = 2
			require.EqualExportedValues(t, row.want, r.Record)
			require.False(t, r.Next())
			require.NoError(t, r.Err())
			require.Equal(t, []int{2, 1}, []int{r.Lines, r.StrayLines})
		})
	}
}

func TestSentencesAreNoRecords(t *testing.T) {
	t.Parallel()
	for _, line := range []string{
		"our etcd lost its leader, can anyone see why 8e9e05c52164694d became leader at term 2",
		"Dec 18 16:06:08 host1 kubelet[77]: started", `{"answer":42}`, "{", "a | b", "raft2026", "```", "]: ", "\x00\x00\x00",
	} {
		r := record.NewReader(strings.NewReader(line + "\n"))
		require.False(t, r.Next(), line)
	}
}

func TestALongLineIsCut(t *testing.T) {
	t.Parallel()
	line := `{"level":"info","msg":"` + strings.Repeat("x", 3<<20) + `"}`
	r := record.NewReader(strings.NewReader(line + "\n" + `{"level":"info","msg":"next"}`))
	for r.Next() {
	}
	require.NoError(t, r.Err())
	require.Equal(t, "next", string(r.Record.Message))
	require.Equal(t, 2, r.Record.Line)
}

func TestCivilIsTheReverseOfDate(t *testing.T) {
	t.Parallel()
	for day := -800_000; day < 800_000; day += 397 {
		year, month, of, clock := (record.Time(day)*record.Day + record.Hour).Civil()
		want := time.Unix(int64(day)*86400, 0).UTC()
		require.Equal(t, []int{want.Year(), int(want.Month()), want.Day()}, []int{year, int(month), of})
		require.Equal(t, record.Hour, clock)
		require.Equal(t, record.Time(day)*record.Day+record.Hour, record.Date(year, month, of, clock))
	}
}

func TestUTF16(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		text, end string // end is not encoded
		want      []string
	}{
		"a surrogate pair":            {"\ufeffa 😀\n", "", []string{"a 😀"}},
		"two files joined":            {"\ufeffa\n\ufeffb\n", "", []string{"a", "b"}},
		"half a character at the end": {"\ufeffa\n", "\n", []string{"a"}},
		"more than a buffer":          {"\ufeff" + strings.Repeat("a😀", 50_000), "x", []string{strings.Repeat("a😀", 50_000)}},
	} {
		for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
			data, err := binary.Append(nil, order, utf16.Encode([]rune(row.text)))
			require.NoError(t, err)
			var got []string
			record.Lines(bytes.NewReader(append(data, row.end...)), func(_ int, text []byte) bool {
				got = append(got, string(text))
				return true
			})
			require.Equal(t, row.want, got, "%s, %v", name, order)
		}
	}
}

func TestUTF16WithoutAMarkIsRefusedByName(t *testing.T) {
	t.Parallel()
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		data, err := binary.Append(nil, order, utf16.Encode([]rune("1 became leader at term 2\n")))
		require.NoError(t, err)
		record.Walk("etcd.log", bytes.NewReader(data), func(_ string, _ io.Reader, refusal error) bool {
			err = refusal
			return true
		})
		require.ErrorContains(t, err, "UTF-16 without a byte order mark (save it as UTF-8)", order)
	}
}
