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
	native := bench.MeasureAll()
	browser, err := measureInBrowser(ctx, root)
	if err != nil {
		return err
	}
	bench.Print(out, bench.Platform{Name: "native", Report: native}, bench.Platform{Name: "wasm", Report: browser})
	return printSiteSize(ctx, out, root)
}

// printSiteSize builds the site as for a release, into a temporary folder, and prints the sizes
// of its files.
func printSiteSize(ctx context.Context, out io.Writer, root string) (err error) {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt)
	defer stop()
	dir, err := os.MkdirTemp("", "glassraft-bench-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	report, err := site.Build(ctx, dir, site.Options{Root: root, Brotli: site.BrotliMax})
	if err != nil {
		return err
	}
	fmt.Fprintf(out, "\nThe page, with brotli quality %d:\n", site.BrotliMax)
	return report.Print(out)
}
