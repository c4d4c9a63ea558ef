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
	// screen has room for the largest window of a test.
	screen = "2000x1400x24"
	// readyTimeout is how long WebKit's driver may take to start.
	readyTimeout = time.Minute
	// scriptTimeout is how long an expression may take. The tab's context ends earlier.
	scriptTimeout = time.Hour
	// interval is the time between checks of something that sends no events.
	interval = 20 * time.Millisecond
)

// narrow removes the space around the buttons of the browser, which would otherwise be wider than a phone.
const narrow = "* { min-width: 0; padding: 0; margin: 0; }"

// seat is a screen with one WebKit browser, driven by WebDriver, https://www.w3.org/TR/webdriver2/. Its home folder holds the
// settings and downloads.
type seat struct {
	home    string
	stops   []func() // Run in reverse order.
	desktop *process // It tells the browser how the desktop looks.
	session string   // The address of the session.
	window  string   // The browser's first window, which stays open.
	proxy   *proxy

	current *webkitTab // The tab that gets the commands.
}

func newSeat(ctx context.Context, driverPath string) (s *seat, err error) {
	s = &seat{proxy: newProxy()}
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
		".config/gtk-3.0/gtk.css": narrow,
		"downloads/":              "",
		"desktop":                 desktopSettings(nil),
	} {
		if err := writeFile(filepath.Join(s.home, name), text, strings.HasSuffix(name, "/")); err != nil {
			return nil, err
		}
	}
	display, err := s.startScreen()
	if err != nil {
		return nil, fmt.Errorf("start Xvfb: %w", err)
	}
	environment := []string{
		"PATH=" + os.Getenv("PATH"), "HOME=" + s.home, "DISPLAY=:" + display, "LANG=C.UTF-8",
		"NO_AT_BRIDGE=1", "GSETTINGS_BACKEND=memory", "GIO_USE_VFS=local", // There is no desktop whose services could answer.
	}
	if s.desktop, err = s.start(environment, "xsettingsd", "-c", filepath.Join(s.home, "desktop")); err != nil {
		return nil, err
	}
	port, err := freePort()
	if err != nil {
		return nil, err
	}
	if _, err := s.start(environment, driverPath, "--host=127.0.0.1", fmt.Sprintf("--port=%d", port)); err != nil {
		return nil, err
	}
	return s, s.begin(ctx, fmt.Sprintf("http://127.0.0.1:%d", port))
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

// start starts a program that ends with the seat.
func (s *seat) start(environment []string, name string, args ...string) (*process, error) {
	command := exec.Command(name, args...)
	command.Env = environment
	return s.run(command)
}

func (s *seat) run(command *exec.Cmd) (*process, error) {
	p, err := startProcess(command)
	if err == nil {
		s.stops = append(s.stops, p.stop)
	}
	return p, err
}

// startScreen starts an X server that shows nothing, and returns the number that it has chosen for itself.
func (s *seat) startScreen() (string, error) {
	number, chosen, err := os.Pipe()
	if err != nil {
		return "", err
	}
	defer number.Close()
	command := exec.Command("Xvfb", "-displayfd", "3", "-screen", "0", screen, "-nolisten", "tcp")
	command.ExtraFiles = []*os.File{chosen} // It has the number 3 there.
	_, err = s.run(command)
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

// begin waits for the driver and starts the browser.
func (s *seat) begin(ctx context.Context, driver string) error {
	ready, cancel := context.WithTimeout(ctx, readyTimeout)
	defer cancel()
	if err := until(ready, func() (bool, error) {
		_, err := webdriver[any](ready, http.MethodGet, driver+"/status", nil)
		return err == nil, nil
	}); err != nil {
		return fmt.Errorf("start WebKit's driver: %w", err)
	}
	session, err := webdriver[struct{ SessionID string }](ctx, http.MethodPost, driver+"/session", map[string]any{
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
	s.window, err = webdriver[string](ctx, http.MethodGet, s.session+"/window", nil)
	return err
}

// enter chooses the window that gets the commands.
func (s *seat) enter(ctx context.Context, window string) error {
	_, err := webdriver[any](ctx, http.MethodPost, s.session+"/window", map[string]string{"handle": window})
	return err
}

// until checks a condition repeatedly until it is true.
func until(ctx context.Context, isSo func() (bool, error)) error {
	for {
		if done, err := isSo(); done || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(interval):
		}
	}
}

// webdriver sends a command and returns its value.
func webdriver[V any](ctx context.Context, method, url string, parameters any) (value V, err error) {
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

// setMedia changes the desktop's look so that the media features have the given values.
func (s *seat) setMedia(features map[string]string) error {
	if err := os.WriteFile(filepath.Join(s.home, "desktop"), []byte(desktopSettings(features)), 0o600); err != nil {
		return err
	}
	return s.desktop.command.Process.Signal(syscall.SIGHUP)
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

func (s *seat) close() error {
	for i := len(s.stops) - 1; i >= 0; i-- {
		s.stops[i]()
	}
	return os.RemoveAll(s.home)
}
