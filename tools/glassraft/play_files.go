package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"

	"glassraft/core/script"
)

// read reads and parses one file. All its errors but an interrupt lead to exit status 2, since nothing has run yet.
func (p player) read(ctx context.Context, name string) (*script.File, error) {
	if of, is := strings.CutSuffix(name, wordsSuffix); is {
		return nil, usageError("%s is a list of words, not a script; the build and go test ./tools/internal/words check it against %s", name, original(of))
	}
	var text string
	err := unlessInterrupted(ctx, name, func() (err error) {
		text, err = readText(name, p.stdin)
		return err
	})
	switch {
	case errors.Is(err, errInterrupted):
		return nil, err
	case err != nil:
		return nil, usageError("%v", err)
	}
	if strings.TrimSpace(text) == "" {
		return nil, usageError("%s is empty", name)
	}
	if p.texts != nil {
		p.texts[name] = text
	}
	if script.IsSaved([]byte(text)) {
		if p.rewrite || p.lesson || p.words {
			return nil, usageError("%s is a saved run; -rewrite, -lesson and -words take scripts", name)
		}
		var run *script.File
		err := unlessInterrupted(ctx, name, func() (err error) {
			run, err = scriptOf(name, text, p.stderr)
			return err
		})
		switch {
		case errors.Is(err, errInterrupted):
			return nil, err
		case err != nil:
			return nil, usageError("%s: %v", name, err)
		}
		return run, nil
	}
	parsed, err := script.Parse(text)
	if err == nil && !p.lesson {
		err = parsed.CheckVersion()
	}
	if err != nil {
		hint := ""
		if p.lesson && script.IsInteraction(text) {
			hint = " (" + script.WithoutVersion + ")"
		}
		if at, is := errors.AsType[script.LineError](err); is {
			return nil, usageError("%s:%d: %v%s", name, at.Line, at.Err, hint)
		}
		return nil, usageError("%s: %v%s", name, err, hint)
	}
	return parsed, nil
}

// wordsSuffix ends the names of word lists: page.words, and translations such as first-election.de.words.
const wordsSuffix = ".words"

// original names what a word list belongs to. name is its file name without wordsSuffix.
func original(name string) string {
	folder, of := filepath.Split(name)
	of, _, _ = strings.Cut(of, ".")
	if of == "page" {
		return "the page"
	}
	return "the lesson " + folder + of + ".txt"
}

// readText reads a script or a saved run, which may be longer. Of a file that is too long, it reads one byte too many. If
// there is no such file, name may be that of a built-in lesson.
func readText(name string, stdin io.Reader) (string, error) {
	from := stdin
	if name != standardInput {
		file, err := os.Open(name)
		if errors.Is(err, os.ErrNotExist) {
			if text, found := builtInLesson(name); found {
				return text, nil
			}
		}
		if err != nil {
			return "", err
		}
		defer file.Close()
		from = file
	}
	text, err := io.ReadAll(io.LimitReader(from, script.BytesMax+1))
	if err != nil || !script.IsSaved(text) {
		return string(text), err
	}
	rest, err := io.ReadAll(io.LimitReader(from, script.SaveBytesMax-script.BytesMax))
	return string(text) + string(rest), err
}
