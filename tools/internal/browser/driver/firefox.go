package driver

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"glassraft/tools/internal/browser"
)

// firefoxPreferences make Firefox behave the same in each test and leave the network alone. Firefox sets the other preferences
// that tests need by itself under automation.
const firefoxPreferences = `
user_pref("app.normandy.enabled", false);
user_pref("browser.shell.checkDefaultBrowser", false);
user_pref("datareporting.policy.dataSubmissionEnabled", false);
user_pref("focusmanager.testmode", true); // Every window counts as the active one, so that tests can run side by side.
user_pref("network.captive-portal-service.enabled", false);
user_pref("network.connectivity-service.enabled", false);
user_pref("remote.bidi.dismiss_file_pickers.enabled", true); // An open dialog would keep its element from opening another.
user_pref("services.settings.server", "data:,");
user_pref("ui.useOverlayScrollbars", 1); // As on a phone, and as in headless Chromium.
`

// firefox is driven by WebDriver BiDi. It runs headless, and each tab is a window, because a tab in the background
// draws nothing.
type firefox struct {
	process *process
	profile string
	bidi    *bidi
	chrome  string // The browsing context of Firefox's own window.
}

type emptyObject = struct{}

func startFirefox(ctx context.Context) (started Browser, err error) {
	path, err := browser.Path(browser.Firefox)
	if err != nil {
		return nil, err
	}
	b := &firefox{}
	defer func() {
		if err != nil {
			err = errors.Join(fmt.Errorf("start Firefox: %w", err), b.Close())
		}
	}()
	if b.profile, err = os.MkdirTemp("", "glassraft-firefox-"); err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(b.profile, "user.js"), []byte(firefoxPreferences), 0o600); err != nil {
		return nil, err
	}
	// With system access, tests can set media features, for which BiDi has no command yet.
	command := exec.Command(path, "--headless", "--no-remote", "--profile", b.profile, "--remote-debugging-port", "0", "--remote-allow-system-access", "about:blank")
	command.Env = append(os.Environ(), "MOZ_HEADLESS_WIDTH=2000", "MOZ_HEADLESS_HEIGHT=1400") // Room for the largest page of a test.
	output, err := command.StderrPipe()
	if err != nil {
		return nil, err
	}
	if b.process, err = startProcess(command); err != nil {
		return nil, err
	}
	address, err := bidiAddress(output)
	if err != nil {
		return nil, err
	}
	if b.bidi, err = dialBiDi(ctx, address+"/session"); err != nil {
		return nil, err
	}
	return b, b.createSession(ctx)
}

// bidiAddress reads Firefox's output up to the address of its BiDi server. The rest of the output is discarded.
func bidiAddress(output io.Reader) (string, error) {
	var printed strings.Builder
	lines := bufio.NewScanner(output)
	for lines.Scan() {
		if _, address, found := strings.Cut(lines.Text(), "WebDriver BiDi listening on "); found {
			go func() { _, _ = io.Copy(io.Discard, output) }()
			return address, nil
		}
		printed.WriteString(lines.Text() + "\n")
	}
	return "", fmt.Errorf("it ended: %s", printed.String())
}

// createSession starts the session and subscribes to the events that each tab needs.
func (b *firefox) createSession(ctx context.Context) error {
	if _, err := bidiCall[emptyObject](ctx, b.bidi, "session.new", map[string]any{"capabilities": emptyObject{}}); err != nil {
		return err
	}
	windows, err := bidiCall[struct{ Contexts []struct{ Context string } }](ctx, b.bidi, "browsingContext.getTree", map[string]any{"moz:scope": "chrome"})
	if err != nil {
		return err
	}
	if len(windows.Contexts) == 0 {
		return errors.New("it has no window")
	}
	b.chrome = windows.Contexts[0].Context
	_, err = bidiCall[emptyObject](ctx, b.bidi, "session.subscribe", map[string]any{"events": []string{
		"log.entryAdded", "browsingContext.load", "browsingContext.downloadWillBegin", "browsingContext.downloadEnd", "input.fileDialogOpened",
	}})
	return err
}

func (b *firefox) Open(ctx context.Context) (Tab, error) {
	user, err := bidiCall[struct{ UserContext string }](ctx, b.bidi, "browser.createUserContext", emptyObject{})
	if err != nil {
		return nil, err
	}
	return b.open(ctx, user.UserContext)
}

func (b *firefox) Close() error {
	if b.bidi != nil {
		b.bidi.close()
	}
	if b.process != nil {
		b.process.stop()
	}
	return os.RemoveAll(b.profile)
}
