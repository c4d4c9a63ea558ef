package challenge

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/picture/panels"
)

// Row is a row in the list of possible moves. It holds either all moves of one piece, or a single move that affects the
// whole cluster.
type Row struct {
	Piece panels.Selection // the zero value for the whole cluster
	Moves []challenge.Move
	key   string // see Mode.Letter
}

// moveKeys are the letters that can be assigned to rows as keyboard shortcuts, because they have no other use in a
// challenge.
const moveKeys = "abcdefjkpqrtuwx"

// PieceOf returns the node or message at which a move is offered; the zero value if it concerns the whole cluster.
func PieceOf(move challenge.Move) panels.Selection {
	return panels.Selection{Node: move.Node, Message: move.Message}
}

// arrangeRows groups moves into rows, and assigns the rows' letters. Moves that deliver many messages at once come
// first, then the rows for messages, then those for nodes, and then the remaining moves for the whole cluster.
func arrangeRows(moves []challenge.Move) (rows []Row) {
	places := map[panels.Selection]int{}
	for _, move := range moves {
		piece := PieceOf(move)
		if i, exists := places[piece]; exists && piece != (panels.Selection{}) {
			rows[i].Moves = append(rows[i].Moves, move)
			continue
		}
		places[piece] = len(rows)
		rows = append(rows, Row{Piece: piece, Moves: []challenge.Move{move}})
	}
	slices.SortStableFunc(rows, func(a, b Row) int { return cmp.Compare(a.rank(), b.rank()) })
	keys := moveKeys
	for i := range rows {
		if rows[i].hasMainMove() && keys != "" {
			rows[i].key, keys = keys[:1], keys[1:]
		}
	}
	return rows
}

func (r Row) rank() int {
	switch {
	case r.deliversMany():
		return -1
	case r.Piece.Message != core.MsgID{}:
		return 0
	case r.Piece.Node != 0:
		return int(r.Piece.Node)
	}
	return core.NodesMax + 1
}

func (r Row) deliversMany() bool { return verbOf(r.Moves[0].Text) == "stabilize" }

// hasMainMove reports whether the row belongs to a piece and has an obvious default move: its only move, or a first
// move that delivers the message.
func (r Row) hasMainMove() bool {
	return r.HasPiece() && (len(r.Moves) == 1 || verbOf(r.Moves[0].Text) == "deliver")
}

// HasPiece reports whether the row belongs to a node or a message.
func (r Row) HasPiece() bool { return r.Piece != panels.Selection{} }

// Letter returns the key that plays a row's first move, or "" if there is none. While presenting, B is reserved for
// blanking the screen.
func (s *Mode) Letter(row Row) string {
	if s.challenges.appearance.Presenting && row.key == "b" {
		return ""
	}
	return strings.ToUpper(row.key)
}

// RowOf returns the row of a node or a message, or the zero value if it has no move.
func (s *Mode) RowOf(piece panels.Selection) Row {
	for _, row := range s.Rows {
		if row.Piece == piece && row.HasPiece() {
			return row
		}
	}
	return Row{}
}

// Obstacles explains why a piece has no moves, or why some of the moves that the challenge allows for it aren't
// possible now.
func (m *Model) Obstacles(piece panels.Selection) []say.Text {
	s, h := m.Mode(), m.session.History()
	switch {
	case !s.IsOwn():
		return []say.Text{"These moves are a replay, so you can only watch."}
	case s.Shown().Verdict() == challenge.Solved:
		return []say.Text{"The challenge is solved, so no move is left."}
	case s.IsDeadEnd():
		return []say.Text{"This is a dead end. Undo a move first."}
	}
	sentences, moves := s.Shown().Obstacles(h, piece.Node, piece.Message), s.RowOf(piece).Moves
	isOfPiece := func(move challenge.Move) bool { return PieceOf(move) == piece }
	switch {
	case len(moves) > 0:
	case piece.Node == 0 && slices.ContainsFunc(s.Rows, Row.deliversMany):
		sentences = append(sentences, say.Text("Here, messages travel together."))
	case slices.ContainsFunc(s.Shown().Moves(h), isOfPiece): // adjustPartitions removed the piece's move.
		sentences = append(sentences, say.Fill("{node} is cut off already.", piece.Node))
	case len(sentences) > 0:
	case piece.Node == 0:
		sentences = append(sentences, say.Text("This challenge has no move for this message."))
	default:
		sentences = append(sentences, say.Fill("This challenge has no move for {node}.", piece.Node))
	}
	return sentences
}
