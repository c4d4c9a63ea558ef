package narration

import (
	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/narration/stop"
)

// WithRestartDetails returns a copy of the description. If it is about a restart, the copy's sentence says what the
// node has read from its disk.
func (d Description) WithRestartDetails(h *history.History) *Description {
	fx, isRestart := d.Moment.Effects.First(core.KindNodeRestarted).(core.NodeRestarted)
	if !isRestart || d.Event != d.Stop.MainChange.Event {
		return &d
	}
	var fault say.Text
	if d.Stop.MainChange.Kind != stop.Action { // The stop is about a driver's bug or a violation.
		fault = d.Sentence
	}
	var restarted, restored []core.NodeID
	for _, w := range stop.WorkBetween(h, d.Stop.Previous.End(), d.Stop.Event) {
		switch {
		case w.Kind == stop.ReadAtRestart:
			restarted = append(restarted, w.Node)
		case w.Kind == stop.RestoredSnapshot && restarted != nil:
			restored = append(restored, w.Node)
		}
	}
	if d.Moment.Effects.First(core.KindOptionsChanged) != nil { // The old sentence names the options.
		d.Others = append([]say.Text{d.Sentence}, d.Others...)
	}
	down := &d.Moment.Before.Nodes[fx.Node-1]
	if down.Saved.Commit > 0 {
		d.PaperRule, d.Source = commitIsVolatile, ""
	}
	if len(restarted) == 1 {
		d.Sentence = say.Sentences(fault, describeDisk(down), describeMachine(down.Log.Snapshot.ID.Index, fx.Durable))
		return &d
	}
	d.Sentence = say.Sentences(fault, say.Text("Each reads its term, vote, entries and commit index from its disk."))
	if restored != nil {
		restores := NewPhrase("{nodes} restores its snapshot.", "{nodes} restore their snapshots.")
		d.Sentence = say.Sentences(d.Sentence, restores.Say(len(restored), names(restored)))
	}
	return &d
}

// describeDisk says what a node that is down will find on its disk, apart from a snapshot.
func describeDisk(n *view.Node) say.Text {
	vote, entries := say.Text("no vote on record"), say.Text("no entries")
	if n.Saved.Vote != 0 {
		vote = say.Fill("its vote for {candidate}", n.Saved.Vote)
	}
	if count := len(n.Log.Entries); count > 0 {
		entries = say.Count(count, "{n} entry", "{n} entries")
	}
	return say.Fill("Its disk has term {term}, {vote}, {entries} and commit index {index}.", n.Saved.Term, vote, entries, n.Saved.Commit)
}

func describeMachine(snapshot core.Index, isDurable bool) say.Text {
	switch {
	case isDurable && snapshot > 0:
		return say.Fill("Its state machine is on disk too, so it needn’t restore its snapshot of index {index}.", snapshot)
	case isDurable:
		return "Its state machine is on disk too."
	case snapshot > 0:
		return say.Fill("Its snapshot restores the state machine up to index {index}.", snapshot)
	}
	return "Its state machine starts empty."
}
