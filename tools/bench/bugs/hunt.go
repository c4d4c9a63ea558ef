package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// conditions are what users search for to test their fork of the library.
var conditions = []string{"not safe or any.panic != none", "not recovers"}

// verdict says how the search for a bug ended. Only found counts towards the score.
type verdict string

const (
	found       verdict = "found"
	missed      verdict = "MISSED"
	outOfTime   verdict = "OUT OF TIME"
	notShrunk   verdict = "NOT SHRUNK IN TIME"
	unreachable verdict = "SCRIPT FAILS WITH THE BUG"
	needless    verdict = "SCRIPT NEEDS NO BUG"
)

// outcome is the result of the search for a bug.
type outcome struct {
	bug       bug
	verdict   verdict
	runs      int           // if the search ran out of time, only those up to its last checkpoint
	spent     time.Duration // processor time, including that for shrinking
	shrinking time.Duration // the part of it after the runs, estimated by the clock
	script    string        // what find printed; "" if nothing
	report    string        // the violation or panic that the script reaches
}

// hunter searches for bugs with a program that contains them.
type hunter struct {
	program             string
	runsMax, secondsMax int
	flags               []string // further flags for find
}

// hunt searches with a bug switched on, for one condition after the other, and checks the script that it gets. The outcome is
// that of the last search.
func (h hunter) hunt(ctx context.Context, b bug) (o outcome, err error) {
	folder, err := os.MkdirTemp("", "glassraft-bugs-")
	if err != nil {
		return o, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
	for i, condition := range conditions {
		o, err = h.search(ctx, b, condition, filepath.Join(folder, fmt.Sprintf("results-%d.ndjson", i)))
		if err != nil || o.verdict != missed {
			break
		}
	}
	if err != nil || o.verdict != found {
		return o, err
	}
	return h.check(ctx, o, filepath.Join(folder, "script.txt"))
}

// search runs find, which saves its results in a file.
func (h hunter) search(ctx context.Context, b bug, condition, file string) (outcome, error) {
	args := []string{"find", "-cores", "1", "-runs", strconv.Itoa(h.runsMax), "-save", file}
	began := time.Now()
	p, err := h.start(ctx, b.id(), slices.Concat(args, h.flags, []string{condition})...)
	if err != nil {
		return outcome{}, err
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return outcome{}, err
	}
	var saved struct {
		Runs    int
		Seconds float64
		Found   [1]struct{ Seed uint64 }
	}
	if err := json.Unmarshal(text, &saved); err != nil {
		return outcome{}, fmt.Errorf("the saved results: %w", err)
	}
	o := outcome{bug: b, verdict: found, runs: saved.Runs, spent: p.spent, script: p.stdout}
	shareOfRuns := saved.Seconds / time.Since(began).Seconds()
	o.shrinking = time.Duration(float64(p.spent) * (1 - shareOfRuns))
	switch hit := saved.Found[0].Seed != 0; {
	case p.status == killed && hit:
		o.verdict = notShrunk
	case p.status == killed:
		o.verdict = outOfTime
	case !hit:
		o.verdict = missed
	}
	return o, nil
}

var (
	violationNote = regexp.MustCompile(`event \d+ violates (.+?): `)
	sayCommand    = regexp.MustCompile(`(?m)^say (.+)$`)
)

// check plays the script of an outcome with its bug and without it, and returns the outcome with its verdict and report.
func (h hunter) check(ctx context.Context, o outcome, file string) (outcome, error) {
	end := strings.LastIndex(o.script, "\nexpect ") + 1
	if end == 0 {
		return o, fmt.Errorf("find printed no script that ends with expect:\n%s", o.script)
	}
	var failed error
	play := func(id, script string) process {
		failed = errors.Join(failed, os.WriteFile(file, []byte(script), 0o666))
		p, err := h.start(ctx, id, "play", file)
		failed = errors.Join(failed, err)
		return p
	}
	// Without the bug, any command may fail, so the exit status doesn't tell whether the condition holds. A complaint about the
	// line of the last expect does.
	complaint := fmt.Sprintf("%s:%d: ", file, strings.Count(o.script[:end], "\n")+1)
	switch {
	case play(o.bug.id(), o.script).status != 0:
		o.verdict = unreachable
	case !strings.Contains(play("", o.script).stderr, complaint):
		o.verdict = needless
	}
	// play names the violated properties only for a script that doesn't ask about them.
	unasked, _, _ := strings.Cut(o.script, "\nexpect ")
	var report []string
	for _, note := range violationNote.FindAllStringSubmatch(play(o.bug.id(), unasked).stderr, -1) {
		if !slices.Contains(report, note[1]) {
			report = append(report, note[1])
		}
	}
	if say := sayCommand.FindStringSubmatch(o.script); say != nil {
		report = append(report, say[1])
	}
	o.report = strings.Join(report, "; ")
	return o, failed
}

const (
	killed    = -1 // the status of a process that has used up its processor time
	undecided = 3  // the status of a search that has found nothing, and proves nothing
)

// process is what the program did.
type process struct {
	status         int // 0, 1, undecided or killed
	stdout, stderr string
	spent          time.Duration
}

// start runs the program to its end on one core, with the bug that id names or with none. It returns an error if the program
// neither succeeds, nor fails like a test, nor is undecided, nor runs out of time.
func (h hunter) start(ctx context.Context, id string, args ...string) (process, error) {
	// A limit on processor time, unlike a timeout, gives the same result on a busy machine.
	limited := fmt.Sprintf(`ulimit -t %d && exec "$@"`, h.secondsMax)
	cmd := exec.CommandContext(ctx, "sh", append([]string{"-c", limited, "sh", h.program}, args...)...)
	cmd.Env = append(os.Environ(), bugVariable+"="+id, "GOMAXPROCS=1")
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	err := cmd.Run()
	state := cmd.ProcessState
	if ctx.Err() != nil || state == nil {
		return process{}, errors.Join(ctx.Err(), err)
	}
	p := process{state.ExitCode(), stdout.String(), stderr.String(), state.UserTime() + state.SystemTime()}
	// The kernel's account of the time is not exact. A much earlier signal has another cause.
	wasKilledEarly := p.status == killed && p.spent.Seconds() < float64(h.secondsMax)/2
	if p.status > 1 && p.status != undecided || wasKilledEarly {
		return p, fmt.Errorf("glassraft %s: %w\n%s", args[0], err, p.stderr)
	}
	return p, nil
}
