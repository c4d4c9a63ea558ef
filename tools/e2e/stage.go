package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"

	"glassraft/tools/internal/browser"
	"glassraft/tools/internal/browser/driver"
	"glassraft/tools/site"
)

// buildQuality is the brotli quality of the site under test. It is low, to save time: on loopback, size hardly matters.
const buildQuality = 4

// Stage is the site as it ships, and one browser for all tabs.
type Stage struct {
	Report site.Report // What was built.
	Dir    string      // Where the site is, for tests with their own server.

	// Handler serves the site as the command does.
	Handler http.Handler

	sources map[string]string // The source path for each request path: see Overrides.
	browser driver.Browser
}

// Start builds the site and starts Chromium. It returns browser.ErrNone if Chromium is not installed.
func Start(ctx context.Context) (*Stage, error) { return StartIn(ctx, browser.Chromium) }

// StartIn is like Start, but with the given browser.
func StartIn(ctx context.Context, name browser.Name) (*Stage, error) {
	stage, err := StartBrowser(ctx, name)
	if err != nil {
		return nil, err
	}
	if err := stage.build(ctx); err != nil {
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

func (s *Stage) build(ctx context.Context) error {
	root, err := site.Root(ctx)
	if err != nil {
		return err
	}
	s.Dir, err = os.MkdirTemp("", "glassraft-e2e-")
	if err != nil {
		return fmt.Errorf("e2e: %w", err)
	}
	s.Report, err = site.Build(ctx, s.Dir, site.Options{Root: root, Brotli: buildQuality})
	if err != nil {
		return err
	}
	s.sources = make(map[string]string)
	for _, file := range s.Report.Files {
		for _, suffix := range []string{"", ".gz"} {
			s.sources["/"+file.Name+suffix] = "/" + file.Source + suffix
		}
	}
	s.Handler, err = site.Handler(s.Dir)
	return err
}

// Close stops the browser and removes the site.
func (s *Stage) Close() error {
	err := s.browser.Close()
	if s.Dir != "" {
		err = errors.Join(err, os.RemoveAll(s.Dir))
	}
	return err
}
