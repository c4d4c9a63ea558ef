package grade

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/core/script"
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
	// Linked returns the script of the course's challenge with a name, or "". If the teacher links to some, the rest of Course doesn't count.
	Linked  func(name string) string
	Results []File // results, texts with links, mail, spreadsheets and zip archives
	Class   []File // a class list, for a gradebook; at most one
	// FindsClass looks for a class list among the results, unless there is Class.
	FindsClass bool
	table.Settings
	// Played is an optional cache. Grade plays only the moves that it lacks, and adds their outcomes.
	Played Played
	// Each calls play once for each index below count, in any order and possibly in parallel, and returns when all are done.
	// If it is nil, a plain loop does that.
	Each func(count int, play func(index int))
}

// Grade returns a row for each result, in the order of the files' names. It fails only because of the teacher's own input: a file without a
// challenge that can be played, a class list without students, or a setting that fits nothing.
func Grade(in Input) (*table.Table, error) {
	set, err := newChallenges(in)
	if err != nil {
		return nil, err
	}
	if err := validateEncoding(in.Encoding); err != nil {
		return nil, err
	}
	r := newReader(in.Settings)
	r.unreadLists = in.classCandidates()
	entries := slices.DeleteFunc(r.collectAll(in.Results), set.isTeachersFile)
	if err := r.checkChoices(); err != nil {
		return nil, err
	}
	if len(in.Class) == 0 && in.FindsClass {
		in.Class, entries = r.findClass(in.Results, entries)
	}
	var list *class
	for _, f := range in.Class {
		entries = slices.DeleteFunc(entries, func(e entry) bool { return e.source == f.Name && e.submission == nil })
		if list, err = r.readClass(f, namesOf(entries)); err != nil {
			return nil, say.Error("the class list {name}: {reason}", clean(f.Name, sourceLengthMax), err.Error())
		}
	}

	t := &table.Table{Offered: set.offer(entries)}
	if !set.hasOwn() { // An offered file is probably the teacher's. Once they have given another, it gets a row.
		entries = slices.DeleteFunc(entries, func(e entry) bool { return isOffered(e, t.Offered) })
	}
	set.playAll(entries, in.Each)
	results := make([]checked, len(entries))
	for i, e := range entries {
		results[i] = set.check(e)
	}
	var students *roster
	if list != nil {
		students = newRoster(list)
		students.matchAll(results, r.resolveAssigned(students, results))
		results = r.withoutSideFiles(list, results)
		students.nameRows(results)
	}
	markIdentical(results)
	for _, each := range results {
		t.Rows = append(t.Rows, each.row)
	}
	t.Unreadable = listUnreadable(results)
	if students != nil && set.hasOwn() {
		t.Gradebook = r.makeGradebook(students, set, results)
		t.Gradebook.Unreadable = len(t.Unreadable)
	} else if students != nil {
		r.note(table.AboutClass, true, say.Text("A gradebook also needs the challenges that you have set."))
	}
	t.Challenges, t.Unknown, t.Notes, t.Columns = set.describe(), set.unknown, r.notes, r.columns
	return t, nil
}

// classCandidates returns the files that may be the class list.
func (in Input) classCandidates() []File {
	if len(in.Class) > 0 || !in.FindsClass {
		return in.Class
	}
	return slices.DeleteFunc(slices.Clone(in.Results), func(f File) bool { return strings.Contains(f.Name, "/") })
}

// namesOf returns all names that came with some results.
func namesOf(entries []entry) (names []string) {
	for _, e := range entries {
		names = append(names, e.student.name, e.typedName())
	}
	return names
}

// check returns an entry with its row.
func (s *challenges) check(e entry) checked {
	c := checked{entry: e}
	c.row = table.Row{
		Who:    clean(cmp.Or(e.student.String(), e.typedName(), e.fileName), nameLengthMax),
		ID:     clean(e.student.id(), nameLengthMax),
		Mail:   clean(e.student.mail, nameLengthMax),
		Source: clean(e.source, sourceLengthMax),
	}
	note := e.problem
	if e.submission != nil {
		note = s.judge(&c)
	}
	notes := []string{clean(note, noteLengthMax)}
	if c.row.Checked && c.challenge.ofCourse && s.hasOwn() {
		notes = append(notes, say.Text("This challenge is the course's, not yours."))
	}
	if len(e.group) > 1 {
		notes = append(notes, describeGroupSize(len(e.group)))
	}
	if e.namesAnother() {
		notes = append(notes, describeTypedName(e.typedName()))
	}
	if e.isLate() {
		notes = append(notes, markedLate)
	}
	c.row.Note = say.Sentences(notes...)
	return c
}

const markedLate say.Text = "It is marked as late."

// nameRows puts a student from the class list into each row for which no platform or form names one.
func (r *roster) nameRows(results []checked) {
	for i := range results {
		c := &results[i]
		if !c.student.isZero() || len(c.match.students) != 1 || c.match.basis == basisTypedName {
			continue
		}
		s := r.students[c.match.students[0]]
		c.row.Who, c.row.ID = s.label(), clean(s.id(), nameLengthMax)
		if !s.mayBeCalled(c.typedName()) {
			c.row.Note = say.Sentences(c.row.Note, describeTypedName(c.typedName()))
		}
	}
}

func listUnreadable(results []checked) (list []table.Unreadable) {
	for i, each := range results {
		isOtherMember := i > 0 && results[i-1].key == each.key
		if (each.isUnreadable || each.isDamaged) && !isOtherMember {
			list = append(list, table.Unreadable{Source: each.row.Source, Why: clean(each.problem, noteLengthMax)})
		}
	}
	return list
}

// judge finds the challenge and the outcome of a submission, and returns the row's note.
func (s *challenges) judge(c *checked) say.Text {
	sub, row := c.submission, &c.row
	row.Challenge = sub.title
	k, altered := s.find(sub)
	c.challenge = k
	switch {
	case sub.result == nil:
		return "This is a challenge, not a result: it contains no moves."
	case k == nil:
		row.Unknown, row.Script = true, sub.text
		s.unknown++
		if !s.hasOwn() {
			return "Grading this result needs your challenge. Press “Choose your challenge”, or pass -challenge to the command."
		}
		return "Unknown challenge: it is not one of those given."
	case altered:
		row.Differences, row.Script = sub.Differences(k.Definition), k.scriptWith(sub.result)
		return describeAlteration(row.Differences)
	}
	c.outcome = s.played.of(k.text)[keyOf(sub.result.Lines)]
	row.Challenge, row.Script = s.label(k), k.scriptWith(sub.result)
	row.Checked, row.Solved, row.Moves = true, c.outcome.Solved, c.outcome.Moves
	return c.outcome.Note
}

// namesAnother reports whether the name in a result fits nobody who has handed it in.
func (e entry) namesAnother() bool {
	fits := func(s student) bool { return s.mayBeCalled(e.typedName()) }
	return !e.student.isZero() && !fits(e.student) && !slices.ContainsFunc(e.group, fits)
}

func describeGroupSize(size int) string { return say.Fill("Handed in by a group of {size}.", size) }

func describeTypedName(name string) string {
	return say.Fill("The result names “{name}”.", quoted(name))
}

func describeAlteration(differences string) string {
	return say.Fill("The challenge was altered: it differs in {differences}.", differences)
}

// scriptWith returns a result with the teacher's words in place of the student's copy.
func (k *known) scriptWith(result *script.Moves) string {
	if k.forPlayers == "" {
		k.forPlayers = k.challenge.Text()
	}
	return k.forPlayers + result.String() + "\n"
}
