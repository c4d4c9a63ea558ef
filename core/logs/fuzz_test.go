package logs_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/logs"
	"glassraft/core/script"
)

// FuzzRead reads damaged logs. Whatever it finds in them, it must not fail, and what it writes
// must be readable.
func FuzzRead(f *testing.F) {
	for _, pattern := range []string{"leader-killed/*", "member-replaced/*", "restarted-too-fast/*", "cut-off-no-prevote/*"} {
		for _, l := range plain(f, sample(f, pattern)) {
			lines := strings.SplitAfter(l.text, "\n")
			f.Add([]byte(strings.Join(lines[max(0, len(lines)-40):], "")))
			f.Add([]byte(strings.Join(lines[:30], "")))
		}
	}
	for _, l := range sample(f, "older-formats/*") {
		f.Add([]byte(l.text))
	}
	for name := range raftFormats {
		f.Add([]byte(leaderKilledIn(f, name)[0].text))
	}
	f.Add([]byte(sample(f, "causes/certificate-not-yet-valid.log")[0].text))
	f.Add([]byte("918d434a0ff36a1c became follower at term 2\nraft.node: 918d434a0ff36a1c elected leader 0 at term 2\n"))
	f.Add([]byte("Dec 18 16:05:30 h etcd: a \"b\\\" c\npanic: d\nmain.f()\nI1218 16:06:05.000001 e\n[pod/a] x\twarn\tb\tc\t{\"error\": \"d\"}\n" + `{"level":"warn","caller":"wal/a","msg":"request stats"}x`))
	f.Fuzz(func(t *testing.T, content []byte) {
		r := logs.NewReader()
		_ = r.Read("fuzz.log", strings.NewReader(string(content)))
		reports, err := r.Explain(logs.Options{})
		if err != nil {
			require.ErrorIs(t, err, logs.ErrNoRaft)
		}
		for _, report := range reports {
			require.NotEmpty(t, report.Summary)
			if !strings.Contains(string(content), "%!") {
				require.NotContains(t, report.String(), "%!")
			}
			requireVisible(t, report.String())
			requireOnlyOurMarkup(t, report.String())
		}
		for _, recording := range r.Recordings(logs.Options{}) {
			for i := -1; i < len(recording.Moments); i += 1 + len(recording.Moments)/50 {
				recording.Frame(i)
			}
		}
		if text, err := r.Script(0, logs.Options{}); err == nil {
			_, err = script.Parse(text)
			require.NoError(t, err, text)
		}
	})
}
