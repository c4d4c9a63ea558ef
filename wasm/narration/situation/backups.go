package situation

import (
	"reflect"
	"slices"

	"glassraft/core"
	"glassraft/core/say"
)

// hasRiskyBackup reports whether a node's disk was restored from a backup that may lack some of its votes or entries,
// and the node hasn't learned of a new commit since. A backup is harmless only if it is the node's own, equals the disk
// that it replaced, and that disk was the original one.
func (f *facts) hasRiskyBackup(id core.NodeID) bool {
	events := f.replacements[id]
	if events == nil {
		return false
	}
	last := events[len(events)-1]
	mark := f.History.Mark(last)
	hasCaughtUp := f.hasRestarted[id] && f.node(id).Commit > mark.Commit
	if mark.Kind != core.KindRestoreDisk || hasCaughtUp {
		return false
	}
	m, err := f.Moments.At(f.History, last)
	if err != nil || len(events) > 1 {
		return true
	}
	restored := m.Effects.First(core.KindDiskRestored).(core.DiskRestored)
	return restored.Copy.Node != id || !reflect.DeepEqual(m.Before.Nodes[id-1], m.After.Nodes[id-1])
}

// warnOfBackups returns a warning if one of the moves restarts a node from a risky backup, and otherwise "".
func (f *facts) warnOfBackups(moves []Move) say.Text {
	var nodes []core.NodeID
	for _, move := range moves {
		for _, e := range move.Events {
			if restart, is := e.(core.Restart); is && f.hasRiskyBackup(restart.Node) {
				nodes = append(nodes, restart.Node)
			}
		}
	}
	if nodes == nil {
		return ""
	}
	slices.Sort(nodes)
	return say.Fill("Restarting {nodes} may be unsafe, because a backup can lack votes and entries.", names(slices.Compact(nodes)))
}
