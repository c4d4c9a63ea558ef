package reach

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/web"
)

// scripts reach the lines that the lessons don't. Each has a title, and one "say" command that describes it.
//
//go:embed scripts/*.txt
var scripts embed.FS

// Run is a known run.
type Run struct {
	Name     string // the file's name, without the extension
	Title    string
	About    string // what a script shows; "" for a lesson
	IsLesson bool
	Script   string
}

// Runs returns the known runs: the lessons, and then this package's scripts.
func Runs() []*Run {
	var list []*Run
	for _, l := range web.Lessons() {
		list = append(list, &Run{Name: l.Name, Title: l.Title, IsLesson: true, Script: l.Text})
	}
	files, err := fs.ReadDir(scripts, "scripts")
	must(err)
	for _, file := range files {
		text, err := scripts.ReadFile("scripts/" + file.Name())
		must(err)
		r := &Run{Name: strings.TrimSuffix(file.Name(), ".txt"), Script: string(text)}
		for _, c := range r.parse().Commands {
			switch a := c.Action.(type) {
			case script.Title:
				r.Title = a.Text
			case script.Say:
				r.About = strings.Join(strings.Fields(a.Text), " ")
			}
		}
		list = append(list, r)
	}
	return list
}

// IsFaulty reports whether the run switches off a rule of Raft, or has a driver that breaks the library's contract.
func (r *Run) IsFaulty() bool {
	return strings.Contains(r.Script, " without=") || strings.Contains(r.Script, " break=")
}

// errEnough ends a script early.
var errEnough = errors.New("enough events")

// play plays the run until it has the given number of events, and returns its history. To save time, it skips
// narration, questions and expectations, and runs without the safety checker if it can. None of these adds events.
func (r *Run) play(events int) *history.History {
	file := r.parse()
	var newObserver func() core.Observer
	if slices.ContainsFunc(file.Commands, waitsForViolation) {
		newObserver = func() core.Observer { return check.New() }
	}
	h, err := history.New(file.Config, newObserver)
	must(err)
	runner := script.NewRunnerIn(h, file)
	runner.Mute()
	runner.Watch(func(int) error {
		if h.Len() >= events {
			return errEnough
		}
		return nil
	})
	for _, c := range file.Commands {
		if runner.Stopped() != nil {
			break
		}
		switch c.Action.(type) {
		case script.Say, script.Ask, script.Expect:
		default:
			runner.Do(c.Action) // Ignore errors: a command may fail on purpose, and then adds no event.
		}
	}
	return h
}

// waitsForViolation reports whether a command needs a checker to know when it ends.
func waitsForViolation(c script.Command) bool {
	until, is := c.Action.(script.RunUntil)
	return is && until.Condition.AboutSafety()
}

func (r *Run) parse() *script.File {
	file, err := script.Parse(r.Script)
	if err != nil {
		must(fmt.Errorf("%s: %w", r.Name, err))
	}
	return file
}

func must(err error) {
	if err != nil {
		panic("invariant: the known runs can be played: " + err.Error())
	}
}
