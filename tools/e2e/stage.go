package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"glassraft/tools/internal/browser"
	"glassraft/tools/internal/browser/driver"
	"glassraft/tools/site"
	"glassraft/tools/site/sitetest"
)

// Stage holds the built site and the browser that all tabs share.
type Stage struct {
	Report site.Report // The files of the site.
	Dir    string      // The site's folder, for tests with their own server. They must not change it.

	// Handler serves the site as glassraft serve does.
	Handler http.Handler

	sources map[string]string // The source path for each request path: see Overrides.
	browser driver.Browser
}

// Start starts Chromium and loads the shared site of [sitetest], which TestMain must clean up. It returns
// [browser.ErrNone] if Chromium is not installed.
func Start(ctx context.Context) (*Stage, error) { return StartIn(ctx, browser.Chromium) }

// StartIn is like Start, but with the given browser.
func StartIn(ctx context.Context, name browser.Name) (*Stage, error) {
	stage, err := StartBrowser(ctx, name)
	if err != nil {
		return nil, err
	}
	if err := stage.loadSite(); err != nil {
		return nil, errors.Join(err, stage.Close())
	}
	return stage, nil
}

// StartBrowser starts the browser without a site, for tests that serve their own. They open their tabs with BlankAt.
func StartBrowser(ctx context.Context, name browser.Name) (*Stage, error) {
	started, err := driver.Start(ctx, name)
	if err != nil {
		return nil, fmt.Errorf("e2e: %w", err)
	}
	return &Stage{browser: started}, nil
}

func (s *Stage) loadSite() error {
	built, err := sitetest.Load()
	if err != nil {
		return err
	}
	s.Dir, s.Report = built.Dir, built.Report
	s.sources = make(map[string]string)
	for _, file := range s.Report.Files {
		for _, suffix := range []string{"", ".gz"} {
			s.sources["/"+file.Name+suffix] = "/" + file.Source + suffix
		}
	}
	s.Handler, err = site.Handler(s.Dir)
	return err
}

// Close stops the browser.
func (s *Stage) Close() error { return s.browser.Close() }
