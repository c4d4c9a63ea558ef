package main

import (
	"bytes"
	"context"
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/script"
)

// searchTasks are the tasks of package wasm/app/search. tell hears up to which run a search is done.
var searchTasks = map[string]func(details string, h *history.History, tell func(run int)) (string, error){
	"search": searchRuns,
	"branch": findBranch,
	"way":    findShortestRun,
}

// runSearchTask does one of these tasks. The first line of its input has the name of the task and its
// details. A saved run follows.
func runSearchTask(input []byte, tell func(run int)) ([]byte, error) {
	line, saved, _ := bytes.Cut(input, []byte("\n"))
	name, details, _ := strings.Cut(string(line), " ")
	task := searchTasks[name]
	if task == nil {
		return nil, fmt.Errorf("unknown task %q", name)
	}
	h, err := script.Load(saved, nil)
	if err != nil {
		return nil, err
	}
	text, err := task(details, h, tell)
	return []byte(text), err
}

// searchRuns does a share of the runs that continue from here, until one of them meets a condition. Its
// details are "shard shards runs condition", and it returns that run as "run events". If there is none, it
// returns "", or "gap runs reason" if a check was off or undecided in some runs.
func searchRuns(details string, h *history.History, tell func(run int)) (string, error) {
	s := find.Search{World: find.Usual().After(h), Workers: 1, Progress: func(r find.Result) { tell(r.Done) }}
	condition, err := parseArguments(details, &s.Shard, &s.Shards, &s.Runs)
	if err != nil {
		return "", err
	}
	s.Goals = []find.Goal{find.When(condition)}
	result, err := s.Run(context.Background(), find.Result{})
	switch gaps := result.Gaps(); {
	case err != nil:
		return "", err
	case result.Found[0].Seed != 0:
		return fmt.Sprint(result.Found[0].Seed, " ", result.Found[0].Events), nil
	case len(gaps) > 0 && condition.AboutSafety(): // One world has only one kind.
		return fmt.Sprint("gap ", gaps[0].Runs, " ", gaps[0].Reason), nil
	}
	return "", nil
}

// findBranch returns the simplest events that lead from here to a condition. Its details are "run events
// condition", with the answer of searchRuns.
func findBranch(details string, h *history.History, _ func(int)) (string, error) {
	var found find.Found
	condition, err := parseArguments(details, &found.Seed, &found.Events)
	if err != nil {
		return "", err
	}
	events, err := find.Usual().After(h).Branch(find.When(condition), found)
	return formatEvents(events), err
}

// findShortestRun returns the shortest run to what has happened here. It has no details.
func findShortestRun(_ string, h *history.History, _ func(int)) (string, error) {
	events, err := find.Way(h.Config(), h.Events())
	return formatEvents(events), err
}

// parseArguments reads numbers, and the condition after them.
func parseArguments(details string, numbers ...any) (script.Condition, error) {
	words := strings.SplitN(details, " ", len(numbers)+1)
	if _, err := fmt.Sscan(details, numbers...); err != nil || len(words) <= len(numbers) {
		return script.Condition{}, fmt.Errorf("%q (legal: %d numbers and a condition)", details, len(numbers))
	}
	return script.ParseCondition(words[len(numbers)])
}

// formatEvents returns events as commands, one a line.
func formatEvents(events []core.Event) string {
	var b strings.Builder
	for _, e := range events {
		b.WriteString(e.String() + "\n")
	}
	return b.String()
}
