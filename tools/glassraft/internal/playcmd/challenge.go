package playcmd

import (
	"context"
	"fmt"
	"io"
	"strings"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/core/verdict"
	"glassraft/core/view"
	"glassraft/tools/glassraft/internal/cli"
	"glassraft/tools/glassraft/internal/scriptfile"
	"glassraft/web"
)

// playChallenge plays the moves in a challenge's script: a player's result if it has one, and otherwise the solution.
// failure says why they don't pass, whereas err means that they couldn't be played or printed.
func (p playCommand) playChallenge(ctx context.Context, name string, parsed *script.File) (failure, err error) {
	c, err := scriptfile.Challenge(ctx, name, parsed)
	if err != nil {
		return nil, err
	}
	if failure := p.printFailures(name, verdict.OfChallenge(parsed, c)); failure != nil {
		return failure, nil
	}
	h, err := history.New(c.Config(), func() core.Observer { return check.New() })
	if err != nil {
		return nil, err
	}
	a, err := c.Start(h)
	if err != nil {
		return nil, err
	}
	if p.printsCommands() {
		printTask(p.stdout, c)
	}
	moves, stated := verdict.Moves(c)
	run := &explainedRun{History: h, explains: p.why}
	var played strings.Builder
	printGoals(&played, a)
	for _, text := range moves {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("%s: %w", name, cli.ErrInterrupted)
		}
		next, err := a.Play(run, text)
		if err != nil {
			fmt.Fprintf(p.stderr, "%s: move %d: %v\n", name, a.Count+1, err)
			failure = verdict.ErrUnsolved
			break
		}
		a = next
		printCase(&played, a.Before.Case)
		fmt.Fprintf(&played, "%3d. %s (%s)\n%s", a.Count, a.Last.Words, a.Last.Text, run.explanations.String())
		run.explanations.Reset()
		printMarks(&played, a, p.why)
		printGoals(&played, a)
	}
	if stated && failure == nil {
		failure = verdict.OfAttempt(a, nil)
	}
	if failure != nil {
		failure = fmt.Errorf("%s: %w", name, failure)
	}
	ending := describeVerdict(a, h)
	if c.Result != nil && failure == nil {
		if err := verdict.OfResult(c, builtInChallenges()); err != nil {
			ending = ""
			failure = fmt.Errorf("%s: not verified: %w; to check it against yours, run: glassraft grade -challenge YOUR-FILE %[1]s", name, err)
		}
	}
	switch {
	case p.format != nil:
		return failure, p.export(ctx, name, h)
	case p.source.wanted:
		return failure, p.printSource(ctx, name, h)
	case p.story:
		return failure, p.printStory(h)
	}
	if played.Len() > 0 {
		played.WriteString("\n")
	}
	_, err = fmt.Fprint(p.stdout, played.String(), ending)
	return failure, err
}

func builtInChallenges() (list []*script.File) {
	for _, c := range web.Challenges() {
		if file, err := script.Parse(c.Text); err == nil {
			list = append(list, file)
		}
	}
	return list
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
	switch v := a.Verdict(); {
	case v == challenge.Solved && !a.Goals.Met():
		return "Solved: that is why it is impossible.\n"
	case v == challenge.Solved:
		return "Solved in " + moves + ".\n"
	case v == challenge.Broken:
		return "Not solved: a goal that must be kept is broken.\n"
	case v == challenge.WrongReason:
		return "Not solved: the challenge is not impossible for that reason.\n"
	case v == challenge.OutOfMoves:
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
