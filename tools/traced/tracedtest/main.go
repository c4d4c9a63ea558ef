package tracedtest

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"glassraft/tools/internal/gocommand"
	"glassraft/tools/traced"
	"glassraft/wasm/source/probe"
)

// These environment variables hold the path of the tests' program with the unmodified library, and tell it to run the tests itself.
const (
	unmodifiedProgram = "GLASSRAFT_UNMODIFIED_TESTS"
	staysUnmodified   = "GLASSRAFT_STAY_UNMODIFIED"
)

// Unmodified returns a command that runs the calling test once more, in the program that was compiled with the unmodified library.
// There, probe.Library returns nil.
func Unmodified(t *testing.T) *exec.Cmd {
	cmd := exec.CommandContext(t.Context(), os.Getenv(unmodifiedProgram), "-test.run=^"+t.Name()+"$")
	cmd.Env = append(os.Environ(), staysUnmodified+"=1")
	return cmd
}

// Main runs the tests and exits. If they were compiled with the unmodified library, it compiles them again with the traced copy,
// and runs that program in their place, with the same flags.
func Main(m *testing.M) {
	if probe.Library() != nil || os.Getenv(staysUnmodified) != "" {
		os.Exit(m.Run())
	}
	err := runTraced(context.Background())
	if exit, is := errors.AsType[*exec.ExitError](err); is {
		os.Exit(exit.ExitCode())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	os.Exit(0)
}

func runTraced(ctx context.Context) (err error) {
	dir, err := os.MkdirTemp("", "glassraft-traced-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	out, err := gocommand.Output(ctx, ".", nil, "list", "-f", "{{.Module.Dir}}\n{{.ImportPath}}")
	if err != nil {
		return err
	}
	root, pkg, _ := strings.Cut(strings.TrimSpace(string(out)), "\n")
	flags, err := traced.Write(ctx, root, dir)
	if err != nil {
		return err
	}
	program := filepath.Join(dir, "traced.test.exe") // Windows needs the suffix.
	// The tests have been vetted already, and vet can't work in a folder that exists only in an overlay.
	compile := slices.Concat([]string{"test", "-c", "-vet=off", "-ldflags=-s -w", "-o", program}, flags, []string{pkg})
	if _, err := gocommand.Output(ctx, root, nil, compile...); err != nil {
		return err
	}
	self, err := os.Executable()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, program, os.Args[1:]...)
	cmd.Env = append(os.Environ(), unmodifiedProgram+"="+self)
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	return cmd.Run()
}
