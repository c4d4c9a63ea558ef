package docs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
)

// A rewrite rule or an "if" changes what the site's own rules do, including those that restrict access.
func TestRecipesForWebServersHaveNoRulesOfTheirOwn(t *testing.T) {
	t.Parallel()
	for _, server := range []string{"nginx", "apache", "caddy"} {
		recipe, err := os.ReadFile("../../../docs/recipes/" + server + ".conf")
		require.NoError(t, err)
		require.NotRegexp(t, `(?im)^\s*(rewrite|<?if\b)`, string(recipe), server)
	}
}

// The driver's own test compares this text with what it prints.
func TestTheDriversOutputIsQuotedCorrectly(t *testing.T) {
	t.Parallel()
	test, err := os.ReadFile("../../../docs/driver/driver_test.go")
	require.NoError(t, err)
	require.Contains(t, string(test), "const want = `"+block(t, "driver.md", "reads x =")+"`")
}

func TestACopyOfTheDriverPassesItsTests(t *testing.T) {
	suite.FullOnly(t, "runs the driver's tests in another module")
	t.Parallel()
	r := newRunner(t, t.TempDir())
	out := bash(t, r.tree, block(t, "library.md", "go mod init")+"\n"+block(t, "driver.md", "mkdir mydriver"))
	require.Regexp(t, `(?m)^ok\s+cases/mydriver\s`, out)
}

// sbatchStandIn runs a job at once. It skips the task $LOST of an array, and writes the status of the job that follows the
// array to the file status.
const sbatchStandIn = `#!/bin/sh
for arg; do
  case $arg in
    --array=0-*) last=${arg#*=0-} ;;
    --dependency=afterany:42) follows=yes ;;
  esac
done
if [ "$follows" ]; then
  sh -c "$arg"
  echo $? >status
  exit
fi
script=$(cat)
for task in $(seq 0 "$last"); do
  [ "$task" = "$LOST" ] || SLURM_ARRAY_TASK_ID=$task sh -c "$script" >&2 || exit
done
echo '42;cluster'
`

func TestTheSlurmRecipeAnnouncesItsResult(t *testing.T) {
	suite.FullOnly(t, "builds the command")
	t.Parallel()
	programs := install(t)
	require.NoError(t, os.WriteFile(filepath.Join(programs, "sbatch"), []byte(sbatchStandIn), 0o755))
	recipe, err := os.ReadFile("../../../docs/recipes/slurm.sh")
	require.NoError(t, err)
	for name, row := range map[string]struct{ flags, runs, lost, status, says string }{
		"no bug":          {"", "12", "", "0", "not safe: never"},
		"a bug":           {"-config break=vote-not-persisted", "5000", "", "1", "not safe: in run "},
		"a missing shard": {"", "12", "1", "3", "the results of these shards are missing: 1/3"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			text := string(recipe)
			for variable, value := range map[string]string{"shards": "3", "runs": row.runs, "search": `'` + row.flags + ` "not safe"'`} {
				line := regexp.MustCompile(`(?m)^` + variable + `=.*# FILL IN.*`)
				require.Regexp(t, line, text)
				text = line.ReplaceAllLiteralString(text, variable+"="+value)
			}
			dir := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(dir, "slurm.sh"), []byte(text), 0o644))
			out := bash(t, dir, "PATH='"+programs+"':$PATH LOST="+row.lost+" sh slurm.sh")
			require.Contains(t, out, row.says)
			require.Equal(t, row.status+"\n", bash(t, dir, "cat status"), out)
		})
	}
}

// The failure policy needs the status of find itself, so the shell must not hide it.
func TestTheKubernetesRecipeFailsOnAFinding(t *testing.T) {
	t.Parallel()
	recipe, err := os.ReadFile("../../../docs/recipes/kubernetes.yaml")
	require.NoError(t, err)
	require.Contains(t, string(recipe), "{action: FailIndex, onExitCodes: {operator: In, values: [1]}}")
	require.Regexp(t, `>-\s+exec glassraft find [^;|&]*volumeMounts:`, string(recipe))
}

// block returns the only snippet of a page that contains a text.
func block(t *testing.T, page, text string) string {
	t.Helper()
	all := snippets(pages(t)["../../../docs/"+page])
	found := slices.DeleteFunc(all, func(s snippet) bool { return !strings.Contains(s.text, text) })
	require.Len(t, found, 1, "snippets of %s with %q", page, text)
	return found[0].text
}

// bash runs commands in a folder, and returns what they print. The test fails if one of them does.
func bash(t *testing.T, dir, commands string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "bash", "-ec", commands)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s\n%s", commands, out)
	return string(out)
}
