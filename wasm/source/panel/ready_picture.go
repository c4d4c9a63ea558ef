package panel

import (
	"fmt"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/source/follow"
	"glassraft/wasm/vdom"
)

// These limit how many entries and messages are drawn in each list.
const (
	readyEntriesMax  = 3
	readyMessagesMax = 4
)

// readyPicture draws the parts of a Ready.
type readyPicture struct {
	*vdom.Group
	ready follow.Ready
	node  *core.Node // after the event
}

func (p readyPicture) draw(section string) {
	r := p.ready
	isVoteRequest := func(m *raftpb.Message) bool { return m.GetType() == raftpb.MsgVote }
	if r.Async && slices.ContainsFunc(r.Raft.Messages, isVoteRequest) {
		note := p.Add(section, section+".vote", "p", "class", "source-ready-note", "data-testid", "source-ready-vote")
		p.AddText(note, note+".text", "span", "A driver should hold a vote request until the log is on disk. This one sends it at once.")
		p.AddText(note, note+".lesson", "button", "Lesson", "type", "button", "class", "source-link", "title", "Open the lesson on what can go wrong",
			"data-act", string(action.OpenLesson), "data-arg", "vote-for-a-lost-log")
	}
	list := p.Add(section, section+".parts", "ul", "class", "source-parts"+when(r.Async, " async"))
	appendRequest := p.requestFor(raft.LocalAppendThread)
	// Translators: In the tab Source, the first part of a Ready: write to disk.
	p.drawWrite(p.addPart(list, "write", either(r.Async, say.ShownAs("to disk", "Write"), "1 Write"), r.Write, appendRequest))
	p.drawSend(p.addPart(list, "send", either(r.Async, "Send", "2 Send"), r.Send, nil))
	p.drawApply(p.addPart(list, "apply", either(r.Async, "Apply", "3 Apply"), r.Apply, p.requestFor(raft.LocalApplyThread)))
	if !r.Async {
		// Translators: Advance is the name of a function.
		// Translators: What the driver does by calling Advance.
		p.addNote(p.addPart(list, "advance", "4 Advance", r.Advance, nil), "about", "report it all done")
	}
}

var progressStyles = [...]struct {
	class string
	word  say.Text
}{
	// Translators: In the tab Source, how far the driver has come with a part of a Ready.
	follow.Empty: {"empty", ""}, follow.Done: {"done", "done"}, follow.Next: {"due", "next"},
	follow.Waiting: {"waiting", "waits"}, follow.Failed: {"failed", "failed"},
}

// addPart adds the box for one part of the Ready. request is the part's MsgStorageAppend or MsgStorageApply, or nil.
func (p readyPicture) addPart(list, name string, title say.Text, progress follow.Progress, request *raftpb.Message) string {
	style := progressStyles[progress]
	part := p.Add(list, list+"."+name, "li", "class", "source-part "+style.class, "data-testid", "source-ready-"+name)
	head := p.Add(part, part+".head", "div", "class", "source-part-head")
	p.AddText(head, head+".title", "b", title)
	if request != nil {
		p.AddText(head, head+".request", "code", request.GetType().String())
	}
	p.AddText(head, head+".progress", "span", style.word)
	return part
}

func (p readyPicture) addNote(part, name string, text say.Text) {
	p.AddText(part, part+"."+name, "p", text, "class", "note")
}

func (p readyPicture) drawWrite(part string) {
	rd := p.ready.Raft
	if p.ready.Write == follow.Empty {
		p.addNote(part, "nothing", "nothing")
		return
	}
	request := p.requestFor(raft.LocalAppendThread)
	hasSnapshot := !raft.IsEmptySnap(rd.Snapshot)
	if hasSnapshot {
		p.AddText(part, part+".snapshot", "span", say.Fill("snapshot up to {index}", rd.Snapshot.GetMetadata().GetIndex()), "class", "source-pill snapshot")
	}
	p.drawEntries(part, rd.Entries, p.classOfWritten)
	if hard := core.HardStateOf(rd.HardState); !raft.IsEmptyHardState(rd.HardState) {
		text := say.Fill("term {term}, vote {node}, commit {commit}", hard.Vote.Term, hard.Vote.Node, hard.Commit)
		if hard.Vote.Node == 0 {
			text = say.Fill("term {term}, no vote, commit {commit}", hard.Vote.Term, hard.Commit)
		}
		p.AddText(part, part+".hard", "p", text)
		setCodeTitle(p.Group, "HardState")
		if hard.Vote.Node != 0 && p.ready.Write == follow.Done && p.lacksVoteOnDisk() {
			p.AddText(part, part+".no-vote", "p", "this buggy driver has left out the vote", "class", "bad")
		}
	}
	switch {
	case rd.MustSync:
		// Translators: The write must be flushed to disk.
		p.AddText(part, part+".sync", "p", "must sync", "class", "note")
		setCodeTitle(p.Group, "MustSync: true")
	case hasSnapshot: // MustSync ignores snapshots, so "no sync needed" would be wrong.
	case raft.IsEmptyHardState(rd.HardState):
		p.addNote(part, "nothing", "nothing new, but earlier writes come first")
	default:
		p.AddText(part, part+".sync", "p", "no sync needed", "class", "note")
		setCodeTitle(p.Group, "MustSync: false")
	}
	p.drawResponses(part, request)
	breaks := p.node.Options().Breaks
	mayRespondEarly := breaks.Has(core.BreakAcknowledgedBeforeWrite) || breaks.Has(core.BreakResponsesOutOfOrder)
	if mayRespondEarly && len(request.GetResponses()) > 0 {
		p.AddText(part, part+".bug", "p", "this buggy driver may not wait for the write", "class", "bad")
	}
}

// lacksVoteOnDisk reports whether a deliberate bug has kept the vote from the disk. A script can turn the bug off during a run.
func (p readyPicture) lacksVoteOnDisk() bool {
	return p.node.Saved().Vote.Node == 0 && p.node.Options().Breaks.Has(core.BreakVoteNotPersisted)
}

// classOfWritten returns the CSS class for an entry in the Write part. As in the log view, an entry is dashed until it
// is on disk, and filled once it is committed.
func (p readyPicture) classOfWritten(e *raftpb.Entry) string {
	if p.ready.Write != follow.Done {
		return "unsaved"
	}
	term, err := p.node.Disk().Term(e.GetIndex())
	isOnDisk := err == nil && term == e.GetTerm()
	if !isOnDisk || core.Index(e.GetIndex()) > p.node.State().Commit {
		return "uncommitted"
	}
	return "committed"
}

func (p readyPicture) drawSend(part string) {
	var messages []*raftpb.Message
	for _, m := range p.ready.Raft.Messages {
		if !raft.IsLocalMsgTarget(m.GetTo()) {
			messages = append(messages, m)
		}
	}
	if len(messages) == 0 {
		p.addNote(part, "nothing", "nothing")
	}
	p.drawMessages(part, messages, "")
}

func (p readyPicture) drawApply(part string) {
	rd := p.ready.Raft
	if p.ready.Apply == follow.Empty {
		p.addNote(part, "nothing", "nothing")
	}
	request := p.requestFor(raft.LocalApplyThread)
	p.drawEntries(part, rd.CommittedEntries, func(*raftpb.Entry) string { return "committed" })
	if reads := rd.ReadStates; len(reads) > 0 {
		var index uint64
		for _, read := range reads {
			index = max(index, read.Index)
		}
		text := say.Fill("answer a read once index {index} is applied", index)
		if len(reads) > 1 {
			text = say.Count(len(reads), "answer {n} read once index {index} is applied", "answer {n} reads, the last once index {index} is applied", index)
		}
		p.AddText(part, part+".reads", "p", text)
		setCodeTitle(p.Group, "ReadStates")
	}
	p.drawResponses(part, request)
}

// requestFor returns the Ready's message to the append or apply thread, or nil.
func (p readyPicture) requestFor(thread uint64) *raftpb.Message {
	for _, m := range p.ready.Raft.Messages {
		if m.GetTo() == thread {
			return m
		}
	}
	return nil
}

func (p readyPicture) drawResponses(part string, request *raftpb.Message) {
	// Translators: In front of the responses that are sent after a write or an apply.
	p.drawMessages(part, request.GetResponses(), "then")
}

// drawMessages draws a list of messages after an optional label. Consecutive messages that look the same share a pill.
func (p readyPicture) drawMessages(part string, messages []*raftpb.Message, label say.Text) {
	if len(messages) == 0 {
		return
	}
	list := p.Add(part, part+".messages", "div", "class", "source-messages")
	for i := 0; len(messages) > 0; i++ {
		if i == readyMessagesMax-1 && len(messages) > 1 {
			p.addNote(list, "more", say.Fill("and {count} more", len(messages)))
			return
		}
		first, peers, n := messages[0], []string{}, 0
		for ; n < len(messages) && (n == 0 || p.sharePill(first, messages[n-1], messages[n])); n++ {
			peers = append(peers, core.NodeID(messages[n].GetTo()).String())
		}
		item := p.Add(list, fmt.Sprint(list, ".", i), "p")
		if i == 0 && label != "" {
			p.AddText(item, item+".word", "span", label, "class", "note")
		}
		drawPill(p.Group, item, item+".pill", first)
		to := destination(p.ready.Node, core.NodeID(first.GetTo()))
		if n != 1 {
			to = say.Fill("to {receivers}", say.Commas(peers))
		}
		p.AddText(item, item+".to", "span", to)
		messages = messages[n:]
	}
}

// sharePill reports whether m can be added to the pill that so far covers the messages from first to previous.
func (p readyPicture) sharePill(first, previous, m *raftpb.Message) bool {
	self := uint64(p.ready.Node)
	firstGoesToPeer := first.GetTo() != self && first.GetTo() != raft.None
	goesToLaterPeer := m.GetTo() != self && m.GetTo() > previous.GetTo()
	saysTheSame := m.GetType() == first.GetType() && m.GetTerm() == first.GetTerm() && view.BriefOf(m) == view.BriefOf(first)
	return firstGoesToPeer && goesToLaterPeer && saysTheSame
}

// drawEntries draws entries as the log view does. classOf returns each entry's CSS class.
func (p readyPicture) drawEntries(part string, entries []*raftpb.Entry, classOf func(*raftpb.Entry) string) {
	if len(entries) == 0 {
		return
	}
	list := p.Add(part, part+".entries", "div", "class", "source-ready-entries")
	for i, raw := range entries {
		if i == readyEntriesMax-1 && len(entries) > readyEntriesMax {
			p.AddText(list, list+".more", "span", fmt.Sprintf("+%d", len(entries)-i), "title", say.Fill("and {count} more", len(entries)-i))
			break
		}
		const wordsMax, aboutMax = 6, 200
		e := view.EntryOf(raw)
		var content any = say.Verbatim(english.Clip(e.Text, aboutMax))
		if e.Kind == view.KindConfiguration || e.Kind == view.KindNoOp {
			content = clipWords(e.Text, aboutMax)
		}
		about := say.Fill("index {index}, term {term}: {content}", e.ID.Index, e.ID.Term, content)
		class := "source-entry " + classOf(raw) + " " + termClass(raw.GetTerm())
		box := p.Add(list, fmt.Sprint(list, ".", i), "span", "class", class, "role", "img", "aria-label", about, "title", about)
		p.AddText(box, box+".term", "b", strconv.FormatUint(raw.GetTerm(), 10))
		if words := e.Words(); e.Kind == view.KindConfiguration {
			p.AddText(box, box+".change", "span", clipWords(words, 2*wordsMax))
		} else if words != "" {
			p.AddText(box, box+".write", "code", english.Clip(words, wordsMax))
		}
	}
	first, last := entries[0].GetIndex(), entries[len(entries)-1].GetIndex()
	p.AddText(list, list+".indexes", "span", either(first == last, say.Fill("index {index}", first), say.Fill("index {first} to {last}", first, last)))
}

// clipWords clips a text and its translation.
func clipWords(text string, limit int) string {
	return say.Edit(text, func(text string) string { return english.Clip(text, limit) })
}
