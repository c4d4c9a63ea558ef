package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// stopTimeout is how long a subcommand has after a signal to save its results and clean up. The limit is needed because a
// subcommand can't always notice the signal, for example while it waits for a pipe.
const stopTimeout = 1800 * time.Millisecond

// cleanupTimeout is the part of stopTimeout that a subcommand may spend on finishing its current work.
const cleanupTimeout = stopTimeout / 3

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	done := make(chan int, 1)
	go func() { done <- run(ctx, os.Args[1:], os.Stdout, os.Stderr) }()
	select {
	case status := <-done:
		os.Exit(status)
	case <-ctx.Done():
		stop() // A second signal kills the process.
	}
	select {
	case status := <-done:
		os.Exit(status)
	case <-time.After(stopTimeout):
	}
	// Exit without a message, because standard error may be the pipe that blocks.
	var running subcommand
	if len(os.Args) > 1 {
		running, _ = lookupSubcommand(os.Args[1])
	}
	os.Exit(running.statusAfterSignal())
}
