package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/script"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/tools/site"
	"glassraft/wasm/mode/lesson/lint"
	"glassraft/wasm/mode/lesson/player"
)

// readOpened reads the file for build -open, and returns an error unless it plays. name may be "". Unless
// shareAnyway is set, a script.StrayComment is also an error.
func readOpened(ctx context.Context, name string, shareAnyway bool) (site.Opened, error) {
	if name == "" {
		return site.Opened{}, nil
	}
	text, err := scriptfile.ReadText(ctx, name, os.Stdin)
	if err != nil {
		return site.Opened{}, err
	}
	opened := site.Opened{Name: filepath.Base(name)}
	err = cli.RunInterruptibly(ctx, name, func() (err error) {
		if opened.Content, err = playForOthers(ctx, text, shareAnyway); err != nil {
			return scriptfile.ErrorIn(name, err)
		}
		return nil
	})
	if err != nil {
		return site.Opened{}, err
	}
	return opened, nil
}

// playForOthers plays a script or a saved run, and returns it without comments and a challenge's solution.
// A lesson or challenge gets a mark.
func playForOthers(ctx context.Context, text string, shareAnyway bool) (string, error) {
	if script.IsSaved([]byte(text)) {
		_, err := script.Load([]byte(text), nil)
		return text, err
	}
	f, err := script.Parse(text)
	if err != nil {
		return "", err
	}
	if strays := f.StrayComments(); len(strays) > 0 && !shareAnyway {
		return "", script.LineError{Line: strays[0].Line, Err: fmt.Errorf("%q seems to have a comment, but students would see all of it; "+
			"put a comment on a line of its own, with a space after the #, or add -share-anyway", strays[0].Text)}
	}
	if challenge.Is(f) {
		c, err := challenge.Of(f)
		switch {
		case err != nil:
			return "", err
		case c.Result != nil:
			return c.ResultOf(c.Result.Name, c.Result.Lines), nil
		}
		return c.MarkedText(), nil
	}
	if len(f.StepNames()) > 0 {
		for _, finding := range lint.Check(ctx, f, lint.QuickStatesMax) {
			if !finding.IsNote && !finding.IsStyle {
				return "", script.LineError{Line: finding.Line, Err: errors.New(finding.Text)}
			}
		}
	}
	p, err := player.New("", text)
	if err != nil {
		return "", err
	}
	if text = p.SharedText(); strings.TrimSpace(text) == "" {
		return "", errors.New("the script has no commands")
	}
	if p.HasLesson() {
		text = script.WithMark(text, f.Meanings)
	}
	return text, playAsThePage(&p)
}

// playAsThePage plays a script step by step, within the page's limits.
func playAsThePage(p *player.Model) (err error) {
	for err == nil && p.Cursor() < p.Len() {
		next := p.Cursor() + 1
		if p.HasLesson() {
			next = p.CursorAtNextStep()
		}
		err = p.RunTo(next, func() {})
		if lines := p.DifferingLines(); err == nil && len(lines) > 0 {
			err = script.LineError{Line: lines[0], Err: cmp.Or(p.Err(), errors.New("the output differs"))}
		}
	}
	return err
}
