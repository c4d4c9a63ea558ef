package clustertest

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/internal/pagelink"
	"glassraft/core/script"
)

// storyLinesMax limits how many lines from the end of the run's story (see core/story) are printed, so that the report
// fits on one screen.
const storyLinesMax = 12

// report describes the run of a failed test.
func (c *Cluster) report() string {
	var b strings.Builder
	run := c.runner.History()
	fmt.Fprintf(&b, "The cluster at %v:\n", c.cluster().Now())
	for _, n := range c.cluster().Nodes() {
		fmt.Fprintf(&b, "  %v: %s\n", n.ID(), describeNode(n))
	}
	story := slices.Collect(strings.Lines(run.Story(run.At()).String()))
	fmt.Fprintf(&b, "The end of its story:\n%s", strings.Join(story[max(0, len(story)-storyLinesMax):], ""))

	opensAt := run.At()
	if c.failedAt != nil {
		opensAt = *c.failedAt
	}
	end := run.End(opensAt)
	f, hasProblem := errors.AsType[script.Problem](c.unexpectedProblem())
	if hasProblem {
		end = f.At
	}
	var events []core.Event
	for id := end; id != history.Start; id = run.Parent(id) {
		events = append(events, run.Event(id))
	}
	slices.Reverse(events)
	shown, caveat := pagelink.Replay(run.Config(), events, c.hasOwnMachine)
	looksHealthy := hasProblem && !showsIn(f, shown) || !hasProblem && c.failedOnAnswer
	if c.hasOwnMachine && looksHealthy {
		return b.String() + "There is no link, because the page can't show this fault without your state machine."
	}
	if event := run.Depth(opensAt); event < shown.Len() {
		if err := shown.Seek(history.EventID(event)); err != nil { // It has only one branch, so IDs are positions.
			panic("invariant: the events have run before: " + err.Error())
		}
		fmt.Fprintf(&b, "The test first failed at %v, so the run opens there.\n", run.Time(opensAt))
	}
	where, fits := pagelink.Describe(shown)
	if !fits {
		where = "The run is too long for a link. " + saveToTempFile(shown)
	}
	return b.String() + caveat + where
}

// showsIn reports whether another run ends with the same kind of problem.
func showsIn(f script.Problem, run *history.History) bool {
	if f.IsPanic() {
		n, err := run.Cluster().Node(f.Panicked)
		return err == nil && n.DownReason() != ""
	}
	return slices.ContainsFunc(run.Observer().(*check.Checker).Violations(), func(v check.Violation) bool { return f.Violates(v.Property) })
}

func describeNode(n *core.Node) string {
	last, _ := n.Disk().LastIndex() // The store in memory never fails.
	if !n.Up() {
		return fmt.Sprintf("down, last index %d", last)
	}
	s := n.State()
	return fmt.Sprintf("%v in term %d, last index %d, commit %d, applied %d", s.Role, s.Term, last, s.Commit, n.Applied())
}

// saveToTempFile saves a run, and returns a message that says how to open it. It doesn't use t.TempDir, which is
// deleted when the test ends.
func saveToTempFile(run *history.History) string {
	file, err := os.CreateTemp("", "glassraft-*.graft")
	if err == nil {
		_, err = file.Write(script.Save(run))
		err = errors.Join(err, file.Close())
	}
	if err != nil {
		return fmt.Sprintf("It could not be saved either: %v", err)
	}
	return "Run glassraft serve (or make run), and drop this file on the page:\n" + file.Name()
}
