package playcmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site"
	"glassraft/tools/traced"
	"glassraft/wasm/source/terminal"
)

// sourceProgram is the package that is built with the traced copy of the library.
const sourceProgram = "./wasm/source"

// runSourceProgram builds the program with the traced copy, and lets it print the events.
func (p playCommand) runSourceProgram(ctx context.Context, name string, request terminal.Request) error {
	root, err := sourceTree(ctx)
	if err != nil {
		return explainMissingTools(err, p.source.arguments(), name)
	}
	input, err := json.Marshal(request)
	if err != nil {
		return err
	}
	work, err := os.MkdirTemp("", "glassraft-*")
	if err != nil {
		return err
	}
	defer os.RemoveAll(work)
	flags, err := traced.Write(ctx, root, work)
	if err != nil {
		return fmt.Errorf("-source: %w", err)
	}
	program := filepath.Join(work, "source.exe") // Windows needs the suffix.
	build := slices.Concat([]string{"build", "-buildvcs=false", "-ldflags=-s -w", "-o", program}, flags, []string{sourceProgram})
	if _, err := gocommand.Output(ctx, root, []string{"GOWORK=off"}, build...); err != nil {
		return fmt.Errorf("-source: %w", err)
	}
	var problem bytes.Buffer
	cmd := exec.CommandContext(ctx, program)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = bytes.NewReader(input), p.stdout, &problem
	err = cmd.Run()
	if err != nil && problem.Len() > 0 {
		return fmt.Errorf("-source: %s", bytes.TrimSpace(problem.Bytes()))
	}
	return err
}

// sourceTree returns the folder of Glassraft's go.mod, or an error that says what is missing.
func sourceTree(ctx context.Context) (string, error) {
	if _, err := exec.LookPath("go"); err != nil {
		return "", errors.New("there is no go command on the PATH")
	}
	root, err := site.Root(ctx)
	if err != nil || !cli.FileExists(filepath.Join(root, sourceProgram, "main_other.go")) {
		return "", errors.New("this folder is not in Glassraft's source tree")
	}
	return root, nil
}

// explainMissingTools says how to see the calls if this program can't build the traced copy.
func explainMissingTools(missing error, flags, name string) error {
	open := "drop " + name + " on the page"
	if scriptfile.IsBuiltIn(name) {
		open = "open " + name + " in the course"
	} else if name == cli.StdinArgument {
		open = "drop the script on the page"
	} else if absolute, err := filepath.Abs(name); err == nil {
		name = absolute
		if strings.Contains(name, " ") {
			name = `"` + name + `"`
		}
	}
	return fmt.Errorf("-source builds a traced copy of etcd/raft, which needs Go and Glassraft's source, but %w.\n"+
		"Install Go if you lack it (https://go.dev/dl), go to the folder of Glassraft's go.mod, and run:\n"+
		"  go run ./tools/glassraft play %s %s\n"+
		"Or, without Go: run glassraft serve, %s, go to the event, and choose the tab Source",
		missing, flags, name, open)
}
