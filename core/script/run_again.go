package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
)

// replayWithoutBreaks implements the again command. It replays the current run from the beginning on a new branch,
// without any breaks and with every rule switched on. It skips the events that are impossible on that branch. Most of
// these deliver messages that only the buggy driver sent.
func (r *Runner) replayWithoutBreaks() error {
	var restored []string
	nodes := r.cluster().Nodes()
	if slices.ContainsFunc(nodes, func(n *core.Node) bool { return n.Options().Breaks != 0 }) {
		restored = append(restored, "a driver that keeps its contract")
	}
	if slices.ContainsFunc(nodes, func(n *core.Node) bool { return n.Options().Without != 0 }) {
		restored = append(restored, "every rule of Raft switched on")
	}
	if restored == nil {
		return fmt.Errorf("there is nothing to repair, because no bug is injected and no rule is turned off%.0w", core.ErrNothingNew)
	}
	events := r.history.Events()
	line := slices.Clone(r.history.Line()[:len(events)])
	if err := r.history.Seek(history.Start); err != nil {
		return err
	}
	defer func(muted bool) { r.muted = muted }(r.muted)
	r.muted = true // the events have already been printed
	if err := r.doEvent(core.Mend{}); err != nil {
		return err
	}
	skipped := 0
	for i, e := range events {
		err := r.doEventAs(r.history.Origin(line[i]), e)
		if err != nil && (r.stopErr != nil || errors.Is(err, history.ErrFull)) {
			return err
		}
		if err != nil {
			skipped++
		}
	}
	text := fmt.Sprintf("The same %d events, with %s.", len(events), strings.Join(restored, " and "))
	if skipped > 0 {
		text += fmt.Sprintf(" %d of them could not happen in this run, and were passed over.", skipped)
	}
	r.printer.Write(text + "\n")
	return nil
}
