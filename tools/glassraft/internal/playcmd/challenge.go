package playcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
)

// resultCaution follows the verdict on a result, which anybody can make say "Solved". It takes the file's name.
const resultCaution = "This was checked only against the copy of the challenge inside the result, which the player can alter.\n" +
	"To check it against yours, run: glassraft grade -challenge YOUR-FILE %s\n"

// errUnsolved means that a challenge's result or solution doesn't reach its goals.
var errUnsolved = errors.New("the moves don't solve the challenge")

// playChallenge plays the result in a challenge's script, or else its solution, and reports whether that fails to solve it.
func (p playCommand) playChallenge(ctx context.Context, name string, parsed *script.File) (fails bool, err error) {
	c, err := scriptfile.Challenge(ctx, name, parsed)
	if err != nil {
		return false, err
	}
	h, err := history.New(c.Config(), func() core.Observer { return check.New() })
	if err != nil {
		return false, err
	}
	a, err := c.Start(h)
	if err != nil {
		return false, err
	}
	if p.printsCommands() {
		printTask(p.stdout, c)
	}
	moves, stated := movesToPlay(c)
	run := &explainedRun{History: h, explains: p.why}
	var played strings.Builder
	printGoals(&played, a)
	for _, text := range moves {
		if ctx.Err() != nil {
			return false, fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
		}
		next, err := a.Play(run, text)
		if err != nil {
			fmt.Fprintf(p.stderr, "%s: move %d: %v\n", name, a.Count+1, err)
			fails = true
			break
		}
		a = next
		printCase(&played, a.Before.Case)
		fmt.Fprintf(&played, "%3d. %s (%s)\n%s", a.Count, a.Last.Words, a.Last.Text, run.explanations.String())
		run.explanations.Reset()
		printMarks(&played, a, p.why)
		printGoals(&played, a)
	}
	fails = fails || stated && a.Verdict() != challenge.Solved
	switch {
	case p.format != nil:
		return fails, p.export(ctx, name, h)
	case p.source.wanted:
		return fails, p.printSource(ctx, name, h)
	case p.story:
		return fails, p.printStory(h)
	}
	if played.Len() > 0 {
		played.WriteString("\n")
	}
	_, err = fmt.Fprint(p.stdout, played.String(), describeVerdict(a, h))
	if err == nil && c.Result != nil {
		_, err = fmt.Fprintf(p.stdout, resultCaution, name)
	}
	return fails, err
}

// movesToPlay returns a challenge's result, its solution or its right reason, and whether the script states any of these.
func movesToPlay(c *challenge.Challenge) (moves []string, stated bool) {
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

func printTask(to io.Writer, c *challenge.Challenge) {
	if c.Title != c.Task {
		fmt.Fprintln(to, "#", c.Title)
	}
	fmt.Fprintln(to, cli.WrapText(c.Task+"\n"))
	if c.Result != nil && c.Result.Name != "" {
		fmt.Fprintf(to, "Result of %s\n\n", c.Result.Name)
	}
}

// printGoals prints the goals that the attempt's last move, or its start, has decided.
func printGoals(to io.Writer, a *challenge.Attempt) {
	for _, g := range a.Goals {
		switch {
		case !g.Decided || g.Move != a.Count:
		case g.Keep:
			fmt.Fprintln(to, "     ✗", g.Text)
		default:
			fmt.Fprintln(to, "     ✓", g.Text)
		}
	}
}

// describeVerdict says how an attempt stands. If it is open, it also lists the possible moves.
func describeVerdict(a *challenge.Attempt, run challenge.Run) string {
	if a.Challenge.Quiz != nil {
		return describeScore(a)
	}
	moves := english.Count(a.Count, "move")
	switch verdict := a.Verdict(); {
	case verdict == challenge.Solved && !a.Goals.Met():
		return "Solved: that is why it is impossible.\n"
	case verdict == challenge.Solved:
		return "Solved in " + moves + ".\n"
	case verdict == challenge.Broken:
		return "Not solved: a goal that must be kept is broken.\n"
	case verdict == challenge.WrongReason:
		return "Not solved: the challenge is not impossible for that reason.\n"
	case verdict == challenge.OutOfMoves:
		return "Not solved: the budget of " + moves + " is spent.\n"
	}
	var b strings.Builder
	fmt.Fprintf(&b, "Not solved after %s. Still to reach:\n", moves)
	for _, g := range a.Goals {
		if !g.Keep && !g.Decided {
			fmt.Fprintf(&b, "  %s | %v\n", g.Text, g.Condition)
		}
	}
	b.WriteString("Possible moves:\n")
	for _, m := range a.Moves(run) {
		fmt.Fprintf(&b, "  %-24s  %s\n", m.Text, m.Words)
	}
	return b.String()
}

// explainedRun is a challenge.Run that can collect the explanations of its events.
type explainedRun struct {
	*history.History
	explains     bool
	explanations strings.Builder
}

func (r *explainedRun) Do(e core.Event) (core.Effects, error) {
	if !r.explains {
		return r.History.Do(e)
	}
	before := view.Capture(r.Cluster())
	effects, err := r.History.Do(e)
	if err == nil {
		fmt.Fprintf(&r.explanations, "     # %s\n", view.Explain(e, effects, before, view.Capture(r.Cluster())).Sentence)
	}
	return effects, err
}
