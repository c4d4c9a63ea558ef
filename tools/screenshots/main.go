package main

import (
	"context"
	"flag"
	"fmt"
	"net/http/httptest"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"time"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"glassraft/tools/internal/browser"
	"glassraft/tools/site"
	"glassraft/tools/site/serve"
)

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "screenshots:", err)
		os.Exit(1)
	}
}

// viewport is a window size and colour scheme.
type viewport struct {
	name          string
	width, height int64
	scheme        string // the value of the media feature prefers-color-scheme
	mobile        bool
}

var laptop = viewport{"laptop", 1280, 720, "light", false}

var viewports = []viewport{
	{"light", 1440, 900, "light", false},
	{"dark", 1440, 900, "dark", false},
	laptop,
	{"laptop-dark", 1280, 720, "dark", false},
	{"projector", 1920, 1080, "light", false},
	{"projector-dark", 1920, 1080, "dark", false},
	{"phone", 390, 844, "light", true},
	{"phone-dark", 390, 844, "dark", true},
}

// docsPictures maps the scenarios that the documentation shows to their files in docs/pictures.
var docsPictures = map[string]string{
	"labelled":  "page.png",
	"given":     "given.png",
	"storage":   "storage.png",
	"failover":  "failover.png",
	"try":       "try.png",
	"challenge": "challenge.png",
	"what-if":   "whatif.png",
	"source":    "source.png",
}

// screenshot is a picture to take.
type screenshot struct {
	scenario scenario
	viewport viewport
	file     string
}

// planScreenshots returns the pictures of the named scenarios, or of all if there are no names, in every viewport.
func planScreenshots(dir string, names []string) []screenshot {
	var list []screenshot
	for _, s := range scenarios {
		if len(names) > 0 && !slices.Contains(names, s.name) {
			continue
		}
		for _, v := range viewports {
			list = append(list, screenshot{s, v, filepath.Join(dir, s.name+"-"+v.name+".png")})
		}
	}
	return list
}

// planDocsScreenshots returns the pictures that the documentation shows.
func planDocsScreenshots() []screenshot {
	var list []screenshot
	for _, s := range scenarios {
		if file, shown := docsPictures[s.name]; shown {
			list = append(list, screenshot{s, laptop, filepath.Join("docs", "pictures", file)})
		}
	}
	return list
}

func run() error {
	out := flag.String("o", filepath.Join(".build", "screenshots"), "folder for the pictures")
	docs := flag.Bool("docs", false, "replace the pictures of the documentation instead; run this in the module's root")
	flag.Parse()
	screenshots := planScreenshots(*out, flag.Args())
	if *docs {
		screenshots = planDocsScreenshots()
		if err := writeFigure(); err != nil {
			return err
		}
	} else if err := os.MkdirAll(*out, 0o755); err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 30*time.Minute)
	defer cancel()
	ctx, stopSignals := signal.NotifyContext(ctx, os.Interrupt)
	defer stopSignals()

	url, stop, err := serveSite(ctx)
	if err != nil {
		return err
	}
	defer stop()
	tab, stopBrowser, err := startBrowser(ctx)
	if err != nil {
		return err
	}
	defer stopBrowser()
	for _, s := range screenshots {
		picture, err := takeScreenshot(tab, url, s.scenario, s.viewport)
		if err == nil && *docs {
			picture, err = reduceColours(picture)
		}
		if err != nil {
			return fmt.Errorf("%s, %s: %w", s.scenario.name, s.viewport.name, err)
		}
		if err := os.WriteFile(s.file, picture, 0o644); err != nil {
			return err
		}
		fmt.Println(s.file)
	}
	if *docs {
		return recordAnimation(tab, url)
	}
	return nil
}

func serveSite(ctx context.Context) (url string, stop func(), err error) {
	root, err := site.Root(ctx)
	if err != nil {
		return "", nil, err
	}
	dir := filepath.Join(root, ".build", "site")
	if _, err := site.Build(ctx, dir, site.Options{Root: root, Brotli: 4}); err != nil {
		return "", nil, err
	}
	handler, err := serve.Handler(dir)
	if err != nil {
		return "", nil, err
	}
	server := httptest.NewServer(handler)
	return server.URL, server.Close, nil
}

func startBrowser(ctx context.Context) (context.Context, func(), error) {
	allocator, stopAllocator, err := browser.Allocator(ctx)
	if err != nil {
		return nil, nil, err
	}
	tab, stopTab := chromedp.NewContext(allocator)
	return tab, func() { stopTab(); stopAllocator() }, chromedp.Do(tab)
}

// takeScreenshot opens the page in a new browser context, runs the scenario's script and returns a picture of the window.
func takeScreenshot(browser context.Context, url string, s scenario, v viewport) ([]byte, error) {
	tab, stop := chromedp.NewContext(browser, chromedp.WithNewBrowserContext()) // A new context has no storage left over from earlier screenshots.
	defer stop()
	media := emulation.SetEmulatedMedia
	params := emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: v.scheme}}}
	if _, err := chromedp.Call(tab, media, params); err != nil {
		return nil, err
	}
	if s.link != "" {
		url += "#" + s.link
	}
	options := []chromedp.EmulateViewportOption{}
	if v.mobile {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	resize := chromedp.EmulateViewport(v.width, v.height, options...)
	if err := chromedp.Do(tab, resize, chromedp.Navigate(url)); err != nil {
		return nil, err
	}
	open, err := openLogsScript(tab, s.logs)
	if err != nil {
		return nil, err
	}
	script := "(async () => { await glassraft.ready; " + open + s.script +
		"; await new Promise((done) => setTimeout(done, 1500)); return true; })()"
	if _, err := chromedp.Run(tab, chromedp.Evaluate[bool](script, chromedp.EvalAwaitPromise)); err != nil {
		return nil, err
	}
	if s.only != "" {
		return chromedp.Run(tab, chromedp.Screenshot(s.only))
	}
	return chromedp.Run(tab, chromedp.CaptureScreenshot())
}

// openLogsScript returns JavaScript that opens the logs in a folder of samples, and waits for the report. Without a folder, it
// returns "".
func openLogsScript(ctx context.Context, folder string) (string, error) {
	if folder == "" {
		return "", nil
	}
	root, err := site.Root(ctx)
	if err != nil {
		return "", err
	}
	drop, err := browser.DropScript(filepath.Join(root, "core", "logs", "testdata", folder, "*.gz"))
	return drop + `;
		const outcome = '[data-testid="report"], [data-testid="error"]';
		while (!document.querySelector(outcome)) await new Promise(requestAnimationFrame);`, err
}
