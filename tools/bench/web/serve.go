package main

import (
	"bytes"
	"context"
	"fmt"
	"net/http/httptest"
	"os"
	"os/exec"

	"glassraft/tools/site/serve"
)

// serveCheckout builds the page of a checkout with that checkout's own command, and serves it.
func serveCheckout(ctx context.Context, checkout string) (*httptest.Server, error) {
	dir, err := os.MkdirTemp("", "glassraft-bench-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir) // The handler keeps the files in memory.
	if err := runCommand(ctx, checkout, "go", "run", "./tools/glassraft", "build", "-o", dir); err != nil {
		return nil, err
	}
	handler, err := serve.Handler(dir)
	if err != nil {
		return nil, err
	}
	return httptest.NewServer(handler), nil
}

// serveCommit is like serveCheckout, for a commit of the repository in root.
func serveCommit(ctx context.Context, root, commit string) (*httptest.Server, error) {
	checkout, err := os.MkdirTemp("", "glassraft-bench-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(checkout)
	if err := runCommand(ctx, root, "git", "archive", "-o", checkout+"/sources.tar", "--end-of-options", commit); err != nil {
		return nil, err
	}
	if err := runCommand(ctx, checkout, "tar", "-xf", "sources.tar"); err != nil {
		return nil, err
	}
	return serveCheckout(ctx, checkout)
}

// runCommand runs a program in a folder. If it fails, the error contains its output.
func runCommand(ctx context.Context, dir, name string, args ...string) error {
	cmd := exec.CommandContext(ctx, name, args...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s %s: %w\n%s", name, args[0], err, bytes.TrimSpace(out))
	}
	return nil
}
