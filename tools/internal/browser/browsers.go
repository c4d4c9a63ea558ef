package browser

// Name is the name of a browser, as given to the tests' -browser flag.
type Name string

const (
	Chromium Name = "chromium"
	Firefox  Name = "firefox"
	WebKit   Name = "webkit"
)

// Names returns the names of all browsers.
func Names() []Name { return []Name{Chromium, Firefox, WebKit} }

// requirement lists the programs and packages that a browser needs.
type requirement struct {
	title    string
	variable string   // The environment variable that names the program to use, or "".
	programs []string // The programs to look for on PATH, in this order.
	helpers  []string // Programs that must be on PATH, too.
	packages []string // The Debian packages that contain these programs.
	// places lists where installers put the program, for each system on which they don't add it to PATH.
	places map[string][]place
}

// place is the path of a program. It follows the value of an environment variable, unless variable is "".
type place struct{ variable, path string }

var requirements = map[Name]requirement{
	Chromium: {
		title:    "Chromium or Chrome",
		variable: "CHROME_PATH",
		// The headless shell is Chromium without windows and toolbars. The tests take a sixth less processor time in it.
		programs: []string{"chromium-headless-shell", "headless-shell", "chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"},
		packages: []string{"chromium-headless-shell", "fonts-dejavu-core", "fonts-inter"},
		places: map[string][]place{
			"darwin": {
				{"", "/Applications/Chromium.app/Contents/MacOS/Chromium"},
				{"", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"},
				{"HOME", "/Applications/Chromium.app/Contents/MacOS/Chromium"},
				{"HOME", "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome"},
			},
			"windows": {
				{"LocalAppData", `\Chromium\Application\chrome.exe`},
				{"ProgramFiles", `\Google\Chrome\Application\chrome.exe`},
				{"ProgramFiles(x86)", `\Google\Chrome\Application\chrome.exe`},
				{"LocalAppData", `\Google\Chrome\Application\chrome.exe`},
			},
		},
	},
	Firefox: {
		title:    "Firefox",
		programs: []string{"firefox-esr", "firefox"},
		packages: []string{"firefox-esr", "fonts-dejavu-core", "fonts-inter"},
	},
	WebKit: {
		title:    "WebKit's driver, Xvfb and xsettingsd", // WebKit needs a screen. Xvfb pretends to be one, and xsettingsd makes it dark.
		programs: []string{"WebKitWebDriver"},
		helpers:  []string{"Xvfb", "xsettingsd"},
		packages: []string{"webkit2gtk-driver", "xvfb", "xsettingsd", "fonts-dejavu-core", "fonts-inter"},
	},
}
