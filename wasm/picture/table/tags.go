package table

import (
	"slices"

	"glassraft/core"
	"glassraft/wasm/narration/stop"
)

// Tags holds the work that is shown in a node's two tags in the Storage view. Either may be nil.
type Tags struct{ Machine, Disk *stop.Work }

// Tags returns the tags of each node.
func (m *Model) Tags() (all [core.NodesMax + 1]Tags) {
	if m.session.IsPlayingFast() || m.session.HidesLoad() && m.session.IsRunning() {
		return all
	}
	work, mainChange := m.session.Work()
	for _, n := range m.session.History().Cluster().Nodes() {
		work = append(work, stop.PendingWork(n)...)
	}
	for _, w := range mergeRanges(work) {
		// Showing each save of the commit index would double the number of tags at most stops.
		isRoutine := w.Kind == stop.SavedCommit && m.session.Description() != nil
		if isRoutine || !m.session.Frame.Nodes[w.Node-1].Up {
			continue
		}
		tag := &all[w.Node].Machine
		if w.Kind.IsOnDisk() {
			tag = &all[w.Node].Disk
		}
		if *tag == nil || importance(w, mainChange) >= importance(**tag, mainChange) {
			*tag = &w
		}
	}
	return all
}

// importance ranks work for a tag. The work that the headline is about comes first, then pending work, and then other
// work. Ties are broken by kind.
func importance(w stop.Work, mainChange *stop.Change) int {
	const tier = 100
	switch {
	case mainChange.IsAbout(w):
		return 2*tier + int(w.Kind)
	case w.IsPending && mainChange != nil:
		return tier + int(w.Kind)
	case w.IsPending:
		// The headline describes a single event, so that event's finished work outranks pending work.
		return int(w.Kind) - tier
	}
	return int(w.Kind)
}

// mergeRanges merges a node's work of the same kind on consecutive entries. For kinds that don't concern entries, it
// keeps only the latest work.
func mergeRanges(work []stop.Work) (merged []stop.Work) {
	for _, w := range work {
		i := slices.IndexFunc(merged, func(o stop.Work) bool {
			isAlike := o.Node == w.Node && o.Kind == w.Kind && o.IsPending == w.IsPending
			return isAlike && (!w.Kind.HasEntries() || o.Last+1 == w.First)
		})
		if i < 0 {
			merged = append(merged, w)
			continue
		}
		if w.Kind.HasEntries() {
			w.First = merged[i].First
		}
		merged[i] = w
	}
	return merged
}
