package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"glassraft/tools/bench"
	"glassraft/tools/bench/figure16"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site"
)

var benchSubcommand = cli.Subcommand{
	Name:    "bench",
	Summary: "measure the simulator's overhead over plain etcd/raft, and the speed of find",
	Examples: []cli.Example{
		{Command: "bench", Description: "measure the simulator; this takes a few minutes"},
		{Command: "bench -figure16", Description: "measure how long elections take"},
	},
	Prepare: prepareBench,
}

func prepareBench(flags *flag.FlagSet) cli.RunFunc {
	paper := flags.Bool("figure16", false, "repeat the experiment of the Raft paper's Figure 16 instead: how long a cluster has no leader after a crash")
	pictures := flags.Bool("pictures", false, "for maintainers: repeat that experiment for the lessons' figures, and replace those in the sources")
	return func(ctx context.Context, _ []string, stdout, stderr io.Writer) error {
		switch {
		case *pictures:
			return drawFigure16(ctx)
		case *paper:
			return repeatFigure16(ctx, stdout)
		}
		if err := benchEngine(ctx, stdout, stderr); err != nil {
			return err
		}
		return benchFind(ctx, stdout)
	}
}

// benchEngine runs the engine's benchmarks. In a checkout it delegates to tools/bench/run, because importing the browser packages
// would make this program slower to compile. The installed program runs only the native benchmarks.
func benchEngine(ctx context.Context, stdout, stderr io.Writer) error {
	if embeddedSite != nil {
		fmt.Fprintln(stderr, "This takes a few minutes. The figures for a browser need the sources: there, make bench measures both.")
		return cli.RunInterruptibly(ctx, "the measurements", func() error {
			bench.Run(stdout, "native")
			return nil
		})
	}
	root, err := site.Root(ctx)
	if err != nil {
		return err
	}
	// Build and run in two steps, because killing "go run" would leave its child process running.
	program := filepath.Join(root, ".build", "bench.exe")
	if _, err := gocommand.Output(ctx, root, nil, "build", "-o", program, "./tools/bench/run"); err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, program)
	cmd.Dir, cmd.Stdout, cmd.Stderr, cmd.WaitDelay = root, stdout, stderr, cli.CleanupTimeout
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // An interrupt, unlike a kill, lets the benchmark stop its own child processes.
	return cmd.Run()
}

// benchFind benchmarks the find subcommand by running this executable.
func benchFind(ctx context.Context, stdout io.Writer) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	return cli.RunInterruptibly(ctx, "the measurements", func() error {
		turns, err := bench.DefaultFindBenchmark(program).Measure(ctx)
		if err == nil {
			bench.PrintFind(stdout, turns)
		}
		return err
	})
}

// repeatFigure16 runs the experiment of the Raft paper's Figure 16, and prints its tables and the elapsed time.
func repeatFigure16(ctx context.Context, stdout io.Writer) error {
	start := time.Now()
	if err := figure16.Print(ctx, stdout, figure16.Defaults()); err != nil {
		return err
	}
	_, err := fmt.Fprintf(stdout, "\nMeasured in %.0f s on this machine.\n", time.Since(start).Seconds())
	return err
}

// drawFigure16 regenerates the measurements and the graphs in web/lessons/figures.
func drawFigure16(ctx context.Context) error {
	root, err := site.Root(ctx)
	if err != nil {
		return fmt.Errorf("-pictures writes into the sources: %w", err)
	}
	var text strings.Builder
	if err := figure16.Remeasure(ctx, &text, figure16.Defaults()); err != nil {
		return err
	}
	if err := cli.ReplaceFile(filepath.Join(root, "web", "lessons", "figures", "16.measured"), text.String()); err != nil {
		return err
	}
	for name, picture := range figure16.Pictures(figure16.ParseCurves(text.String())) {
		if err := cli.ReplaceFile(filepath.Join(root, "web", "lessons", "figures", name+".txt"), picture); err != nil {
			return err
		}
	}
	return nil
}
