package logs_test

import (
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/tools/suite"
)

// endless is a log without an end, whose parts a function makes. It gives up long after a reader should have stopped.
type endless struct {
	part  func(i int) string
	parts int // at most
	made  int
	rest  string
}

func (e *endless) Read(p []byte) (int, error) {
	if e.rest == "" {
		if e.made == e.parts {
			return 0, fmt.Errorf("still reading after %d parts", e.parts)
		}
		e.rest = e.part(e.made)
		e.made++
	}
	n := copy(p, e.rest)
	e.rest = e.rest[n:]
	return n, nil
}

// lineAt returns a line of JSON from some seconds after the beginning of 2026.
func lineAt(second int, format string, args ...any) string {
	at := time.Date(2026, 1, 1, 0, 0, second, 0, time.UTC).Format(time.RFC3339)
	return fmt.Sprintf(`{"level":"info","ts":%q,"msg":%s}`+"\n", at, fmt.Sprintf(format, args...))
}

func TestEndlessLogsAreRefused(t *testing.T) {
	suite.LongOnly(t, "reads several gigabytes")
	t.Parallel()
	const id = "aaaaaaaaaaaaaaa1"
	always := func(text string) func(int) string { return func(int) string { return text } }
	zeros := strings.Repeat("\x00", 1<<20)
	var packed bytes.Buffer
	w := gzip.NewWriter(&packed)
	_, _ = w.Write(bytes.Repeat([]byte("\n"), 1<<20))
	require.NoError(t, w.Close())
	for name, row := range map[string]struct {
		log  *endless
		says string
	}{
		"zeros":       {&endless{part: always(zeros), parts: 2000}, "line 1: a line of more than 1 GiB"},
		"long lines":  {&endless{part: always(strings.Repeat(zeros, 64) + "\n"), parts: 100}, "more than 4 GiB in one file"},
		"a gzip bomb": {&endless{part: always(packed.String()), parts: 200}, "more than 20 million lines in one file"},
		"members":     {&endless{part: func(i int) string { return lineAt(i, `"%x became leader at term 2"`, 1<<40+i) }, parts: 9000}, "line 501: more than 500 members"},
		"terms":       {&endless{part: func(i int) string { return lineAt(3600*i, `"%s became leader at term %d"`, id, i+1) }, parts: 200_000}, "more than 100000 terms"},
		"jumps back":  {&endless{part: always(lineAt(0, `"a"`) + lineAt(9, `"a"`) + lineAt(18, `"a"`)), parts: 200_000}, "backward jumps in time"},
		"backwards":   {&endless{part: func(i int) string { return lineAt(-9*i, `"a"`) + lineAt(1-9*i, `"a"`) }, parts: 2_000_000}, "more than 256 MiB"},
		"long names":  {&endless{part: always(lineAt(0, `"starting an etcd server","name":"%s"`, strings.Repeat("a", 1<<19))), parts: 1000}, "more than 128 MiB of names"},
	} {
		t.Run(name, func(t *testing.T) { // One after the other, because they need memory.
			r := read(t, sample(t, "healthy-start/*"))
			if name == "members" {
				r = logs.NewReader()
			}
			require.ErrorContains(t, r.Read("endless", row.log), row.says)
			require.Contains(t, explain(t, r, logs.Options{}), "part of the logs could not be read")
		})
	}
}

func TestTooManyFilesAreRefused(t *testing.T) {
	suite.FullOnly(t, "reads thousands of files")
	t.Parallel()
	sources := make([]logs.Source, 10_020)
	for i := range sources {
		sources[i] = logs.Source{Name: "etcd.log", Open: func() (io.Reader, error) { return strings.NewReader(""), nil }}
	}
	_, err := logs.Accounts(sources)
	require.ErrorContains(t, err, "etcd.log (10001): more than 10000 files")
	require.Less(t, len(err.Error()), 2000)
}

func TestLongListsOfTermsAreShortened(t *testing.T) {
	t.Parallel()
	const id = "aaaaaaaaaaaaaaa1"
	var won, lost strings.Builder
	lost.WriteString(lineAt(0, `"%s became leader at term 2"`, id))
	for i := 3; i < 2000; i++ {
		won.WriteString(lineAt(i, `"%s became leader at term %d"`, id, i))
		lost.WriteString(lineAt(i, `"%s became candidate at term %d"`, id, i))
		lost.WriteString(lineAt(i, `"bbbbbbbbbbbbbbb2 [logterm: 1, index: 1] sent MsgVote request to %s at term %d"`, id, i))
	}
	text := explain(t, read(t, []log{{"a.log", lost.String()}}), logs.Options{})
	require.Contains(t, text, "in terms 3, 4, 5, 6, 7, ..., 1995, 1996, 1997, 1998 and 1999 but")
	require.Contains(t, text, "The vote was split in 1987 more terms.")
	require.Less(t, len(text), 5000)

	_, err := read(t, []log{{"a.log", won.String()}}).Script(1, logs.Options{})
	require.ErrorContains(t, err, "(the logs have terms 3, 4, 5, 6, 7, ..., 1995, 1996, 1997, 1998, 1999)")
}
