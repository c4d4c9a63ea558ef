package challenge

import (
	"slices"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/action"
	"glassraft/wasm/panels"
)

// Play makes a move for the player: the Text of one of the mode's Moves, or a challenge.Claim.
func (m *Model) Play(text string) error {
	s, h := m.Mode(), m.session.History()
	if !s.IsOwn() {
		return say.Error("these moves are a replay, and can’t be changed")
	}
	own := &s.own
	if err := h.Seek(own.steps[own.at].event); err != nil {
		return err
	}
	r := newRecorder(h)
	next, err := own.attempt().Play(r, text)
	if err != nil {
		return err
	}
	if next.Verdict() == challenge.WrongReason {
		return say.Error("that reason doesn’t settle it")
	}
	if own.at+1 == len(own.steps) || own.steps[own.at+1].Last.Text != next.Last.Text { // Otherwise the undone moves can still be redone.
		own.steps = append(slices.Clone(own.steps[:own.at+1]), s.newStep(r, next, h.At()))
		m.forgetDeadEnd()
	}
	if next.Verdict() == challenge.Solved {
		m.course.RecordSolved(s.source.Name, next.Count)
	}
	return m.show(own.at + 1)
}

// playFrom plays a move whose button then disappears, and moves the focus to where the player will probably go on.
func (m *Model) playFrom(text string) error {
	s, before, piece := m.Mode(), m.session.Frame, m.panels.Selection
	if piece == (panels.Selection{}) {
		piece = s.Pointed
	}
	if err := m.Play(text); err != nil {
		return err
	}
	move := s.Shown().Last
	switch {
	case s.Shown().Verdict() == challenge.Solved:
		s.focus(FocusVerdict, panels.Selection{})
	case len(s.Moves) == 0:
		s.focus(FocusOutcome, panels.Selection{})
	case piece == PieceOf(move) && piece != panels.Selection{}:
		s.focus(FocusPiece, m.nextPiece(move, before))
	case s.Listing:
		s.focus(FocusList, panels.Selection{})
	case len(s.MovesOf(panels.Selection{})) > 0:
		s.focus(FocusPanel, panels.Selection{})
	default:
		s.focus(FocusPiece, m.nextPiece(move, before))
	}
	return nil
}

// nextPiece returns where the player will probably go on: at a message that the move has sent, or else at an older one that can be
// played, or else at the node at which the move happened.
func (m *Model) nextPiece(move challenge.Move, before *view.Frame) panels.Selection {
	playable := m.playableMessages(false)
	for _, piece := range playable {
		if _, old := before.Message(piece.Message); !old {
			return piece
		}
	}
	v, isMessage := before.Message(move.Message)
	switch {
	case isMessage && len(playable) > 0:
		return playable[0]
	case isMessage && int(v.To) <= len(m.session.Frame.Nodes):
		return panels.Selection{Node: v.To}
	}
	return panels.Selection{Node: max(move.Node, 1)}
}

// playableMessages returns the messages on the stage that have moves, and whose receiver is down or, if isDown is false, up.
func (m *Model) playableMessages(isDown bool) (pieces []panels.Selection) {
	f := m.session.Frame
	for _, v := range f.Messages[:min(len(f.Messages), MessagesMax)] {
		piece := panels.Selection{Message: v.ID}
		if v.Local || v.From == v.To {
			continue
		}
		if to, ok := f.Node(v.To); ok && to.Up != isDown && len(m.Mode().MovesAt(piece)) > 0 {
			pieces = append(pieces, piece)
		}
	}
	return pieces
}

// chooseNextMessage opens the moves of the message after the chosen one. Messages to nodes that are down come last.
func (m *Model) chooseNextMessage() {
	pieces := append(m.playableMessages(false), m.playableMessages(true)...)
	if len(pieces) > 0 {
		next := pieces[(slices.Index(pieces, m.panels.Selection)+1)%len(pieces)]
		m.panels.Restore(m.panels.Tab, panels.Selection{})
		m.choosePiece(next)
	}
}

// MessagesMax limits the messages on the stage. The list of all moves has the others.
const MessagesMax = 60

// PieceOf returns the node or message at which a move is offered; the zero value if it concerns the whole cluster.
func PieceOf(move challenge.Move) panels.Selection {
	return panels.Selection{Node: move.Node, Message: move.Message}
}

// MovesOf returns the possible moves of a node or a message, or for the zero value those that concern the whole cluster.
func (s *Mode) MovesOf(piece panels.Selection) (moves []challenge.Move) {
	for _, move := range s.Moves {
		if PieceOf(move) == piece {
			moves = append(moves, move)
		}
	}
	return moves
}

// MovesAt returns the moves that appear beside a node or a message. A message that can't be delivered alone also gets the moves that
// deliver many.
func (s *Mode) MovesAt(piece panels.Selection) []challenge.Move {
	moves := s.MovesOf(piece)
	if piece.Message == (core.MsgID{}) || !s.DeliversTogether() {
		return moves
	}
	isOtherVerb := func(move challenge.Move) bool { return verbOf(move.Text) != "stabilize" }
	return append(slices.DeleteFunc(s.MovesOf(panels.Selection{}), isOtherVerb), moves...)
}

// HasJustDropped reports whether the last of the shown moves dropped a message.
func (s *Mode) HasJustDropped() bool {
	last, _ := s.Shown().Last.Action().(script.Do)
	_, isDrop := last.Event.(core.Drop)
	return isDrop
}

// DeliversTogether reports whether the challenge has no move that delivers a single message.
func (s *Mode) DeliversTogether() bool {
	for _, allow := range s.Challenge.Allowed {
		if verbOf(allow.Pattern) == "deliver" {
			return false
		}
	}
	return true
}

// show goes to the state after a number of the shown moves.
func (m *Model) show(count int) error {
	s := m.Mode()
	l := s.shown()
	if count < 0 || count >= len(l.steps) {
		return action.ErrGone
	}
	s.Before = nil
	if count == l.at+1 {
		s.Before = m.session.Frame
	}
	l.at, s.waitedMs = count, 0
	m.panels.Restore(m.panels.Tab, panels.Selection{})
	s.Moves, s.Pointed, s.Claiming, s.Copied = nil, panels.Selection{}, false, ""
	s.Focus.Place = FocusNowhere
	if err := m.session.Seek(l.steps[count].event); err != nil {
		return err
	}
	if s.IsOwn() {
		s.Moves = fitPartitions(l.attempt().Moves(m.session.History()), m.session.History().Cluster())
	}
	m.searchDeadEnd()
	m.save()
	return m.summarise()
}

// fitPartitions leaves out the partition that is in place, and adds "instead" to each one that would repair links,
// unless the challenge has its own words for it.
func fitPartitions(moves []challenge.Move, c *core.Cluster) (fitted []challenge.Move) {
	for _, move := range moves {
		do, _ := move.Action().(script.Do)
		if partition, is := do.Event.(core.Partition); is {
			cuts, repairs := partitionEffects(partition, c)
			if !cuts && !repairs {
				continue
			}
			if repairs && !move.IsLabelled() {
				// Translators: {move} cuts off some nodes, and takes the place of the present partition.
				move.Words = say.Fill("{move} instead", move.Words)
				move.Label = move.Words
			}
		}
		fitted = append(fitted, move)
	}
	return fitted
}

// partitionEffects reports whether a partition would cut any link, and whether it would repair any.
func partitionEffects(partition core.Partition, c *core.Cluster) (cuts, repairs bool) {
	var side [core.NodesMax + 1]int // 0 for the nodes that are in no group
	for i, group := range partition.Groups {
		for _, id := range group {
			side[min(id, core.NodesMax)] = i + 1
		}
	}
	for _, from := range c.Nodes() {
		for _, to := range c.Nodes() {
			_, isCut, _ := c.Link(core.LinkID{From: from.ID(), To: to.ID()}) // A node has no link to itself.
			apart := side[from.ID()] != side[to.ID()]
			cuts, repairs = cuts || apart && !isCut, repairs || isCut && !apart
		}
	}
	return cuts, repairs
}

// goTo goes to a move for the player. The focus may have been on anything that the other move doesn't have.
func (m *Model) goTo(count int) error {
	s := m.Mode()
	was, wasOver := s.Shown(), len(s.Moves) == 0
	hadPiece := s.Pointed != panels.Selection{} || m.panels.Selection != panels.Selection{}
	m.session.Pause()
	if err := m.show(count); err != nil {
		return err
	}
	if s.IsOwn() && s.Shown().Verdict() == challenge.Open && (hadPiece || wasOver) {
		s.focus(FocusPiece, panels.Selection{Node: max(was.Last.Node, 1)})
	}
	return nil
}

// parsePiece returns the message or node with a name such as 1.17 or 2, or the zero value if there is none.
func (m *Model) parsePiece(name string) panels.Selection {
	if id, err := core.ParseMsgID(name); err == nil {
		if _, ok := m.session.Frame.Message(id); ok {
			return panels.Selection{Message: id}
		}
	} else if id, err := action.ParseNode(name); err == nil {
		if _, ok := m.session.Frame.Node(id); ok {
			return panels.Selection{Node: id}
		}
	}
	return panels.Selection{}
}

// Point shows the moves of the node or message with a name for as long as the focus or, if hovers is true, the pointer is on it.
// "" stands for none.
func (m *Model) Point(name string, hovers bool) {
	if s := m.Mode(); s != nil {
		s.Pointed, s.hovers = m.parsePiece(name), hovers
	}
}

// IsPointed reports whether Point would change nothing.
func (m *Model) IsPointed(name string, hovers bool) bool {
	s := m.Mode()
	return s == nil || s.Pointed == m.parsePiece(name) && (name == "" || s.hovers == hovers)
}

// pressPiece delivers a message under the pointer, since its moves are in view already. Otherwise it opens or closes the moves.
func (m *Model) pressPiece(piece panels.Selection) error {
	if s := m.Mode(); s.hovers && s.Pointed == piece {
		for _, move := range s.MovesOf(piece) {
			if verbOf(move.Text) == "deliver" {
				m.panels.Restore(m.panels.Tab, piece)
				return m.playFrom(move.Text)
			}
		}
	}
	m.choosePiece(piece)
	return nil
}

// choosePiece keeps the moves of a node or message open, or closes them again.
func (m *Model) choosePiece(piece panels.Selection) {
	s := m.Mode()
	s.Pointed = panels.Selection{}
	if piece == m.panels.Selection {
		piece = panels.Selection{}
	} else if len(s.MovesAt(piece)) > 0 {
		s.focus(FocusMoves, piece)
	}
	m.panels.Restore(m.panels.Tab, piece)
}

// escape closes the moves beside a node or message, and gives that the focus. Otherwise it closes the reasons.
func (m *Model) escape() {
	s, piece := m.Mode(), m.panels.Selection
	switch {
	case m.dialogs.Menu != "":
	case piece.Node != 0 || piece.Message != core.MsgID{}:
		s.focus(FocusPiece, piece)
	case s.Claiming:
		m.toggleReasons()
	}
	s.Pointed = panels.Selection{}
}

// toggleReasons opens or closes the reasons why the challenge is impossible.
func (m *Model) toggleReasons() {
	s := m.Mode()
	s.Claiming, s.Reason, s.Refuted = !s.Claiming, -1, false
	s.focus(FocusClaim, panels.Selection{})
	if s.Claiming {
		s.Focus.Place = FocusReasons
	}
}

func (m *Model) chooseReason(index int) error {
	s := m.Mode()
	if index < 0 || index >= len(s.Challenge.Reasons) {
		return action.ErrGone
	}
	s.Reason, s.Refuted = index, false
	return nil
}

// checkReason solves the challenge if the chosen reason is right. A wrong one is not a move.
func (m *Model) checkReason() error {
	s := m.Mode()
	s.Refuted = !s.Challenge.Reasons[s.Reason].Right
	if s.Refuted {
		return nil
	}
	return m.playFrom(challenge.Claim(s.Reason))
}

// IsHighlighted reports whether a node should draw the player's eye: it has moves, and no message has any.
func (s *Mode) IsHighlighted(id core.NodeID) (highlighted bool) {
	for _, move := range s.Moves {
		if move.Message != (core.MsgID{}) {
			return false
		}
		highlighted = highlighted || move.Node == id
	}
	return highlighted
}

// EndMotion ends the animation of the last move, so that the stage can be rearranged at once.
func (m *Model) EndMotion() {
	if s := m.Mode(); s != nil {
		s.Before = nil
	}
}
