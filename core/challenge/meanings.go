package challenge

import (
	"cmp"

	"glassraft/core/history"
	"glassraft/core/script"
)

// This file chooses the meanings for moves that were stored, so that a solution remains one in every later release.

// ParseFor is like Parse, for a challenge in which a player has made moves with one of several meanings. It ignores
// those with which the setup fails, and chooses among the others as ReplayBest does. A result brings its own moves and
// meanings instead. If watch isn't nil, ParseFor calls it after each event of a setup, and fails if it does.
func ParseFor(content string, candidates []script.Meanings, moves []string, watch func(*history.History) error) (*Challenge, error) {
	f, err := script.ParseAs(candidates[0], content)
	if err != nil {
		return nil, err
	}
	return buildFor(f, candidates, moves, watch)
}

func buildFor(f *script.File, candidates []script.Meanings, moves []string, watch func(*history.History) error) (*Challenge, error) {
	if result := f.Result(); result != nil {
		candidates, moves = f.MarkedMeanings().Candidates(), result.Lines
	}
	var playable []*Challenge
	var firstErr error
	for _, m := range candidates {
		c, err := buildAs(m, f, watch)
		if err != nil {
			firstErr = cmp.Or(firstErr, err)
			continue
		}
		if playable = append(playable, c); len(moves) == 0 {
			break
		}
	}
	switch len(playable) {
	case 0:
		return nil, firstErr
	case 1:
		return playable[0], nil
	}
	a, err := ReplayBest(playable, moves)
	if a == nil {
		return nil, err
	}
	return a.Challenge, nil
}

func buildAs(m script.Meanings, f *script.File, watch func(*history.History) error) (_ *Challenge, err error) {
	if m != f.Meanings {
		if f, err = script.ParseAs(m, f.Text()); err != nil {
			return nil, err
		}
	}
	return build(f, watch)
}

// IsSolution reports whether the results of Replay or ReplayBest mean that all moves were possible and solve the challenge.
func IsSolution(a *Attempt, err error) bool { return a != nil && err == nil && a.Verdict() == Solved }

// ReplayBest calls Replay for versions of one challenge that have different meanings. It returns the first solution or,
// if there is none, the first attempt with the most moves.
func ReplayBest(versions []*Challenge, moves []string) (best *Attempt, bestErr error) {
	for _, c := range versions {
		a, err := c.Replay(moves)
		if IsSolution(a, err) {
			return a, nil
		}
		if best == nil || a != nil && a.Count > best.Count {
			best, bestErr = a, err
		}
	}
	return best, bestErr
}
