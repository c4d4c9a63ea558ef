package grade

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/script"
)

// Outcome is what some moves achieve. Results with the same moves for one challenge share it.
type Outcome struct {
	Solution    string // the moves in canonical form
	HasSeed     bool   // the challenge is a quiz, and Solution holds only its random seed
	Solved      bool
	Moves       int
	Note        say.Text
	Explanation say.Text // why students who work alone may well find the same solution
	Meanings    script.Meanings
	// Claimed is set if the moves solve the challenge only with the meanings that the result claims. It is the outcome
	// with those, and counts only if the teacher says so.
	Claimed *Outcome
}

// Played caches outcomes, keyed by the challenge's script and then by parsedScript.outcomeKey.
type Played map[string]map[string]*Outcome

// of returns the outcomes of a challenge, to which the caller may add.
func (p Played) of(script string) map[string]*Outcome {
	if p[script] == nil {
		p[script] = map[string]*Outcome{}
	}
	return p[script]
}

// playAll replays each result whose challenge is known and unaltered, and stores the outcome in s.played. Identical
// moves are replayed only once.
func (s *challengeSet) playAll(submissions []submission, each func(count int, play func(index int))) {
	var plays []func()
	for _, sub := range submissions {
		if sub.parsed == nil || sub.isChallenge() {
			continue
		}
		key := sub.parsed.outcomeKey()
		if k, altered := s.find(sub.parsed); k != nil && !altered && s.played.of(k.text)[key] == nil {
			o := &Outcome{}
			s.played.of(k.text)[key] = o
			versions := k.versionsFor(sub.parsed.mark)
			plays = append(plays, func() { *o = *k.play(sub.parsed.result.Lines, versions) })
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

// outcomeKey returns a result's mark, and its moves as the student wrote them.
func (p *parsedScript) outcomeKey() string { return p.mark.String() + "\n" + keyOf(p.result.Lines) }

// versionsFor returns the challenge with its own meanings, and then with the others that a result with a mark claims.
// It leaves out a version whose setup fails.
func (k *knownChallenge) versionsFor(mark script.Meanings) (list []*challenge.Challenge) {
	for _, m := range append(k.meanings().Candidates(), mark.Candidates()...) {
		if c := k.version(m); c != nil && !slices.Contains(list, c) {
			list = append(list, c)
		}
	}
	return list
}

// version returns the challenge with some meanings, or nil if its setup fails with them.
func (k *knownChallenge) version(m script.Meanings) *challenge.Challenge {
	c, isKnown := k.versions[m]
	if !isKnown {
		c, _ = challenge.Parse(script.WithMark(k.text, m))
		k.versions[m] = c
	}
	return c
}

// play plays moves on the versions from versionsFor. It changes nothing, so several calls can run at once.
func (k *knownChallenge) play(moves []string, versions []*challenge.Challenge) *Outcome {
	own := &Outcome{Meanings: k.challenge.Meanings(), Note: "The challenge’s setup fails in this release of Glassraft."}
	for _, c := range versions {
		a, err := c.Replay(moves)
		o := k.outcomeOf(moves, a, err)
		o.Meanings = c.Meanings()
		if o.Meanings == k.meanings() {
			own = o
		} else if o.Solved {
			own.Claimed = o
		}
		if o.Solved {
			break
		}
	}
	return own
}

// outcomeOf describes what challenge.Challenge.Replay has returned for some moves.
func (k *knownChallenge) outcomeOf(moves []string, a *challenge.Attempt, err error) *Outcome {
	o := &Outcome{}
	if a != nil {
		o.Moves, o.Solution = a.Count, keyOf(a.Texts())
	}
	if a != nil && a.Count > 0 && k.challenge.Quiz != nil {
		// The web app picks a new seed for each attempt, so equal seeds indicate copying.
		o.HasSeed, o.Solution, o.Explanation = true, a.Texts()[0], "the same seed"
	}
	switch {
	case errors.Is(err, challenge.ErrNotAllowed) && a.Verdict() == challenge.Open:
		// The error lists every allowed move, so write a shorter note.
		move := strconv.Quote(english.Clip(moves[a.Count], 60))
		o.Note = say.Fill("Stopped at move {number}: {move} is {problem}.", a.Count+1, move, challenge.ErrNotAllowed.Error())
		return o
	case err != nil:
		// Translators: {problem} names a move and says what is wrong with it.
		o.Note = say.Fill("Stopped at {problem}.", err.Error())
		return o
	}
	if quiz := k.challenge.Quiz; quiz != nil {
		o.Solved, o.Moves = a.Verdict() == challenge.Solved, max(a.Count-1, 0) // The first move only sets the seed.
		o.Note = say.Fill("Got {right} of {rounds} right, and needed {needed}.", a.Right, quiz.Rounds, quiz.Right)
		if a.Verdict() == challenge.Open {
			o.Note = say.Sentences(say.Text("Unfinished."), o.Note)
		}
		return o
	}
	switch a.Verdict() {
	case challenge.Solved:
		o.Solved = true
		switch best := k.challenge.Solution; {
		case k.challenge.IsImpossible():
			o.Explanation = "the right reason"
		case slices.Equal(a.Texts(), best):
			o.Explanation = "the best known solution"
		case a.Count <= len(best):
			o.Explanation = "as short as the best known"
		}
	case challenge.WrongReason:
		o.Note = "Called it impossible, but it can be done."
		if k.challenge.IsImpossible() {
			o.Note = "Called it impossible, but for a wrong reason."
		}
	case challenge.Broken:
		o.Note = nameGoal(a.Goals, true, "Broke the goal “{goal}”.", "Broke the goal.")
	case challenge.OutOfMoves:
		o.Note = nameGoal(a.Goals, false, "Ran out of moves before the goal “{goal}”.", "Ran out of moves before the goal.")
	default:
		o.Note = nameGoal(a.Goals, false, "Goal not reached: “{goal}”.", "Goal not reached.")
	}
	return o
}

// nameGoal fills template with the first broken goal (if keep is set) or the first unreached goal (if not). If there is
// no such goal, it returns plain.
func nameGoal(goals challenge.Goals, keep bool, template, plain say.Text) string {
	for _, g := range goals {
		if g.Keep == keep && g.Decided == keep {
			return say.Fill(template, g.Text)
		}
	}
	return plain
}
