package grade

import (
	"cmp"
	"errors"
	"slices"

	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/wasm/grade/table"
)

// File is an input file, whose content is read on demand.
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
	Challenges []File   // the teacher's challenges, as scripts or as texts with links
	Course     []string // the course's scripts; a teacher's challenge replaces one with the same title
	// Linked returns the script of the named course challenge, or "". If Challenges links to any course challenge,
	// Course is ignored.
	Linked  func(name string) string
	Results []File // results, texts with links, mail, spreadsheets and zip archives
	Class   []File // a class list, for a gradebook; at most one
	// FindsClass makes Grade look for a class list in Results if Class is empty.
	FindsClass bool
	table.Settings
	// Played is an optional cache. Grade replays only the moves that aren't in it, and adds their outcomes.
	Played Played
	// Each calls play once for each index below count, in any order and possibly in parallel, and returns when all are done.
	// If it is nil, a plain loop does that.
	Each func(count int, play func(index int))
}

// Grade returns a table with a row for each submission, ordered by file name. Only the teacher's own input can make it
// fail, such as a file without a playable challenge, a class list without students, or a setting that matches nothing.
// If the class list's encoding is unknown, the table has no gradebook, and a note asks for the encoding.
func Grade(in Input) (*table.Table, error) {
	set, err := newChallenges(in)
	if err != nil {
		return nil, err
	}
	if err := cmp.Or(validateEncoding(in.Encoding), validateAlsoMeanings(in.AlsoMeanings)); err != nil {
		return nil, err
	}
	r := newReader(in.Settings)
	for _, note := range set.describeCopies() {
		r.note(table.AboutChallenges, false, note)
	}
	submissions := slices.DeleteFunc(r.collectAll(in.Results), set.isTeachersFile)
	if err := r.checkChoices(); err != nil {
		return nil, err
	}
	if len(in.Class) == 0 && in.FindsClass {
		in.Class, submissions = r.findClass(in.Results, submissions)
	}
	var list *classList
	for _, f := range in.Class {
		submissions = slices.DeleteFunc(submissions, func(sub submission) bool { return sub.source == f.Name && sub.parsed == nil })
		list, err = r.readClass(f, namesOf(submissions))
		switch name := say.Verbatim(clean(f.Name, sourceLengthMax)); {
		case errors.Is(err, errEncoding):
			r.note(table.AboutEncoding, true, say.Fill("The class list {file} is neither UTF-8 nor marked as UTF-16. Save it as CSV UTF-8, or choose its encoding.", name))
		case err != nil:
			return nil, say.Error("the class list {name}: {reason}", name, err.Error())
		}
	}

	t := &table.Table{Offered: set.offer(submissions)}
	if !set.hasOwn() {
		// An offered challenge is probably the teacher's own, so it gets no row unless the teacher has supplied
		// another.
		submissions = slices.DeleteFunc(submissions, func(sub submission) bool { return isOffered(sub, t.Offered) })
	}
	set.playAll(submissions, in.Each)
	all := make([]checked, len(submissions))
	for i, sub := range submissions {
		all[i] = set.check(sub)
	}
	var students *roster
	if list != nil {
		students = newRoster(list)
		students.matchAll(all, r.resolveAssigned(students, all))
		all = r.withoutSideFiles(list, all)
		students.nameRows(all)
	}
	markIdentical(all)
	for _, each := range all {
		t.Rows = append(t.Rows, each.row)
	}
	t.Unreadable, t.Claims = listUnreadable(all), set.claims
	if students != nil && set.hasOwn() {
		t.Gradebook = r.makeGradebook(students, set, all)
		t.Gradebook.Unreadable = len(t.Unreadable)
	} else if students != nil {
		r.note(table.AboutClass, true, say.Text("A gradebook also needs the challenges that you have set."))
	}
	t.Challenges, t.Unknown, t.Notes, t.Columns = set.describe(), set.unknown, r.notes, r.columns
	return t, nil
}

// namesOf returns the uploaders' or senders' names and the typed names.
func namesOf(submissions []submission) (names []string) {
	for _, sub := range submissions {
		names = append(names, sub.student.name, sub.typedName())
	}
	return names
}

// check builds the table row for a submission.
func (s *challengeSet) check(sub submission) checked {
	c := checked{submission: sub}
	c.row = table.Row{
		Who:    clean(cmp.Or(sub.student.String(), sub.typedName(), sub.fallbackName), nameLengthMax),
		ID:     clean(sub.student.id(), nameLengthMax),
		Mail:   clean(sub.student.mail, nameLengthMax),
		Source: clean(sub.source, sourceLengthMax),
	}
	note := sub.problem
	if sub.parsed != nil {
		note = s.judge(&c)
	}
	notes := []string{clean(note, noteLengthMax)}
	if c.row.Checked && c.challenge.ofCourse && s.hasOwn() {
		notes = append(notes, say.Text("This challenge is the course's, not yours."))
	}
	if len(sub.group) > 1 {
		notes = append(notes, describeGroupSize(len(sub.group)))
	}
	if sub.typedNameDiffers() {
		notes = append(notes, describeTypedName(sub.typedName()))
	}
	if sub.isLate() {
		notes = append(notes, markedLate)
	}
	c.row.Note = say.Sentences(notes...)
	return c
}

const markedLate say.Text = "It is marked as late."

// nameRows puts the matched student into each row that has no uploader or sender, unless the match is based only on the
// typed name.
func (r *roster) nameRows(submissions []checked) {
	for i := range submissions {
		c := &submissions[i]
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

func listUnreadable(submissions []checked) (list []table.Unreadable) {
	for i, each := range submissions {
		isOtherMember := i > 0 && submissions[i-1].key == each.key
		if (each.isUnreadable || each.isDamaged) && !isOtherMember {
			list = append(list, table.Unreadable{Source: each.row.Source, Why: clean(each.problem, noteLengthMax)})
		}
	}
	return list
}

// judge fills in a submission's challenge and outcome, and returns the row's note.
func (s *challengeSet) judge(c *checked) say.Text {
	parsed, row := c.parsed, &c.row
	row.Challenge = parsed.title
	k, altered := s.find(parsed)
	c.challenge = k
	switch {
	case parsed.result == nil:
		return "This is a challenge, not a result: it contains no moves."
	case k == nil:
		row.Unknown, row.Script = true, parsed.text
		s.unknown++
		if !s.hasOwn() {
			return "Grading this result needs your challenge. Press “Choose your challenge”, or pass -challenge to the command."
		}
		return "Unknown challenge: it is not one of those given."
	case altered:
		row.Differences, row.Script = parsed.Differences(k.Definition), k.scriptWith(parsed, k.challenge.Meanings())
		return describeAlteration(row.Differences)
	}
	c.outcome = s.played.of(k.text)[parsed.outcomeKey()]
	note := c.outcome.Note
	if c.outcome.Claimed != nil {
		note = s.judgeClaim(c)
	}
	shown := c.outcome
	if row.IsUndecided {
		shown = c.outcome.Claimed
	}
	row.Challenge, row.Script = s.label(k), k.scriptWith(parsed, shown.Meanings)
	row.Checked, row.Solved, row.Moves = true, c.outcome.Solved, shown.Moves
	return note
}

// typedNameDiffers reports whether the uploader or sender is known, and the typed name matches neither them nor a
// member of their group.
func (sub submission) typedNameDiffers() bool {
	fits := func(s student) bool { return s.mayBeCalled(sub.typedName()) }
	return !sub.student.isZero() && !fits(sub.student) && !slices.ContainsFunc(sub.group, fits)
}

func describeGroupSize(size int) string { return say.Fill("Handed in by a group of {size}.", size) }

const namesAnother say.Text = "The result names “{name}”."

func describeTypedName(name string) string { return say.Fill(namesAnother, quoted(name)) }

func describeAlteration(differences string) string {
	return say.Fill("The challenge was altered: it differs in {differences}.", differences)
}

// scriptWith returns the teacher's challenge with a student's moves, and the meanings with which to replay them.
func (k *knownChallenge) scriptWith(result *parsedScript, m script.Meanings) string {
	if k.playerTexts[m] == "" {
		k.playerTexts[m] = k.version(m).MarkedText()
	}
	return k.playerTexts[m] + result.result.String() + "\n"
}
