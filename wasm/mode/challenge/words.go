package challenge

import (
	"cmp"
	"strings"

	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/view"
	"glassraft/wasm/picture/panels"
)

// Summary is what a move did, in plain words.
type Summary struct {
	Earlier  []string // the story's items from before the event that Sentence explains
	Sentence string   // the explanation of the event that matters most
	Later    []string // the story's items from that event on
}

// storyItemsMax is the maximum number of story items in a Summary. The last items are kept, because they show the
// outcome.
const storyItemsMax = 3

// summarise sets Mode.Summary, which explains one event of the last move. For a move on a piece, that is the first
// event, since the others only follow from it. For a move on the whole cluster, keyEvent chooses the event. But if the
// move contains the first event in which a driver broke a rule (Attempt.Mistake), that event is explained instead. In a
// replay with every rule on, the same applies to the first event that goes differently.
func (m *Model) summarise() error {
	s, h := m.Mode(), m.session.History()
	a := s.Shown()
	s.Summary = Summary{}
	if a.Before == nil || a.Events == a.Before.Events {
		return nil
	}
	events, key := h.Line(), a.Before.Events+1
	if PieceOf(a.Last) == (panels.Selection{}) {
		key += m.keyEvent(events[a.Before.Events:a.Events])
	}
	if n := cmp.Or(s.Replay.stopEvent, a.Mistake); n > a.Before.Events && n <= a.Events {
		key = n
	}
	var doomed []string // writes that can never be committed, although they are still in a log
	story := h.Story(events[a.Events-1])
	for i := max(h.Story(events[a.Before.Events-1]).Len(), story.Len()-storyItemsMax); i < story.Len(); i++ {
		item := story.Item(i)
		text := say.Fill("{text}.", item.Text)
		switch {
		case item.Lost != "":
			doomed = append(doomed, item.Lost)
		case item.VoteChanged: // Sentence already describes the vote.
		case item.Event < key:
			s.Summary.Earlier = append(s.Summary.Earlier, text)
		case item.Event > key || item.Deed == "": // Omit the player's own action, which Sentence describes.
			s.Summary.Later = append(s.Summary.Later, text)
		}
	}
	if len(doomed) > 0 {
		s.Summary.Later = append(s.Summary.Later, say.Fill("{writes} can never be committed.", say.List(doomed)))
	}
	if err := m.session.ExplainEarlier(events[key-1]); err != nil {
		return err
	}
	n, ok := m.session.Frame.Node(h.Mark(events[key-1]).Node)
	s.Summary.Sentence = m.session.Explanation.AsMove(ok && n.Up && !hasUnsavedEntry(n))
	return nil
}

// The ranks of a move's events: the higher, the better the event sums up the move.
const (
	rankNone = iota
	rankArrival
	rankVote
	rankRefusal
	rankTurningPoint
)

// keyEvent returns the index of the event that best sums up the last move. In order of preference, that is the last
// turning point (see history.Mark.IsTurningPoint), the first refused vote, the first vote, or the first event that is
// not a lost message.
func (m *Model) keyEvent(events []history.EventID) (key int) {
	highest := rankNone
	for i, event := range events {
		mark, rank := m.session.History().Mark(event), rankNone
		isRequest := mark.MsgType == raftpb.MsgVote || mark.MsgType == raftpb.MsgPreVote
		isResponse := mark.MsgType == raftpb.MsgVoteResp || mark.MsgType == raftpb.MsgPreVoteResp
		switch {
		case mark.Lost:
		case mark.Milestones.Has(history.ElectionLost) && isResponse: // A refused vote explains the lost election better.
			rank = rankVote
		case mark.IsTurningPoint():
			rank = rankTurningPoint
		case mark.Kind == core.KindDeliver && isRequest:
			rank = rankVote
			voter, ok := m.session.Frame.Node(mark.To)
			if ok && mark.MsgType == raftpb.MsgVote && voter.Vote != mark.From() {
				rank = rankRefusal
			}
		case mark.Kind == core.KindDeliver || i == 0:
			rank = rankArrival
		}
		if rank > highest || rank == rankTurningPoint {
			key, highest = i, rank
		}
	}
	return key
}

func hasUnsavedEntry(n *view.Node) bool {
	entries := n.Log.Entries
	return len(entries) > 0 && !entries[len(entries)-1].OnDisk
}

func verbOf(pattern string) string {
	verb, _, _ := strings.Cut(pattern, " ")
	return verb
}

// Instruction returns the heading of the possible moves.
func (s *Mode) Instruction() say.Text {
	for _, allow := range s.Challenge.Allowed {
		if verbOf(allow.Pattern) == "run" {
			return "Time passes only when you let it. Choose a move."
		}
	}
	return "Time stands still. Choose a move."
}

// Best returns the number of moves in the best known solution, or 0 if there is none or the number is still hidden. The
// number reveals that the challenge is possible, so the player sees it only after solving the challenge or taking its
// last hint.
func (m *Model) Best() int {
	s := m.Mode()
	c := s.Challenge
	_, solvedBefore := m.course.SolvedIn(s.source.Name)
	solved := solvedBefore || s.own.steps[len(s.own.steps)-1].Verdict() == challenge.Solved
	if c.IsImpossible() || !solved && s.Hints < max(len(c.Hints), 1) {
		return 0
	}
	return len(c.Solution)
}
