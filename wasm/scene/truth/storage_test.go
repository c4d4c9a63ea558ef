package truth_test

import (
	"fmt"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
	"glassraft/wasm/app"
	"glassraft/wasm/picture/panels"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
)

func (j *judge) snapshots(o node) {
	row := fmt.Sprintf("log.%d", o.ID())
	j.check("dashed snapshot", row+".snapshot", j.is(row+".snapshot.unsaved", "unsaved") == (o.pending > 0))
	if o.pending > 0 {
		j.check("unsaved snapshot", row+".snapshot", numbers(j.label(row + ".snapshot"))[0] == o.pending)
	}
	key := ui.Either(j.label(row+".snapshot") == "", row+".lid", row+".snapshot")
	if j.isStorage {
		key = row + ".saved-snapshot"
	}
	meta, kv := o.snapshot.GetMetadata(), fsm.NewKV()
	if meta.GetIndex() == 0 || o.pending > 0 && !j.isStorage {
		return
	}
	require.NoError(j.t, kv.Restore(o.snapshot.GetData()))
	title, holds, _ := strings.Cut(j.drawn[key+".title"].Text, ": ")
	j.check("snapshot on disk", key, strings.Contains(title, fmt.Sprintf("napshot to index %d, term %d", meta.GetIndex(), meta.GetTerm())))
	if values, _, _ := strings.Cut(holds, " · "); strings.Contains(values, "=") {
		j.check("snapshot's values", key, slices.EqualFunc(strings.Split(values, ", "), valuesOf(kv), isClipOf))
	}
}

func (j *judge) hardState(o node) {
	line := func(name string, want *pb.HardState) {
		key := fmt.Sprintf("log.%d.disk.%s", o.ID(), name)
		number := func(part string) uint64 { return append(numbers(j.drawn[key+part].Text), 0)[0] }
		vote := number(".vote")
		if j.is(key+".vote", "struck") {
			vote = 0
		}
		j.check("term, vote and commit", key, number(".term") == want.GetTerm() && vote == want.GetVote() && number(".commit") == want.GetCommit())
	}
	line("saved", o.hard)
	if o.Up() {
		line("now", o.status.HardState)
	}
}

// tags checks that every tag is true, and that an event's work leaves no line without one.
func (j *judge) tags(o node, isAtRest bool) {
	disk, machine, answers := j.workOf(o)
	for line, done := range map[string][]string{"disk": disk, "machine": machine} {
		key := fmt.Sprintf("log.%d.work.%s", o.ID(), line)
		words, note, _ := strings.Cut(j.label(key), ", ")
		if words == "" {
			mayOmit := !j.byEvents || isAtRest || !o.Up()
			j.check("missing tag", key, done == nil || mayOmit)
			continue
		}
		if j.is(key, "pending") {
			done = pendingOf(o)
		} else {
			done = slices.Concat(done, answers)
		}
		j.check("tag's note", key, note == "" || slices.Contains(done, note))
		verb, indexes, hasIndexes := strings.Cut(words, " index ")
		if !hasIndexes {
			j.check("tag", key, slices.Contains(done, words))
			continue
		}
		ends := numbers(indexes)
		for i := ends[0]; i <= ends[len(ends)-1]; i++ {
			j.check("tag", key, slices.Contains(done, fmt.Sprint(verb, " ", i)))
		}
	}
}

// workOf returns all that the tags of a node may say about the latest effects.
func (j *judge) workOf(o node) (disk, machine, answers []string) {
	add := func(list *[]string, id core.NodeID, words ...string) {
		if id == o.ID() {
			*list = append(*list, words...)
		}
	}
	for _, fx := range j.effects {
		switch fx := fx.(type) {
		case core.HardStateSaved:
			add(&disk, fx.Node, changesOf("saved", fx.Before, fx.After)...)
		case core.EntriesAppended:
			add(&disk, fx.Node, eachEntry("saved", fx.Entries)...)
			for i := fx.Overwritten - fx.Replaced; i < fx.Overwritten; i++ {
				add(&disk, fx.Node, fmt.Sprint("deleted ", fx.Entries[0].GetIndex()+uint64(i)))
			}
		case core.SnapshotTaken:
			add(&disk, fx.Node, "saved snapshot")
		case core.Compacted:
			add(&disk, fx.Node, fmt.Sprint("compacted to ", fx.ID.Index))
		case core.SnapshotInstalled:
			add(&disk, fx.Node, "installed snapshot")
			add(&machine, fx.Node, "restored snapshot")
		case core.NodeRestarted:
			add(&disk, fx.Node, "read at restart")
			if fx.Applied > 0 && !fx.Durable {
				add(&machine, fx.Node, "restored snapshot")
			}
		case core.Applied:
			verb := ui.Either(fx.Err != nil, "refused ", ui.Either(fx.SkippedBySequence > 0, "skipped ", "applied "))
			add(&machine, fx.Node, fmt.Sprint(verb, fx.Entry.GetIndex()))
		case core.MessageSent:
			if disk != nil && raft.IsResponseMsg(fx.Message.Raft.GetType()) {
				add(&answers, fx.Message.From(), fmt.Sprint("then answered ", fx.Message.To()))
			}
		}
	}
	return disk, machine, answers
}

// pendingOf returns all that a dashed tag may say.
func pendingOf(o node) (words []string) {
	if o.Stuck() {
		words = eachEntry("saving", o.Unsaved())
	}
	writes, _ := o.Pending()
	for _, op := range writes {
		words = append(words, eachEntry("saving", op.Entries)...)
		if next, has := op.HardState(); has {
			words = append(words, changesOf("saving", o.Saved(), next)...)
		}
		_, hasSnapshot := op.Snapshot()
		hasAnswer := slices.ContainsFunc(op.Responses(), func(m *pb.Message) bool { return m.GetTo() != uint64(o.ID()) })
		words = append(words, ui.When(hasSnapshot, "saving snapshot"), ui.When(hasAnswer, "its answer waits"))
	}
	return words
}

func eachEntry(verb string, entries []*pb.Entry) (words []string) {
	for _, e := range entries {
		words = append(words, fmt.Sprint(verb, " ", e.GetIndex()))
	}
	return words
}

func changesOf(verb string, was, is core.HardState) (words []string) {
	if is.Vote.Term != was.Vote.Term {
		words = append(words, verb+" term")
	}
	if is.Vote != was.Vote && is.Vote.Node != 0 {
		words = append(words, verb+" vote")
	}
	if is.Commit != was.Commit {
		words = append(words, verb+" commit")
	}
	return words
}

// inspector opens the first few indexes, and checks what the Inspector says about each node.
func (j *judge) inspector(m *app.Model) {
	for index := uint64(1); index <= 5; index++ {
		m.Panels.Select(panels.Selection{Index: core.Index(index)})
		m.Panels.Tab = panels.TabInspector
		j.read(new(scene.Painter).Draw(m))
		for _, n := range j.twin.Nodes() {
			o, key := inspect(n), fmt.Sprintf("entry.%d", n.ID())
			text, e := j.drawn[key+".text"].Text, o.log[index]
			isCovered := index <= max(o.pending, o.snapshot.GetMetadata().GetIndex())
			j.check("Inspector: "+text, key, text != "" && strings.HasPrefix(text, "in its snapshot") == (isCovered && e == nil))
			j.check("Inspector's term", key, j.drawn[key+".term"].Text == ui.When(e != nil, fmt.Sprint(e.GetTerm())))
			_, got := j.applies[[3]uint64{uint64(n.ID()), index, e.GetTerm()}]
			j.check("Inspector's state", key, got || isCovered || !strings.HasPrefix(j.drawn[key+".state"].Text, "applied"))
		}
	}
}
