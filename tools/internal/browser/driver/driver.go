package driver

import (
	"context"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp/kb"

	"glassraft/tools/internal/browser"
)

// Browser is a running browser.
type Browser interface {
	// Open opens an empty tab with storage of its own, which works until ctx ends.
	Open(ctx context.Context) (Tab, error)
	Close() error
}

// A new tab has this size in every browser. Their own defaults differ, and some would give the page a phone's layout.
const tabWidth, tabHeight = 800, 600

// Tab is one tab. Sizes and positions are in CSS pixels.
type Tab interface {
	// NewSibling opens an empty tab that shares this tab's storage.
	NewSibling() (Tab, error)
	Close() error

	// Navigate opens a URL, Reload reloads the page, and WaitNavigation calls do, which must make the page navigate. They
	// return when the new page has loaded.
	Navigate(url string) error
	Reload() error
	WaitNavigation(do func()) error

	// Evaluate returns the value of a JavaScript expression as JSON. It waits for promises.
	Evaluate(expression string) ([]byte, error)
	// Preload runs a script at the start of every page that the tab opens from now on.
	Preload(script string) error

	Mouse(event input.DispatchMouseEventParams) error
	Tap(x, y float64) error
	// Keys presses one key after the other, each together with the modifiers.
	Keys(keys string, modifiers kb.Modifier) error

	// Resize sets the size of the page. A phone also has a touch screen, where the browser can emulate that.
	Resize(width, height int64, phone bool) error
	// Media sets a media feature, such as prefers-color-scheme.
	Media(feature, value string) error
	UserAgent(name string) error

	// Download calls do, which must start a download, and returns the file.
	Download(do func()) (File, error)
	// ChooseFile calls do, which must open a file chooser, and selects the file at path.
	ChooseFile(path string, do func()) error

	// Console returns the console messages so far, including uncaught exceptions.
	Console() []Message
	// Watch records requests from now on. The returned function lists them.
	Watch() (func() []Request, error)
	// Screenshot returns a screenshot of the page as PNG.
	Screenshot() ([]byte, error)
}

// File is a downloaded file.
type File struct {
	Name    string
	Content []byte
}

// Message is a message on the console.
type Message struct {
	IsError bool
	Text    string
}

// Request is a request of the page.
type Request struct {
	URL     string
	Failure string // Why it failed, or "". A request that the page cancelled has not failed.
}

// Start starts a browser. It returns browser.ErrNotInstalled if that browser is not installed.
func Start(ctx context.Context, name browser.Name) (Browser, error) {
	switch name {
	case browser.Firefox:
		return startFirefox(ctx)
	case browser.WebKit:
		return startWebKit(ctx)
	default:
		return startChromium(ctx)
	}
}
