package panel

import (
	"fmt"
	"slices"
	"strconv"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/source/follow"
	"glassraft/wasm/source/replay"
	"glassraft/wasm/vdom"
)

// messageState is the state of the message bar, which shows the event's messages and the journey of one of them.
type messageState struct {
	follower follow.Follower

	// The fields below were computed for this event and branch.
	event             *replay.Event
	branchFingerprint core.Fingerprint

	messages   []follow.Message
	chosen     int // the followed message's index, or -1 if it isn't listed, as when a crash ends its journey
	followed   follow.Message
	isPinned   bool            // the user chose the message, so it doesn't change with the current line
	journey    *follow.Journey // nil if there is no message
	limit      int             // the search limit that was used: follow.Near or follow.Far
	chosenStop int             // the index of the stop that the user has chosen, or -1
	showsAll   bool
}

// messagesShownMax is the number of message buttons that are shown until the user asks for all of them.
const messagesShownMax = 3

const (
	commandMessage     = "message"      // follows the event's message with this index
	commandAllMessages = "all-messages" // shows all messages, or only the first few
	commandStop        = "stop"         // goes to the journey's stop with this index
	commandFurther     = "further"      // looks further for stops that were not found
	commandPageEvent   = "page-event"   // returns to the event that the page shows
)

var messageCommands = commands{
	commandMessage: withoutRequest(func(m *Model, index string) {
		s := m.currentMessages()
		if i, err := strconv.Atoi(index); s != nil && err == nil && i >= 0 && i < len(s.messages) {
			s.choose(i, follow.Near)
			s.isPinned = true
			m.goToMessage()
		}
	}),
	commandAllMessages: withoutRequest(func(m *Model, _ string) { m.message.showsAll = !m.message.showsAll }),
	commandStop:        (*Model).goToStop,
	commandFurther: withoutRequest(func(m *Model, _ string) {
		if s := m.currentMessages(); s != nil && s.chosen >= 0 {
			s.choose(s.chosen, follow.Far)
			s.isPinned = true
		}
	}),
	commandPageEvent: withoutRequest(func(m *Model, _ string) {
		if m.event != nil {
			m.Show(m.view)
		}
	}),
}

// follower returns the follower, set to a branch that contains the shown event, and the fingerprint at the end of that
// branch.
func (m *Model) follower() (*follow.Follower, core.Fingerprint) {
	f, h, end := &m.message.follower, m.view.History, m.view.End
	f.Use(h, end)
	if !f.Contains(m.event.ID) {
		end = m.event.ID
		f.Use(h, end)
	}
	return f, h.Fingerprint(end)
}

// currentMessages updates and returns the message bar's state, or returns nil if no event is shown. Unless a message is
// pinned, it follows the message that belongs to the current line.
func (m *Model) currentMessages() *messageState {
	if m.event == nil {
		return nil
	}
	s := &m.message
	if _, end := m.follower(); s.event != m.event || s.branchFingerprint != end {
		s.enter(m.event, end)
	}
	if !s.isPinned && len(s.messages) > 0 {
		if index := follow.MessageAt(s.messages, m.at.line); index != s.chosen {
			s.choose(index, follow.Near)
		}
	}
	return s
}

// enter updates the state for a new event or branch. A message stays pinned if the event is unchanged, or is one of the
// message's stops.
func (s *messageState) enter(e *replay.Event, end core.Fingerprint) {
	isSameEvent, isSameBranch := s.event == e, s.branchFingerprint == end
	s.event, s.branchFingerprint, s.messages, s.chosenStop, s.showsAll = e, end, follow.Messages(e), -1, false
	if s.isPinned && isSameBranch {
		isHere := func(stop follow.Stop) bool { return stop.Event == e.ID && !stop.Copy }
		if i := slices.IndexFunc(s.journey.Stops, isHere); i >= 0 {
			s.chosen = s.journey.Stops[i].Message
			return
		}
	}
	if s.isPinned && isSameEvent && s.chosen >= 0 {
		s.choose(s.chosen, follow.Near)
		return
	}
	s.journey, s.chosen, s.isPinned = nil, -1, false
}

func (s *messageState) choose(index, limit int) {
	s.chosen, s.followed, s.limit, s.chosenStop = index, s.messages[index], limit, -1
	s.journey = s.follower.Journey(s.event, index, limit)
}

// goToMessage goes to the first line of the event that deals with the followed message, if there is one.
func (m *Model) goToMessage() {
	for _, stop := range m.message.journey.Stops {
		if line := stop.Line(m.event); line != nil {
			m.goToLine(line)
			return
		}
	}
}

// hasStop reports whether there is a journey that has a stop with this index.
func (s *messageState) hasStop(i int) bool {
	return s.journey != nil && 0 <= i && i < len(s.journey.Stops)
}

// goToStop goes to the line of a stop, and asks the page to move to the stop's event. If the page is locked, as in a
// challenge, the panel shows that event while the page stays where it is.
func (m *Model) goToStop(index string) Request {
	s := m.currentMessages()
	i, err := strconv.Atoi(index)
	if s == nil || err != nil || !s.hasStop(i) || s.journey.Stops[i].Event == history.Start {
		return Request{}
	}
	s.isPinned = true
	stop, h := s.journey.Stops[i], m.view.History
	fingerprint := h.Fingerprint(stop.Event)
	if m.view.Locked && stop.Event != m.event.ID {
		m.fingerprint = fingerprint
		m.showEvent(replay.Record(h, stop.Event, fingerprint))
	}
	m.await(fingerprint, func() {
		if s := m.currentMessages(); s.hasStop(i) && s.journey.Stops[i].Event == stop.Event {
			s.chosenStop = i
		}
		if line := stop.Line(m.event); line != nil {
			m.goToLine(line)
		}
	})
	if m.view.Locked || stop.Event == m.view.Event {
		return Request{}
	}
	return Request{Seek: stop.Event}
}

// drawMessage draws the bar above the calls. It is called only if an event is shown.
func (m *Model) drawMessage(g *vdom.Group, parent string) {
	s := m.currentMessages()
	if s.journey == nil {
		return
	}
	bar := g.Add(parent, Root+".message", "section", "class", "source-message", "aria-label", "Follow a message", "data-testid", "source-message")
	s.drawMessageButtons(g, bar)
	m.drawStops(g, bar)
	if m.event.ID != m.view.Event {
		h := m.view.History
		note := g.Add(bar, bar+".elsewhere", "p", "class", "source-elsewhere", "data-testid", "source-elsewhere")
		g.AddText(note, note+".text", "span", say.Fill("This tab shows event {event}. The cluster stays at event {latest}.", h.Depth(m.event.ID), h.Depth(m.view.End)))
		addButton(g, note, note+".back", say.Fill("Back to event {event}", h.Depth(m.view.Event)), commandPageEvent, "", "class", "source-link")
	}
}

var roleNames = [...]say.Text{
	// Translators: A heading in front of some of an event's messages.
	follow.Received: "Received", follow.InNetwork: "In the network", follow.InReady: "In the Ready", follow.Response: "Responses", follow.Created: "Outgoing",
}

// drawMessageButtons draws a button for each message of the event.
func (s *messageState) drawMessageButtons(g *vdom.Group, bar string) {
	row := g.Add(bar, bar+".choice", "div", "class", "source-choice")
	if s.chosen < 0 {
		s.drawMessageButton(g, row, -1, s.followed)
	}
	hidden, named := 0, [len(roleNames)]bool{}
	for i, message := range s.messages {
		// Don't hide a single message, because the "1 more" button would take as much room.
		if i >= messagesShownMax && i != s.chosen && !s.showsAll && len(s.messages) > messagesShownMax+1 {
			hidden++
			continue
		}
		if !named[message.Role] {
			named[message.Role] = true
			g.AddText(row, fmt.Sprint(row, ".role.", message.Role), "b", roleNames[message.Role])
		}
		s.drawMessageButton(g, row, i, message)
	}
	if hidden > 0 || s.showsAll {
		// Translators: A button that shows further messages.
		addButton(g, row, row+".more", either(s.showsAll, "Show fewer", say.Fill("{count} more", hidden)), commandAllMessages, "", "class", "source-link")
	}
}

func (s *messageState) drawMessageButton(g *vdom.Group, row string, index int, message follow.Message) {
	key := g.Add(row, fmt.Sprint(row, ".", index), "button", "type", "button", "class", "source-offer", "data-source", commandMessage,
		"data-arg", strconv.Itoa(index), "aria-pressed", strconv.FormatBool(index == s.chosen), "data-testid", "source-offer")
	drawPill(g, key, key+".pill", message.Raft)
	if index == s.chosen && message.To != 0 {
		g.AddText(key, key+".type", "code", message.Raft.GetType().String())
	}
	text := destination(message.From, message.To)
	switch {
	case message.From == message.To:
	case message.Role == follow.Received:
		// Translators: Follows the label of a message.
		text = say.Fill("from {sender}", message.From)
	case message.Role == follow.InNetwork:
		text = say.Fill("from {sender} to {receiver}", message.From, message.To)
	}
	g.AddText(key, key+".peer", "span", text)
}

func destination(from, to core.NodeID) say.Text {
	switch to {
	case 0:
		// Translators: Follows the label of a message.
		return "to nobody"
	case from:
		// Translators: Follows the label of a message that a node sends to itself.
		return "to itself"
	}
	// Translators: Follows the label of a message.
	return say.Fill("to {receivers}", to)
}

// drawPill draws a message as the stage does.
func drawPill(g *vdom.Group, parent, key string, message *raftpb.Message) {
	if message.GetTo() == raft.None {
		// Translators: The label of a message whose fields a buggy driver has reset.
		g.AddText(parent, key, "span", "emptied", "class", "source-pill response t0")
		return
	}
	class := "source-pill " + termClass(message.GetTerm())
	class += when(raft.IsResponseMsg(message.GetType()), " response")
	class += when(message.GetType() == raftpb.MsgSnap, " snapshot")
	g.AddText(parent, key, "span", view.BriefOf(message), "class", class)
	setCodeTitle(g, message.GetType().String())
}

// termClass returns the class with a term's colour; see base.css.
func termClass(term uint64) string {
	const colours = 8
	if term == 0 {
		return "t0"
	}
	return fmt.Sprint("t", (term-1)%colours+1)
}
