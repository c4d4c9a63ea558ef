//go:build faults

package faults_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// fault is a defect of the project, as an edit that undoes its fix. Its paths are relative to the project's root.
type fault struct {
	name           string
	file, old, new string // old occurs exactly once in the file
	pkg, test      string
}

func TestEachTestFailsWithoutItsFix(t *testing.T) {
	root := copyProject(t)
	for _, f := range faults {
		t.Run(f.name, func(t *testing.T) {
			file := filepath.Join(root, f.file)
			fixed, err := os.ReadFile(file)
			require.NoError(t, err)
			require.Equal(t, 1, strings.Count(string(fixed), f.old), "occurrences of %q in %s", f.old, f.file)
			requireResult(t, root, f, "PASS")

			t.Cleanup(func() { require.NoError(t, os.WriteFile(file, fixed, 0o600)) })
			require.NoError(t, os.WriteFile(file, []byte(strings.Replace(string(fixed), f.old, f.new, 1)), 0o600))
			requireResult(t, root, f, "FAIL")
		})
	}
}

// requireResult runs a fault's test. It reads the output, because the exit status can't tell a failed test from a failed build,
// or a passed test from a skipped one.
func requireResult(t *testing.T, root string, f fault, want string) {
	cmd := exec.CommandContext(t.Context(), "go", "test", "-vet=off", "-count=1", "-v", "-run", "^"+f.test+"$", "./"+f.pkg)
	// Without GLASSRAFT_SITE, a browser test builds the page from the copy.
	cmd.Dir, cmd.Env = root, append(os.Environ(), "GLASSRAFT_TESTS=full", "GLASSRAFT_SITE=")
	output, err := cmd.CombinedOutput()
	require.True(t, strings.Contains(string(output), "--- "+want+": "+f.test+" "), "want %s, but got (%v):\n%s", want, err, output)
	require.NotContains(t, string(output), "\npanic: ", "an assertion must notice the fault")
	if want == "FAIL" {
		require.NotContains(t, string(output), "go build: ", "the page must still build")
		t.Logf("%.1500s", output)
	}
}

// copyProject copies the working tree, without the files that Git ignores.
func copyProject(t *testing.T) (root string) {
	const project = "../../.."
	names, err := exec.CommandContext(t.Context(), "git", "-C", project, "ls-files", "-z", "--cached", "--others", "--exclude-standard").Output()
	require.NoError(t, err)
	root = t.TempDir()
	for name := range strings.SplitSeq(strings.TrimSuffix(string(names), "\x00"), "\x00") {
		content, err := os.ReadFile(filepath.Join(project, name))
		if os.IsNotExist(err) { // It has been deleted, but Git doesn't know yet.
			continue
		}
		require.NoError(t, err)
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o700))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), content, 0o600))
	}
	return root
}
