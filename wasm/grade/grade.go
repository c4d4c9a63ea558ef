package grade

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/challenge"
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
	// Mixed says that the teacher's challenge may be among the Results, as in a drop on the page: see challenges.adopt.
	Mixed    bool
	Progress func(fraction float64) // may be nil
}

// Grade returns a row for each result, in the order of the files' names. It fails only if a file of the teacher holds no
// challenge that can be played.
func Grade(in Input) (*table.Table, error) {
	set := &challenges{}
	for _, f := range in.Challenges {
		if err := set.addFile(f); err != nil {
			return nil, fmt.Errorf("%s: %s", clean(f.Name, sourceLengthMax), clean(describe(err), noteLengthMax))
		}
	}
	set.addCourse(in.Course)
	var entries []entry
	for _, f := range slices.SortedStableFunc(slices.Values(in.Results), func(a, b File) int { return cmp.Compare(a.Name, b.Name) }) {
		entries = append(entries, collect(f)...)
	}
	if in.Mixed {
		set.adopt(entries)
	}
	entries = slices.DeleteFunc(entries, set.isTeachersFile)

	t := &table.Table{Offered: set.offer(entries), Rows: make([]table.Row, len(entries))}
	outcomes := make([]*outcome, len(entries))
	for i, e := range entries {
		if in.Progress != nil {
			in.Progress(float64(i) / float64(len(entries)))
		}
		t.Rows[i], outcomes[i] = set.check(e)
	}
	markIdentical(t.Rows, entries, outcomes)
	t.Challenges, t.Unknown = set.describe(), set.unknown
	return t, nil
}

// check returns an entry's row, and the outcome of its moves if they were played.
func (s *challenges) check(e entry) (table.Row, *outcome) {
	row := table.Row{Who: e.who, Source: clean(e.source, sourceLengthMax)}
	var played *outcome
	notes := []string{e.problem}
	if p := e.paper; p != nil {
		row.Challenge = p.title
		var name string
		if p.result != nil {
			name, row.Script = p.result.Name, p.text
		}
		row.Who = cmp.Or(row.Who, name)
		k, altered := s.find(p)
		switch {
		case p.result == nil:
			notes[0] = "This is a challenge, not a result: it has no moves of a player."
		case k == nil:
			notes[0] = "Unknown challenge: it is not one of those given."
			s.unknown++
		case altered:
			notes[0] = "The challenge was altered: it differs in " + p.terms.differences(k.terms) + "."
		default:
			played = k.play(p.result.Lines)
			row.Challenge, row.Checked, row.Solved, row.Moves = s.label(k), true, played.solved, played.moves
			row.Script, notes[0] = k.scriptWith(p.result), played.note
			if k.ofCourse && s.hasOwn() {
				notes = append(notes, "This challenge is the course's, not yours.")
			}
		}
		if !namesAgree(row.Who, name) {
			notes = append(notes, "The result names “"+clean(name, nameLengthMax)+"”.")
		}
	}
	notes[0] = clean(notes[0], noteLengthMax)
	row.Who, row.Note = clean(cmp.Or(row.Who, e.fileName), nameLengthMax), strings.TrimSpace(strings.Join(notes, " "))
	return row, played
}

// namesAgree reports whether each word of the name in a result is also in the name that the teacher's system gives.
func namesAgree(who, name string) bool {
	known := words(who)
	return !slices.ContainsFunc(words(name), func(word string) bool { return !slices.Contains(known, word) })
}

// outcome is what some moves achieve. Results with the same moves for one challenge share it.
type outcome struct {
	solved bool
	moves  int
	note   string
	excuse string // why students who work alone may well find the same solution
}

// play plays moves on the teacher's challenge.
func (k *known) play(moves []string) *outcome {
	written := strings.Join(moves, "\n")
	if o := k.outcomes[written]; o != nil {
		return o
	}
	a, err := k.challenge.Replay(moves)
	o := k.judge(a, err)
	if err == nil { // "crash S2" and "crash 2" are the same move
		canonical := strings.Join(a.Texts(), "\n")
		o = cmp.Or(k.outcomes[canonical], o)
		k.outcomes[canonical] = o
	}
	k.outcomes[written] = o
	return o
}

func (k *known) judge(a *challenge.Attempt, err error) *outcome {
	o := &outcome{}
	if a != nil {
		o.moves = a.Count
	}
	if err != nil {
		reason, _, _ := strings.Cut(err.Error(), ": the choice is ")
		o.note = "Stopped at " + reason + "."
		return o
	}
	if quiz := k.challenge.Quiz; quiz != nil {
		o.solved, o.moves = a.Verdict() == challenge.Solved, max(a.Count-1, 0) // The first move only draws the messages.
		if o.note = fmt.Sprintf("Got %d of %d right, and needed %d.", a.Right, quiz.Rounds, quiz.Right); a.Verdict() == challenge.Open {
			o.note = "Unfinished. " + o.note
		}
		return o
	}
	switch a.Verdict() {
	case challenge.Solved:
		o.solved = true
		switch best := k.challenge.Solution; {
		case k.challenge.IsImpossible():
			o.excuse = "the right reason"
		case slices.Equal(a.Texts(), best):
			o.excuse = "the best known solution"
		case a.Count <= len(best):
			o.excuse = "as short as the best known"
		}
	case challenge.WrongReason:
		if o.note = "Called it impossible, but it can be done."; k.challenge.IsImpossible() {
			o.note = "Called it impossible, but for a wrong reason."
		}
	case challenge.Broken:
		o.note = "Broke the goal" + quoteGoal(a.Goals, true)
	case challenge.OutOfMoves:
		o.note = "Ran out of moves before the goal" + quoteGoal(a.Goals, false)
	default:
		o.note = "Unfinished: stopped before the goal" + quoteGoal(a.Goals, false)
	}
	return o
}

// quoteGoal ends a sentence with the first goal that is broken or, without keep, not yet reached.
func quoteGoal(goals challenge.Goals, keep bool) string {
	for _, g := range goals {
		if g.Keep == keep && g.Decided == keep {
			return " “" + g.Text + "”."
		}
	}
	return "."
}

// scriptWith returns a result with the teacher's words in place of the student's copy.
func (k *known) scriptWith(result *script.Moves) string {
	if k.forPlayers == "" {
		k.forPlayers = k.challenge.Text()
	}
	return k.forPlayers + result.String() + "\n"
}

// markIdentical names the groups of solutions that have the same moves. What one student has handed in twice is no group.
func markIdentical(rows []table.Row, entries []entry, outcomes []*outcome) {
	students := map[*outcome]map[string]bool{}
	for i, o := range outcomes {
		if o == nil || !o.solved {
			continue
		}
		if students[o] == nil {
			students[o] = map[string]bool{}
		}
		students[o][cmp.Or(entries[i].who, entries[i].source)] = true // The name in a copied result is copied, too.
	}
	labels := map[*outcome]string{}
	for i, o := range outcomes {
		if len(students[o]) > 1 && labels[o] == "" {
			about := english.Count(len(students[o]), "result")
			if o.excuse != "" {
				about += ", " + o.excuse
			}
			labels[o] = "group " + strconv.Itoa(len(labels)+1) + " (" + about + ")"
		}
		rows[i].Identical = labels[o]
	}
}
