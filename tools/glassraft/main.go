package main

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"
)

// stopTimeout is how long a subcommand has after a signal to save its results and clean up. It can't always notice the
// signal, for example while it waits for a pipe.
const stopTimeout = 1800 * time.Millisecond

// windUpTimeout is the part of stopTimeout that a subcommand may spend on work that is still worth finishing.
const windUpTimeout = stopTimeout / 3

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
	if len(os.Args) > 1 && os.Args[1] == "serve" {
		os.Exit(statusOK) // A signal is the normal way to end serve.
	}
	os.Exit(statusInterrupted) // Without a message, because standard error may be the pipe that blocks.
}
