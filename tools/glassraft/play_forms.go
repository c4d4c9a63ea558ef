package main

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
	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site"
)

// form is a format in which play can print a run for other programs.
type form struct {
	name    string
	summary string
	write   func(w io.Writer, config core.Config, events []core.Event) error
	// It can only be written by a program that was built with the build tag libraryTag.
	libraryTag bool
}

var forms = []form{
	{name: "trace", summary: "events and effects, one line of JSON per event", write: export.Trace},
	{name: "shiviz", summary: "a log with vector clocks for ShiViz", write: export.ShiViz},
	{name: "tla", summary: "a trace to check against etcd/raft's TLA+ specification", write: export.TLA, libraryTag: true},
	{name: "history", summary: "an HTML page in which Porcupine shows what the clients saw", write: export.Porcupine},
}

// libraryTag is the build tag that makes the library trace itself.
const libraryTag = "with_tla"

// tlaDetails returns what the help must add about -tla.
func tlaDetails() string {
	if raft.StateTraceDeployed {
		return ""
	}
	return " -tla builds this program again with the library's own build tag, which takes a while."
}

// withTag builds this program with the tag and runs the script in it. That program reports its own errors.
func (p player) withTag(ctx context.Context, name string) error {
	root, err := site.Root(ctx)
	if err != nil {
		return fmt.Errorf("-%s: this program was built without -tags %s, and cannot build itself here: %w", p.form.name, libraryTag, err)
	}
	work, err := os.MkdirTemp("", "glassraft-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	program := filepath.Join(work, "glassraft")
	if _, err := gocommand.Output(ctx, root, nil, "build", "-tags", libraryTag, "-o", program, "./tools/glassraft"); err != nil {
		if ctx.Err() != nil {
			return fmt.Errorf("%s: %w", name, errInterrupted)
		}
		return fmt.Errorf("-%s: %w", p.form.name, err)
	}
	play := exec.CommandContext(ctx, program, "play", "-"+p.form.name, "--", name)
	play.Stdin, play.Stdout, play.Stderr = strings.NewReader(p.texts[name]), p.stdout, p.stderr
	err = play.Run()
	if ctx.Err() != nil {
		return fmt.Errorf("%s: %w", name, errInterrupted)
	}
	if failed := (*exec.ExitError)(nil); errors.As(err, &failed) && failed.ExitCode() == statusFailed {
		return errSaid
	}
	return err
}
