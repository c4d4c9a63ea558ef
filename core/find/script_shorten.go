package find

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/internal/nodeset"
	"glassraft/core/script"
)

// readableEventsMax is how many events a reader can follow one by one.
const readableEventsMax = 40

// condense replaces several commands by one stabilize wherever the condition still holds at the end. That can add
// events, but the total must stay within readableEventsMax.
func (w Witness) condense(ctx context.Context, lines []string, c script.Condition) []string {
	const linesMin = 3 // replacing fewer commands would not make the script easier to read
	for from := 0; from < len(lines); from++ {
		// Each remaining line is at least one event, so skip candidates with more than readableEventsMax
		// lines.
		last := len(lines)
		for to := last; to >= from+linesMin && from+last-to <= readableEventsMax && ctx.Err() == nil; to-- {
			shorter := slices.Concat(lines[:from], []string{"stabilize"}, lines[to:])
			if w.playScript(shorter, c, readableEventsMax) != nil {
				lines = shorter
				break
			}
		}
	}
	return lines
}

// prune removes commands that a later stabilize or deliver-msgs makes redundant.
func (w Witness) prune(ctx context.Context, lines []string, c script.Condition) []string {
	for i := 0; i < len(lines) && len(lines) <= readableEventsMax && ctx.Err() == nil; i++ {
		if fewer := slices.Concat(lines[:i], lines[i+1:]); w.playScript(fewer, c, readableEventsMax) != nil {
			return w.prune(ctx, fewer, c)
		}
	}
	return lines
}

// playScript plays some commands and returns the resulting run. It returns nil unless they succeed within eventsMax
// events, and end with the condition and the witness's symptom.
func (w Witness) playScript(lines []string, c script.Condition, eventsMax int) *Run {
	runner := w.runnerFor(lines)
	if runner == nil {
		return nil
	}
	runner.Watch(func(events int) error {
		if events > eventsMax {
			return script.ErrCap
		}
		return nil
	})
	if len(runner.Run().Differences) > 0 || runner.Stopped() != nil {
		return nil
	}
	return w.replayTo(c, runner.History().Events())
}

// A script with more than readableLinesMax commands is abridged.
const readableLinesMax = 25

// abridgedEventsMax returns how many events an abridged script may play. A script with fewer commands is easier to
// read, even if it plays twice as many events.
func (w Witness) abridgedEventsMax() int { return max(2*len(w.Events), 3*readableEventsMax) }

// abridge rewrites a long script as a person would write it. It replaces the routine commands between the external
// inputs, such as proposals and crashes, by stabilize, and then removes any command that is no longer needed. It works
// backwards, because a change invalidates the ids of all later messages.
func (w Witness) abridge(ctx context.Context, lines []string, c script.Condition) []string {
	replace := func(from, to int, with ...string) bool {
		changed := slices.Concat(lines[:from], with, lines[to:])
		works := ctx.Err() == nil && w.playScript(changed, c, w.abridgedEventsMax()) != nil
		if works {
			lines = changed
		}
		return works
	}
	for again := true; again; {
		before := len(lines)
		steps := w.routineSteps(lines)
		for to := len(lines); to > 0; {
			to = abridgeBefore(to, steps, replace)
		}
		for i := len(lines) - 1; i > 0; i-- {
			replace(i, i+1)
		}
		again = len(lines) < before && isWorthAnotherRound(before, len(lines))
	}
	return lines
}

// abridgeBefore tries to replace the routine commands at the end of steps[:to] with one stabilize. If that fails, it
// tries the second half of them, and so on. As a last resort, it tries to rewrite the last command without a message
// id. It returns the index of the first line that it has dealt with.
func abridgeBefore(to int, steps []routineStep, replace func(from, to int, with ...string) bool) int {
	from := to
	for from > 0 && steps[from-1].nodes != 0 {
		from--
	}
	for ; to-from > 1; from += (to - from) / 2 {
		var nodes nodeset.Set
		for _, s := range steps[from:to] {
			nodes |= s.nodes
		}
		if replace(from, to, "stabilize") || replace(from, to, script.Stabilize{Nodes: nodes.IDs()}.String()) {
			return from
		}
	}
	if withoutID := steps[to-1].withoutID; withoutID != "" {
		replace(to-1, to, withoutID)
	}
	return to - 1
}

// routineStep describes a routine command: one that only delivers messages or processes Readys and operations. It is
// zero for any other command.
type routineStep struct {
	nodes     nodeset.Set // the nodes that do the work
	withoutID string      // if the command names a message by its id, a deliver-msgs that may be equivalent
}

// routineSteps plays some commands, and describes each.
func (w Witness) routineSteps(lines []string) []routineStep {
	steps := make([]routineStep, len(lines))
	runner := w.runnerFor(lines)
	for i := 0; runner != nil && runner.Next() != nil; i++ {
		cluster := runner.History().Cluster()
		switch a := runner.Next().Action.(type) {
		case script.Stabilize:
			steps[i].nodes = cmp.Or(nodeset.Of(a.Nodes...), nodeset.UpTo(len(cluster.Nodes())))
		case script.DeliverMsgs:
			if !a.To[0].Drop {
				steps[i].nodes = nodeset.Of(a.To[0].Node)
			}
		case script.Do:
			steps[i] = routineStepOf(a.Event, cluster)
		}
		runner.Step()
	}
	return steps
}

func routineStepOf(e core.Event, c *core.Cluster) routineStep {
	switch e := e.(type) {
	case core.Ready:
		return routineStep{nodes: nodeset.Of(e.Node)}
	case core.AppendThread:
		return routineStep{nodes: nodeset.Of(e.Node)}
	case core.ApplyThread:
		return routineStep{nodes: nodeset.Of(e.Node)}
	case core.Deliver:
		if m, err := c.Message(e.Msg); err == nil {
			all := script.DeliverMsgs{To: []script.Recipient{{Node: m.To()}}, Type: m.Raft.GetType().Enum()}
			return routineStep{nodes: nodeset.Of(m.To()), withoutID: all.String()}
		}
	}
	return routineStep{}
}

// runnerFor returns a runner for some commands, or nil if they don't form a valid script.
func (w Witness) runnerFor(lines []string) *script.Runner {
	file, err := script.Parse(script.Format(w.Config, nil) + strings.Join(lines, "\n") + "\n")
	if err != nil {
		return nil
	}
	h, err := history.NewOf(w.Config, w.machine.Factory(), nil) // replayTo does the checks.
	if err != nil {
		return nil
	}
	return newSilentRunner(h, file)
}
