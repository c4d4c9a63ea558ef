package gocommand

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"time"
)

// waitMax is how long Output waits for a child that has outlived the go command and keeps its output open.
const waitMax = 500 * time.Millisecond

// Output runs the go command in a folder, with additional environment variables, and returns its standard output. If the
// command fails, the error contains what it printed. If ctx is cancelled, the error is that of ctx.
func Output(ctx context.Context, dir string, env []string, args ...string) (out []byte, err error) {
	// The go command can't remove its own temporary folder if it is killed.
	temporary, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "glassraft-go-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temporary)) }()

	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir = dir
	// Environ sets PWD to dir. So the go command uses the same names as the caller even if the path contains a symbolic link,
	// as overlays require.
	cmd.Env = append(append(cmd.Environ(), env...), "GOTMPDIR="+temporary)
	cmd.WaitDelay = waitMax
	killChildrenOnCancel(cmd)
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	out, err = cmd.Output()
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil && !errors.Is(err, exec.ErrWaitDelay):
		return nil, fmt.Errorf("go %s: %w\n%s", args[0], err, bytes.TrimSpace(stderr.Bytes()))
	}
	return out, nil
}
