package grade

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/english"
	"glassraft/wasm/grade/table"
)

// File is a file of any kind.
type File struct {
	Name string // its path, with slashes
	Size int64  // in bytes; Read is not called if the file is too large
	Read func() ([]byte, error)
}

// Text returns a file with the given content.
func Text(name, content string) File {
	return File{Name: name, Size: int64(len(content)), Read: func() ([]byte, error) { return []byte(content), nil }}
}

// Input is what there is to grade.
type Input struct {
	Challenges []File   // the teacher's: scripts, or texts with links to them
	Course     []string // the scripts of the course's challenges; one with the title of a teacher's challenge doesn't count
	Results    []File   // results, texts with links, spreadsheets and zip archives
	// Each calls play once for each index below count, in any order and possibly in parallel, and returns when all are done.
	// If it is nil, a plain loop does that.
	Each func(count int, play func(index int))
}

// Grade returns a row for each result, in the order of the files' names. It fails only if a file of the teacher holds no
// challenge that can be played.
func Grade(in Input) (*table.Table, error) {
	set := &challenges{}
	for _, f := range in.Challenges {
		if err := set.addFile(f); err != nil {
			return nil, say.Error("{name}: {value}", clean(f.Name, sourceLengthMax), clean(describe(err), noteLengthMax))
		}
	}
	set.addCourse(in.Course)
	var entries []entry
	byName := func(a, b File) int { return cmp.Compare(a.Name, b.Name) }
	for _, f := range slices.SortedStableFunc(slices.Values(in.Results), byName) {
		entries = append(entries, collect(f)...)
	}
	entries = slices.DeleteFunc(entries, set.isTeachersFile)

	t := &table.Table{Offered: set.offer(entries)}
	if !set.hasOwn() { // An offered file is probably the teacher's. Once they have given another, it gets a row.
		entries = slices.DeleteFunc(entries, func(e entry) bool { return isOffered(e, t.Offered) })
	}
	t.Rows = make([]table.Row, len(entries))
	set.playAll(entries, in.Each)
	outcomes := make([]*outcome, len(entries))
	for i, e := range entries {
		t.Rows[i], outcomes[i] = set.check(e)
	}
	markIdentical(t.Rows, outcomes)
	t.Challenges, t.Unknown = set.describe(), set.unknown
	return t, nil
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

// check returns an entry's row, and the outcome of its moves if they were played.
func (s *challenges) check(e entry) (table.Row, *outcome) {
	row := table.Row{Who: e.who, Source: clean(e.source, sourceLengthMax)}
	var played *outcome
	var note, ofCourse, otherName say.Text = e.problem, "", ""
	if sub := e.submission; sub != nil {
		row.Challenge = sub.title
		var name string
		if sub.result != nil {
			name, row.Script = sub.result.Name, sub.text
		}
		row.Who = cmp.Or(row.Who, name)
		k, altered := s.find(sub)
		switch {
		case sub.result == nil:
			note = "This is a challenge, not a result: it has no moves of a player."
		case k == nil:
			row.Unknown, note = true, "Unknown challenge: it is not one of those given."
			if !s.hasOwn() {
				note = "Give your challenge first: this result needs it."
			}
			s.unknown++
		case altered:
			row.Differences, row.Script = sub.Differences(k.Definition), k.scriptWith(sub.result)
			note = say.Fill("The challenge was altered: it differs in {differences}.", row.Differences)
		default:
			played = k.outcomes[keyOf(sub.result.Lines)]
			row.Challenge, row.Checked, row.Solved, row.Moves = s.label(k), true, played.solved, played.moves
			row.Script, note = k.scriptWith(sub.result), played.note
			if k.ofCourse && s.hasOwn() {
				ofCourse = "This challenge is the course's, not yours."
			}
		}
		if !namesAgree(row.Who, name) {
			otherName = say.Fill("The result names “{name}”.", say.Verbatim(clean(name, nameLengthMax)))
		}
	}
	row.Who = clean(cmp.Or(row.Who, e.fileName), nameLengthMax)
	row.Note = say.Sentences(clean(note, noteLengthMax), ofCourse, otherName)
	return row, played
}

// namesAgree reports whether each word of the name in a result is also in the name that the teacher's system gives.
func namesAgree(who, name string) bool {
	known := words(who)
	return !slices.ContainsFunc(words(name), func(word string) bool { return !slices.Contains(known, word) })
}

// outcome is what some moves achieve. Results with the same moves for one challenge share it.
type outcome struct {
	solution    solution
	solved      bool
	moves       int
	note        say.Text
	explanation say.Text // why students who work alone may well find the same solution
}

// solution is equal for results with the same moves, however they are spelt: "crash S2" is "crash 2".
type solution struct {
	challenge *known
	moves     string
}

// play plays moves on the teacher's challenge. It changes nothing, so several calls can run at once.
func (k *known) play(moves []string) *outcome {
	a, err := k.challenge.Replay(moves)
	o := &outcome{}
	if a != nil {
		o.moves, o.solution = a.Count, solution{k, keyOf(a.Texts())}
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

// nameGoal fills a template with the first goal that is broken or, without keep, not yet reached. If there is none, it returns plain.
func nameGoal(goals challenge.Goals, keep bool, template, plain say.Text) string {
	for _, g := range goals {
		if g.Keep == keep && g.Decided == keep {
			return say.Fill(template, g.Text)
		}
	}
	return plain
}

// scriptWith returns a result with the teacher's words in place of the student's copy.
func (k *known) scriptWith(result *script.Moves) string {
	if k.forPlayers == "" {
		k.forPlayers = k.challenge.Text()
	}
	return k.forPlayers + result.String() + "\n"
}

// markIdentical names the groups of solutions that have the same moves. A group's name counts its rows, and their names if some
// repeat: that is a student who has handed in twice, a namesake, or a copy in which the name was left.
func markIdentical(rows []table.Row, outcomes []*outcome) {
	groups := map[solution][]int{}
	for i, o := range outcomes {
		if o != nil && o.solved {
			groups[o.solution] = append(groups[o.solution], i)
		}
	}
	number := 0
	for i, o := range outcomes {
		if o == nil || len(groups[o.solution]) < 2 || groups[o.solution][0] != i {
			continue
		}
		group, names := groups[o.solution], map[string]bool{}
		for _, member := range group {
			names[rows[member].Who] = true
		}
		about := say.Count(len(group), "{n} result", "{n} results")
		if len(names) < len(group) {
			about = say.Count(len(names), "{results} under {n} name", "{results} under {n} names", about)
		}
		about = say.Join("{results}, {explanation}", about, o.explanation)
		number++
		for _, member := range group {
			rows[member].Identical = say.Fill("group {number} ({results})", number, about)
		}
	}
}
