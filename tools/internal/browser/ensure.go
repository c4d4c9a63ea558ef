package browser

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
)

// Ensure returns the path of a browser, as Path does. If the browser is not installed, it installs it with apt-get, provided that
// the machine has apt-get and we may run it as root. It also tries to add the headless shell to a full Chromium. It
// prints each command to w before running it.
func Ensure(w io.Writer, name Name) (string, error) { return LocalMachine().Ensure(w, name) }

// Ensure is like the function Ensure, for the given machine.
func (m Machine) Ensure(w io.Writer, name Name) (string, error) {
	path, err := m.Path(name)
	switch {
	case errors.Is(err, ErrNotInstalled):
		if failure := m.install(w, name); failure != nil {
			return "", fmt.Errorf("%w; %w", err, failure)
		}
	case err == nil && name == Chromium && m.Getenv(requirements[name].variable) == "" && !strings.HasSuffix(path, "headless-shell"):
		_ = m.install(w, name) // The headless shell is only faster, and not every system has a package for it.
	default:
		return path, err
	}
	return m.Path(name)
}

// install installs a browser's packages. If it isn't allowed to, the error tells the user what to do.
func (m Machine) install(w io.Writer, name Name) error {
	asRoot, ok := m.rootCommandPrefix()
	if !ok {
		return errors.New(m.advice(name))
	}
	for _, command := range [][]string{
		{"apt-get", "update"},
		append([]string{"apt-get", "install", "-y", "--no-install-recommends"}, requirements[name].packages...),
	} {
		command = slices.Concat(asRoot, []string{"env", "DEBIAN_FRONTEND=noninteractive"}, command)
		line := strings.Join(command, " ")
		fmt.Fprintln(w, "running", line)
		if err := m.Run(w, command[0], command[1:]...); err != nil {
			return fmt.Errorf("%s failed: %w", line, err)
		}
	}
	return nil
}

// advice tells the user how to get a missing browser.
func (m Machine) advice(name Name) string {
	needs := requirements[name]
	var advice string
	switch {
	case m.OS == "linux":
		advice = "install the Debian packages " + strings.Join(needs.packages, ", ")
	case name == WebKit:
		advice = "the tests in WebKit need Linux"
	case len(needs.places[m.OS]) > 0:
		advice = "install " + needs.title
	default:
		advice = "install " + needs.title + " and add its folder to PATH"
	}
	if needs.variable != "" {
		advice += ", or set " + needs.variable + " to the browser's path"
	}
	return advice
}

// rootCommandPrefix returns the prefix that runs a command as root: none if we are root, otherwise sudo if it needs no password. It
// returns false if we can't install anything.
func (m Machine) rootCommandPrefix() ([]string, bool) {
	if _, err := m.LookPath("apt-get"); err != nil {
		return nil, false
	}
	if m.IsRoot() {
		return nil, true
	}
	if _, err := m.LookPath("sudo"); err != nil {
		return nil, false
	}
	if err := m.Run(io.Discard, "sudo", "-n", "true"); err != nil {
		return nil, false
	}
	return []string{"sudo", "-n"}, true
}
