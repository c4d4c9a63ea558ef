package playcmd

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

// These scripts have a problem that they don't expect.
const (
	panicking  = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nstabilize\n"
	twoLeaders = "glassraft 1\nconfig without=one-vote\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\ncampaign 2\nstabilize\n"
	staleRead  = "glassraft 1\nconfig without=read-majority\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npartition 1 | 2,3\n" +
		"campaign 2\nstabilize\npropose 2 set x 2\nstabilize\nread 1 x\nstabilize\n"
)

func played(t *testing.T, args ...string) (status int, out, errs string) {
	t.Helper()
	var stdout, stderr strings.Builder
	status = run(t.Context(), append([]string{"play"}, args...), &stdout, &stderr)
	return status, stdout.String(), stderr.String()
}

func TestAnUnexpectedProblemFailsUntilTheAdviceIsFollowed(t *testing.T) {
	t.Parallel()
	advice := regexp.MustCompile(`after the command in line (\d+): (.*\n)`)
	for name, row := range map[string]struct{ text, want string }{
		"a panic":                    {panicking, ":6: S1 panics at event"},
		"a panic and expect safe":    {panicking + "expect safe and recovery != stuck\n", "removed all voters"},
		"a panic before a restart":   {panicking + "restart 1\nexpect every.panic = none\n", ":6: S1 panics"},
		"a violation":                {twoLeaders, "violates Election Safety"},
		"another property is tested": {twoLeaders + "expect violated(Log Matching) = 0\n", "violates Election Safety"},
		"a stale read":               {staleRead + "heal\n", ":12: event \\d+ violates Linearizability"},
		"a stale read before again":  {staleRead + "again\nexpect safe\n", "violates Linearizability"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			status, out, errs := played(t, written(t, row.text+"say The end.\n"))
			require.Equal(t, cli.StatusFailed, status, errs)
			require.Regexp(t, row.want, errs)
			require.Contains(t, out, "say The end.")

			match := advice.FindStringSubmatch(errs)
			line, err := strconv.Atoi(match[1])
			require.NoError(t, err)
			lines := slices.Collect(strings.Lines(row.text + "say The end.\n"))
			printed(t, "play", written(t, strings.Join(slices.Insert(lines, line, match[2]), "")))
		})
	}
}

func TestAnExpectAfterAgainIsAboutTheSecondRun(t *testing.T) {
	t.Parallel()
	const secondRun = "again\npartition 1,2 | 3\npropose 1 set x 1\nstabilize\ncrash 1\ncrash 2\nwipe-disk 2\nrestart 2\n" +
		"heal\ncampaign 3\nstabilize\nexpect not safe\n"
	status, _, errs := played(t, written(t, twoLeaders+secondRun))
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, errs, "after the command in line 6: expect not safe")
	printed(t, "play", written(t, twoLeaders+"expect not safe\n"+secondRun))
}

func TestEveryViewOfAFailingScriptIsStillPrinted(t *testing.T) {
	t.Parallel()
	file := written(t, panicking+"say The end.\n")
	for _, flag := range []string{"-trace", "-shiviz", "-history", "-story", "-read", "-why"} {
		status, out, errs := played(t, flag, file)
		require.Equal(t, cli.StatusFailed, status, flag)
		require.NotEmpty(t, out, flag)
		require.Contains(t, errs, script.ExpectPanic, flag)
	}
	status, _, errs := played(t, "-lesson", "-no-style", file)
	require.Equal(t, cli.StatusFailed, status)
	require.Contains(t, errs, script.ExpectPanic)
}

func TestAPanicInARecordedOutputIsExpected(t *testing.T) {
	t.Parallel()
	// The weather restarts the node each time that it panics.
	file := written(t, strings.Replace(panicking, "\n", "\nlog-level none\n", 1)+script.ExpectPanic+"\nhostility rough for=1s\nrun until events >= 20 and S1.up\n")
	status, _, errs := played(t, file)
	require.Equal(t, cli.StatusFailed, status)
	require.Equal(t, 1, strings.Count(errs, "S1 panics"), errs)
	require.Contains(t, errs, "play -rewrite")
	_, _, errs = played(t, "-rewrite", file)
	require.Contains(t, errs, "play will accept it")
	require.NotContains(t, errs, "play -rewrite", "the user has just followed that advice")
	printed(t, "play", file)

	text, err := os.ReadFile(file)
	require.NoError(t, err)
	status, _, errs = played(t, written(t, string(text)+"\nstabilize\n"))
	require.Equal(t, cli.StatusFailed, status, "a later panic is not recorded")
	require.Contains(t, errs, "S1 panics")
}

func TestOnlyAStatedResponseExcusesAMalformedRequest(t *testing.T) {
	t.Parallel()
	const start = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose 1 set x\n"
	for rest, want := range map[string]int{
		"stabilize\nexpect S1.answer != ok\nagain\n":           cli.StatusOK,
		"run until S1.answer != none and S1.answer != ok\n":    cli.StatusOK,
		"expect S1.answer != ok\nstabilize\n":                  cli.StatusFailed,
		"stabilize\nexpect S1.answer != none\n":                cli.StatusFailed,
		"propose 1 set y\nstabilize\nexpect S1.answer != ok\n": cli.StatusFailed,
	} {
		status, _, errs := played(t, written(t, strings.Replace(start, "\n", "\nconfig without=one-vote\n", 1)+rest))
		require.Equal(t, want, status, "%s%s", rest, errs)
	}
	file := written(t, start+"stabilize\n")
	status, _, _ := played(t, "-rewrite", file)
	require.Equal(t, cli.StatusFailed, status)
	printed(t, "play", file)
}

func TestABreakThatChangesNothingFails(t *testing.T) {
	t.Parallel()
	status, _, errs := played(t, written(t, "glassraft 1\nconfig break=snapshot-not-reported report-snapshots=false\nadd-nodes 1\nexpect safe\n"))
	require.Equal(t, cli.StatusFailed, status)
	require.Contains(t, errs, ":2: break=snapshot-not-reported changes nothing")
}

func TestOnlyAChallengeNeedNotExpectItsProblems(t *testing.T) {
	t.Parallel()
	const interaction = "add-nodes 1 voters=(1) index=2\n\ncampaign 1\n\nstabilize\n\npropose-conf-change 1\nr1\n\nstabilize\n"
	file := written(t, interaction)
	status, _, errs := played(t, "-rewrite", file)
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, printed(t, "play", file), "S1 panicked", "now its output records the panic")
	challenge := written(t, twoLeaders+"challenge Crash S1.\nreach S1 is down | not S1.up\nallow crash 1\nsolution\n  crash 1\n")
	printed(t, "play", challenge)
	printed(t, "play", "-read", challenge)
}
