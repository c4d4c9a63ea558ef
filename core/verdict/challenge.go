package verdict

import (
	"errors"
	"fmt"

	"glassraft/core/challenge"
	"glassraft/core/script"
)

// ErrUnsolved means that a challenge's result or solution doesn't reach its goals.
var ErrUnsolved = errors.New("the moves don't solve the challenge")

// Moves returns a challenge's result, its solution or its right reason, and whether its script states any of these.
func Moves(c *challenge.Challenge) (moves []string, stated bool) {
	if c.Result != nil {
		return c.Result.Lines, true
	}
	for i, reason := range c.Reasons {
		if reason.Right && c.Solution == nil {
			return []string{challenge.Claim(i)}, true
		}
	}
	return c.Solution, c.Solution != nil
}

// OfChallenge returns the failures of a challenge's own lines, such as a goal with a constant comparison, or a shortcut
// that solves it. c is the challenge in file. A result has none, because its player isn't to blame for them.
func OfChallenge(file *script.File, c *challenge.Challenge) []Failure {
	if file.Result() != nil {
		return nil
	}
	list := OfCommands(file, nil)
	for _, command := range file.Commands {
		if moves, is := command.Action.(script.Moves); is && moves.Verb != solutionVerb {
			if _, err := Replay(c, moves); err != nil {
				list = append(list, Failure{Line: command.Line, Err: err})
			}
		}
	}
	return list
}

const solutionVerb = "solution"

// Replay plays a challenge's solution or one of its shortcuts. It returns an error if a move isn't possible, or if a
// shortcut solves the challenge.
func Replay(c *challenge.Challenge, moves script.Moves) (*challenge.Attempt, error) {
	a, err := c.Replay(moves.Lines)
	switch {
	case err != nil:
		return a, fmt.Errorf("the %s fails at %w. Write one of the possible moves instead. If yours isn't among them, check that an allow line covers it, and that its message is in flight by then", moves.Verb, err)
	case moves.Verb != solutionVerb && a.Verdict() == challenge.Solved:
		return a, errors.New("the shortcut solves the challenge, but it is meant to fail; add a goal that it misses, or allow fewer moves")
	}
	return a, nil
}

// OfAttempt returns the verdict of an attempt that has played the Moves. moveErr is the error of a move that wasn't
// possible, or nil.
func OfAttempt(a *challenge.Attempt, moveErr error) error {
	if moveErr != nil {
		return fmt.Errorf("%w: %w", ErrUnsolved, moveErr)
	}
	if a.Verdict() != challenge.Solved {
		return ErrUnsolved
	}
	return nil
}

// OfResult is for a result that solves its own copy of the challenge. The player can alter that copy and its mark, so
// OfResult returns an error unless the copy equals one of the originals, and the moves solve that original too.
func OfResult(c *challenge.Challenge, originals []*script.File) error {
	var definitions []*challenge.Definition
	for _, file := range originals {
		definitions = append(definitions, challenge.DefinitionOf(file))
	}
	copied := c.Definition()
	i := copied.Original(definitions)
	switch {
	case i < 0:
		return errors.New("there is no original to compare the result's copy of the challenge with")
	case !copied.SameAs(definitions[i]):
		return fmt.Errorf("the result's copy of %q differs from the original in %s", definitions[i].Title, copied.Differences(definitions[i]))
	case originals[i].Meanings == c.Meanings():
		return nil
	}
	if original, err := challenge.Of(originals[i]); err != nil || OfAttempt(original.Replay(c.Result.Lines)) != nil {
		return fmt.Errorf("the moves solve %q with the meanings of %v, but the original has those of %v", definitions[i].Title, c.Meanings(), originals[i].Meanings)
	}
	return nil
}
