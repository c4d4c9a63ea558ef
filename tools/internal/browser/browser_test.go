package browser_test

import (
	"errors"
	"io"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser"
)

// fake describes a made-up machine.
type fake struct {
	chromePath string
	programs   []string // on PATH, all in /bin
	root       bool
	failing    string // command lines that contain this fail
	installs   bool   // apt-get install succeeds and brings the packages

	ran []string
}

// brought lists the programs that apt-get installs, by the first package in the command.
var brought = map[string][]string{
	"chromium-headless-shell": {"chromium-headless-shell"},
	"firefox-esr":             {"firefox-esr"},
	"webkit2gtk-driver":       {"WebKitWebDriver", "Xvfb", "xsettingsd"},
}

func (f *fake) machine() browser.Machine {
	return browser.Machine{
		OS: "linux",
		Getenv: func(name string) string {
			if name == "CHROME_PATH" {
				return f.chromePath
			}
			return ""
		},
		LookPath: func(name string) (string, error) {
			base := strings.TrimPrefix(name, "/bin/")
			if slices.Contains(f.programs, base) {
				return "/bin/" + base, nil
			}
			return "", fs.ErrNotExist
		},
		IsRoot: func() bool { return f.root },
		Run: func(_ io.Writer, name string, args ...string) error {
			line := strings.Join(append([]string{name}, args...), " ")
			f.ran = append(f.ran, line)
			if f.failing != "" && strings.Contains(line, f.failing) {
				return errors.New("exit status 100")
			}
			if f.installs && strings.Contains(line, "install") {
				first := slices.Index(args, "--no-install-recommends") + 1
				f.programs = append(f.programs, brought[args[first]]...)
			}
			return nil
		},
	}
}

func TestPath(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name    string
		fake    fake
		browser browser.Name
		want    string
		wantErr error
	}{
		{"named", fake{chromePath: "/bin/my-chrome", programs: []string{"my-chrome", "chromium"}}, browser.Chromium, "/bin/my-chrome", nil},
		{"named but missing", fake{chromePath: "/bin/my-chrome", programs: []string{"chromium"}}, browser.Chromium, "", fs.ErrNotExist},
		{"chromium", fake{programs: []string{"google-chrome", "chromium"}}, browser.Chromium, "/bin/chromium", nil},
		{"chrome", fake{programs: []string{"chrome", "google-chrome-stable"}}, browser.Chromium, "/bin/google-chrome-stable", nil},
		{"shell", fake{programs: []string{"chromium", "chromium-headless-shell"}}, browser.Chromium, "/bin/chromium-headless-shell", nil},
		{"none", fake{programs: []string{"firefox"}}, browser.Chromium, "", browser.ErrNotInstalled},
		{"firefox", fake{programs: []string{"chromium", "firefox"}}, browser.Firefox, "/bin/firefox", nil},
		{"webkit", fake{programs: []string{"WebKitWebDriver", "Xvfb", "xsettingsd"}}, browser.WebKit, "/bin/WebKitWebDriver", nil},
		{"webkit without a screen", fake{programs: []string{"WebKitWebDriver", "xsettingsd"}}, browser.WebKit, "", browser.ErrNotInstalled},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			got, err := test.fake.machine().Path(test.browser)
			require.ErrorIs(t, err, test.wantErr)
			require.Equal(t, test.want, got)
			require.Empty(t, test.fake.ran)
		})
	}
}

func TestPathLooksInChromesUsualPlaces(t *testing.T) {
	t.Parallel()
	const (
		app = "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"
		exe = `\Google\Chrome\Application\chrome.exe`
	)
	env := map[string]string{"HOME": "/Users/ada", "ProgramFiles": `D:\Program Files`, "LocalAppData": `C:\Users\ada\AppData\Local`}
	for _, test := range []struct {
		name, os string
		programs []string
		want     string
		wantErr  error
	}{
		{"macOS", "darwin", []string{app}, app, nil},
		{"macOS, for one user", "darwin", []string{"/Users/ada" + app}, "/Users/ada" + app, nil},
		{"Windows", "windows", []string{env["ProgramFiles"] + exe}, env["ProgramFiles"] + exe, nil},
		{"Windows, for one user", "windows", []string{env["LocalAppData"] + exe}, env["LocalAppData"] + exe, nil},
		{"PATH comes first", "darwin", []string{app, "chrome"}, "chrome", nil},
		{"a variable that is not set", "windows", []string{exe}, "", browser.ErrNotInstalled},
		{"another system's place", "linux", []string{app}, "", browser.ErrNotInstalled},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			machine := browser.Machine{
				OS:     test.os,
				Getenv: func(name string) string { return env[name] },
				LookPath: func(name string) (string, error) {
					if slices.Contains(test.programs, name) {
						return name, nil
					}
					return "", fs.ErrNotExist
				},
			}
			got, err := machine.Path(browser.Chromium)
			require.ErrorIs(t, err, test.wantErr)
			require.Equal(t, test.want, got)
		})
	}
}

func TestEnsureGivesAdviceForMacOSAndWindows(t *testing.T) {
	t.Parallel()
	for name, want := range map[browser.Name]string{
		browser.Chromium: "; install Chromium or Chrome, or set CHROME_PATH to the browser's path",
		browser.Firefox:  "; install Firefox and add its folder to PATH",
		browser.WebKit:   "; the tests in WebKit need Linux",
	} {
		for _, system := range []string{"darwin", "windows"} {
			machine := new(fake).machine()
			machine.OS = system
			_, err := machine.Ensure(io.Discard, name)
			require.ErrorIs(t, err, browser.ErrNotInstalled, system)
			require.ErrorContains(t, err, want, system)
		}
	}
}

func TestEnsure(t *testing.T) {
	t.Parallel()
	const (
		update  = "env DEBIAN_FRONTEND=noninteractive apt-get update"
		install = "env DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends "
	)
	const advice = "install the Debian packages chromium-headless-shell, fonts-dejavu-core, fonts-inter, or set CHROME_PATH to the browser's path"
	tests := []struct {
		name    string
		fake    fake
		browser browser.Name
		want    string
		wantErr string
		wantRan []string
	}{
		{"already there", fake{programs: []string{"chromium-headless-shell", "apt-get"}, root: true}, browser.Chromium, "/bin/chromium-headless-shell", "", nil},
		{
			"the shell is added", fake{programs: []string{"chromium", "apt-get"}, root: true, installs: true},
			browser.Chromium, "/bin/chromium-headless-shell", "", []string{update, install + "chromium-headless-shell fonts-dejavu-core fonts-inter"},
		},
		{"the shell isn't needed", fake{programs: []string{"chromium", "apt-get"}, root: true, failing: "update"}, browser.Chromium, "/bin/chromium", "", []string{update}},
		{"the shell can't be added", fake{programs: []string{"chromium"}}, browser.Chromium, "/bin/chromium", "", nil},
		{
			"a wrong CHROME_PATH is not mended", fake{chromePath: "/bin/gone", programs: []string{"apt-get"}, root: true},
			browser.Chromium, "", `CHROME_PATH="/bin/gone" is not a program`, nil,
		},
		{
			"root installs", fake{programs: []string{"apt-get"}, root: true, installs: true},
			browser.Chromium, "/bin/chromium-headless-shell", "", []string{update, install + "chromium-headless-shell fonts-dejavu-core fonts-inter"},
		},
		{
			"sudo installs", fake{programs: []string{"apt-get", "sudo"}, installs: true}, browser.Chromium, "/bin/chromium-headless-shell", "",
			[]string{"sudo -n true", "sudo -n " + update, "sudo -n " + install + "chromium-headless-shell fonts-dejavu-core fonts-inter"},
		},
		{
			"firefox", fake{programs: []string{"apt-get", "chromium"}, root: true, installs: true},
			browser.Firefox, "/bin/firefox-esr", "", []string{update, install + "firefox-esr fonts-dejavu-core fonts-inter"},
		},
		{
			"webkit without a screen", fake{programs: []string{"apt-get", "WebKitWebDriver"}, root: true, installs: true}, browser.WebKit,
			"/bin/WebKitWebDriver", "", []string{update, install + "webkit2gtk-driver xvfb xsettingsd fonts-dejavu-core fonts-inter"},
		},
		{
			"sudo wants a password", fake{programs: []string{"apt-get", "sudo"}, failing: "sudo -n true"},
			browser.Chromium, "", advice, []string{"sudo -n true"},
		},
		{"no sudo", fake{programs: []string{"apt-get"}}, browser.Chromium, "", advice, nil},
		{"no apt-get", fake{root: true}, browser.Chromium, "", advice, nil},
		{
			"update fails", fake{programs: []string{"apt-get"}, root: true, failing: "update"},
			browser.Chromium, "", "apt-get update failed: exit status 100", []string{update},
		},
		{
			"install brings nothing", fake{programs: []string{"apt-get"}, root: true},
			browser.Chromium, "", "no Chromium or Chrome found", []string{update, install + "chromium-headless-shell fonts-dejavu-core fonts-inter"},
		},
		{"an unknown browser", fake{programs: []string{"apt-get"}, root: true}, "opera", "", `unknown browser "opera"`, nil},
	}
	for _, test := range tests {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			var said strings.Builder
			got, err := test.fake.machine().Ensure(&said, test.browser)
			if test.wantErr == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, test.wantErr)
			}
			require.Equal(t, test.want, got)
			require.Equal(t, test.wantRan, test.fake.ran)
			for _, line := range test.wantRan {
				if strings.Contains(line, "apt-get") {
					require.Contains(t, said.String(), line)
				}
			}
		})
	}
}
