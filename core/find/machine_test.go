package find_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

const failure = "not safe or any.panic != none"

// scriptOf returns the script with which Never fails.
func scriptOf(t *testing.T, w find.World) string {
	t.Helper()
	test := &listener{T: t}
	find.Never(test, w, 200, failure)
	_, text, found := strings.Cut(test.errors, "\n\n")
	require.True(t, found, "%s\n%s", test.errors, test.logs)
	t.Log(test.errors)
	return text
}

func TestBugsOfAMachineAreFoundAndStayFound(t *testing.T) {
	t.Parallel()
	type changes = []func(*find.World)
	for _, row := range []struct {
		quirk    string
		changes  changes
		requests int // in the script, at most
		want     string
	}{
		{"omits a field", nil, 2, `Snapshot and Restore don't preserve the state: .* with "1", but .* answers "2"`},
		{"omits a field", changes{withState}, 1, `has the state "0 map\[.:1\]", but the machine that took the snapshot has "1 map\[.:1\]"`},
		{"map order", nil, 3, `not deterministic: .* "list" .* ok: ".,.", the other with ok: ".,."`},
		{"omits the index", changes{withState}, 1, `has LastApplied 0, but the machine that took the snapshot has 2`},
		{"merges", nil, 3, `Restore doesn't replace the old state: `},
		{"gob merges", nil, 3, `Restore doesn't replace the old state: `},
		{"silent, merges", nil, 2, `Restore doesn't replace the old state: .* still holds what "unlock ." removed`},
		{"merges", changes{withState}, 2, `has the state "1 map\[.:1\]", but the machine that took the snapshot has "1 map\[\]"`},
		{"no sessions", changes{withRetries}, 3, `A retry doesn't get the first answer again: `},
		{"executes a retry", changes{withRetries, withModel}, 4, `is a retry of ".*", which must not take effect again`},
		{"grants twice", changes{withModel}, 2, `The model doesn't allow the answer "2" to "lock ." at index 3, in the state "map\[.:1\]"\.\n`},
	} {
		t.Run(row.quirk, func(t *testing.T) {
			t.Parallel()
			text := scriptOf(t, lockWorld(row.quirk, row.changes...))
			require.Regexp(t, row.want, text)
			require.LessOrEqual(t, strings.Count(text, "\npropose "), row.requests)

			test := &listener{T: t}
			find.NeverAgain(test, lockWorld(row.quirk, row.changes...), text)
			require.Regexp(t, row.want, test.errors+"\n")
			fixed := ""
			if strings.HasPrefix(row.quirk, "silent") {
				fixed = "silent"
			}
			find.NeverAgain(t, lockWorld(fixed, row.changes...), "\n\t\t"+strings.ReplaceAll(text, "\n", "\n\t\t"))
		})
	}
}

func TestCorrectMachinesAreNotAccused(t *testing.T) {
	suite.FullOnly(t, "searches ten machines to the end")
	t.Parallel()
	const runs, note = 3, "set World.State"
	for quirk, compared := range map[string]bool{
		"": true, "silent": true,
		"gob": false, "compressed gob": false, "timestamp": false, "history": false, "counts restores": false, "lists what it dropped": false,
	} {
		t.Run(quirk, func(t *testing.T) {
			t.Parallel()
			test := &listener{T: t}
			find.Never(test, lockWorld(quirk, withRetries, calm), runs, failure)
			require.NotContains(t, test.errors, "glassraft 1", "no script accuses the machine")
			if !strings.Contains(quirk, "gob") { // there, it depends on chance whether the bytes differ
				require.Equal(t, compared, test.errors == "", test.errors)
				require.Equal(t, compared, !strings.Contains(test.errors, note), test.errors)
			}
			find.Never(t, lockWorld(quirk, withRetries, withState, calm), runs, failure)
		})
	}
	test := &listener{T: t}
	find.Never(test, lockWorld("timestamp", withState, withModel, withRetries), runs, failure)
	require.Empty(t, test.errors)
	require.NotContains(t, test.logs, note)
	require.NotContains(t, test.logs, "Linearizability")
	require.Regexp(t, `[1-9]  a client sent a write again`, test.logs)

	find.Never(test, lockWorld("no sessions", withModel), runs, failure)
	require.Empty(t, test.errors)
	require.Contains(t, test.logs, "no request was retried")
}

// sloppy restores every snapshot wrongly that is more than one request ahead of a state that it holds.
type sloppy struct{ counter }

func (s *sloppy) Snapshot() ([]byte, error) { return fmt.Append(nil, s.count, s.applied), nil }

func (s *sloppy) Restore(snapshot []byte) error {
	before := s.count
	_, err := fmt.Sscan(string(snapshot), &s.count, &s.applied)
	if before > 0 {
		s.count = min(s.count, before+1)
	}
	return err
}

func TestReplicasAreCompared(t *testing.T) {
	t.Parallel()
	w, test := find.Usual(), &listener{T: t}
	w.Machine = func() fsm.StateMachine { return &sloppy{} }
	w.State = func(m fsm.StateMachine) string { return fmt.Sprint(m.(*sloppy).count) }
	find.NeverAgain(test, w, `glassraft 1
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
propose 1 a
stabilize
partition 1,2 | 3
propose 1 b
propose 1 c
stabilize
snapshot 1
heal
send-snapshot 1 3
stabilize
`)
	require.Contains(t, test.errors, `at index 4, S3 has the state "2", but a machine that applied every entry has "3"`)
}

// Runs that continue from a script inherit its log and its sessions.
func TestMachineIsCheckedAfterABeginning(t *testing.T) {
	t.Parallel()
	begin := []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}, Index: 5, Content: "lock a"}, core.Campaign{Node: 1}}
	after := func(w *find.World) { w.Begin, w.Nodes, w.Events = begin, 1, 200 }
	test := &listener{T: t}
	find.Never(test, lockWorld("", withState, withModel, withRetries, after), 3, failure)
	require.Empty(t, test.errors)
	require.NotContains(t, test.logs, "note:")
	require.Contains(t, scriptOf(t, lockWorld("merges", withState, after)), "Restore doesn't replace the old state")
}

// A failure that never comes again still has its two values and a script.
func TestNeverReportsAFailureThatDoesNotComeAgain(t *testing.T) {
	t.Parallel()
	once := make(chan string, 1)
	once <- "odd"
	w := lockWorld("")
	w.Machine = func() fsm.StateMachine { return &flaky{once: once} }
	test := &listener{T: t}
	find.Never(test, w, 1, failure)
	require.Regexp(t, `(?s)not deterministic.*\npropose 1 .*\nsay .*ok: "odd"`, test.errors)
	require.NotContains(t, test.logs, "next to nothing")
}

// flaky gives one odd answer, on whichever node comes first.
type flaky struct {
	fsm.Appender
	once chan string
}

func (f *flaky) Apply(index uint64, request []byte) (fsm.Response, error) {
	response, err := f.Appender.Apply(index, request)
	select {
	case response.Value = <-f.once:
	default:
	}
	return response, err
}

func TestNeverAgainRefusesWhatItCannotPlay(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"":                                "",
		"glassraft 1\nexpect not safe\n":  "no commands",
		"glassraft 1\nfly 1\n":            "fly",
		"glassraft 1\ncampaign 1\nheal\n": "line 2: ",
	} {
		test := &listener{T: t}
		find.NeverAgain(test, find.Usual(), text)
		require.NotEmpty(t, test.errors, text)
		require.Contains(t, test.errors, want)
	}
}

// dice answers reads at random.
type dice struct{ *fsm.KV }

func (dice) Get(string) (string, bool) { return fmt.Sprint(rand.Int()), true }

func TestNonDeterminismIsReportedAsSuch(t *testing.T) {
	t.Parallel()
	const exact = "\nexpect violated(Determinism) > 0\n"
	text := scriptOf(t, lockWorld("map order"))
	require.Contains(t, text, exact)
	require.NotContains(t, text, "Exactly Once")

	w, test := find.Usual(), &listener{T: t}
	w.Machine = func() fsm.StateMachine { return dice{fsm.NewKV()} }
	find.NeverAgain(test, w, singleLeader+"propose 1 set x 1\nstabilize\nread 1 x\nstabilize"+exact)
	require.Regexp(t, `not deterministic: .* a read of x with "\d+", the other with "\d+"`, test.errors)
}

// Only the second node's answer is odd, so the nodes disagree before any experiment does.
func TestNodesThatDisagreeAreCheckedForDeterminism(t *testing.T) {
	t.Parallel()
	once, applies := make(chan string, 1), 0
	w := worldAfter(t, "glassraft 1\nadd-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\npropose 1 a\nstabilize\n")
	w.Machine = func() fsm.StateMachine {
		return &watched{flaky{once: once}, func() {
			if applies++; applies > 2 { // after the first node and the machine that it is compared with
				once <- fmt.Sprint(applies)
			}
		}}
	}
	violated := goal(t, "violated(Determinism) > 0")
	require.NoError(t, w.Play(1, func(r *find.Run) bool {
		require.True(t, violated(r), r.Checker.Violations())
		return false
	}))
}

// watched calls a function before it applies a request.
type watched struct {
	flaky
	before func()
}

func (w *watched) Apply(index uint64, request []byte) (fsm.Response, error) {
	if len(request) > 0 {
		w.before()
	}
	return w.flaky.Apply(index, request)
}

// moody answers with the value "ok", except once after a restore.
type moody struct {
	fsm.Appender
	restored bool
	once     chan string
}

func (m *moody) Restore(snapshot []byte) error {
	m.restored = true
	return m.Appender.Restore(snapshot)
}

func (m *moody) Apply(index uint64, request []byte) (fsm.Response, error) {
	_, err := m.Appender.Apply(index, request)
	if m.restored && len(m.once) > 0 {
		return fsm.Response{Status: fsm.StatusValue, Value: <-m.once}, err
	}
	return fsm.Response{Status: fsm.StatusValue, Value: "ok"}, err
}

func TestRareChanceIsNotBlamedOnRestore(t *testing.T) {
	t.Parallel()
	once := make(chan string, 1)
	once <- "oops"
	w, test := find.Usual(), &listener{T: t}
	w.Machine = func() fsm.StateMachine { return &moody{once: once} }
	find.NeverAgain(test, w, singleLeader+"propose 1 a\npropose 1 b\nstabilize\n")
	require.Regexp(t, `script\. The state machine is not deterministic: .* with "oops", but .* answers "ok"\. That doesn't happen every time`, test.errors)
}
