package findcmd

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

const threeNodes = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\n"

func TestASettingWithoutEffectIsRefused(t *testing.T) {
	t.Parallel()
	from := written(t, threeNodes)
	for name, row := range map[string]struct {
		args    []string
		refusal string
	}{
		"other nodes":            {[]string{"-from", from, "-nodes", "5"}, "has 3 nodes; remove the flag, or change add-nodes"},
		"the script's nodes":     {[]string{"-from", from, "-nodes", "3"}, ""},
		"other clients":          {[]string{"-from", from, "-clients", "2"}, "has 0 clients; remove the flag, or change add-clients"},
		"the script's clients":   {[]string{"-from", written(t, threeNodes+"add-clients 2\n"), "-clients", "2"}, ""},
		"a seed with a script":   {[]string{"-from", from, "-config", "seed=7"}, "set the seed in the config line"},
		"a rule without effect":  {[]string{"-config", "read-only=lease-based checkquorum=true without=read-majority"}, "changes nothing"},
		"the same with a script": {[]string{"-from", written(t, "glassraft 1\nadd-nodes 3 voters=(1,2,3) without=vote-log-check,last-term-first\n")}, "changes nothing"},
		"a seed without one":     {[]string{"-config", "seed=7"}, "each run's number is its seed"},
		"an option that is off":  {[]string{"-from", written(t, threeNodes+"with prevote=false\n"), "-config", "prevote=true"}, "changes it on every node"},
		"off on only one node":   {[]string{"-from", written(t, threeNodes+"crash 1\nrestart 1 prevote=false\n"), "-config", "prevote=true"}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			status, _, errs := found(t, slices.Concat(row.args, []string{"-runs", "1", "-events", "20", "term > 1000"})...)
			require.Equal(t, row.refusal != "", status == cli.StatusUsage, errs)
			require.Contains(t, errs, row.refusal)
		})
	}
}

func TestConfigOverridesTheCommandsOfAScript(t *testing.T) {
	t.Parallel()
	const alone = "glassraft 1\nchallenge Elect S1.\nadd-nodes 3 voters=(1,2,3) without=none\nreach S1 leads | leader = S1\nallow campaign 1\nbudget 1\n"
	_, out, errs := found(t, "-challenge", written(t, alone), "-config", "without=majority-vote")
	require.Equal(t, "solution\n  campaign 1\n", out, errs)

	calm := []string{"-runs", "3", "-weather", "calm", "-surprises", "0"}
	_, out, errs = found(t, append(calm, "-from", written(t, threeNodes+"link duplicate=1%\n"), "-config", "loss=100%", "leaders = 1")...)
	require.Empty(t, out, errs)

	onEtcd := written(t, "glassraft 1\nconfig etcd\nadd-nodes 3 voters=(1,2,3)\n")
	status, _, errs := found(t, append(calm, "-from", onEtcd, "-config", "election-tick=3000", "up = 3")...)
	require.Equal(t, cli.StatusFailed, status, errs)
}

// In release 1.8, this script's shut-down made no handover.
func TestASearchOfRelease18ContinuesFromItsScriptAsItWasPlayed(t *testing.T) {
	t.Parallel()
	const name = "testdata/release18/shut-down"
	_, errs := resumed(t, name+".ndjson", []string{"-from", name + ".txt", "-runs", "4", "term > 2"})
	require.Contains(t, errs, "term > 2: in run")
}

// Release 1.8 saved these searches, in which it ignored some flags, or applied them only to the config line.
func TestASearchOfRelease18ContinuesWithItsOwnRuns(t *testing.T) {
	suite.FullOnly(t, "resumes several searches")
	t.Parallel()
	const folder = "testdata/release18/"
	for name, row := range map[string]struct {
		args []string
		note string
	}{
		"ignored-config": {[]string{"-config", "without=majority-vote"}, "an earlier release began this search"},
		"ignored-flags":  {[]string{"-nodes", "5", "-clients", "1", "-config", "seed=7"}, ""},
		"etcd-timeout":   {[]string{"-config", "election-tick=1500"}, ""},
	} {
		saved, err := readResults(folder + name + ".ndjson")
		require.NoError(t, err)
		unstarted := saved[0]
		unstarted.Done, unstarted.Runs, unstarted.Events, unstarted.Finished = 0, 0, 0, false
		unstarted.Coverage, unstarted.Found = nil, make([]foundRun, 1)
		line, err := unstarted.marshalLine()
		require.NoError(t, err)
		interrupted := filepath.Join(t.TempDir(), "interrupted.ndjson")
		require.NoError(t, os.WriteFile(interrupted, line, 0o600))

		for _, path := range []string{folder + name + ".ndjson", interrupted} {
			file, errs := resumed(t, path, slices.Concat(row.args, []string{"-from", folder + "from.txt", "-runs", "10", "term = 3"}))
			require.Contains(t, errs, row.note, name)
			got, err := readResults(file)
			require.NoError(t, err)
			require.Equal(t, saved[0].Found[0].toFound(), got[0].Found[0].toFound(), name)
			require.Equal(t, saved[0].Found[0].Script, got[0].Found[0].Script, name)
			require.Equal(t, saved[0].Meanings, got[0].Meanings, name)
		}
	}
}
