//go:build unix

package gocommand_test

import (
	"bufio"
	"context"
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/gocommand"
	"glassraft/tools/suite"
)

func TestFailureContainsWhatTheCommandPrinted(t *testing.T) {
	t.Parallel()
	_, err := gocommand.Output(t.Context(), ".", nil, "build", "./absent")
	require.ErrorContains(t, err, "go build: exit status 1\n")
	require.ErrorContains(t, err, "absent")
}

// A script takes the place of the compiler. It keeps a pipe open while it lives, and reports if it lives to its end.
func TestCancellingEndsTheCompilerAndRemovesItsFiles(t *testing.T) {
	suite.FullOnly(t, "needs a shell and sleep")
	dir, temporary := t.TempDir(), t.TempDir()
	t.Setenv("GOTMPDIR", temporary)
	pipe, compiler := filepath.Join(dir, "pipe"), filepath.Join(dir, "compiler")
	require.NoError(t, syscall.Mkfifo(pipe, 0o600))
	require.NoError(t, os.WriteFile(compiler, []byte("#!/bin/sh\nexec 3>\"$PIPE\"\necho started >&3\nsleep 20\necho survived >&3\n"), 0o700))

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	ended := make(chan error, 1)
	go func() {
		_, err := gocommand.Output(ctx, ".", []string{"PIPE=" + pipe}, "build", "-p=1", "-toolexec="+compiler, ".")
		ended <- err
	}()
	file, err := os.Open(pipe)
	require.NoError(t, err)
	defer file.Close()
	said := bufio.NewReader(file)
	_, err = said.ReadString('\n')
	require.NoError(t, err)

	cancel()
	require.ErrorIs(t, <-ended, context.Canceled)
	rest, err := io.ReadAll(said)
	require.NoError(t, err)
	require.Empty(t, string(rest))
	left, err := os.ReadDir(temporary)
	require.NoError(t, err)
	require.Empty(t, left)
}
