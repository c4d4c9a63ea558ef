package grade

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/wasm/english"
)

// outcome is what some moves achieve. Results with the same moves for one challenge share it.
type outcome struct {
	solution    solution
	hasSeed     bool // it is a quiz, and solution has only the seed that drew its questions
	solved      bool
	moves       int
	note        say.Text
	explanation say.Text // why students who work alone may well find the same solution
}

// playAll finds the outcome of each result that counts. It plays the same moves only once.
func (s *challenges) playAll(entries []entry, each func(count int, play func(index int))) {
	var plays []func()
	for _, e := range entries {
		if e.submission == nil || e.isChallenge() {
			continue
		}
		moves := e.submission.result.Lines
		if k, altered := s.find(e.submission); k != nil && !altered && k.outcomes[keyOf(moves)] == nil {
			o := &outcome{}
			k.outcomes[keyOf(moves)] = o
			plays = append(plays, func() { *o = *k.play(moves) })
		}
	}
	if each != nil {
		each(len(plays), func(i int) { plays[i]() })
		return
	}
	for _, play := range plays {
		play()
	}
}

func keyOf(moves []string) string { return strings.Join(moves, "\n") }

// play plays moves on the teacher's challenge. It changes nothing, so several calls can run at once.
func (k *known) play(moves []string) *outcome {
	a, err := k.challenge.Replay(moves)
	o := &outcome{}
	if a != nil {
		o.moves, o.solution = a.Count, solution{k, keyOf(a.Texts())}
	}
	if a != nil && a.Count > 0 && k.challenge.Quiz != nil { // The page draws a new seed for each attempt, so two are the same only in a copy.
		o.hasSeed, o.solution.moves, o.explanation = true, a.Texts()[0], "the same seed"
	}
	switch {
	case errors.Is(err, challenge.ErrNotAllowed) && a.Verdict() == challenge.Open: // The error lists all possible moves.
		move := strconv.Quote(english.Clip(moves[a.Count], 60))
		o.note = say.Fill("Stopped at move {number}: {move} is {problem}.", a.Count+1, move, challenge.ErrNotAllowed.Error())
		return o
	case err != nil:
		// Translators: {problem} names a move and says what is wrong with it.
		o.note = say.Fill("Stopped at {problem}.", err.Error())
		return o
	}
	if quiz := k.challenge.Quiz; quiz != nil {
		o.solved, o.moves = a.Verdict() == challenge.Solved, max(a.Count-1, 0) // The first move only draws the messages.
		o.note = say.Fill("Got {right} of {rounds} right, and needed {needed}.", a.Right, quiz.Rounds, quiz.Right)
		if a.Verdict() == challenge.Open {
			o.note = say.Sentences(say.Text("Unfinished."), o.note)
		}
		return o
	}
	switch a.Verdict() {
	case challenge.Solved:
		o.solved = true
		switch best := k.challenge.Solution; {
		case k.challenge.IsImpossible():
			o.explanation = "the right reason"
		case slices.Equal(a.Texts(), best):
			o.explanation = "the best known solution"
		case a.Count <= len(best):
			o.explanation = "as short as the best known"
		}
	case challenge.WrongReason:
		o.note = "Called it impossible, but it can be done."
		if k.challenge.IsImpossible() {
			o.note = "Called it impossible, but for a wrong reason."
		}
	case challenge.Broken:
		o.note = nameGoal(a.Goals, true, "Broke the goal “{goal}”.", "Broke the goal.")
	case challenge.OutOfMoves:
		o.note = nameGoal(a.Goals, false, "Ran out of moves before the goal “{goal}”.", "Ran out of moves before the goal.")
	default:
		o.note = nameGoal(a.Goals, false, "Goal not reached: “{goal}”.", "Goal not reached.")
	}
	return o
}

// nameGoal fills a template with the first goal that is broken or, without keep, not yet reached. Otherwise it returns plain.
func nameGoal(goals challenge.Goals, keep bool, template, plain say.Text) string {
	for _, g := range goals {
		if g.Keep == keep && g.Decided == keep {
			return say.Fill(template, g.Text)
		}
	}
	return plain
}
