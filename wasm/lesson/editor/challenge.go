package editor

import (
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/script"
)

// previewChallenge makes a challenge's start and goals the preview. If the script is no valid challenge, it shows why, and the
// previous preview stays.
func (e *Buffer) previewChallenge(f *script.File) {
	c, err := challenge.Of(f)
	if err != nil {
		e.ShowError(err)
		return
	}
	e.Preview, e.Setup = Preview{IsChallenge: true, Paragraphs: []string{c.Task}}, c.Text()
	for _, goal := range c.Goals {
		if goal.Keep {
			goal.Text = say.Fill("{goal} (all the time)", goal.Text)
		}
		e.Preview.Goals = append(e.Preview.Goals, goal.Text)
	}
	if c.Quiz == nil {
		e.Preview.Check, e.Preview.CheckFailed = checkChallenge(c)
	}
}

// checkChallenge plays no moves at all, the shortcuts and the solution, and describes the first that has the wrong outcome.
func checkChallenge(c *challenge.Challenge) (text say.Text, failed bool) {
	if a, err := c.Replay(nil); err == nil && a.Verdict() != challenge.Open {
		return "It is over before the first move: at the start, the goals are met, or one that must be kept is broken.", true
	}
	for i, shortcut := range c.Shortcuts {
		if a, _ := c.Replay(shortcut.Lines); a != nil && a.Verdict() == challenge.Solved {
			return say.Fill("Shortcut {number} solves it.", i+1), true
		}
	}
	if c.Solution == nil {
		return "It has no solution yet. Press Load, solve it, and keep your moves.", false
	}
	switch a, err := c.Replay(c.Solution); {
	case err != nil:
		return say.Fill("Your solution fails at {error}", err.Error()), true
	case a.Verdict() != challenge.Solved:
		return "Your solution doesn’t solve it.", true
	}
	return say.Sentences(say.Count(len(c.Solution), "Your solution takes {n} move.", "Your solution takes {n} moves."),
		say.Text("You can share the challenge: press Share, at the top. To look for a shorter solution, save it there and run: glassraft find -challenge FILE")), false
}

// allowedCommand returns the part of a line with allow that is a command. It returns any other line as it is.
func allowedCommand(line string) string {
	command, is := strings.CutPrefix(line, "allow ")
	if !is {
		return line
	}
	if _, after, found := strings.Cut(command, " times "); found {
		return after
	}
	return strings.TrimPrefix(command, "once ")
}

// WithSolution returns a challenge's text with other moves as its solution. All other lines stay as they are.
func WithSolution(text string, moves []string) string {
	solution := script.Moves{Verb: "solution", Lines: moves}.String() + "\n"
	var b strings.Builder
	inSolution := false
	for line := range strings.Lines(strings.TrimRight(text, "\r\n") + "\n") {
		words := strings.Fields(line)
		switch {
		case inSolution && len(words) > 0 && (line[0] == ' ' || line[0] == '\t'):
		case strings.HasPrefix(line, "solution") && words[0] == "solution":
			b.WriteString(solution)
			inSolution, solution = true, ""
		default:
			b.WriteString(line)
			inSolution = false
		}
	}
	if solution != "" {
		b.WriteString("\n" + solution)
	}
	return b.String()
}
