package challenge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/membership"
	"glassraft/core/say"
	"glassraft/core/script"
)

// Move is something that a player can do.
type Move struct {
	Text  string // the move in a script: "deliver 1>2"
	Label string // the label of its button, beside the node or message: "Deliver"
	Words string // its full description, for lists of moves: "Deliver S1’s vote request to S2"
	// Subject names the message of a move: "vote request". It is "" for other moves.
	Subject string
	// Node or Message is the target of the move. Both are zero if it concerns the whole cluster.
	Node    core.NodeID
	Message core.MsgID
	Left    int // how often the player may still make such a move, including this one; 0 if there is no limit
	// Answers holds the index of the selected choice for each question of a Case. It is nil unless the move answers a
	// case.
	Answers []int

	action    script.Action
	allowance int            // the index in Challenge.allowances of the line that allows it
	reason    *script.Choice // for a Claim
	labelled  bool
}

// IsLabelled reports whether the move's Label and Words come from the "as" clause of its "allow" line.
func (m Move) IsLabelled() bool { return m.labelled }

// Action returns the command that the move carries out. It is nil for a Claim, and for the moves of a quiz.
func (m Move) Action() script.Action { return m.action }

// Moves returns the moves that are possible now, in the order of the "allow" lines. It returns nil unless the attempt
// is Open.
func (a *Attempt) Moves(run Run) []Move {
	if a.Verdict() != Open {
		return nil
	}
	if a.Challenge.Quiz != nil {
		return a.quizMoves()
	}
	var moves []Move
	uses := a.Uses()
	for i := range a.Challenge.allowances {
		allowed := &a.Challenge.allowances[i]
		if allowed.Times > 0 && uses[i] >= allowed.Times {
			continue
		}
		for _, m := range allowed.moves(run.Cluster()) {
			m.allowance, m.Left = i, max(allowed.Times-uses[i], 0)
			if !slices.ContainsFunc(moves, func(other Move) bool { return other.Text == m.Text }) {
				moves = append(moves, m)
			}
		}
	}
	return moves
}

// Uses returns how often the player has used each element of Challenge.Allowed. Lines without a limit always count as
// 0.
func (a *Attempt) Uses() []int {
	uses := make([]int, len(a.Challenge.allowances))
	for ; a.Before != nil; a = a.Before {
		if a.Last.reason == nil && a.Last.Left > 0 {
			uses[a.Last.allowance]++
		}
	}
	return uses
}

func (a *allowance) moves(c *core.Cluster) []Move {
	switch {
	case isAboutMessages(a.verb):
		return a.messageMoves(c)
	case a.nodes == nil:
		return a.commandMove(c, a.Pattern, 0)
	}
	var moves []Move
	for _, n := range c.Nodes() {
		if slices.Contains(a.nodes, n.ID()) && (!a.leaderOnly || n.IsLeader()) {
			moves = append(moves, a.commandMove(c, a.command(n.ID(), n.Compactable()), n.ID())...)
		}
	}
	return moves
}

// messageMoves returns the moves for the matching messages in flight. A move identifies its message by position, not by
// ID: "deliver 1>2:3" is the third message from S1 to S2. That lets people write moves by hand, and keeps the moves
// meaningful in Attempt.Again, where the nodes may send different messages.
func (a *allowance) messageMoves(c *core.Cluster) []Move {
	var moves []Move
	positions := map[core.LinkID]int{}
	for _, m := range c.InFlight() {
		link := core.LinkID{From: m.From(), To: m.To()}
		positions[link]++
		if !a.matchesMessage(m) {
			continue
		}
		e := messageVerbs[a.verb](m.ID)
		if e.Kind() == core.KindDeliver && !canReceive(c, m) {
			continue
		}
		text := fmt.Sprintf("%s %d>%d", a.verb, uint64(link.From), uint64(link.To))
		if positions[link] > 1 {
			text += fmt.Sprintf(":%d", positions[link])
		}
		label, words := describeMessageMove(e.Kind(), m)
		detail := distinguishingDetail(m, c.InFlight())
		moves = append(moves, Move{
			Text:    text,
			Label:   cmp.Or(a.Label, label),
			Words:   say.Join("{what} ({detail})", words, detail),
			Subject: say.Join("{what} ({detail})", messageNoun(m), detail),
			Message: m.ID,
			action:  script.Do{Event: e},
		})
	}
	return moves
}

// canReceive reports whether a message can be delivered now, which is true unless its receiver is frozen. Delivering to
// a crashed node is possible, and loses the message.
func canReceive(c *core.Cluster, m *core.Message) bool {
	n, err := c.Node(m.To())
	return err != nil || !n.Frozen()
}

// commandMove returns the move for a command, or nil if it is not possible now. id is the node that was substituted
// into the "allow" line, or 0.
func (a *allowance) commandMove(c *core.Cluster, command string, id core.NodeID) []Move {
	action, err := script.ParseCommandAs(a.meanings, command)
	if err != nil {
		return nil // The command is invalid for this node, as in "cut 2 2".
	}
	id = cmp.Or(id, nodeOf(action))
	if !isPossible(c, action, id) {
		return nil
	}
	label, words := describeMove(action, id)
	if a.Label != "" {
		label, words = a.Label, a.Label
		if a.nodes != nil {
			words = say.Fill("{name}: {value}", id, a.Label)
		}
	}
	return []Move{{Text: action.String(), Label: label, Words: words, Node: id, action: action, labelled: a.Label != ""}}
}

// isPossible reports whether a command can have an effect, as far as can be determined without running it.
func isPossible(c *core.Cluster, action script.Action, id core.NodeID) bool {
	var e core.Event
	switch action := action.(type) {
	case script.Stabilize:
		return nextMessage(c, action.Nodes) != nil || slices.ContainsFunc(c.Nodes(), func(n *core.Node) bool {
			return includes(action.Nodes, n.ID()) && len(driverSteps(n)) > 0
		})
	case script.Do:
		e = action.Event
	}
	switch e.(type) {
	case core.Heal:
		return slices.ContainsFunc(c.LinksApart(), func(l core.LinkID) bool {
			_, cut, _ := c.Link(l)
			return cut
		})
	case core.Partition, core.Cut, core.SetLink:
		return true
	}
	n, err := c.Node(id)
	if err != nil {
		return id == 0
	}
	running := n.Up() && !n.Frozen()
	if tick, is := action.(script.TickTimeout); is {
		return running && (tick.Election || n.IsLeader())
	}
	switch e := e.(type) {
	case core.Restart, core.WipeDisk, core.ForceNewCluster:
		return !n.Up()
	case core.RestoreDisk:
		isMeant := func(d core.DiskCopy) bool { return d.Number == e.Copy || e.Copy == 0 && d.Node == id }
		return !n.Up() && slices.ContainsFunc(c.DiskCopies(), isMeant)
	case core.CopyDisk, core.SetDisk, core.SetClock:
		return true
	case core.SetDistance:
		return e.Far != c.IsFar(id)
	case core.Crash:
		return n.Up()
	case core.Resume:
		return n.Paused()
	case core.Campaign:
		return running && !n.IsLeader() && membership.IsVoter(n.Membership(), id)
	case core.Ready, core.AppendThread, core.ApplyThread:
		return slices.ContainsFunc(driverSteps(n), func(step core.Event) bool { return step.Kind() == e.Kind() })
	case core.TakeSnapshot:
		return running && n.CheckSnapshot() == nil
	case core.Compact:
		purged, _ := n.Disk().LogState()
		return running && uint64(e.Index) > uint64(purged.Index) && e.Index <= n.Compactable()
	}
	return running
}

// canonical normalizes a move to the form used in Move.Text. For example, "crash S2" becomes "crash 2".
func (c *Challenge) canonical(text string) string {
	text = strings.TrimSpace(text)
	if verb, link, _ := strings.Cut(text, " "); isAboutMessages(verb) {
		return verb + " " + strings.TrimSuffix(strings.ReplaceAll(strings.ReplaceAll(link, " ", ""), "S", ""), ":1")
	}
	if action, err := script.ParseCommandAs(c.Meanings(), text); err == nil {
		return action.String()
	}
	return text
}
