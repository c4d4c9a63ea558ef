package script

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/syntax"
)

// This file has the words that direct the page, and leave the run as it is: "you" and "card".

// The word "you" before a command of a lesson makes that command the reader's move. Only the page waits for
// the reader, so the word is a flag of the Command and has no Action of its own.

const (
	youVerb         = "you"
	movesPerStepMax = 2
)

// moveVerbs are the verbs that may follow "you".
var moveVerbs = []string{
	"campaign", "crash", "restart", "deliver-msgs", "partition", "cut", "heal", "propose", "read",
}

var errMoveOutsideLesson = errors.New("only a lesson has moves, after its first text or question; remove the word you")

// parseYou rejects "you" in a single command. In a file, cutYou has removed the word before.
func parseYou(a *args) Action {
	a.rest("command")
	a.fail("command", errMoveOutsideLesson)
	return nil
}

// cutYou returns a line without its first word if that is "you", and reports whether it was.
func cutYou(line string) (command string, isMove bool, err error) {
	first, command := firstWord(line)
	if first != youVerb {
		return line, false, nil
	}
	switch verb, _ := firstWord(command); {
	case verb == "":
		err = fmt.Errorf("%s: command is missing (legal: %s)", youVerb, strings.Join(moveVerbs, ", "))
	case slices.Contains(moveVerbs, verb):
	case slices.Contains(verbNames(), verb):
		err = fmt.Errorf("%s: %s can't be a move (legal: %s); remove the word you", youVerb, verb, strings.Join(moveVerbs, ", "))
	default:
		err = fmt.Errorf("%s: move %s", youVerb, syntax.DescribeUnknown(verb, moveVerbs))
	}
	return command, true, err
}

// stepState is what the parser remembers about the current step of a lesson.
type stepState struct {
	started   bool // a text or a question has been parsed
	belowText bool // all commands since then only describe the text
	hasCard   bool
	hasTry    bool
	moves     int
}

// add records the next command. It returns an error if the command is a move, a card or a try that is not legal here.
func (s *stepState) add(c Command) error {
	switch a := c.Action.(type) {
	case Say, Ask:
		*s = stepState{started: true, belowText: true}
	case Card:
		return s.addCard()
	case Try:
		return s.addTry(a)
	case Expect, See, Reach, Hint, Moves:
	default:
		s.belowText = false
	}
	if !c.You {
		return nil
	}
	if err := s.addMove(c.Action); err != nil {
		return fmt.Errorf("%s: %w", youVerb, err)
	}
	return nil
}

func (s *stepState) addCard() error {
	switch {
	case !s.belowText:
		return errors.New("card: must be directly below a text or a question (legal between them: expect and see)")
	case s.hasCard:
		return errors.New("card: given twice for one text; remove one")
	}
	s.hasCard = true
	return nil
}

func (s *stepState) addTry(try Try) error {
	switch {
	case !s.belowText:
		return errors.New("try: must be directly below a text or a question (legal between them: expect, see and card)")
	case s.hasTry:
		return errors.New("try: given twice for one text; add a text between them")
	}
	s.hasTry = true
	for _, o := range try.Options {
		if err := o.checkCommands(); err != nil {
			return fmt.Errorf("try: %w", err)
		}
	}
	return nil
}

func (s *stepState) addMove(action Action) error {
	s.moves++
	switch {
	case !s.started:
		return errMoveOutsideLesson
	case s.hasTry:
		return errors.New("a step has a try or moves, not both; remove the word you, or add a text above this line")
	case s.moves > movesPerStepMax:
		return fmt.Errorf("%d moves in one step (legal: up to %d); remove the word you, or add a text above this line", s.moves, movesPerStepMax)
	}
	if _, is := action.(Answer); is { // an invalid command in one of etcd/raft's scripts
		return errMoveOutsideLesson
	}
	if a, is := action.(OfLeader); is {
		action, _ = parser{leader: core.NodesMax}.parseText(a.Command) // which node leads doesn't matter here
	}
	if d, is := action.(DeliverMsgs); is && (len(d.To) != 1 || d.To[0].Drop) {
		return errors.New("a move delivers to one node, and drops nothing (legal: you deliver-msgs NODE [type=MsgApp])")
	}
	return nil
}

// Card chooses the decision that the page shows with the text or question above it: a node's newest one.
type Card struct {
	Node core.NodeID // 0 means that the step shows no decision
	Kind string      // a word from the command's usage, such as "vote"; "" means any kind
}

const cardNone = "none"

var cardKinds = []string{"term", "vote", "pre-vote", "election", "append", "commit", "apply", "read", "snapshot", "quorum", "request", "take-over"}

func (a Card) String() string {
	if a.Node == 0 {
		return "card " + cardNone
	}
	return strings.TrimSpace(fmt.Sprintf("card %d %s", uint64(a.Node), a.Kind))
}

func parseCard(a *args) Action {
	name := a.word("node")
	if name == cardNone {
		return Card{}
	}
	card := Card{Node: a.parseNode("node", name)}
	if a.ofLeader || card.Node == 0 {
		a.fail("node", errors.New("a card names its node, such as S1, or is none"))
	}
	if a.has("kind") {
		card.Kind = a.oneOf("kind", cardKinds)
	}
	return card
}
