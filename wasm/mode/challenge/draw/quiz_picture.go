package draw

import (
	"cmp"
	"fmt"
	"strconv"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/ui"
)

// quizPicture draws a case of a quiz as a grid. Each row has a slot for each log index, so that the message's entries
// line up above the receiver's log.
type quizPicture struct {
	*ui.Builder
	*challenge.Case
	marked  bool // the player has answered, so the picture may give the answers away
	columns int
	count   int // the number of elements so far, which makes their keys unique
}

const quizPictureKey = "quiz.picture"

func drawQuizPicture(b *ui.Builder, parent string, c *challenge.Case, marked bool) {
	m := c.Message
	p := &quizPicture{
		Builder: b,
		Case:    c,
		marked:  marked,
		columns: max(4, len(c.Before.Log), int(m.GetIndex())+len(m.GetEntries())),
	}
	b.Add(parent, quizPictureKey, "div", "class", "quiz-picture", "role", "img", "data-testid", "quiz-picture",
		"aria-label", say.Sentences(c.Situation, ui.When(marked, c.Outcome)))
	_, slots := p.row("indexes", "")
	for i, slot := range slots[1:] {
		p.put(slot, "", ui.Either(i == 0, say.Fill("index {index}", i+1), strconv.Itoa(i+1)))
	}
	p.drawMessage()
	if marked {
		p.drawComparisons()
	}
	p.drawOwnState()
	if c.Before.Role == core.Leader && m.GetType() == raftpb.MsgAppResp {
		p.drawMatches()
	}
	p.drawOutcome()
}

// put adds an element, and returns its key.
func (p *quizPicture) put(parent, class string, text say.Text) string {
	p.count++
	return p.Text(parent, parent+"."+strconv.Itoa(p.count), "div", text, "class", class)
}

// row adds a row, and returns the keys of its label and its slots. slots[i] is for log index i, and slots[0] is the
// label.
func (p *quizPicture) row(class string, title say.Text) (label string, slots []string) {
	return p.rowIn(quizPictureKey, class, title)
}

func (p *quizPicture) rowIn(parent, class string, title say.Text) (label string, slots []string) {
	row := p.put(parent, "quiz-row "+class, "")
	label = p.put(row, "label", "")
	if title != "" {
		p.put(label, "title", title)
	}
	slots = []string{label}
	for all := p.put(row, "slots", ""); len(slots) <= p.columns; {
		slots = append(slots, p.put(all, "slot", ""))
	}
	return label, slots
}

func (p *quizPicture) putEntry(slot string, e *raftpb.Entry, committed bool) string {
	entry := p.put(slot, "cell "+ui.TermClass(e.GetTerm())+ui.When(committed, " committed"), "")
	p.put(entry, "number", fmt.Sprint(e.GetTerm()))
	if len(e.GetData()) > 0 {
		p.put(entry, "write", "")
		p.LastElement().Text = view.RequestLabel(string(e.GetData())) // A request is not translated.
	}
	return entry
}

func (p *quizPicture) drawMessage() {
	m := p.Message
	title, pill, caption, shown := say.Text("Append"), say.Text("append"), say.Text("term before"), fmt.Sprint(m.GetLogTerm())
	switch m.GetType() {
	case raftpb.MsgVote:
		title, pill, caption = "Vote for me?", "vote?", "last entry’s term"
	case raftpb.MsgHeartbeat:
		title, pill = "Heartbeat", "heartbeat"
	case raftpb.MsgAppResp:
		title, pill, caption, shown = say.Fill("I have index {index}", m.GetIndex()), "answer", "up to here", "✓"
	}
	term := ui.TermClass(m.GetTerm())
	p.put(quizPictureKey, "disc sender", core.NodeID(m.GetFrom()).String())
	p.put(p.put(quizPictureKey, "arrow "+term, ""), "tag", pill)
	label, slots := p.row("sent "+term, title)
	p.put(label, "of-term", ui.TermText(m.GetTerm()))
	if m.GetType() == raftpb.MsgApp || m.GetType() == raftpb.MsgHeartbeat {
		p.put(label, "", say.Fill("my commit: {index}", m.GetCommit()))
	}
	if m.GetIndex() > 0 {
		p.put(slots[m.GetIndex()], "ghost "+ui.TermClass(m.GetLogTerm()), shown)
		p.put(slots[m.GetIndex()], "caption", caption)
	}
	for _, e := range m.GetEntries() {
		p.putEntry(slots[e.GetIndex()], e, false)
		p.put(slots[e.GetIndex()], "caption", "new entry")
	}
}

// drawComparisons draws how the message's terms compare with the receiver's.
func (p *quizPicture) drawComparisons() {
	m, log := p.Message, p.Before.Log
	label, slots := p.row("compared", "")
	age := cmp.Compare(m.GetTerm(), uint64(p.Before.Term))
	p.put(label, "tag", [...]say.Text{"old term", "same term", "higher term"}[age+1])
	compare := func(index, term uint64) {
		words := say.Text("missing")
		if int(index) <= len(log) {
			words = ui.Either(log[index-1].GetTerm() == term, "same", "differs")
		}
		p.put(slots[index], "tag", words)
	}
	switch {
	case age < 0:
	case m.GetType() == raftpb.MsgVote:
		// Translators: how a candidate's log compares with the player's.
		words := [...]say.Text{"shorter", "same", "longer"}[cmp.Compare(int(m.GetIndex()), len(log))+1]
		if own := log[len(log)-1].GetTerm(); m.GetLogTerm() != own {
			words = ui.Either(m.GetLogTerm() > own, "newer", "older")
		}
		p.drawConnector(slots, int(m.GetIndex()), len(log))
		p.put(slots[m.GetIndex()], "tag", words)
	case m.GetType() == raftpb.MsgApp:
		compare(m.GetIndex(), m.GetLogTerm())
		for _, e := range m.GetEntries() {
			if !p.Reply.GetReject() && int(e.GetIndex()) <= len(log) {
				compare(e.GetIndex(), e.GetTerm())
			}
		}
	}
}

// drawConnector draws a horizontal line between the last index of the candidate's log (from) and that of the receiver's
// log (to), unless they are equal.
func (p *quizPicture) drawConnector(slots []string, from, to int) {
	first, last := min(from, to), max(from, to)
	for i := max(first, 1); i <= last && from != to; i++ {
		p.put(slots[i], "join"+ui.When(i == first, " first")+ui.When(i == last, " last")+ui.When(i == to, " down"), "")
	}
}

func (p *quizPicture) drawOwnState() {
	r := &p.Before
	disc := p.put(quizPictureKey, "disc you "+ui.TermClass(r.Term)+ui.When(r.Role == core.Leader, " leads"), "")
	p.put(disc, "title", "You")
	p.put(disc, "role", r.Role.String())
	p.put(disc, "of-term", ui.TermText(uint64(r.Term)))
	label, slots := p.row("yours", "Your log")
	p.put(label, "", say.Fill("commit {index}", uint64(r.Commit)))
	if p.Message.GetType() == raftpb.MsgVote {
		p.put(label, "", p.describeVote(r))
	}
	for i, e := range r.Log {
		entry := p.putEntry(slots[i+1], e, i < int(r.Commit))
		if p.marked && (i >= len(p.After.Log) || p.After.Log[i].GetTerm() != e.GetTerm()) {
			p.put(entry, "conflict", "≠")
		}
	}
}

func (p *quizPicture) describeVote(r *challenge.Receiver) say.Text {
	if r.Vote == 0 {
		return "no vote yet"
	}
	return ui.Either(uint64(r.Vote) == p.Message.GetTo(), "voted for yourself", say.Fill("voted for {node}", r.Vote))
}

// drawMatches draws a bar for each follower, whose length is the follower's match index.
func (p *quizPicture) drawMatches() {
	all := p.put(quizPictureKey, "matches "+ui.TermClass(p.Before.Term), "")
	for i, match := range p.Before.Match {
		if id := core.NodeID(i + 1); uint64(id) != p.Message.GetTo() {
			reach := match
			if p.marked {
				reach = p.After.Match[i]
			}
			label, slots := p.rowIn(all, "", id.String())
			p.put(label, "", say.Shown(say.Fill("match {index}", match))+ui.When(reach > match, fmt.Sprint(" → ", reach)))
			for index := 1; index <= reach; index++ {
				p.put(slots[index], "has"+ui.When(index > match, " gained"), "")
			}
		}
	}
}

func (p *quizPicture) drawOutcome() {
	label, slots := p.row("did"+ui.When(!p.marked, " unknown"), "What the library did")
	if !p.marked {
		p.put(label, "", "You see it after you answer.")
		return
	}
	r, kind := &p.After, p.Message.GetType()
	state := say.Fill("commit {index}", uint64(r.Commit))
	if kind == raftpb.MsgVote {
		state = p.describeVote(r)
	}
	p.put(label, "", ui.Commas(r.Role.String(), ui.TermText(r.Term), state))
	accepted := kind == raftpb.MsgApp && p.Reply != nil && !p.Reply.GetReject()
	switch {
	case p.Message.GetTerm() < uint64(r.Term):
		p.put(label, "", "ignores the message")
	case accepted:
		p.put(label, "", say.Fill("answers “have index {index}”", p.Reply.GetIndex()))
	case kind == raftpb.MsgApp, kind == raftpb.MsgVote:
		p.put(label, "", ui.Either(p.Reply.GetReject(), "answers “no”", "answers “yes”"))
	}
	for i, slot := range slots[1:] {
		if i < len(r.Log) {
			p.putEntry(slot, r.Log[i], i < int(r.Commit))
		} else if i < len(p.Before.Log) {
			p.put(slot, "caption", "deleted")
		}
	}
	if accepted {
		p.put(p.put(slots[p.Reply.GetIndex()], "checked", ""), "", "checked up to here")
	}
}
