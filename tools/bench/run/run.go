package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/signal"

	"glassraft/tools/bench"
	"glassraft/tools/site"
)

func main() {
	if err := run(context.Background(), os.Stdout); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

// run measures and prints the report. It returns an error if a program can't be built,
// or if the browser can't be found or controlled.
func run(ctx context.Context, out io.Writer) error {
	root, err := site.Root(ctx)
	if err != nil {
		return err
	}
	bench.Run(out, "native")
	// From here on, an interrupt has a browser to stop and a folder to remove.
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	return measureInBrowser(ctx, out, root)
}
