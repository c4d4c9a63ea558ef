package site

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"glassraft/tools/internal/gocommand"
	"glassraft/tools/site/internal/dist"
	"glassraft/tools/traced"
)

// inlinedPackages are the packages that are compiled with inlining.
//
// Inlining makes code faster but larger, and a browser must download the whole program before the page works. Without inlining in
// the raft library, 100,000 events would take up to half as long again. Inlining in our own packages would add 300 kB and bring
// no measurable gain.
var inlinedPackages = []string{
	"runtime", "internal/runtime/...", "internal/abi", "internal/goarch", "sync/atomic", "cmp", "iter", "maps", "slices",
	"go.etcd.io/raft/...",
}

// buildFlags returns the flags of go build that all programs have in common.
func buildFlags() []string {
	flags := []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w -buildid=", "-gcflags=all=-l"}
	for _, pattern := range inlinedPackages {
		flags = append(flags, "-gcflags="+pattern+"=") // For each package, the last pattern that matches counts.
	}
	return flags
}

// program is a Go program that is compiled for the browser.
type program struct {
	name   string // file name in the site, before the hash is added
	folder string // the folder of its main package
	tags   string // build tags, separated by commas
	traced bool   // it is built with the traced copy of etcd/raft, in place of the library itself

	// attribute names the program in index.html: data-module="..." is its address, data-module-bytes and
	// data-module-gzip-bytes are its sizes.
	attribute string
}

// workerName is the program for long tasks, such as exports and searches. The page loads it on demand.
const workerName = "worker.wasm"

// programs are the page's program, the worker's, and that of the tab Source. The tag with_tla makes the raft library write the trace that is
// checked against its TLA+ specification.
var programs = []program{
	{name: dist.ProgramSource, folder: "./wasm", attribute: "data-module"},
	{name: workerName, folder: "./wasm/worker", tags: "with_tla", attribute: "data-worker"},
	{name: "source.wasm", folder: "./wasm/source", traced: true, attribute: "data-traced"},
}

// Root returns the folder of the go.mod that applies to the working directory.
func Root(ctx context.Context) (string, error) {
	out, err := goCommand(ctx, ".", "env", "GOMOD")
	if err != nil {
		return "", err
	}
	file := strings.TrimSpace(string(out))
	if filepath.Base(file) != "go.mod" { // Outside a module, GOMOD is the null device or empty.
		return "", errors.New("site: not inside the source tree: run this from the folder that holds go.mod")
	}
	return filepath.Dir(file), nil
}

// compile returns the programs, compiled for js/wasm, in the order of the variable programs. For a draft, all but the page's are empty.
func compile(ctx context.Context, root string, isDraft bool) (compiled [][]byte, err error) {
	work, err := os.MkdirTemp("", "glassraft-build-")
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	defer func() { err = errors.Join(err, os.RemoveAll(work)) }()

	for _, p := range programs {
		if isDraft && p.name != dist.ProgramSource {
			compiled = append(compiled, nil)
			continue
		}
		out := filepath.Join(work, p.name)
		var library []string
		if p.traced {
			if library, err = traced.Write(ctx, root, work); err != nil {
				return nil, fmt.Errorf("site: %w", err)
			}
		}
		args := slices.Concat([]string{"build", "-tags=" + p.tags, "-o", out}, buildFlags(), library, []string{p.folder})
		if _, err := goCommand(ctx, root, args...); err != nil {
			return nil, err
		}
		text, err := os.ReadFile(out)
		if err != nil {
			return nil, fmt.Errorf("site: %w", err)
		}
		compiled = append(compiled, text)
	}
	return compiled, nil
}

// WasmExec returns the script that starts Go programs in a page. It comes from the toolchain that compiles the programs,
// because the two must match.
func WasmExec(ctx context.Context, root string) ([]byte, error) {
	out, err := goCommand(ctx, root, "env", "GOROOT")
	if err != nil {
		return nil, err
	}
	text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(out)), "lib", "wasm", "wasm_exec.js"))
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	return text, nil
}

// buildEnv resets all settings that would change the programs. The values must not be empty, because the go command would
// then use those stored by "go env -w". Settings that only say where to find modules remain in effect.
var buildEnv = []string{"GOOS=js", "GOARCH=wasm", "GOWASM=,", "GOFLAGS=-mod=readonly", "GOWORK=off", "GOEXPERIMENT=,", "GOFIPS140=off"}

// goCommand runs the go command for js/wasm in a folder and returns its output.
func goCommand(ctx context.Context, dir string, args ...string) ([]byte, error) {
	out, err := gocommand.Output(ctx, dir, buildEnv, args...)
	if err != nil {
		return nil, fmt.Errorf("site: %w", err)
	}
	return out, nil
}
