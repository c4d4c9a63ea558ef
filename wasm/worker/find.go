package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/verdict"
)

// searchTasks are the tasks that wasm/app/search sends, by name. onProgress receives the number of the last finished
// run.
var searchTasks = map[string]func(args string, h *history.History, onProgress func(run int)) (string, error){
	"search": searchRuns,
	"branch": findBranch,
	"way":    findShortestRun,
}

// runSearchTask runs one of searchTasks. The first line of its input has the task's name and arguments, and the rest is
// a saved run.
func runSearchTask(input []byte, onProgress func(run int)) ([]byte, error) {
	line, saved, _ := bytes.Cut(input, []byte("\n"))
	name, args, _ := strings.Cut(string(line), " ")
	task := searchTasks[name]
	if task == nil {
		return nil, fmt.Errorf("unknown task %q", name)
	}
	h, err := script.Load(saved, nil)
	if err != nil {
		return nil, err
	}
	text, err := task(args, h, onProgress)
	return []byte(text), err
}

// worldAfter returns the search settings for random runs that continue from h. CheckSteps is on only if it is on in h,
// because the web app must see the same violations when it replays the branch that was found. Vary is off, because it
// makes some runs twice as long, and shrinking such runs takes too long in a browser. Known bugs count, because
// the user wants to see any run that gets there.
func worldAfter(h *history.History) find.World {
	w := find.Usual()
	w.Config.CheckSteps, w.Vary, w.SkipKnownFaults = false, false, false
	return w.After(h)
}

// searchRuns tries one shard of the random continuations of h, until a run meets the condition. args has the form
// "SHARD SHARDS RUNS CONDITION". For a match, it returns "SEED EVENTS" (see find.Found). If only a panic counts (see
// find.OrPanic), it returns "panic SEED EVENTS CONDITION", with the extended condition. If the shard proves nothing (see
// find.Result.Verdict), it returns "undecided RUNS REASON". Otherwise it returns "", or "gap RUNS REASON" if a check was
// off or undecided in that many runs (see find.Gap).
func searchRuns(args string, h *history.History, onProgress func(run int)) (string, error) {
	s := find.Search{World: worldAfter(h), Workers: 1, Progress: func(r find.Result) { onProgress(r.Done) }}
	condition, err := parseArguments(args, &s.Shard, &s.Shards, &s.Runs)
	if err != nil {
		return "", err
	}
	s.Goals = []find.Goal{find.When(condition)}
	result, err := s.Run(context.Background(), find.Result{})
	undecided := result.Verdict(condition)
	orPanic, panicsCount := find.OrPanic(condition)
	switch gaps, stepGaps := result.Gaps(), result.StepGaps(); {
	case err != nil:
		return "", err
	case result.Found[0].Seed != 0:
		return fmt.Sprint(result.Found[0].Seed, " ", result.Found[0].Events), nil
	case panicsCount && result.Panicked.Seed != 0:
		return fmt.Sprintf("panic %d %d %v", result.Panicked.Seed, result.Panicked.Events, orPanic), nil
	case errors.Is(undecided, verdict.ErrNothingAccepted): // The error's advice is about flags that the page lacks.
		return fmt.Sprint("undecided ", result.Runs, " ", say.Shown(say.Text("no request was accepted"))), nil
	case undecided != nil:
		return fmt.Sprint("undecided ", result.Runs, " ", undecided), nil
	case len(gaps) > 0 && condition.AboutSafety(): // All runs of one search have the same kind of gap.
		return fmt.Sprint("gap ", gaps[0].Runs, " ", say.Shown(gaps[0].Reason)), nil
	case len(stepGaps) > 0 && condition.AboutSteps():
		return fmt.Sprint("gap ", stepGaps[0].Runs, " ", say.Shown(stepGaps[0].Reason)), nil
	case len(result.RecoveryGaps()) > 0:
		runs := 0
		for _, gap := range result.RecoveryGaps() {
			runs += gap.Runs
		}
		return fmt.Sprint("gap ", runs, " ", say.Shown("recovery was slow, or not promised")), nil
	case result.Unjudged(condition).Runs > 0:
		gap := result.Unjudged(condition)
		return fmt.Sprint("gap ", gap.Runs, " ", gap.Reason), nil
	}
	return "", nil
}

// findBranch shrinks the run that searchRuns found, and returns the simplest events that lead from the current event to
// the condition. args has the form "SEED EVENTS CONDITION".
func findBranch(args string, h *history.History, _ func(int)) (string, error) {
	var found find.Found
	condition, err := parseArguments(args, &found.Seed, &found.Events)
	if err != nil {
		return "", err
	}
	events, err := worldAfter(h).Branch(find.When(condition), found)
	return formatEvents(events), err
}

// findShortestRun returns the shortest run that reproduces what happened in the current event. It takes no arguments.
func findShortestRun(_ string, h *history.History, _ func(int)) (string, error) {
	events, err := find.Way(h.Config(), h.Events())
	return formatEvents(events), err
}

// parseArguments parses the leading numbers of a task's arguments into pointers, and returns the condition that follows
// them.
func parseArguments(args string, numbers ...any) (script.Condition, error) {
	words := strings.SplitN(args, " ", len(numbers)+1)
	if _, err := fmt.Sscan(args, numbers...); err != nil || len(words) <= len(numbers) {
		return script.Condition{}, fmt.Errorf("expected %d numbers and a condition, but found %q", len(numbers), args)
	}
	return script.ParseCondition(words[len(numbers)])
}

// formatEvents returns events as commands, one per line.
func formatEvents(events []core.Event) string {
	var b strings.Builder
	for _, e := range events {
		b.WriteString(e.String() + "\n")
	}
	return b.String()
}
