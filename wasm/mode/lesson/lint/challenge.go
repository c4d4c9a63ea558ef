package lint

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/check"
	"glassraft/core/find"
	"glassraft/core/history"
	"glassraft/core/script"
)

// Challenge returns a finding for each violation of these rules in a challenge:
//
//   - Its start runs, and neither solves it nor breaks a goal. Some move is possible. No node has unsent work.
//   - Each shortcut can be played to its end, and doesn't solve it.
//   - Each reason why it might be impossible has an explanation, and at most one is right.
//   - If none is right, it has a solution, which solves it within the budget. A search finds no shorter one. A quiz needs none.
//   - If one is right, it has no solution, and a search finds none.
//   - If a rule is off or a driver has a bug, the start doesn't make use of that, and the solution fails without it.
//
// A search stops soon after it has seen statesMax states. With 0 there is none.
func Challenge(ctx context.Context, file *script.File, statesMax int) []Finding {
	c, err := challenge.Of(file)
	l := &challengeLint{challenge: c, file: file, statesMax: statesMax}
	if err != nil {
		l.addError(err)
		return l.findings
	}
	for _, note := range file.Notes() {
		l.add(note.Line, "%s", note.Text)
	}
	if !l.checkStart() {
		return l.findings
	}
	for _, command := range file.Commands {
		switch a := command.Action.(type) {
		case script.Impossible:
			l.checkReasons(ctx, command.Line)
		case script.Moves:
			l.checkMoves(ctx, command.Line, a)
		}
	}
	if c.Solution == nil && !c.IsImpossible() && c.Quiz == nil {
		l.add(l.lineOf("challenge"), "no solution shows that this can be done; in the editor, press Load, solve it and keep your "+
			"moves (glassraft find -challenge looks for the shortest), or mark the reason why it is impossible with +")
	}
	return l.findings
}

type challengeLint struct {
	challenge *challenge.Challenge
	file      *script.File
	statesMax int
	findings
}

// addError adds an error about the challenge's own lines or its start.
func (l *challengeLint) addError(err error) {
	line := l.lineOf("challenge")
	if at, is := errors.AsType[script.LineError](err); is {
		line, err = at.Line, at.Err
	}
	l.add(line, "%v; correct this line, or those that lead up to it", err)
}

// lineOf returns the line of the first command that starts with some words.
func (l *challengeLint) lineOf(words string) int {
	for _, command := range l.file.Commands {
		if strings.HasPrefix(command.Action.String(), words) {
			return command.Line
		}
	}
	return 1
}

func (l *challengeLint) newRun() *history.History {
	h, err := history.New(l.challenge.Config(), func() core.Observer { return check.New() })
	if err != nil {
		panic("invariant: the start of a challenge has run with this configuration: " + err.Error())
	}
	return h
}

// checkStart reports whether a player can make a move at all.
func (l *challengeLint) checkStart() bool {
	h := l.newRun()
	a, err := l.challenge.Start(h)
	if err != nil {
		l.addError(err)
		return false
	}
	for _, g := range a.Goals {
		switch {
		case g.Decided && g.Keep:
			l.add(l.lineOf(g.Reach.String()), "the goal %q is broken before the first move; correct its condition or the start", g.Text)
		case g.Decided:
			l.add(l.lineOf(g.Reach.String()), "the goal %q is reached before the first move; correct its condition, or end the start earlier", g.Text)
		}
	}
	if h.Observer().(*check.Checker).Mistakes() > 0 {
		l.add(l.lineOf("challenge"), "the start already relies on a rule that is off or on a driver's bug, so the page can't "+
			"show the player where Raft would stop them: end the start earlier, and leave that step to the player")
	}
	for _, n := range h.Cluster().Nodes() {
		processesReady := func(m challenge.Move) bool { return m.Text == core.Ready{Node: n.ID()}.String() }
		if n.HasReady() && !slices.ContainsFunc(a.Moves(h), processesReady) {
			l.add(l.lineOf("challenge"), "the start ends before %v has written and sent its work, so the player sees none of it until "+
				"the first move: add process-ready %d or stabilize", n.ID(), uint64(n.ID()))
		}
	}
	if a.Verdict() == challenge.Open && len(a.Moves(h)) == 0 {
		l.add(l.lineOf("allow"), "none of the allowed moves is possible at the start; allow one that is, such as: allow campaign 1")
		return false
	}
	return a.Verdict() == challenge.Open
}

func (l *challengeLint) checkReasons(ctx context.Context, line int) {
	right := 0
	for _, reason := range l.challenge.Reasons {
		if reason.Why == "" {
			l.add(line, "the reason %q has no explanation: add a line with why below it", reason.Text)
		}
		if reason.Right {
			right++
		}
	}
	if right > 1 {
		l.add(line, "%d reasons are right (legal: one if the challenge is impossible, otherwise none); mark the others with -", right)
	}
	if right == 0 {
		return
	}
	if found := l.search(ctx, line, 0); found != nil {
		l.add(line, "a reason is marked as right, but these moves solve the challenge: %s. Mark it with -, or allow fewer moves",
			strings.Join(found, "; "))
	}
}

// search returns a solution of up to some moves, or nil if it finds none. 0 leaves their number to the budget.
func (l *challengeLint) search(ctx context.Context, line, moves int) []string {
	if l.statesMax == 0 || l.challenge.Quiz != nil {
		return nil
	}
	found, err := find.Solve(ctx, l.challenge, find.ChallengeBounds{Moves: moves, States: l.statesMax}, nil)
	if err != nil {
		l.add(line, "the search failed: %v; allow fewer moves", err)
	}
	return found.Solution
}

// checkMoves checks a solution or a shortcut.
func (l *challengeLint) checkMoves(ctx context.Context, line int, moves script.Moves) {
	isSolution := moves.Verb == "solution"
	switch {
	case moves.Verb == "result":
		l.add(line, "this is a player's result: remove it from the challenge, or check it with glassraft grade")
		return
	case isSolution && l.challenge.IsImpossible():
		l.add(line, "the challenge has a solution, but a reason why it is impossible is marked as right: remove one of the two")
		return
	}
	a, err := l.challenge.Replay(moves.Lines)
	switch {
	case err != nil:
		l.add(line, "%s: %v; correct that move, or the lines with allow and budget", moves.Verb, err)
	case !isSolution && a.Verdict() == challenge.Solved:
		l.add(line, "the shortcut solves the challenge: add a goal that it misses, or allow fewer moves")
	case isSolution && a.Verdict() != challenge.Solved:
		l.add(line, "the solution doesn't solve the challenge: %s; correct its moves or that goal", describeMiss(a))
	case isSolution && l.hasDefect():
		if again, err := a.Again(l.newRun()); err != nil {
			l.add(line, "solution, with every rule on and every driver correct: %v; choose moves that are possible then, too", err)
		} else if again.Verdict() == challenge.Solved {
			l.add(line, "the solution also works with every rule on and every driver correct, so it shows nothing about them; "+
				"add a goal that needs the defect")
		}
	}
	if !isSolution || err != nil || a.Verdict() != challenge.Solved || a.Count < 2 {
		return
	}
	if found := l.search(ctx, line, a.Count-1); found != nil {
		l.add(line, "the solution has %d moves, but %d would do: %s. Make that the solution or, if it misses your point, add a goal or "+
			"allow fewer moves", a.Count, len(found), strings.Join(found, "; "))
	}
}

// hasDefect reports whether the script switches a rule off or gives a driver a bug.
func (l *challengeLint) hasDefect() bool {
	isDefect := func(option string) bool {
		return strings.HasPrefix(option, "without=") || strings.HasPrefix(option, "break=")
	}
	h := l.newRun()
	_, _ = l.challenge.Start(h) // checkStart has reported its error
	return slices.ContainsFunc(strings.Fields(script.Format(h.Config(), h.Events())), isDefect)
}

// describeMiss says why an attempt is not solved.
func describeMiss(a *challenge.Attempt) string {
	for _, g := range a.Goals {
		if g.Keep && g.Decided {
			return fmt.Sprintf("move %d breaks the goal %q", g.Move, g.Text)
		}
	}
	i := slices.IndexFunc(a.Goals, func(g challenge.Goal) bool { return !g.Keep && !g.Decided })
	return fmt.Sprintf("it never reaches the goal %q", a.Goals[i].Text)
}
