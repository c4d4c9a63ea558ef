package docs_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A new module can use the engine in both ways that docs/library.md shows.
func TestLibraryInAModuleOfItsOwn(t *testing.T) {
	t.Parallel()
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	text, err := os.ReadFile(filepath.Join(root, "docs", "library.md"))
	require.NoError(t, err)
	page := string(text)
	example := ""
	for _, s := range snippets(page) {
		if s.language == "go" && strings.Contains(s.text, "func TestRareCase(") {
			example = s.text
		}
	}
	const copyScript = "cp ../glassraft/core/testdata/play/play_old_backup.txt rare-case.txt"
	for name, commands := range map[string][]string{
		"replace":   {"go mod init cases", "go mod edit -replace glassraft=../glassraft", "go get glassraft/core/...", copyScript, "go test -v"},
		"workspace": {"go mod init cases", "go work init . ../glassraft", copyScript, "go test -v"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			require.NoError(t, os.WriteFile(filepath.Join(dir, "rare_case_test.go"), []byte(example), 0o600))
			for _, command := range commands {
				require.Contains(t, page, "\n"+command+"\n")
			}
			lines := strings.ReplaceAll(strings.Join(commands, "\n"), "../glassraft", root)
			cmd := exec.CommandContext(t.Context(), "bash", "-ec", lines)
			cmd.Dir = dir
			cmd.Env = append(cmd.Environ(), "GOFLAGS=")
			out, err := cmd.CombinedOutput()
			require.NoError(t, err, string(out))
			require.Contains(t, string(out), "--- PASS: TestRareCase")
		})
	}
}
