package browser

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"runtime"
	"slices"
)

// ErrNotInstalled means that the browser is not installed.
var ErrNotInstalled = errors.New("the browser is not installed")

// Machine holds the functions through which the package uses the machine, so that tests can replace them.
type Machine struct {
	OS       string // The operating system, as in runtime.GOOS.
	Getenv   func(name string) string
	LookPath func(name string) (string, error) // Returns the path of a program.
	IsRoot   func() bool
	Run      func(w io.Writer, name string, args ...string) error // Runs a program and writes its output to w.
}

// LocalMachine returns the Machine that uses the real environment and runs real programs.
func LocalMachine() Machine {
	return Machine{
		OS:       runtime.GOOS,
		Getenv:   os.Getenv,
		LookPath: exec.LookPath,
		IsRoot:   func() bool { return os.Geteuid() == 0 },
		Run: func(w io.Writer, name string, args ...string) error {
			cmd := exec.Command(name, args...)
			cmd.Stdout, cmd.Stderr = w, w
			return cmd.Run()
		},
	}
}

// Path returns the path of a browser or, for WebKit, of its driver: the first on PATH or, failing that, in Chrome's usual places
// on macOS and Windows. CHROME_PATH overrides both for Chromium. It returns ErrNotInstalled if the browser is not installed.
func Path(name Name) (string, error) { return LocalMachine().Path(name) }

// Path is like the function Path, for the given machine.
func (m Machine) Path(name Name) (string, error) {
	needs, ok := requirements[name]
	if !ok {
		return "", fmt.Errorf("unknown browser %q (want one of %v)", name, Names())
	}
	if needs.variable != "" {
		if named := m.Getenv(needs.variable); named != "" {
			path, err := m.LookPath(named)
			if err != nil {
				return "", fmt.Errorf("%s=%q is not a program: %w", needs.variable, named, err)
			}
			return path, nil
		}
	}
	for _, helper := range needs.helpers {
		if _, err := m.LookPath(helper); err != nil {
			return "", fmt.Errorf("%w: no %s found", ErrNotInstalled, helper)
		}
	}
	for _, program := range slices.Concat(needs.programs, m.usualPaths(needs)) {
		if path, err := m.LookPath(program); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("%w: no %s found", ErrNotInstalled, needs.title)
}

// usualPaths returns the paths of a browser's places on this machine. It leaves out those whose variable is not set.
func (m Machine) usualPaths(needs requirement) []string {
	var paths []string
	for _, p := range needs.places[m.OS] {
		if folder := m.Getenv(p.variable); folder != "" || p.variable == "" {
			paths = append(paths, folder+p.path)
		}
	}
	return paths
}
