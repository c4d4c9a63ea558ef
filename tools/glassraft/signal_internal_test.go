//go:build unix

package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/suite"
)

// Each command reads a pipe that never ends.
func TestASignalEndsEveryWait(t *testing.T) {
	suite.FullOnly(t, "waits for child processes to give up")
	t.Parallel()
	const variable = "GLASSRAFT_TEST_ARGUMENTS"
	if args := os.Getenv(variable); args != "" { // This is the child process.
		os.Args = strings.Split("glassraft\n"+args, "\n")
		main()
	}
	for _, args := range []string{"play", "logs", "find\n-merge", "find\nsafe\n-from", "find\nsafe\n-resume\n-save"} {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			name := filepath.Join(t.TempDir(), "pipe")
			require.NoError(t, syscall.Mkfifo(name, 0o600))
			child := exec.CommandContext(t.Context(), os.Args[0], "-test.run=^TestASignalEndsEveryWait$")
			child.Env = append(os.Environ(), variable+"="+args+"\n"+name)
			require.NoError(t, child.Start())
			pipe, err := os.OpenFile(name, os.O_WRONLY, 0) // This waits until the child has opened it.
			require.NoError(t, err)
			defer pipe.Close()
			require.NoError(t, child.Process.Signal(os.Interrupt))
			require.Error(t, child.Wait())
			require.Equal(t, cli.StatusInterrupted, child.ProcessState.ExitCode())
		})
	}
}
