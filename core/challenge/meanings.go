package challenge

import (
	"cmp"

	"glassraft/core/history"
	"glassraft/core/script"
)

// This file chooses the meanings for moves that were stored, so that a solution remains one in every later release.

// ParseFor is like Parse, for a challenge in which a player has made moves with one of several meanings. It ignores
// those with which the setup fails, and chooses among the others as chooseBest does. A mark overrides the candidates,
// and a result brings its own moves. If watch isn't nil, ParseFor calls it after each event of a setup, and fails if it does.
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
	} else if f.MarkedMeanings() != script.MeaningsUnknown {
		candidates = f.Meanings.Candidates()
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
	return chooseBest(playable, moves)
}

func buildAs(m script.Meanings, f *script.File, watch func(*history.History) error) (_ *Challenge, err error) {
	if m != f.Meanings {
		if f, err = script.ParseAs(m, f.Text()); err != nil {
			return nil, err
		}
	}
	return build(f, watch)
}

// chooseBest replays moves on versions of one challenge that have different meanings. It returns the first version that
// they solve or, if there is none, the first in which the most moves are possible.
func chooseBest(versions []*Challenge, moves []string) (best *Challenge, err error) {
	most := -1
	for _, c := range versions {
		a, moveErr := c.Replay(moves)
		switch {
		case a == nil:
			err = moveErr
		case a.Count == len(moves) && a.Verdict() == Solved:
			return c, nil
		case a.Count > most:
			best, most = c, a.Count
		}
	}
	if best == nil {
		return nil, err
	}
	return best, nil
}
