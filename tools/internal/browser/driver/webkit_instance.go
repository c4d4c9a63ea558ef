package driver

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

const (
	// xvfbScreen is the size and depth of the virtual screen, which must fit the largest window of a test.
	xvfbScreen = "2000x1400x24"
	// readyTimeout is how long WebKit's driver may take to start.
	readyTimeout = time.Minute
	// scriptTimeout is how long an expression may take. The tab's context ends earlier.
	scriptTimeout = time.Hour
	// pollInterval is the time between two checks of a polled condition.
	pollInterval = 20 * time.Millisecond
)

// compactToolbarCSS removes the padding of the browser's toolbar, which would otherwise be wider than a phone.
const compactToolbarCSS = "* { min-width: 0; padding: 0; margin: 0; }"

// webkitInstance is an X server with one WebKit browser, driven by WebDriver, https://www.w3.org/TR/webdriver2/. Its home folder holds the
// settings and downloads.
type webkitInstance struct {
	home           string
	stops          []func() // Run in reverse order.
	settingsDaemon *process // xsettingsd, which tells the browser the desktop's theme.
	session        string   // The address of the session.
	window         string   // The browser's first window, which stays open.
	proxy          *proxy

	current *webkitTab // The tab that gets the commands.
}

func startWebKitInstance(ctx context.Context, driverPath string) (s *webkitInstance, err error) {
	s = &webkitInstance{proxy: newProxy()}
	s.stops = append(s.stops, s.proxy.Close)
	defer func() {
		if err != nil {
			err = errors.Join(err, s.close())
		}
	}()
	if s.home, err = os.MkdirTemp("", "glassraft-webkit-"); err != nil {
		return nil, err
	}
	for name, text := range map[string]string{
		".config/user-dirs.dirs":  `XDG_DOWNLOAD_DIR="$HOME/downloads"`,
		".config/gtk-3.0/gtk.css": compactToolbarCSS,
		"downloads/":              "",
		"desktop":                 desktopSettings(nil),
	} {
		if err := writeFile(filepath.Join(s.home, name), text, strings.HasSuffix(name, "/")); err != nil {
			return nil, err
		}
	}
	display, err := s.startXvfb()
	if err != nil {
		return nil, fmt.Errorf("start Xvfb: %w", err)
	}
	environment := []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + s.home, "DISPLAY=:" + display, "LANG=C.UTF-8",
		"NO_AT_BRIDGE=1", "GSETTINGS_BACKEND=memory", "GIO_USE_VFS=local", // There is no desktop whose services could answer.
		"WEBKIT_DISABLE_COMPOSITING_MODE=1", // Xvfb has no GPU, and emulating one would take a third of the processor time.
		// Like v8Flags, these make a function of a WebAssembly program run much longer before it is optimised.
		"JSC_thresholdForOMGOptimizeAfterWarmUp=1500000", "JSC_thresholdForOMGOptimizeSoon=15000",
	}
	if s.settingsDaemon, err = s.startProgram(environment, "xsettingsd", "-c", filepath.Join(s.home, "desktop")); err != nil {
		return nil, err
	}
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	if _, err := s.startProgram(environment, driverPath, "--host=127.0.0.1", fmt.Sprintf("--port=%d", port)); err != nil {
		return nil, err
	}
	return s, s.createSession(ctx, fmt.Sprintf("http://127.0.0.1:%d", port))
}

func writeFile(path, text string, isFolder bool) error {
	if isFolder {
		return os.MkdirAll(path, 0o700)
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o600)
}

// startProgram starts a program that ends with the instance.
func (s *webkitInstance) startProgram(environment []string, name string, args ...string) (*process, error) {
	command := exec.Command(name, args...)
	command.Env = environment
	return s.startCommand(command)
}

func (s *webkitInstance) startCommand(command *exec.Cmd) (*process, error) {
	p, err := startProcess(command)
	if err == nil {
		s.stops = append(s.stops, p.stop)
	}
	return p, err
}

// startXvfb starts a virtual X server and returns its display number.
func (s *webkitInstance) startXvfb() (string, error) {
	number, chosen, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer number.Close()
	command := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", xvfbScreen, "-nolisten", "tcp")
	command.ExtraFiles = []*os.File{chosen} // It becomes file descriptor 3.
	_, err = s.startCommand(command)
	chosen.Close()
	if err != nil {
		return "", err
	}
	display, err := io.ReadAll(number)
	if err == nil && len(display) == 0 {
		err = errors.New("it ended")
	}
	return strings.TrimSpace(string(display)), err
}

func freePort() (int, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer listener.Close()
	return listener.Addr().(*net.TCPAddr).Port, nil
}

// createSession waits for the driver and starts the browser.
func (s *webkitInstance) createSession(ctx context.Context, driver string) error {
	ready, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	if err := poll(ready, func() (bool, error) {
		_, err := webdriverCall[any](ready, http.MethodGet, driver+"/status", nil)
		return err == nil, nil
	}); err != nil {
		return fmt.Errorf("start WebKit's driver: %w", err)
	}
	session, err := webdriverCall[struct{ SessionID string }](ctx, http.MethodPost, driver+"/session", map[string]any{
		"capabilities": map[string]any{"alwaysMatch": map[string]any{
			"proxy":                    map[string]any{"proxyType": "manual", "httpProxy": s.proxy.Listener.Addr().String()},
			"timeouts":                 map[string]any{"script": scriptTimeout.Milliseconds()},
			"webkitgtk:browserOptions": map[string]any{"args": []string{"--automation"}},
		}},
	})
	if err != nil {
		return err
	}
	s.session = driver + "/session/" + session.SessionID
	s.window, err = webdriverCall[string](ctx, http.MethodGet, s.session+"/window", nil)
	return err
}

// switchWindow selects the window that receives the commands.
func (s *webkitInstance) switchWindow(ctx context.Context, window string) error {
	_, err := webdriverCall[any](ctx, http.MethodPost, s.session+"/window", map[string]string{"handle": window})
	return err
}

// poll checks a condition repeatedly until it is true.
func poll(ctx context.Context, condition func() (bool, error)) error {
	for {
		if done, err := condition(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(pollInterval):
		}
	}
}

// webdriverCall sends a command and returns its value.
func webdriverCall[V any](ctx context.Context, method, url string, parameters any) (value V, err error) {
	var body io.Reader
	if method == http.MethodPost {
		text, err := json.Marshal(parameters)
		if err != nil {
			return value, err
		}
		body = bytes.NewReader(text)
	}
	request, err := http.NewRequestWithContext(ctx, method, url, body)
	if err != nil {
		return value, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return value, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		var problem struct {
			Value struct{ Error, Message string }
		}
		err := json.NewDecoder(response.Body).Decode(&problem)
		return value, errors.Join(fmt.Errorf("%s: %s", problem.Value.Error, problem.Value.Message), err)
	}
	answer := struct{ Value *V }{&value}
	return value, json.NewDecoder(response.Body).Decode(&answer)
}

// setMedia changes the desktop's settings so that the media features have the given values.
func (s *webkitInstance) setMedia(features map[string]string) error {
	if err := os.WriteFile(filepath.Join(s.home, "desktop"), []byte(desktopSettings(features)), 0o600); err != nil {
		return err
	}
	return s.settingsDaemon.command.Process.Signal(syscall.SIGHUP)
}

func desktopSettings(features map[string]string) string {
	theme, animations := "Adwaita", 1
	if features["prefers-color-scheme"] == "dark" {
		theme = "Adwaita-dark"
	}
	if features["prefers-reduced-motion"] == "reduce" {
		animations = 0
	}
	return fmt.Sprintf("Net/ThemeName %q\nGtk/EnableAnimations %d\n", theme, animations)
}

func (s *webkitInstance) close() error {
	for i := len(s.stops) - 1; i >= 0; i-- {
		s.stops[i]()
	}
	return os.RemoveAll(s.home)
}
