package docs_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"glassraft/tools/suite"

	"github.com/stretchr/testify/require"
)

// A workspace needs no replace directive, as docs/library.md says. TestEveryCommandRuns can't tell, because it adds both.
func TestLibraryInAWorkspace(t *testing.T) {
	suite.FullOnly(t, "builds a test in another module")
	t.Parallel()
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(root, "docs", "library.md"))
	require.NoError(t, err)
	page, dir := string(text), t.TempDir()
	for _, s := range snippets(page) {
		if s.language == "go" && strings.Contains(s.text, "func TestRareCase(") {
			require.NoError(t, os.WriteFile(filepath.Join(dir, "rare_case_test.go"), []byte(s.text), 0o600))
		}
	}
	commands := []string{
		"go mod init cases", "go work init . ../glassraft", "mkdir testdata",
		"cp ../glassraft/core/testdata/play/play_old_backup.txt testdata", "go test -v",
	}
	for _, command := range commands {
		require.Contains(t, page, "\n"+command+"\n")
	}
	cmd := exec.CommandContext(t.Context(), "bash", "-ec", strings.ReplaceAll(strings.Join(commands, "\n"), "../glassraft", root))
	cmd.Dir = dir
	// Only the flags about modules could change the outcome. Without the others, the library might be compiled again.
	flags := slices.DeleteFunc(strings.Fields(os.Getenv("GOFLAGS")), func(flag string) bool { return strings.HasPrefix(flag, "-mod") })
	cmd.Env = append(cmd.Environ(), "GOFLAGS="+strings.Join(flags, " "))
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Contains(t, string(out), "--- PASS: TestRareCase")
}

// TestEveryCommandRuns runs the README's test as it stands.
func TestTheReadmesTestFailsWithWipedDisks(t *testing.T) {
	suite.FullOnly(t, "builds a test")
	t.Parallel()
	all := snippets(pages(t)["../../../README.md"])
	test := all[slices.IndexFunc(all, func(s snippet) bool { return s.language == "go" })].text
	before, after, found := strings.Cut(test, "c.Crash(1)")
	require.True(t, found)
	const wipe = `for _, id := range []int{1, 3} { c.Play("crash %d", id); c.Play("wipe-disk %d", id); c.Play("restart %d", id) }`
	file := filepath.Join(t.TempDir(), "readme_test.go")
	require.NoError(t, os.WriteFile(file, []byte(before+wipe+after), 0o600))
	out, err := exec.CommandContext(t.Context(), "go", "test", "-vet=off", file).CombinedOutput()
	require.Error(t, err)
	line := strings.Count(before, "\n") + 1
	require.Regexp(t, fmt.Sprintf(`readme_test.go:%d: wipe-disk \d: event \d+ violates Durable Commit`, line), string(out))
}
