package playcmd_test

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/clustertest"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/fsm"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/findcmd"
	"glassraft/tools/glassraft/internal/playcmd"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// input is a scenario for a cluster of three nodes that S1 leads. Commands are separated by semicolons.
type input struct {
	options, commands string
	machine           func() fsm.StateMachine // only Go tests accept one
	condition         string                  // a script expects it, and a search looks for it
	challenge         string                  // the lines that make the script a challenge or a lesson

	stated      string                     // the command that states or expects what has gone wrong
	expectation func(*clustertest.Cluster) // replaces stated in a Go test, if it must be declared in advance
	failure     string                     // a pattern for the output of every entry point that fails; "" if none may

	state    func(fsm.StateMachine) string // if set, the machine's retries are checked too
	requests []string                      // replaces those that a search sends
	ways     []string                      // the entry points that the scenario concerns, if not all that accept it
}

func (in input) lines() []string {
	lines := strings.Split(in.commands+";stabilize", ";")
	if in.condition != "" {
		lines = append(lines, "expect "+in.condition)
	}
	return lines
}

func (in input) text() string {
	start := "glassraft 1\nconfig " + in.options + "\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	return start + strings.Join(in.lines(), "\n") + "\n" + in.challenge
}

// setup returns the script without its condition, for a search to continue from.
func (in input) setup() string {
	in.condition = ""
	return in.text()
}

func (in input) sought() string { return cmp.Or(in.condition, "not safe") }

func (in input) history(t *testing.T) *history.History {
	file, err := script.Parse(in.setup())
	require.NoError(t, err)
	runner, err := script.NewRunner(file)
	require.NoError(t, err)
	require.Empty(t, runner.Run().Differences)
	return runner.History()
}

func (in input) world(w find.World) find.World {
	w.Machine, w.State, w.Retries = in.machine, in.state, in.state != nil
	if in.requests != nil {
		w.Requests = in.requests
	}
	return w
}

func (in input) isScript() bool { return in.machine == nil }
func (in input) isTest() bool   { return in.challenge == "" }
func (in input) isSetup() bool  { return in.isScript() && in.isTest() }
func (in input) isRun() bool    { return in.isSetup() && in.condition == "" }

// entryPoint is a way to ask for a verdict.
type entryPoint struct {
	accepts  func(input) bool
	canState bool // it lets the input state what goes wrong
	ask      func(*testing.T, input) (output string, failed bool)
}

var entryPoints = map[string]entryPoint{
	"play": {input.isScript, true, func(t *testing.T, in input) (string, bool) {
		return runCommand(t, "play", writeFile(t, "case.txt", in.text()))
	}},
	"play a saved run": {input.isRun, false, func(t *testing.T, in input) (string, bool) {
		return runCommand(t, "play", writeFile(t, "case.graft", string(script.Save(in.history(t)))))
	}},
	"PlayFolder": {input.isScript, true, func(t *testing.T, in input) (string, bool) {
		return playFolderOf(t, writeFile(t, "case.txt", in.text()))
	}},
	"PlayFolder with a saved run": {input.isRun, false, func(t *testing.T, in input) (string, bool) {
		return playFolderOf(t, writeFile(t, "case.graft", string(script.Save(in.history(t)))))
	}},
	"clustertest": {input.isTest, true, func(t *testing.T, in input) (string, bool) {
		return suite.Rehearse(t, func(t testing.TB) {
			var c *clustertest.Cluster
			if in.machine == nil {
				c = clustertest.New(t, 3, in.options)
			} else {
				c = clustertest.NewOf(t, 3, clustertest.Machine{New: in.machine, State: in.state, Retries: in.state != nil}, in.options)
			}
			if in.expectation != nil && strings.HasSuffix(in.commands, in.stated) {
				in.expectation(c)
			}
			for _, line := range in.lines() {
				c.Play(line)
			}
		})
	}},
	"Never": {input.isTest, false, func(t *testing.T, in input) (string, bool) {
		w := in.world(find.Usual().After(in.history(t)))
		w.Events = 5
		return suite.Rehearse(t, func(t testing.TB) { find.Never(t, w, 2, in.sought()) })
	}},
	"NeverAgain": {input.isTest, true, func(t *testing.T, in input) (string, bool) {
		text := in.setup() + "expect " + cmp.Or(in.condition, "term > 100") + "\n"
		return suite.Rehearse(t, func(t testing.TB) { find.NeverAgain(t, in.world(find.World{}), text) })
	}},
	"find": {input.isSetup, false, func(t *testing.T, in input) (string, bool) {
		return runCommand(t, "find", "-runs", "2", "-events", "5", "-from", writeFile(t, "case.txt", in.setup()), in.sought())
	}},
	"find -depth": {input.isSetup, false, func(t *testing.T, in input) (string, bool) {
		return runCommand(t, "find", "-depth", "1", "-from", writeFile(t, "case.txt", in.setup()), in.sought())
	}},
	"Save as a Go test": {func(in input) bool { return in.isRun() && in.expectation == nil }, false, func(t *testing.T, in input) (string, bool) {
		return actOnPage(t, in, app.Act{ID: action.SaveGoTest}) // The page itself expects violations and panics.
	}},
	"Find …": {func(in input) bool { return slices.Contains(in.ways, "Find …") }, false, func(t *testing.T, in input) (string, bool) {
		return actOnPage(t, in, app.Act{ID: action.Find, Arg: in.sought()}) // wasm/worker tests the search itself.
	}},
}

func actOnPage(t *testing.T, in input, act app.Act) (output string, failed bool) {
	m, err := app.New(core.Defaults(), 1)
	require.NoError(t, err)
	require.NoError(t, m.Session.Load(in.setup()))
	if err := m.Update(act); err != nil {
		return err.Error(), true
	}
	return "", false
}

func TestEveryEntryPointGivesTheSameVerdict(t *testing.T) {
	t.Parallel()
	const (
		noQuorum  = "propose-conf-change 1 v4 v5 v6 v7"
		challenge = "challenge Elect S2.\nreach S2 leads | leader = S2\nallow campaign any\nallow deliver any\nsolution\n  campaign 2\n"
		task      = "say Stop S2.\nreach S2 is down | not S2.up\n"
	)
	tryWith := func(option string) string {
		return "say S1 leads.\ntry Who crashes?\n  - One | not S1.up\n    crash 1\n  - Two | " + option + "\nsay Nobody has.\nexpect up = 3\n"
	}
	solvedWith := func(lines string) string {
		return strings.Replace(challenge, "solution", lines+"\nsolution", 1) + "  deliver 2>3\n  deliver 3>2\n"
	}
	violation := func(p check.Property, more ...check.Property) func(*clustertest.Cluster) {
		return func(c *clustertest.Cluster) { c.ExpectViolation(p, more...) }
	}
	const retried = "propose 1 @a/1 add;propose 1 @a/1 add"
	randomSearches := []string{"Never", "find"}
	conditionChecks := []string{"play", "PlayFolder", "clustertest", "Never", "NeverAgain", "find", "find -depth", "Find …"}
	newTally := func() fsm.StateMachine { return &tally{} }
	totalAndIndex := func(m fsm.StateMachine) string { return fmt.Sprint(m.(*tally).total, m.LastApplied()) }
	for name, in := range map[string]input{
		"a search in which no request is accepted": {
			options: "loss=100%", commands: "stabilize", ways: randomSearches, failure: "no run accepted a request",
		},
		"a search in which only a read is answered": {commands: "read 1 x", ways: randomSearches},
		"every listed request is rejected": {
			machine: newTally, commands: "propose 1 add;propose 1 increment", requests: []string{"increment"},
			ways: []string{"Never"}, failure: `rejected every request .*"increment"`,
		},
		"a renamed request": {
			machine: newTally, commands: "propose 1 add;propose 1 increment", requests: []string{"add"},
			ways: []string{"NeverAgain"}, stated: "expect S1.answer != ok", failure: `rejected "increment" .*World.Requests`,
		},
		"rejections of a listed request and of a key-value command": {
			machine: newTally, commands: "propose 1 add;propose 1 reset;propose 1 set x 1", requests: []string{"add", "reset"},
		},
		"a retry that takes effect again": {
			machine: newTally, state: totalAndIndex, commands: retried, requests: []string{"add"}, failure: "A retry takes effect again",
		},
		"a retry that is skipped": {
			machine: func() fsm.StateMachine { return &tally{hasSessions: true} }, state: totalAndIndex,
			commands: retried + ";propose 1 @b/1 add", requests: []string{"add"},
		},
		"single steps that are checked only in part": {
			options: "without=read-majority check-steps=true", commands: "read 1 x", failure: "the checks of single steps ended early",
			ways: []string{"play", "PlayFolder", "clustertest", "NeverAgain", "Save as a Go test"},
		},
		"single steps that aren't checked": {
			commands: "stabilize", condition: "violated(One Vote) > 0", failure: `violated\(One Vote\) can't be checked`,
			ways: []string{"play", "PlayFolder", "clustertest", "NeverAgain", "Find …"},
		},
		"a condition that can be checked": {commands: "propose 1 set x 1", condition: "leader = S2", ways: []string{"Find …"}},

		"a good run":       {commands: "propose 1 set x 1"},
		"a right solution": {commands: "stabilize", challenge: challenge + "  deliver 2>3\n  deliver 3>2\n"},
		"a violation": {
			options: "without=one-vote", commands: "campaign 2;campaign 3",
			stated: script.ExpectViolation, expectation: violation(check.MonotonicTerm, check.ElectionSafety), failure: "violates Monotonic Term|expect not safe",
		},
		"a stale read": {
			options: "without=read-majority", commands: "partition 1 | 2,3;campaign 2;stabilize;propose 2 set x 2;stabilize;read 1 x",
			stated: script.ExpectViolation, expectation: violation(check.Linearizability), failure: "The read of x",
		},
		"a panic": {
			commands: "propose-conf-change 1 r2;stabilize;propose-conf-change 1 r3;stabilize;propose-conf-change 1 r1",
			stated:   script.ExpectPanic, expectation: func(c *clustertest.Cluster) { c.ExpectPanic("removed all voters") }, failure: "removed all voters",
		},
		"a wrong solution": {commands: "stabilize", challenge: challenge, failure: "don't solve the challenge"},
		"a malformed request": {
			commands: "propose 1 set x 1;propose 1 set x", stated: "expect S1.answer != ok", failure: `"set x" is invalid|malformed request “set x”`,
		},
		"a malformed request without a response": {commands: "partition 1 | 2,3;propose 1 set x", failure: `"set x" is invalid|malformed request “set x”`},
		"the store rejects every request": {
			commands: "propose 1 count", stated: "expect S1.answer != ok", failure: `"count" is invalid|malformed request “count”`,
		},
		"your state machine rejects every request": {
			machine: func() fsm.StateMachine { return &refuser{} }, commands: "propose 1 count",
			stated: "expect S1.answer != ok", failure: "rejected every request",
		},
		"a recovery that isn't promised":          {commands: noQuorum, condition: "S1.joint and recovers", failure: "recovers can't be checked"},
		"the negation of that recovery":           {commands: noQuorum, condition: "not recovers", failure: "recovers can't be checked"},
		"a property that isn't checked":           {commands: "stabilize", condition: "violated(Determinism) = 0", failure: `violated\(Determinism\) can't be checked`},
		"the negation of that property":           {commands: "stabilize", condition: "not violated(Determinism) = 0", failure: `violated\(Determinism\) can't be checked`},
		"answers that have no model":              {options: "machine=appender", commands: "stabilize", condition: "violated(Linearizability) = 0", failure: "can't be checked"},
		"a value that can't be read":              {options: "machine=appender", commands: "stabilize", condition: "not any.value(x) = 1", failure: "needs a method Get"},
		"a node that doesn't exist":               {commands: "stabilize", condition: "not S9.role = leader", failure: "there is no S9"},
		"a comparison with that node":             {commands: "stabilize", condition: "leader != S9", failure: "there is no S9"},
		"the progress of that node":               {commands: "stabilize", condition: "not S1.match(S9) > 0", failure: "there is no S9"},
		"a goal about that node":                  {commands: "stabilize", challenge: solvedWith("keep it | not S9.up"), failure: "there is no S9"},
		"a goal about a node that a move may add": {commands: "stabilize", challenge: solvedWith("keep it | not S4.role = leader\nallow add-nodes 1")},
		"a goal that is broken before that move": {
			commands: "stabilize", challenge: solvedWith("keep it | S2.term < 2 and not S4.up\nallow add-nodes 1"), failure: "don't solve the challenge",
		},
		"a constant comparison in a goal":  {commands: "stabilize", challenge: solvedWith("keep it | term >= 0"), failure: "can never fail"},
		"a constant comparison in a setup": {commands: "expect term >= 0", challenge: solvedWith(""), failure: "can never fail"},
		"a shortcut that misses the goal":  {commands: "stabilize", challenge: solvedWith("shortcut\n  campaign 3")},
		"a shortcut that can't be played":  {commands: "stabilize", challenge: solvedWith("shortcut\n  crash 3"), failure: "the shortcut fails at"},
		"a shortcut that solves the challenge": {
			commands: "stabilize", challenge: solvedWith("shortcut\n  campaign 2\n  deliver 2>3\n  deliver 3>2"), failure: "the shortcut solves the challenge",
		},
		"a right try":                       {commands: "stabilize", challenge: tryWith("not S2.up\n    crash 2")},
		"a try with a false condition":      {commands: "stabilize", challenge: tryWith("S2.up\n    crash 2"), failure: `case.txt:12: option "Two": expectation does not hold`},
		"a try with a command that fails":   {commands: "stabilize", challenge: tryWith("S2.up\n    crash 9"), failure: `option "Two": crash 9`},
		"one in an option's command":        {commands: "stabilize", challenge: tryWith("not S2.up\n    crash 2\n    run until term >= 0"), failure: "can never fail"},
		"a constant comparison in a try":    {commands: "stabilize", challenge: tryWith("term >= 0\n    crash 2"), failure: "can never fail"},
		"a right task":                      {commands: "stabilize", challenge: task + "solution\n  crash 2\nshortcut\n  crash 3\n"},
		"a task with a wrong solution":      {commands: "stabilize", challenge: task + "solution\n  crash 3\n", failure: `the solution misses the goal "S2 is down"`},
		"a task that a shortcut solves":     {commands: "stabilize", challenge: task + "shortcut\n  crash 2\n", failure: "the shortcut meets the goals"},
		"a task that is solved in advance":  {commands: "crash 2", challenge: task, failure: "before the reader does anything"},
		"a task before the end of a lesson": {commands: "stabilize", challenge: task + "say More.\n", failure: "must end the lesson"},
		"a state machine without snapshots": {
			machine: func() fsm.StateMachine { return &snapshotless{} }, commands: "propose 1 count", failure: "not written yet",
		},
		"a comparison that can never fail": {commands: "stabilize", condition: "term >= 0", failure: "can never fail"},
		"a comparison that can never hold": {commands: "stabilize", condition: "term < 0", ways: conditionChecks, failure: "can never hold"},
	} {
		for way, entry := range entryPoints {
			if !entry.accepts(in) || in.ways != nil && !slices.Contains(in.ways, way) {
				continue
			}
			t.Run(name+"/"+way, func(t *testing.T) {
				t.Parallel()
				output, failed := entry.ask(t, in)
				require.Equal(t, in.failure != "", failed, output)
				require.Regexp(t, in.failure, output)
				if in.stated != "" && entry.canState {
					stating := in
					stating.commands += ";stabilize;" + in.stated
					output, failed = entry.ask(t, stating)
					require.False(t, failed, "%s\n%s", in.stated, output)
				}
			})
		}
	}
}

func TestAnExpectationAcceptsOnlyTheViolationsSoFar(t *testing.T) {
	t.Parallel()
	const twoStaleReads = "partition 1 | 2,3;campaign 2;stabilize;propose 2 set x 2;propose 2 set y 2;stabilize;read 1 x;stabilize;expect not safe;read 1 y"
	for _, way := range []string{"play", "PlayFolder"} {
		in := input{options: "without=read-majority", commands: twoStaleReads}
		output, failed := entryPoints[way].ask(t, in)
		require.True(t, failed, output)
		require.Contains(t, output, "The read of y")
		in.condition = "not safe"
		output, failed = entryPoints[way].ask(t, in)
		require.False(t, failed, output)
	}
}

// snapshotless can't take a snapshot.
type snapshotless struct{ fsm.Appender }

func (*snapshotless) Snapshot() ([]byte, error) { return nil, errors.New("not written yet") }

// refuser rejects every request.
type refuser struct{ applied uint64 }

func (r *refuser) Apply(index uint64, _ []byte) (fsm.Response, error) {
	if index <= r.applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	r.applied = index
	return fsm.Response{Status: fsm.StatusError, Value: "unknown command"}, nil
}

func (r *refuser) Snapshot() ([]byte, error) { return fmt.Append(nil, r.applied), nil }
func (r *refuser) LastApplied() uint64       { return r.applied }

func (r *refuser) Restore(snapshot []byte) error {
	_, err := fmt.Sscan(string(snapshot), &r.applied)
	return err
}

// tally accepts only the request "add", and always answers it with ok.
type tally struct {
	total, applied uint64
	sessions       fsm.Sessions
	hasSessions    bool
}

func (c *tally) Apply(index uint64, data []byte) (fsm.Response, error) {
	if index <= c.applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	c.applied = index
	request, err := fsm.ParseRequest(data)
	if !c.hasSessions {
		request = fsm.Request{Command: request.Command}
	}
	return c.sessions.Once(request, func(command string) fsm.Response {
		if command != "add" {
			return fsm.Response{Status: fsm.StatusError, Value: "unknown command"}
		}
		c.total++
		return fsm.Response{Status: fsm.StatusOK}
	}), err
}

func (c *tally) Snapshot() ([]byte, error) {
	return c.sessions.AppendText(fmt.Appendln(nil, c.total, c.applied))
}

func (c *tally) Restore(snapshot []byte) error {
	numbers, sessions, _ := strings.Cut(string(snapshot), "\n")
	_, err := fmt.Sscan(numbers, &c.total, &c.applied)
	return cmp.Or(err, c.sessions.UnmarshalText([]byte(sessions)))
}

func (c *tally) LastApplied() uint64 { return c.applied }

func writeFile(t *testing.T, name, content string) string {
	path := filepath.Join(t.TempDir(), name)
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func runCommand(t *testing.T, args ...string) (output string, failed bool) {
	var out strings.Builder
	program := cli.Program{Subcommands: []cli.Subcommand{playcmd.Subcommand, findcmd.Subcommand}}
	status := program.Run(t.Context(), args, &out, &out)
	return out.String(), status != cli.StatusOK
}

const folderVariable = "GLASSRAFT_TEST_FOLDER"

// playFolderOf calls PlayFolder for a file's folder. It needs a process of its own, because a subtest that fails also
// fails its parents.
func playFolderOf(t *testing.T, path string) (output string, failed bool) {
	cmd := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestPlayFolderInAChildProcess$")
	cmd.Env = append(os.Environ(), folderVariable+"="+filepath.Dir(path))
	printed, err := cmd.CombinedOutput()
	require.NotNil(t, cmd.ProcessState, err)
	return string(printed), err != nil
}

func TestPlayFolderInAChildProcess(t *testing.T) {
	folder := os.Getenv(folderVariable)
	if folder == "" {
		t.Skip("only playFolderOf runs this")
	}
	clustertest.PlayFolder(t, folder)
}

func TestPlayAndPlayFolderCompareAResultWithItsOriginal(t *testing.T) {
	t.Parallel()
	original, err := scriptfile.Content("elect-s1", nil)
	require.NoError(t, err)
	c, err := challenge.Parse(original)
	require.NoError(t, err)
	result := c.ResultOf("Kim", c.Solution)
	altered := strings.Replace(result, "\nresult ", "\nallow crash 3\nresult ", 1)
	for text, failure := range map[string]string{result: "", altered: "differs from the original"} {
		path := writeFile(t, "case.txt", text)
		output, failed := runCommand(t, "play", path)
		require.Equal(t, failure != "", failed, output)
		require.Contains(t, output, failure)

		output, failed = playFolderOf(t, path)
		require.True(t, failed, output)
		require.Contains(t, output, "there is no original")

		require.NoError(t, os.WriteFile(filepath.Join(filepath.Dir(path), "original.txt"), []byte(original), 0o600))
		output, failed = playFolderOf(t, path)
		require.Equal(t, failure != "", failed, output)
		require.Contains(t, output, failure)
	}
}
