package findcmd

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
)

func TestFindPrintsAScriptThatHolds(t *testing.T) {
	t.Parallel()
	status, out, errs := found(t, "leaders = 2")
	require.Equal(t, cli.StatusFailed, status, errs)
	file, err := script.Parse(out)
	require.NoError(t, err)
	result, err := script.Run(file)
	require.NoError(t, err)
	require.Empty(t, result.Differences)
	require.True(t, strings.HasSuffix(out, "\nexpect leaders = 2\n"), out)
	require.Contains(t, errs, "http://127.0.0.1:8080/#run4.")
	_, again, _ := found(t, "-cores", "1", "leaders = 2")
	require.Equal(t, out, again, "the result must not depend on the number of cores")
	page, err := os.ReadFile("../../../../docs/find.md")
	require.NoError(t, err)
	require.Contains(t, string(page), "\n```glassraft\n"+out+"```\n", "the page shows the same search")
}

func TestTheManualsExampleOfFromFindsARun(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../../docs/find.md")
	require.NoError(t, err)
	_, rest, _ := strings.Cut(string(page), "Save it as `script.txt`:\n\n```glassraft\n")
	text, rest, _ := strings.Cut(rest, "```")
	const condition = "S1.log = [1 1] and S2.log = [1 2] and S2.commit = 2"
	require.Contains(t, rest, "\nglassraft find -from script.txt \""+condition+"\"\n")
	file := t.TempDir() + "/script.txt"
	require.NoError(t, os.WriteFile(file, []byte(text), 0o600))
	status, out, errs := found(t, "-from", file, condition)
	require.Equal(t, cli.StatusFailed, status, errs)
	require.Contains(t, out, "\nadd-nodes 3 voters=(1,2,3)\n", "the result must answer the page's question")
	require.NotContains(t, out, "partition")
}

func TestFindRefusesBadInput(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		args []string
		want string
	}{
		"no quotes":                  {[]string{"leaders", "=", "2"}, `put the whole condition in quotes, as in: glassraft find "leaders = 2"`},
		"no condition":               {nil, `give a condition to search for, as in: glassraft find "leaders = 2"`},
		"a condition with a slip":    {[]string{"leadres = 2"}, `"leadres = 2": unknown name`},
		"a shard beyond the last":    {[]string{"-shard", "3/3", "safe"}, `expected i/n with i from 0 to n-1, such as 0/3, but found "3/3"`},
		"shards of every order":      {[]string{"-depth", "2", "-shard", "0/2", "safe"}, "-depth can't be combined with -shard"},
		"half a shard":               {[]string{"-shard", "1", "safe"}, `expected i/n with i from 0 to n-1, such as 0/3, but found "1"`},
		"unknown weather":            {[]string{"-weather", "calm,bad", "safe"}, `expected calm, lossy, rough or cruel, but found "bad"`},
		"an unknown option":          {[]string{"-config", "prevot=true", "safe"}, `unknown option "prevot" (did you mean prevote?)`},
		"a break without its need":   {[]string{"-config", "break=applied-unset", "safe"}, "break=applied-unset has no effect without durable-machine"},
		"no nodes":                   {[]string{"-nodes", "0", "safe"}, "the number of nodes must be from 1 to 25, but is 0"},
		"nothing to resume":          {[]string{"-resume", "safe"}, "-resume needs -save"},
		"nothing to merge":           {[]string{"-merge"}, "-merge needs the files"},
		"a folder that is not there": {[]string{"-runs", "100000000", "-save", "none/a.ndjson", "not safe"}, "none/a.ndjson: no such file"},
		"no runs":                    {[]string{"-runs", "0", "safe"}, "-runs must be from 1 to 1000000000000, but is 0"},
		"fewer than no cores":        {[]string{"-cores", "-1", "safe"}, "-cores must be from 0 to 4096, but is -1"},
		"fewer than no elections":    {[]string{"-depth", "3", "-campaigns", "-1", "safe"}, "-campaigns must be from 0 to 1000000, but is -1"},
		"fewer than no requests":     {[]string{"-depth", "3", "-proposals", "-1", "safe"}, "-proposals must be from 0 to 1000000, but is -1"},
		"fewer than no crashes":      {[]string{"-depth", "3", "-crashes", "-1", "safe"}, "-crashes must be from 0 to 1000000, but is -1"},
		"too many cores":             {[]string{"-cores", "100000000", "safe"}, "-cores must be from 0 to 4096, but is 100000000"},
		"too many shards":            {[]string{"-shard", "0/2000000000", "safe"}, "there can be at most 1000000 shards, but found 2000000000"},
		"too deep":                   {[]string{"-depth", "2000000000", "safe"}, "-depth must be from 0 to 1000000, but is 2000000000"},
		"merging and searching":      {[]string{"-merge", "-nodes", "5", "x"}, "-merge takes files, and no flag other than -page"},
		"a file that is not there":   {[]string{"-merge", "none.ndjson"}, "none.ndjson: no such file"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			status, out, errs := found(t, row.args...)
			require.Equal(t, cli.StatusUsage, status)
			require.Empty(t, out)
			require.Contains(t, errs, row.want)
		})
	}
}

func TestFindSaysIfItCannotPrintTheScript(t *testing.T) {
	t.Parallel()
	closed, err := os.Create(filepath.Join(t.TempDir(), "script.txt"))
	require.NoError(t, err)
	require.NoError(t, closed.Close())
	for _, args := range [][]string{{"find", "leaders = 1"}, {"find", "-depth", "1", "term = 1"}} {
		var errs strings.Builder
		require.Equal(t, cli.StatusUsage, run(t.Context(), args, closed, &errs), args)
		require.Contains(t, errs.String(), "the script could not be printed")
	}
}

func TestFindLeavesOtherFilesAloneWhenItSaves(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	name := filepath.Join(dir, "a.ndjson")
	require.NoError(t, os.WriteFile(name+".new", []byte("mine"), 0o600))
	status, _, errs := found(t, "-runs", "1", "-save", name, "not safe")
	require.Zero(t, status, errs)
	kept, err := os.ReadFile(name + ".new")
	require.NoError(t, err)
	require.Equal(t, "mine", string(kept))
	files, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, files, 2)
}

func TestFindFailsForSlips(t *testing.T) {
	t.Parallel()
	status, _, errs := found(t, "-runs", "1", "S9.role = leader", "S3.term = 1000")
	require.Equal(t, cli.StatusUndecided, status)
	require.Contains(t, errs, "note: S9.role = leader is about S9, but the runs begin with 3 to 5 nodes\n")
	require.Contains(t, errs, "S9.role = leader: undecided, because no run could be judged: there is no S9")
	require.Contains(t, errs, "S3.term = 1000: never\n")
	for want, args := range map[string][]string{
		"leader.up = false can never hold":      {"-runs", "1", "leader.up = false"},
		"-crashes has no effect without -depth": {"-runs", "1", "-crashes", "1", "safe"},
		"-weather has no effect with -depth":    {"-depth", "1", "-weather", "calm", "safe"},
	} {
		status, _, errs = found(t, args...)
		require.Equal(t, cli.StatusUsage, status)
		require.Contains(t, errs, want)
	}
	_, _, errs = found(t, "-depth", "1", "-plain", "safe")
	require.NotContains(t, errs, "no effect", "it switches off the checks of single steps")
}

// What a search has found must be printed even if the search is interrupted, or if the results cannot be saved any more.
func TestFindNeverLosesARun(t *testing.T) {
	t.Parallel()
	interrupted, stop := context.WithCancel(t.Context())
	stop()
	for name, row := range map[string]struct {
		ctx  context.Context
		file string
		want error
	}{
		"interrupted": {interrupted, filepath.Join(t.TempDir(), "a.ndjson"), cli.ErrInterrupted},
		"not saved":   {t.Context(), filepath.Join(t.TempDir(), "none", "a.ndjson"), os.ErrNotExist},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var out, errs strings.Builder
			f := findCommand{stdout: &out, stderr: &errs, world: find.Usual()}
			for _, text := range []string{"split-votes = 30", "leaders = 2"} {
				c, err := script.ParseCondition(text)
				require.NoError(t, err)
				f.conditions = append(f.conditions, c)
			}
			k, err := f.newCheckpointer()
			require.NoError(t, err)
			k.file, k.warn = row.file, func(error) {}
			k.results.setProgress(find.Result{Done: 29, Found: []find.Found{{}, {Seed: 29, Events: 220}}}, 1)
			require.ErrorIs(t, f.finish(row.ctx, k, cli.NewProgressLine("find", &errs)), row.want)
			file, err := script.Parse(out.String())
			require.NoError(t, err)
			result, err := script.Run(file)
			require.NoError(t, err)
			require.Empty(t, result.Differences)
			require.Contains(t, errs.String(), "leaders = 2: in run 29 after 220 events")
			if row.want == cli.ErrInterrupted {
				require.Contains(t, errs.String(), "split-votes = 30: no match so far; the search is unfinished")
				_, merged, _ := found(t, "-merge", row.file)
				require.Equal(t, out.String(), merged)
			}
		})
	}
}

// The file of a search that was killed may name a run that it does not hold yet.
func TestMergeSaysThatARunIsMissing(t *testing.T) {
	t.Parallel()
	r := shardResults{Version: resultsVersion, Conditions: []string{"leaders = 2"}, Shards: 1, Found: []foundRun{{Seed: 29, Events: 220}}}
	line, err := r.marshalLine()
	require.NoError(t, err)
	file := filepath.Join(t.TempDir(), "a.ndjson")
	require.NoError(t, os.WriteFile(file, line, 0o644))
	status, out, errs := found(t, "-merge", file)
	require.Equal(t, cli.StatusFailed, status)
	require.Empty(t, out)
	require.Contains(t, errs, "note: the file does not hold this run yet; the same search with -resume adds it")
}

// Of runs with the same length, one search takes the first, so merged shards must, too.
func TestMergeTakesTheLowestSeed(t *testing.T) {
	t.Parallel()
	shards := map[int]shardResults{}
	for shard, seed := range []uint64{3, 1, 2} {
		shards[shard] = shardResults{Conditions: []string{"up = 3"}, Shortest: true, Shards: 3, Shard: shard, Finished: true, Found: []foundRun{{Seed: seed, Events: 1}}}
	}
	f := findCommand{}
	require.Equal(t, uint64(1), f.combineShards(shards[0], shards).Found[0].Seed)
}

// During a search, the user must hear once that the results cannot be saved.
func TestCheckpointerNotesAFailedSave(t *testing.T) {
	t.Parallel()
	notes := 0
	k := checkpointer{file: filepath.Join(t.TempDir(), "none", "a.ndjson"), warn: func(error) { notes++ }}
	k.update(find.Result{}, 1)
	k.saveOrWarn()
	require.Equal(t, 1, notes)
	require.Error(t, k.save())
}

func TestFindFrom(t *testing.T) {
	t.Parallel()
	const led = "glassraft 1\nconfig seed=3 prevote=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\n"
	file := filepath.Join(t.TempDir(), "led.txt")
	require.NoError(t, os.WriteFile(file, []byte(led), 0o644))
	for name, row := range map[string]struct {
		args   []string
		status int
		want   string
	}{
		"every order":              {[]string{"-from", file, "-depth", "3", "leader = S1"}, cli.StatusFailed, "leader = S1: from the start"},
		"every order after that":   {[]string{"-from", file, "-depth", "3", "S1.last = 2"}, cli.StatusFailed, "S1.last = 2: after 1 event,"},
		"requests without clients": {[]string{"-from", file, "-runs", "20", "every.value(x) = 1"}, cli.StatusFailed, "every.value(x) = 1: in run "},
		"a config before":          {[]string{"-config", "break=vote-not-persisted", "-from", file, "-runs", "1", "mistakes > 0"}, cli.StatusFailed, "in run 1"},
		"a config after":           {[]string{"-from", file, "-config", "break=vote-not-persisted", "-runs", "1", "mistakes > 0"}, cli.StatusFailed, "in run 1"},
		"another run":              {[]string{"-from", file, "-config", "prevote=false", "safe"}, cli.StatusUsage, "led.txt can't be replayed with -config"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			status, _, errs := found(t, row.args...)
			require.Equal(t, row.status, status, errs)
			require.Contains(t, errs, row.want)
		})
	}
	f := findCommand{stdin: strings.NewReader(led), world: find.Usual(), from: "-", config: "inflight=5"}
	f.search.Runs = 1
	require.NoError(t, f.prepareWorld(t.Context()))
	require.NotEmpty(t, f.world.Begin)
	require.Equal(t, " seed=3 check-steps=true prevote=true inflight=5", f.world.Config.String())
}

// Together, the shards must do the same runs as one search, and find the same.
func TestShardsMakeUpTheWholeSearch(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	common := []string{"-runs", "12", "-events", "100", "-shortest"}
	conditions := []string{"leaders = 1", "split-votes = 30"}
	search := func(name string, flags ...string) string {
		file := filepath.Join(dir, name)
		status, _, errs := found(t, append(append(append(common[:len(common):len(common)], flags...), "-save", file), conditions...)...)
		require.Contains(t, []int{cli.StatusOK, cli.StatusFailed}, status, errs)
		return file
	}
	whole, err := readResults(search("whole"))
	require.NoError(t, err)
	files := []string{search("a", "-shard", "0/3"), search("b", "-shard", "1/3"), search("c", "-shard", "2/3")}
	shards := map[int]shardResults{}
	for _, file := range files {
		list, err := readResults(file)
		require.NoError(t, err)
		require.Len(t, list, 1)
		shards[list[0].Shard] = list[0]
		require.Equal(t, 4, list[0].Runs)
	}
	var notes strings.Builder
	f := findCommand{stderr: &notes}
	merged := f.combineShards(shards[0], shards)
	require.Empty(t, notes.String())
	require.Equal(t, 12, merged.Runs)
	require.Equal(t, whole[0].Events, merged.Events)
	require.Equal(t, whole[0].Coverage, merged.Coverage)
	require.Equal(t, whole[0].Found, merged.Found)

	status, out, errs := found(t, append([]string{"-merge", "-page", "https://example.org/raft/"}, files...)...)
	require.Contains(t, errs, "https://example.org/raft/#run4.")
	require.Equal(t, cli.StatusFailed, status)
	require.Equal(t, whole[0].Found[0].Script, out)
	require.Contains(t, errs, "split-votes = 30: never")
	_, _, errs = found(t, "-merge", files[0], files[2])
	require.Contains(t, errs, "note: the results of these shards are missing: 1/3")
}

// A search that was interrupted and resumed must end like one that was not.
func TestResumeContinues(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	file := filepath.Join(dir, "results.ndjson")
	args := []string{"-events", "60", "-save", file, "-resume", "split-votes = 30"}
	status, _, errs := found(t, append([]string{"-runs", "8"}, args...)...)
	require.Equal(t, cli.StatusOK, status, errs)
	whole, err := readResults(file)
	require.NoError(t, err)

	half := whole[0]
	half.Done, half.Runs, half.Finished = 5, 5, false
	line, err := half.marshalLine()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(file, line, 0o644))
	status, _, errs = found(t, append([]string{"-runs", "8"}, args...)...)
	require.Equal(t, cli.StatusOK, status, errs)
	resumed, err := readResults(file)
	require.NoError(t, err)
	require.Equal(t, 8, resumed[0].Runs, "it must do only the three missing runs")
	require.Greater(t, resumed[0].Events, whole[0].Events, "their events count in addition to those in the file")

	for name, row := range map[string]struct {
		content string
		args    []string
		want    string
	}{
		"cut short":      {string(line[:len(line)/2]), args, "damaged results"},
		"changed":        {strings.Replace(string(line), `"done":5`, `"done":7`, 1), args, "damaged results: the checksum"},
		"empty":          {"", args, "damaged results"},
		"another search": {string(line), []string{"-events", "61", "-save", file, "-resume", "split-votes = 30"}, "holds the results of another search"},
		"no -resume":     {string(line), []string{"-events", "60", "-save", file, "split-votes = 30"}, "already exists; add -resume"},
	} {
		t.Run(name, func(t *testing.T) {
			require.NoError(t, os.WriteFile(file, []byte(row.content), 0o644))
			status, _, errs := found(t, append([]string{"-runs", "8"}, row.args...)...)
			require.Equal(t, cli.StatusUsage, status)
			require.Contains(t, errs, row.want)
			after, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Equal(t, row.content, string(after), "nothing may be lost")
		})
	}
}

func TestFindCountsKnownFaultsOnRequest(t *testing.T) {
	t.Parallel()
	const condition, link = `any.panic = "already joint"`, "docs/library-faults.md#an-empty-change-in-a-joint-configuration"
	const page = "http://127.0.0.1:8080/"
	const address = page + "library-faults.html#an-empty-change-in-a-joint-configuration"
	for _, flags := range [][]string{{"-known-faults"}, {"-known-faults", "-plain", "-runs", "30"}, {"-from", "../../../../core/testdata/faults/empty-change-in-joint.txt"}} {
		status, out, errs := found(t, append(flags, condition)...)
		require.Equal(t, cli.StatusFailed, status, errs)
		require.Contains(t, out, "# This is a known bug in etcd/raft: "+link)
		require.Contains(t, errs, "note: this is a known bug in etcd/raft: "+address+"\n")
	}

	var errs strings.Builder
	coverage := map[string]int{"checks complete": 9, "known-fault an-empty-change-in-a-joint-configuration": 2}
	results := shardResults{Conditions: []string{condition}, Runs: 9, Finished: true, Coverage: coverage, Found: make([]foundRun, 1)}
	require.NoError(t, (&findCommand{stderr: &errs, pageAddress: page}).report(results))
	require.Contains(t, errs.String(), "note: 2 runs hit a known bug in etcd/raft: An empty change in a joint configuration ("+address+")\n")
	require.Contains(t, errs.String(), "note: skipped 2 of 9 runs because of known bugs;")
	require.Contains(t, errs.String(), condition+": never, apart from known bugs\n")
}

// A flag or a word of -config must stay as it is even if it has its default value, and it makes another search.
func TestFindKeepsWhatIsSet(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "a.ndjson")
	status, _, errs := found(t, "-runs", "30", "-events", "60", "-nodes", "3", "-config", "prevote=false async-storage-writes=false",
		"-save", file, "up > 3", "any.role = pre-candidate")
	require.Equal(t, cli.StatusOK, status, errs)
	require.Contains(t, errs, "30 runs with 1800 events")
	list, err := readResults(file)
	require.NoError(t, err)
	require.Contains(t, list[0].World, "fixed=[async-storage-writes events nodes prevote]")
	_, _, merged := found(t, "-merge", file)
	for _, text := range []string{errs, merged} {
		require.Contains(t, text, "a crash lost asynchronous writes (prevented by async-storage-writes=false)")
	}
}
