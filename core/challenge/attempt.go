package challenge

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/script"
)

// Attempt is the state of a challenge after some moves. It is immutable: a move returns a new attempt, which links to
// the previous one. It doesn't contain the cluster, so its methods take a Run, which must be positioned at the
// attempt's last event.
type Attempt struct {
	Challenge *Challenge
	Before    *Attempt // the attempt before the last move; nil at the start
	Last      Move     // the last move; zero at the start
	Count     int      // the number of moves
	Events    int      // the number of events in the run, including those of the setup
	Goals     Goals
	// Mistake is the number of the first event after the setup in which an injected driver bug or a disabled Raft rule
	// took effect, or 0 if there is none.
	Mistake int
	// RecoveryChecks counts how often the goals called recovery.Check during the moves. Each call costs as much as
	// hundreds of events.
	RecoveryChecks int

	// In a quiz, Case is the case to answer next. It is nil before the seed move and after the last round. Right counts
	// the rounds in which every answer was right.
	Case  *Case
	Right int
	seed  uint64
}

// Verdict is the outcome of an attempt so far.
type Verdict uint8

const (
	Open        Verdict = iota // the player can go on
	Solved                     // the goals are met, or the player has given the right reason why they can't be
	Broken                     // a "keep" goal has been violated
	OutOfMoves                 // the budget is spent
	WrongReason                // the player called the challenge impossible, but it isn't, or the reason is wrong
)

// ErrNotAllowed is returned for a move that the challenge doesn't allow, or that isn't possible now.
var ErrNotAllowed = errors.New(say.Text("not a possible move"))

// claimVerb is the first word of a claim.
const claimVerb = "impossible"

// Claim returns the text of the move that declares a challenge impossible. reason is an index into Challenge.Reasons.
func Claim(reason int) string { return claimVerb + " " + strconv.Itoa(reason+1) }

// Start applies the challenge's setup to run and returns an attempt with no moves. The run must have the challenge's
// Config and no nodes yet.
func (c *Challenge) Start(run Run) (*Attempt, error) {
	if c.Quiz != nil {
		return &Attempt{Challenge: c, Goals: c.quizGoals()}, nil
	}
	for _, e := range c.setup {
		if _, err := run.Do(e); err != nil {
			return nil, err
		}
	}
	if h, hasStory := run.(interface{ EndSetup() }); hasStory { // A history.History, or a type that embeds one.
		h.EndSetup()
	}
	return &Attempt{Challenge: c, Events: run.Cluster().Events(), Goals: NewGoals(c.Goals).After(run, 0)}, nil
}

// Replay plays the moves in a new run. If a move fails, it returns the attempt before that move, and an error that
// identifies the move.
func (c *Challenge) Replay(moves []string) (*Attempt, error) {
	h, err := history.New(c.Config(), func() core.Observer { return check.New() })
	if err != nil {
		return nil, err
	}
	a, err := c.Start(h)
	if err != nil {
		return nil, err
	}
	return a.PlayAll(h, moves)
}

// PlayAll plays several moves, like Challenge.Replay.
func (a *Attempt) PlayAll(run Run, moves []string) (*Attempt, error) {
	for _, text := range moves {
		next, err := a.Play(run, text)
		if err != nil {
			return a, say.Error("move {number}: {error}", a.Count+1, err)
		}
		a = next
	}
	return a, nil
}

// Play makes a move. text is the Text of a move from [Attempt.Moves], or comes from [Claim]. The nodes then save, send
// and apply automatically, except for steps that the challenge allows as separate moves. After ErrNotAllowed the run is
// unchanged. After any other error, it may contain part of the move.
func (a *Attempt) Play(run Run, text string) (*Attempt, error) {
	if a.Challenge.Quiz != nil {
		return a.playQuiz(text)
	}
	text = a.Challenge.canonical(text)
	for i, reason := range a.Challenge.Reasons {
		if text == Claim(i) && a.Verdict() != Solved && a.Last.reason == nil {
			words := say.Fill("Impossible, because {reason}", reason.Text)
			return a.after(Move{Text: text, Label: say.Text("Impossible"), Words: words, reason: &reason}), nil
		}
	}
	moves := a.Moves(run)
	i := slices.IndexFunc(moves, func(m Move) bool { return m.Text == text })
	if i < 0 {
		// Translators: {impossible} is "not a possible move".
		return nil, say.Error("{move} is {impossible}: {reason}", strconv.Quote(english.Clip(text, 60)), ErrNotAllowed, a.describePossibleMoves(moves))
	}
	return a.Make(run, moves[i])
}

func (a *Attempt) after(m Move) *Attempt {
	return &Attempt{
		Challenge:      a.Challenge,
		Before:         a,
		Last:           m,
		Count:          a.Count + 1,
		Events:         a.Events,
		Goals:          a.Goals,
		Mistake:        a.Mistake,
		RecoveryChecks: a.RecoveryChecks,
	}
}

// Make is like Play, but takes a move that Moves has returned for this attempt. It is faster, because it doesn't list
// the possible moves again.
func (a *Attempt) Make(run Run, m Move) (*Attempt, error) {
	next := a.after(m)
	checker := run.Observer().(*check.Checker)
	mistakes := checker.Mistakes()
	evaluated := &evaluation{}
	p := performer{a.Challenge, run.Cluster(), func(e core.Event) error {
		if next.Events >= eventsMax {
			return fmt.Errorf("%w%.0w", say.Error("an attempt can have at most {count} events; undo some moves, or start again", eventsMax), core.ErrLimit)
		}
		if _, err := run.Do(e); err != nil {
			return err
		}
		next.Events, next.Goals = next.Events+1, next.Goals.after(run, next.Count, evaluated)
		if next.Mistake == 0 && checker.Mistakes() > mistakes {
			next.Mistake = next.Events
		}
		return nil
	}}
	if err := p.perform(next.Last.action); err != nil {
		return nil, fmt.Errorf("%s: %w", m.Text, err)
	}
	next.RecoveryChecks += evaluated.recoveryChecks
	return next, nil
}

// describePossibleMoves lists the possible moves, or says why no move is possible.
func (a *Attempt) describePossibleMoves(moves []Move) say.Text {
	switch a.Verdict() {
	case Solved:
		return "the challenge is solved already"
	case Broken:
		return "a goal that must be kept is broken"
	case OutOfMoves:
		return "the budget is spent"
	case WrongReason:
		return "the player has called the challenge impossible"
	}
	if len(moves) == 0 {
		return say.Text("the choice is empty")
	}
	texts := make([]string, len(moves))
	for i, m := range moves {
		texts[i] = m.Text
	}
	return say.Fill("the choice is {moves}", say.Verbatim(english.Clip(strings.Join(texts, "; "), 400)))
}

// Verdict returns the outcome of the attempt so far.
func (a *Attempt) Verdict() Verdict {
	switch reason := a.Last.reason; {
	case reason != nil && !reason.Right:
		return WrongReason
	case reason != nil, a.Goals.Met():
		return Solved
	case a.Goals.Broken():
		return Broken
	case a.Count >= cmp.Or(a.Challenge.Budget, movesMax):
		return OutOfMoves
	}
	return Open
}

// Texts returns the moves so far, in the form that Play accepts.
func (a *Attempt) Texts() []string {
	texts := make([]string, a.Count)
	for ; a.Before != nil; a = a.Before {
		texts[a.Count-1] = a.Last.Text
	}
	return texts
}

// nameLengthMax is the longest name of a player in a result, in characters.
const nameLengthMax = 100

// Result returns the attempt as a script to hand in: the challenge, its meanings, the player's name and the moves.
func (a *Attempt) Result(name string) string { return a.Challenge.ResultOf(name, a.Texts()) }

// ResultOf is like Attempt.Result, for moves that it doesn't play.
func (c *Challenge) ResultOf(name string, moves []string) string {
	separates := func(r rune) bool { return unicode.IsSpace(r) || unicode.IsControl(r) || r == '\\' }
	words := strings.FieldsFunc(name, separates)
	result := script.Moves{Verb: "result", Name: english.Clip(strings.Join(words, " "), nameLengthMax), Lines: moves}
	return c.MarkedText() + result.String() + "\n"
}

// Again replays the attempt's moves with all of Raft's rules enabled and no injected driver bugs, and skips the moves
// that are no longer possible. run must have no events. Again begins with an extra core.Mend event, so the replay first
// diverges from the original at its own event number Mistake+1.
func (a *Attempt) Again(run Run) (*Attempt, error) {
	if _, err := run.Do(core.Mend{}); err != nil {
		return nil, err
	}
	again, err := a.Challenge.Start(run)
	if err != nil {
		return nil, err
	}
	for _, text := range a.Texts() {
		next, err := again.Play(run, text)
		switch {
		case err == nil:
			again = next
		case !errors.Is(err, ErrNotAllowed):
			return nil, err
		}
	}
	return again, nil
}
