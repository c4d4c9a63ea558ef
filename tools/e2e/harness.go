package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"glassraft/tools/internal/browser"
	"glassraft/tools/internal/browser/driver"
	"glassraft/tools/site"
	"glassraft/tools/site/serve"
	"glassraft/tools/site/sitetest"
)

// Harness holds the built site and the browser that all tabs share.
type Harness struct {
	Report site.Report // The files of the site.
	Dir    string      // The site's folder, for tests with their own server. They must not change it.

	// Handler serves the site as glassraft serve does.
	Handler http.Handler

	sources map[string]string // The source path for each request path: see Overrides.
	browser driver.Browser

	processes *processPool // It is nil unless Chromium shows the site.
}

// Start starts Chromium and loads the shared site of [sitetest], which TestMain must clean up. It returns
// [browser.ErrNotInstalled] if Chromium is not installed.
func Start(ctx context.Context) (*Harness, error) { return StartIn(ctx, browser.Chromium) }

// StartIn is like Start, but with the given browser.
func StartIn(ctx context.Context, name browser.Name) (*Harness, error) {
	harness, err := StartBrowser(ctx, name)
	if err != nil {
		return nil, err
	}
	if err := harness.loadSite(); err != nil {
		return nil, errors.Join(err, harness.Close())
	}
	if name == browser.Chromium {
		harness.processes = newProcessPool(harness)
	}
	return harness, nil
}

// StartBrowser starts the browser without a site, for tests that serve their own. They open their tabs with NewTabAt.
func StartBrowser(ctx context.Context, name browser.Name) (*Harness, error) {
	started, err := driver.Start(ctx, name)
	if err != nil {
		return nil, fmt.Errorf("e2e: %w", err)
	}
	return &Harness{browser: started}, nil
}

func (h *Harness) loadSite() error {
	built, err := sitetest.Load()
	if err != nil {
		return err
	}
	h.Dir, h.Report = built.Dir, built.Report
	h.sources = make(map[string]string)
	for _, file := range h.Report.Files {
		for _, suffix := range []string{"", ".gz"} {
			h.sources["/"+file.Name+suffix] = "/" + file.Source + suffix
		}
	}
	h.Handler, err = serve.Handler(h.Dir)
	return err
}

// Close stops the browser.
func (h *Harness) Close() error {
	if h.processes != nil {
		defer h.processes.server.Close()
	}
	return h.browser.Close()
}
