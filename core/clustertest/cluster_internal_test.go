package clustertest

import (
	"encoding/base64"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/script"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

func requireFailure(t *testing.T, pattern string, test func(testing.TB)) string {
	t.Helper()
	output, failed := suite.Rehearse(t, test)
	require.True(t, failed, output)
	require.Regexp(t, pattern, output)
	return output
}

func TestEverydaySteps(t *testing.T) {
	t.Parallel()
	for _, options := range []string{"", "prevote=true checkquorum=true", "async-storage-writes=true check-steps=true"} {
		c := New(t, 5, options)
		c.Write(2, "@alice/1 append x a")
		c.Partition(1, 2)
		lost := c.Do(core.Propose{Node: 1, Request: "append x b"})
		leader := c.WaitForLeader()
		require.Greater(t, leader, core.NodeID(2))
		c.Write(leader, "@alice/1 append x a")
		c.Crash(2)
		c.Heal()
		c.Restart(2)
		c.WaitUntil(lost.Done)
		require.NotEqual(t, core.Answered, lost.Result().Outcome)
		c.Play("expect leader = %v", c.WaitForLeader())
		require.Equal(t, "a", c.Read(2, "x").Value)
	}
}

func TestS1LeadsOnALossyNetwork(t *testing.T) {
	t.Parallel()
	c := New(t, 3, "loss=100%")
	require.True(t, c.Node(1).IsLeader())
	c.Play("run until S2.term > 1")
	c.Play("link loss=5%")
	c.WaitForLeader()
}

func TestALoopCanDropEveryMessage(t *testing.T) {
	t.Parallel()
	for kept := range 3 {
		c := New(t, 7)
		c.Play("propose 1 set x 1")
		c.Play("process-ready 1")
		require.Len(t, c.InFlight(), 6)
		for _, m := range c.InFlight()[kept:] {
			c.Do(core.Drop{Msg: m.ID})
		}
		require.Len(t, c.InFlight(), kept)
	}
}

func readStaleValue(c *Cluster) {
	c.Write(1, "set x 1")
	c.Partition(1)
	c.Write(c.WaitForLeader(), "set x 2")
	c.Do(core.Read{Node: 1, Key: "x"})
	c.Play("run for 1s")
}

func removeLastVoter(c *Cluster) {
	c.Play("propose-conf-change 1 r1")
	c.Play("stabilize")
}

func TestFailures(t *testing.T) {
	t.Parallel()
	for pattern, test := range map[string]func(testing.TB){
		"S1 panics at event .*removed all voters": func(t testing.TB) { removeLastVoter(New(t, 1)) },
		"expected a violation of Log Matching":    func(t testing.TB) { New(t, 1).ExpectViolation(check.LogMatching) },
		`expected a panic with "x"`:               func(t testing.TB) { New(t, 1).ExpectPanic("x") },
		"S1.term is 1, not 2":                     func(t testing.TB) { New(t, 1).Play("expect S1.term = 2") },
		"did you mean campaign":                   func(t testing.TB) { New(t, 1).Play("camapign 1") },
		"did you mean prevote":                    func(t testing.TB) { New(t, 1, "prevot=true") },
		"^propose 1 sett x 1: .*error":            func(t testing.TB) { New(t, 1).Write(1, "sett x 1") },
		"Machine.New is not set":                  func(t testing.TB) { NewOf(t, 1, Machine{}) },
		"(?s)still waiting for an answer.*S1: leader in term 1, last index 2, commit 1.*S2 crashed": func(t testing.TB) {
			c := New(t, 2)
			c.Crash(2)
			c.Write(1, "set x 1")
		},
		"violates Linearizability": func(t testing.TB) {
			c := New(t, 3, "without=read-majority")
			c.ExpectViolation(check.ElectionSafety)
			readStaleValue(c)
		},
	} {
		requireFailure(t, pattern, test)
	}
}

func TestExpectedFaultsPass(t *testing.T) {
	t.Parallel()
	c := New(t, 3, "without=read-majority")
	c.ExpectViolation(check.Linearizability)
	readStaleValue(c)

	c = New(t, 1)
	c.ExpectPanic("removed all voters")
	removeLastVoter(c)

	c = NewOf(t, 1, Machine{New: func() fsm.StateMachine { return &counter{bug: "panics"} }})
	c.ExpectPanic("out of beads")
	c.Play("propose 1 count")
	c.WaitUntil(func() bool { return !c.Node(1).Up() })
}

func TestTheLinkOpensAtTheViolation(t *testing.T) {
	t.Parallel()
	output := requireFailure(t, "Linearizability", func(t testing.TB) { readStaleValue(New(t, 3, "without=read-majority")) })
	t.Log(output)
	short, err := base64.RawURLEncoding.DecodeString(regexp.MustCompile(`#run\d\.\d+\.(.+)`).FindStringSubmatch(output)[1])
	require.NoError(t, err)
	run, err := script.LoadShort(short, func() core.Observer { return check.New() }, nil)
	require.NoError(t, err)
	require.EqualValues(t, run.At(), run.Observer().(*check.Checker).Violations()[0].Event)
}

func TestALongRunIsKeptAsAFile(t *testing.T) {
	t.Parallel()
	output := requireFailure(t, "too long for a link", func(t testing.TB) {
		New(t, 5).Play("run for 60s")
		t.Errorf("a failure of the test's own")
	})
	lines := strings.Split(strings.TrimSpace(output), "\n")
	path := lines[len(lines)-1]
	playFile(t, path, nil)
	require.NoError(t, os.Remove(path))
}

// counter answers each request with the number of requests so far, unless it has a bug.
type counter struct {
	bug            string
	count, applied uint64
}

func (c *counter) Apply(index uint64, _ []byte) (fsm.Response, error) {
	c.count++
	c.applied = index
	if c.bug == "skips" && c.count == 2 {
		c.count++
	}
	if c.bug == "panics" {
		panic("out of beads")
	}
	return fsm.Response{Status: fsm.StatusValue, Value: fmt.Sprint(c.count)}, nil
}

func (c *counter) Snapshot() ([]byte, error) {
	if c.bug == "no snapshots" {
		return nil, errors.New("not written yet")
	}
	return fmt.Appendln(nil, c.count, c.applied), nil
}

func (c *counter) Restore(snapshot []byte) error {
	_, err := fmt.Sscan(string(snapshot), &c.count, &c.applied)
	if c.bug == "forgets" {
		c.count = 0
	}
	return err
}

func (c *counter) LastApplied() uint64 { return c.applied }

func TestAStateMachineOfOnesOwn(t *testing.T) {
	t.Parallel()
	model := porcupine.Model{
		Init: func() any { return 1 },
		Step: func(state, _, output any) (bool, any) {
			return output.(fsm.Response).Value == fmt.Sprint(state), state.(int) + 1
		},
	}
	for _, test := range []struct {
		bug    string
		model  porcupine.Model
		fails  bool
		output string
	}{
		{"", model, false, "^note: retried requests were not checked.*\n$"},
		{"no snapshots", model, true, "Snapshot failed after every request.*not written yet"},
		{"skips", porcupine.Model{}, false, "^note: linearizability was not checked"},
		{"skips", model, true, "(?s)violates Linearizability.*There is no link[^#]*$"},
		{"forgets", porcupine.Model{}, true, "violates Snapshot Restore"},
		{"panics", model, true, "out of beads"},
	} {
		output, failed := suite.Rehearse(t, func(t testing.TB) {
			c := NewOf(t, 3, Machine{New: func() fsm.StateMachine { return &counter{bug: test.bug} }, Model: test.model})
			for range 50 {
				c.Write(1, "count")
			}
		})
		require.Equal(t, test.fails, failed, output)
		require.Regexp(t, test.output, output)
	}
}

func TestPlayFolder(t *testing.T) {
	t.Parallel()
	PlayFolder(t, "../testdata/play")
}

func TestAScriptMustExpectItsFaults(t *testing.T) {
	t.Parallel()
	const (
		led      = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nexpect safe\n"
		wiped    = led + "propose 1 set x 1\nstabilize\ncrash 1\nwipe-disk 1\nrestart 1\ncampaign 1\nstabilize\n"
		panicked = led + "propose-conf-change 1 r1\nstabilize\n"
	)
	for text, failure := range map[string]string{
		wiped:                     "violates",
		wiped + "expect not safe": "",
		wiped + "expect violated(Linearizability) = 0": "violates",
		wiped + "expect not safe\nread 1 x\nstabilize": "violates Linearizability",
		panicked:                              "case.txt:7: S1 panics",
		panicked + "expect any.panic != none": "",
		led + "expect term = 2":               "case.txt:6: ",
		led + "crash 1\n----\nnothing\n":      "the output differs\n  - nothing",
		led + "challenge Crash S1.\nreach It is down | not S1.up\nallow crash 1\n": "add a solution",
		"glassraft 1\n": "no events",
	} {
		path := filepath.Join(t.TempDir(), "case.txt")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		output, failed := suite.Rehearse(t, func(t testing.TB) { playFile(t, path, nil) })
		require.Equal(t, failure != "", failed, "%s\n%s", text, output)
		require.Contains(t, output, failure)
	}
}

func BenchmarkWrites(b *testing.B) {
	for _, writes := range []int{100, 1000, 10_000} {
		b.Run(fmt.Sprint(writes), func(b *testing.B) {
			for b.Loop() {
				_, failed := suite.Rehearse(b, func(t testing.TB) { // A test of its own, so that its cluster is freed.
					c := New(t, 3)
					for i := range writes {
						c.Write(1, fmt.Sprint("set x ", i))
					}
				})
				require.False(b, failed)
			}
		})
	}
}
