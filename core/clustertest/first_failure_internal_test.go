package clustertest

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/script"
)

// linkedRun opens the link in a failed test's output.
func linkedRun(t *testing.T, output string) *history.History {
	t.Helper()
	link := regexp.MustCompile(`#run\d\.\d+\.(.+)`).FindStringSubmatch(output)
	require.NotNil(t, link, output)
	short, err := base64.RawURLEncoding.DecodeString(link[1])
	require.NoError(t, err)
	run, err := script.LoadShort(short, nil, nil)
	require.NoError(t, err)
	return run
}

func TestTheLinkOpensWhereTheTestFirstFailed(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]func(c *Cluster, fail func()){
		"at the end": func(_ *Cluster, fail func()) { fail() },
		"before more steps": func(c *Cluster, fail func()) {
			fail()
			c.Write(1, "set x 2")
			c.t.Errorf("a second failure")
			c.Play("run for 1s")
		},
		"before a step that fails": func(c *Cluster, fail func()) {
			fail()
			c.Play("run until S1.term = 9 within 1s")
		},
		"before a violation": func(c *Cluster, fail func()) {
			fail()
			readStaleValue(c)
		},
		"while waiting": func(c *Cluster, fail func()) {
			write := c.Do(core.Propose{Node: 1, Request: "set x 2"})
			c.WaitUntil(func() bool {
				if len(c.InFlight()) > 0 && !c.t.Failed() {
					fail()
				}
				return write.Done()
			})
		},
	} {
		var failedAt, total int
		run := linkedRun(t, requireFailure(t, "the first failure", func(t testing.TB) {
			c := New(t, 3, "without=read-majority")
			defer func() { total = c.cluster().Events() }()
			c.Write(1, "set x 1")
			test(c, func() {
				failedAt = c.cluster().Events()
				t.Errorf("the first failure")
			})
		}))
		require.Equal(t, failedAt, run.Depth(run.At()), name)
		require.Equal(t, total, run.Len(), "%s: the link keeps the later events", name)
	}
}

func TestAFailureBeforeTheClusterExistedDoesNotMoveTheLink(t *testing.T) {
	t.Parallel()
	run := linkedRun(t, requireFailure(t, "too early", func(t testing.TB) {
		t.Errorf("too early")
		New(t, 3).Write(1, "set x 1")
	}))
	require.EqualValues(t, run.Len(), run.At())
}

func TestTheLinkOfAScriptOpensAtItsFirstFailedCommand(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nexpect term = 5\nstabilize\nexpect term = 6\n"
	path := filepath.Join(t.TempDir(), "case.txt")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	run := linkedRun(t, requireFailure(t, "case.txt:4: ", func(t testing.TB) { playFile(t, path, nil) }))
	require.Equal(t, core.Campaign{Node: 1}, run.Event(run.At()))
}
