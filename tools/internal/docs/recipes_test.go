package docs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
)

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
	out := bash(t, r.tree, os.Environ(), block(t, "driver.md", "go mod init"))
	require.Regexp(t, `(?m)^ok\s+mydriver\s`, out)
}

func TestLibraryFromALocalGitRepository(t *testing.T) {
	suite.FullOnly(t, "builds a test in another module")
	t.Parallel()
	r := newRunner(t, t.TempDir())
	bash(t, r.root, os.Environ(), "go mod why -m glassraft") // This downloads all that go mod tidy needs.
	env := isolatedEnvironment(t)
	bash(t, r.tree, env, "git init -b main; git add .; git commit -m first")
	example := block(t, "library.md", "func TestRareCase(")
	require.NoError(t, os.WriteFile(filepath.Join(r.cases, "rare_case_test.go"), []byte(example), 0o644))

	bash(t, r.cases, env, "go mod init cases")
	bash(t, r.cases, env, block(t, "library.md", "insteadOf"))
	out := bash(t, r.cases, env, block(t, "library.md", "testdata\ngo test"))
	require.Contains(t, out, "--- PASS: TestRareCase")
	require.Regexp(t, `=> local\.invalid/glassraft\.git v0\.0\.0-\d+-`, bash(t, r.cases, env, "go list -m glassraft"))
}

const gitSettings = `
[user]
	name = Recipe
	email = recipe@example.org
[protocol]
	allow = never
[protocol "file"]
	allow = always
`

// isolatedEnvironment gives git and go temporary settings and a temporary module cache, and keeps them off the network.
// Dependencies come from the user's module cache.
func isolatedEnvironment(t *testing.T) []string {
	t.Helper()
	goEnv := func(name string) string { return strings.TrimSpace(bash(t, ".", os.Environ(), "go env "+name)) }
	dir := t.TempDir()
	gitConfig := filepath.Join(dir, "gitconfig")
	require.NoError(t, os.WriteFile(gitConfig, []byte(gitSettings), 0o644))
	env := slices.DeleteFunc(os.Environ(), func(variable string) bool { return strings.HasPrefix(variable, "GIT_") })
	env = append(env,
		"GIT_CONFIG_GLOBAL="+gitConfig,
		"GIT_CONFIG_NOSYSTEM=1",
		"GOENV="+filepath.Join(dir, "goenv"),
		"GOCACHE="+goEnv("GOCACHE"),
		"GOMODCACHE="+filepath.Join(dir, "modules"),
		"GOFLAGS="+goEnv("GOFLAGS")+" -modcacherw", // The test must be able to delete the module cache.
		"GOPROXY=file://"+filepath.Join(goEnv("GOMODCACHE"), "cache", "download"),
		"GOSUMDB=off",
		"GOPRIVATE=",
		"GONOPROXY=",
	)
	require.Equal(t, "Recipe\n", bash(t, dir, env, "git config --global user.name"), "git must know GIT_CONFIG_GLOBAL")
	return env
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
func bash(t *testing.T, dir string, env []string, commands string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "bash", "-ec", commands)
	cmd.Dir = dir
	cmd.Env = env
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s\n%s", commands, out)
	return string(out)
}
