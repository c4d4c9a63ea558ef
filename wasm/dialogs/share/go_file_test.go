package share_test

import (
	"fmt"
	"go/format"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"glassraft/core"
	"glassraft/core/clustertest"
	"glassraft/core/script"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/internal/pagetest"
)

// download runs an action, and returns the file that it saves.
func download(t require.TestingT, m *app.Model, id action.ID) browser.Download {
	m.Window.TakeRequests()
	pagetest.Press(t, m, id)
	for _, request := range m.Window.TakeRequests() {
		if file, is := request.(browser.Download); is {
			return file
		}
	}
	require.FailNow(t, "nothing was saved")
	return browser.Download{}
}

// twelveRuns returns pages with very different runs, each with a text that its Go test must contain.
func twelveRuns(t *testing.T) map[string]*app.Model {
	const led = pagetest.Three + "campaign 1\nrun for 100ms\n"
	runs := map[string]*app.Model{"clients stop": demonstration(t, 8000*core.Millisecond).Model}
	for want, text := range map[string]string{
		"run until leader = ": pagetest.Three + "run until leader != none\n",
		"hostility cruel":     "add-nodes 5 voters=(1,2,3,4,5)\nadd-clients 2\nhostility cruel for=2s seed=3\nrun for 3s\n",
		"loss=20%":            led + "link loss=20%\npartition 1\npropose 1 set x 1\nrun for 1s\nheal\nrun for 500ms\n",
		"compact 1":           led + "crash 3\npropose 1 set x 1\nrun for 100ms\nsnapshot 1\ncompact 1 2\nrestart 3\nrun for 300ms\n",
		"propose-conf-change": led + "add-nodes 1\npropose-conf-change 1 v4 r2\nrun for 500ms\n",
		"power-cut":           "config etcd\n" + led + "propose 1 set x 1\nrun for 3ms\npower-cut\nrestart 1\nrestart 2\nrun for 4s\n",
		"without=one-vote":    "config without=one-vote check-steps=true\n" + pagetest.Three + "campaign 1\ncampaign 2\nstabilize\n",
		script.ExpectViolation: "config without=read-majority\n" + led +
			"partition 1\nrun for 1s\npropose leader set x 1\nrun for 100ms\nread 1 x\nrun for 100ms\n",
		script.ExpectPanic: "add-nodes 1 voters=(1)\ncampaign 1\nstabilize\npropose-conf-change 1 r1\nrun for 1s\nrestart 1\nrun for 1s\n",
	} {
		runs[want] = pagetest.Scripted(t, text)
	}

	const value = "`a` \"b\" 100%d \\ */ # \ufeff\r\x00\xff 🙂"
	runs["100%d"] = pagetest.Scripted(t, led)
	require.NoError(t, runs["100%d"].Do("propose 1 "+strconv.Quote("set x "+strconv.Quote(value))))
	require.NoError(t, runs["100%d"].Do("propose 1 set y 5%s"))
	require.NoError(t, runs["100%d"].Do("run for 100ms"))
	runs["100%d"].Session.MarkGoal("S1.value(x) = " + strconv.Quote(value))

	saved, err := os.ReadFile("../../app/testdata/release16/faults.graft")
	require.NoError(t, err)
	runs["\ncrash "] = pagetest.Page(t, 3)
	require.NoError(t, runs["\ncrash "].Navigation.OpenFile("faults.graft", saved))
	return runs
}

// newModule returns the directory of an empty module that can import this one.
func newModule(t *testing.T) string {
	t.Helper()
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	dir := t.TempDir()
	for _, name := range []string{"go.mod", "go.sum"} { // With the same dependencies, nothing needs to be downloaded.
		text, err := os.ReadFile(filepath.Join(root, name))
		require.NoError(t, err)
		header := fmt.Sprintf("module cases\nrequire glassraft v0.0.0\nreplace glassraft => %q", root)
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(strings.Replace(string(text), "module glassraft", header, 1)), 0o600))
	}
	return dir
}

func TestSavedGoTestsPassInAModuleOfTheirOwn(t *testing.T) {
	suite.FullOnly(t, "builds a module")
	t.Parallel()
	dir, runs := newModule(t), twelveRuns(t)
	require.Len(t, runs, 12)
	var tests []string
	for want, m := range runs {
		file := download(t, m, action.SaveGoTest)
		source := string(file.Bytes)
		require.Contains(t, source, want)
		formatted, err := format.Source(file.Bytes)
		require.NoError(t, err, source)
		require.Equal(t, string(formatted), source)
		require.NoError(t, os.WriteFile(filepath.Join(dir, file.Name), file.Bytes, 0o600))
		tests = append(tests, regexp.MustCompile(`go test -run (\w+)`).FindStringSubmatch(source)[1])
	}
	changed := string(download(t, runs["compact 1"], action.SaveGoTest).Bytes)
	require.Contains(t, changed, "commit = 2\n")
	changed = strings.NewReplacer("commit = 2\n`", "commit = 3\n`", "func TestRun", "func TestChanged").Replace(changed)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "changed_test.go"), []byte(changed), 0o600))

	command := exec.CommandContext(t.Context(), "go", "test", "-v")
	command.Dir = dir
	output, _ := command.CombinedOutput()
	for _, test := range tests {
		require.Contains(t, string(output), "--- PASS: "+test+" ", "%s", output)
	}
	require.Regexp(t, `(?s)commit is 2, not 3.*--- FAIL: TestChanged`, string(output))
}

func TestARunWithAMalformedRequestGivesNoGoTest(t *testing.T) {
	t.Parallel()
	m := pagetest.Scripted(t, pagetest.Three+"campaign 1\nstabilize\npropose 1 sett x 1\n")
	require.ErrorContains(t, m.Update(app.Act{ID: action.SaveGoTest}), "“sett x 1”")
	require.NoError(t, m.Back(1))
	download(t, m, action.SaveGoTest)
}

func TestThePaletteFindsTheGoTest(t *testing.T) {
	t.Parallel()
	m := pagetest.Leading(t)
	pagetest.Press(t, m, action.OpenPalette)
	pagetest.TypeQuery(t, m, "go test")
	require.Equal(t, action.SaveGoTest, m.Dispatcher.Matches()[0].Action.ID)
}

// unreadableRun has link settings of random faults without a hostility command, like a run of release 1.6. Its readable
// script makes them the user's.
const unreadableRun = pagetest.Three + "campaign 1\nstabilize\nlink loss=5% weather=true\n"

func TestASavedScriptIsReadableIfThatGivesTheSameRun(t *testing.T) {
	t.Parallel()
	m, _ := pagetest.Led(t, 3)
	require.Contains(t, string(download(t, m, action.SaveScript).Bytes), "\nrun until leader = ")

	m = pagetest.Scripted(t, unreadableRun)
	require.Equal(t, m.Session.CheckedScript(), string(download(t, m, action.SaveScript).Bytes))
}

func TestTheSavedScriptOfARandomRunPasses(outer *testing.T) {
	outer.Parallel()
	suite.Check(outer, func(t *rapid.T) {
		m := pagetest.RandomRun(t)
		text := string(download(t, m, action.SaveScript).Bytes)
		output, failed := suite.Rehearse(outer, func(t testing.TB) { clustertest.PlayScript(t, text) })
		require.False(t, failed, "%s\n%s", text, output)
		again := pagetest.Page(t, 1)
		require.NoError(t, again.Session.Load(text))
		require.Equal(t, m.TraceHash(), again.TraceHash())
	})
}
