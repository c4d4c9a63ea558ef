package script_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

// oddCommands are commands that etcd/raft's driver rejects with an output, that
// have nothing to do, or that it accepts despite superfluous arguments.
var oddCommands = []string{
	"log-level foo",
	"log-level warn ERROR level=INFO",
	"stabilize log-level=foo",
	"stabilize 1 log-level=none log-level=foo",
	"stabilize 1 1 depth=3 log-level=(none,INFO)",
	"propose-conf-change 1\nx4",
	"propose-conf-change 1\nv4 5",
	"propose-conf-change 1\nvx",
	"propose-conf-change 1\nv4\nv5",
	"propose-conf-change 1\nv4  v5",
	"propose-conf-change 1\n# two of them\nv4",
	"propose-conf-change 1 transition=slow\nv4",
	"propose-conf-change 1 mode=slow\nv4",
	"propose-conf-change 1 addr=x\nv4",
	"propose-conf-change 1 v1=maybe\nv4",
	"propose-conf-change 1 v1=true\nv2 v3",
	"propose-conf-change 1 v1=T transition=explicit\nv2",
	"propose-conf-change 1 v1=1 v1=F transition=explicit transition=auto v9\nu2",
	"propose-conf-change 1 v1=(true,0)\n\nu2 u3\n",
	"add-nodes 1 index=1",
	"add-nodes 1 voters=(1)",
	"add-nodes 1 voters=(1) read-only=foo",
	"add-nodes 1 learners=(1) index=(5,1)",
	"add-nodes 0 voters=(1)",
	"add-nodes 0 colour=red",
	"compact 1 x",
	"compact 1 -1",
	"compact 1 99999999999999999999",
	"compact 9 x",
	"report-unreachable 1",
	"report-unreachable",
	"report-unreachable 1 1 1 why=(a,b)",
	"process-ready",
	"process-append-thread",
	"process-apply-thread now=true",
	"process-ready 1 1 now=true",
	"deliver-msgs",
	"deliver-msgs type=MsgApp",
	"deliver-msgs drop=1 1",
	"deliver-msgs 1 1 type=MsgVote type=MsgApp soon=(1,2)",
	"status 1 2",
	"status 1 all=true",
	"raft-log 1 2 3",
	"raft-state 1 x=y",
	"campaign 1 2 now=true",
	"tick-heartbeat 1 2",
	"forget-leader 1 x",
	"_breakpoint 1 x=y",
	"transfer-leadership from=1 to=1 from=9 9",
	"set-randomized-election-timeout 1 timeout=(4) timeout=9 5",
}

// Unusual commands of etcd/raft's language must print the same here, at every log
// level.
func TestOddCommandsAgainstRafttest(t *testing.T) {
	t.Parallel()
	for _, level := range []string{"DEBUG", "NONE"} {
		for _, odd := range append(oddCommands, "add-nodes 3 voters=(1) voters=(2,3) learners=4 learners=5 index=3 index=2 prevote=1 checkquorum=T async-storage-writes=f inflight=(3,4) colour=(1, 2) x") {
			t.Run(level+"/"+odd, func(t *testing.T) {
				t.Parallel()
				p := newPair(t, 1)
				for _, command := range []string{"log-level " + level, "add-nodes 3 voters=(1,2,3) index=5", "campaign 1", "process-ready 1", odd, "status 1", "raft-state", "stabilize", "log-level debug", odd, "stabilize", "status 1"} {
					require.True(t, p.do(command))
				}
			})
		}
	}
}

// Commands that end a test in etcd/raft must be errors here.
func TestOddCommandsThatEndTheTest(t *testing.T) {
	t.Parallel()
	for command, want := range map[string]string{
		"campaign x":                        `campaign: expected a node such as 1 or S1, but found "x"`,
		"status":                            "status: the node is missing",
		"deliver-msgs 3 drop=3":             "S3 is listed before drop=3",
		"deliver-msgs 3 type=MsgFoo":        `message type "MsgFoo"`,
		"add-nodes x":                       `for count, but found "x"`,
		"add-nodes 1 voters=(x)":            `a node such as 1 or S1, but found "x"`,
		"add-nodes 1 prevote=maybe index=2": `prevote cannot be "maybe"`,
		"propose-conf-change 1 v1=true":     "exactly one change",
		"propose-conf-change 1\nv26":        "there can be no S26; nodes are numbered from 1 to 25",
		"send-snapshot 1":                   "receiver is missing",
		"send-snapshot 1 2 3":               `unexpected "3"`,
		"set-randomized-election-timeout 1": "timeout is missing",
		"transfer-leadership from=1":        `the "to" node is missing`,
		"camapign 1":                        `unknown command "camapign"`,
	} {
		_, err := script.Parse(command + "\n----\nok\n")
		require.ErrorContains(t, err, want, command)
	}
}

// Our own language must reject what etcd/raft's driver tolerates.
func TestOddCommandsInOurOwnFiles(t *testing.T) {
	t.Parallel()
	for _, odd := range append(oddCommands, "process-ready 1 2 now=true", "status 1 2") {
		switch odd {
		case "deliver-msgs drop=1 1", "add-nodes 1 index=1", "add-nodes 1 voters=(1)", "add-nodes 0 voters=(1)", "propose-conf-change 1 addr=x\nv4", "propose-conf-change 1\nv4\nv5", "propose-conf-change 1\nv4  v5":
			continue // these are legal, or depend on the cluster
		}
		_, err := script.Parse("glassraft 1\n" + odd + "\n----\nok\n")
		require.Error(t, err, odd)
	}
}

// In a script's own text, a command that does nothing must be a comment.
func TestCommandsThatOnlyPrintInAScriptsText(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("# why\nadd-nodes 1 index=1\n----\nno\n\npropose-conf-change 1\n# x\n\nv4\n----\nok\n\nprocess-ready\ncrash 1\n")
	require.NoError(t, err)
	require.Equal(t, "add-nodes 1 index=1", f.Commands[0].Action.String())
	text := f.String()
	require.True(t, strings.HasSuffix(text, "# why\n# add-nodes 1 index=1\n# propose-conf-change 1\n# # x\n#\n# v4\n# process-ready\ncrash 1\n"), text)
	again, err := script.Parse(text)
	require.NoError(t, err)
	require.Equal(t, text, again.String())
}

// Because outputs are optional here, a line of input ends where a command begins.
func TestInputsOfChanges(t *testing.T) {
	t.Parallel()
	f, err := script.Parse("propose-conf-change 1\nv2\ncampaign 1\npropose-conf-change 1\ncampaign 2\n----\nok\n\npropose-conf-change 2\n\nl3\n\n----\nok\n")
	require.NoError(t, err)
	var actions []string
	for _, c := range f.Commands {
		actions = append(actions, c.Action.String())
	}
	require.Equal(t, []string{"propose-conf-change 1 v2", "campaign 1", "propose-conf-change 1", "campaign 2", "propose-conf-change 2 l3"}, actions)
}

// A panic of the library must be printed at every log level, on both sides.
func TestPanicsAgainstRafttest(t *testing.T) {
	t.Parallel()
	for _, level := range []string{"DEBUG", "ERROR", "NONE"} {
		p := newPair(t, 1)
		for _, command := range []string{"log-level " + level, "add-nodes 1 voters=(1) index=2", "campaign 1", "stabilize", "propose-conf-change 1 v1=true\nr1"} {
			require.True(t, p.do(command))
		}
		require.False(t, p.do("stabilize"))
	}
}

// datadriven's subtests group commands. They change nothing about them.
func TestSubtestsOfUpstream(t *testing.T) {
	t.Parallel()
	const add = "add-nodes 1 voters=(1) index=2\n----\n"
	for _, row := range []struct{ name, text, want string }{
		{"one", "subtest a\n\n" + add + "\nsubtest end\n", ""},
		{"one with its name at the end", "subtest a\n" + add + "\nsubtest end a\n\nsubtest b\nsubtest end b\n", ""},
		{"one in another", "subtest a\nsubtest a/b\n" + add + "\nsubtest end a/b\n\nsubtest end a\n", ""},
		{"no name", "subtest\n", `script:1: expected "subtest NAME" or "subtest end [NAME]"`},
		{"no beginning", add + "\nsubtest end\n", "script:4: subtest end: no subtest is open; remove this line"},
		{"no end", "\nsubtest a\n" + add, `script:2: subtest a is not closed; add the line "subtest end" after its commands`},
		{"the end of another", "subtest a\nsubtest end b\n", `script:2: subtest end: expected the name of the open subtest, a, but found "b"`},
		{"a name that does not fit", "subtest a\nsubtest b\n", `script:2: subtest "b" is nested in a; name it a/NAME`},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse(row.text)
			if row.want != "" {
				require.EqualError(t, err, row.want)
				return
			}
			require.NoError(t, err)
			require.Len(t, file.Commands, 1)
			result, err := script.Run(file)
			require.NoError(t, err)
			require.Len(t, result.Differences, 1, "the empty output")
			require.Contains(t, result.Text, "\nINFO 1 switched to configuration voters=(1)\n")
		})
	}
}

// A script of ours without its first line is not run: most of its commands would do nothing.
func TestTheFirstLineIsMissing(t *testing.T) {
	t.Parallel()
	const index = "index must be specified as > 1 due to bootstrap"
	const missing = `add "glassraft 1" as the first line; without it, the file is read as one of etcd/raft's own scripts, where this add-nodes is invalid`
	for _, row := range []struct{ name, text, want string }{
		{"commands", "# x\nadd-nodes 3 voters=(1,2,3)\nrun until leader != none\n", "script:2: " + missing},
		{"outputs, too", "title x\nadd-nodes 1 voters=(1)\n----\nINFO 1 became follower at term 0\n", "script:2: " + missing},
		{"a script of theirs", "add-nodes 1 voters=(1)\n----\n" + index + "\n", ""},
		{"a script of theirs with another output", "add-nodes 1 voters=(1)\n----\nok\n", ""},
		{"a script of theirs with a command of ours", "add-nodes 1 voters=(1)\n----\n" + index + "\n\nadd-nodes 1 voters=(1) index=2\nexpect up = 1\n", ""},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			file, err := script.Parse(row.text)
			require.NoError(t, err)
			_, err = script.NewRunner(file)
			if row.want == "" {
				require.NoError(t, err)
				return
			}
			require.ErrorIs(t, err, script.ErrNoVersion)
			require.EqualError(t, err, row.want)
		})
	}
}
