package playcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"go.etcd.io/raft/v3"

	"glassraft/core"
	"glassraft/core/export"
	"glassraft/core/history"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site"
)

// exportFormat is a format in which play can print a run for other programs.
type exportFormat struct {
	name    string
	summary string
	write   func(w io.Writer, config core.Config, events []core.Event) error
	// needsBuildTag is true if the format requires a program that was built with tlaBuildTag.
	needsBuildTag bool
}

var exportFormats = []exportFormat{
	{name: "trace", summary: "events and effects, one line of JSON per event", write: export.Trace},
	{name: "shiviz", summary: "a log with vector clocks for ShiViz", write: export.ShiViz},
	{name: "tla", summary: "a trace to check against etcd/raft's TLA+ specification", write: export.TLA, needsBuildTag: true},
	{name: "history", summary: "an HTML page in which Porcupine shows what the clients saw", write: export.Porcupine},
}

// export prints a run in the chosen format.
func (p playCommand) export(ctx context.Context, name string, h *history.History) error {
	return cli.RunInterruptibly(ctx, name, func() error { return p.format.write(p.stdout, h.Config(), h.Events()) })
}

// tlaBuildTag is etcd/raft's build tag that enables its state tracing.
const tlaBuildTag = "with_tla"

// tlaDetails returns the help's warning that -tla recompiles the program, or "" if it doesn't.
func tlaDetails() string {
	if raft.StateTraceDeployed {
		return ""
	}
	return " -tla rebuilds glassraft with etcd/raft's build tag for tracing, which takes a while."
}

// playWithBuildTag recompiles this program with tlaBuildTag and plays the script in it. The child process prints its own errors.
func (p playCommand) playWithBuildTag(ctx context.Context, name string) error {
	root, err := site.Root(ctx)
	if err != nil {
		return fmt.Errorf("-%s: this program was built without -tags %s, and cannot build itself here: %w", p.format.name, tlaBuildTag, err)
	}
	work, err := os.MkdirTemp("", "glassraft-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	program := filepath.Join(work, "glassraft")
	if _, err := gocommand.Output(ctx, root, nil, "build", "-tags", tlaBuildTag, "-o", program, "./tools/glassraft"); err != nil {
		if ctx.Err() != nil {
			return fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
		}
		return fmt.Errorf("-%s: %w", p.format.name, err)
	}
	play := exec.CommandContext(ctx, program, "play", "-"+p.format.name, "--", name)
	play.Stdin, play.Stdout, play.Stderr = strings.NewReader(p.originals[name]), p.stdout, p.stderr
	err = play.Run()
	if ctx.Err() != nil {
		return fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
	}
	if failed, is := errors.AsType[*exec.ExitError](err); is && failed.ExitCode() == cli.StatusFailed {
		return cli.ErrReported
	}
	return err
}
