package grade

import (
	"slices"

	"glassraft/core/say"
)

// evidence is what speaks for the authors of an entry.
type evidence struct {
	entry
	outer    []clue // from the path and the row
	typed    []clue // from the signature in the result
	all      []clue
	stranger clue // a sender who is not in the class list
	stray    clue // words of the path that point to a classmate
}

// weigh applies the rules of "Who handed it in" in docs/grading.md. shared has the clues that all paths have.
func (r *roster) weigh(e entry, clues, shared []clue) match {
	v := r.gather(e, clues, shared)
	if m, isUnlisted := v.matchUnlisted(); isUnlisted {
		return m
	}
	if why := findDisagreement(v.all); why != "" {
		return r.ask(v, why)
	}
	m := follow(v.all)
	if len(m.students) == 0 { // Namesakes fit.
		return r.ask(v, m.doubts[0])
	}
	if v.identifies(m.students) || m.first.isGroup() {
		return r.withNotes(m, v)
	}
	if name := r.contraryName(e, m.students[0], v.all); name != "" {
		return r.askAboutName(v, m.students[0], name)
	}

	isSigned := e.typedName() != "" || e.sender.name != ""
	switch {
	case !isSigned && v.stray.text != "":
		return r.askAboutName(v, m.students[0], v.stray.text)
	case !isSigned && v.hasOnlyEmbeddedNames():
		m.doubt(describePartialMatch(m.first.context))
	case v.stray.text != "":
		m.disagree(v.stray) // It counts, with a note.
	}
	return r.withNotes(m, v)
}

func (r *roster) gather(e entry, clues, shared []clue) evidence {
	v := evidence{entry: e, typed: r.cluesOfResult(e)}
	isStranger := func(c clue) bool { return len(c.students) == 0 }
	if len(clues) > 0 && isStranger(clues[0]) {
		v.stranger = clues[0]
	}
	v.outer = slices.DeleteFunc(clues, isStranger)
	v.all = slices.Concat(v.outer, v.typed)
	v.stray = r.strayClue(e.path, v.all, shared)
	return v
}

// identifies reports whether a platform's record or a listed address fits exactly these students.
func (v evidence) identifies(students []int) bool {
	return slices.ContainsFunc(v.outer, func(c clue) bool { return (c.place == placeUpload || c.hasMail) && slices.Equal(c.students, students) })
}

// hasOnlyEmbeddedNames reports whether each clue is a name in a longer text, which may be the name of somebody who is not listed.
func (v evidence) hasOnlyEmbeddedNames() bool {
	return !slices.ContainsFunc(v.all, func(c clue) bool { return c.kind != kindName || c.isWholeText() })
}

// matchUnlisted returns the match of an entry that has no clue, or comes from somebody who is not in the class list.
func (v evidence) matchUnlisted() (m match, isUnlisted bool) {
	lacksOuterClue := !slices.ContainsFunc(v.outer, func(c clue) bool { return !c.isWeak() })
	switch {
	case v.stranger.kind == kindOutsider && (lacksOuterClue || v.all[0].place == v.stranger.place):
		return match{doubts: []string{v.stranger.doubt}}, true
	case lacksOuterClue && v.student.name != "" && v.stranger.place == placeUpload:
		return match{doubts: []string{v.stranger.doubt}, others: studentsOf(v.typed), isOpen: true}, true
	case len(v.all) > 0:
		return match{}, false
	case v.stray.text != "":
		why := say.Fill("“{name}” is not enough to identify a student, so choose whose it is.", quoted(v.stray.text))
		return match{doubts: []string{why}, others: v.stray.students, isOpen: true}, true
	case v.typedName() != "" || v.stranger.doubt != "":
		return match{doubts: []string{say.Text("The class list has no such student.")}, isOpen: true}, true
	}
	return match{doubts: []string{say.Text("It has no name.")}, isOpen: true}, true
}

// ask leaves the choice to the teacher.
func (r *roster) ask(v evidence, why string) match {
	return match{doubts: []string{why}, others: union(studentsOf(v.all), v.stray.students, r.closestTo(v.sender.name), r.closestTo(v.typedName()))}
}

func (r *roster) askAboutName(v evidence, student int, name string) match {
	m := r.ask(v, say.Fill("It points to {student}, but has the name “{name}”, so choose whose it is.", r.nameOf(student), quoted(name)))
	m.others = union(m.others, r.closestTo(name))
	m.isOpen = len(m.others) == 1
	return m
}

// withNotes adds a doubt for an unlisted sender, and for a signature that doesn't fit. If a platform or an address identifies the
// student, the signature gets a note only if it points to a classmate.
func (r *roster) withNotes(m match, v evidence) match {
	isKnownByLogin := m.first.kind == kindLogin && m.first.text == v.stranger.text
	if v.stranger.doubt != "" && !isKnownByLogin {
		m.doubt(say.Fill("It came from “{name}”, who is not in the class list.", quoted(v.stranger.text)))
		m.others = union(m.others, m.first.students)
	}
	name := v.typedName()
	fitsListed := slices.ContainsFunc(m.students, func(i int) bool { return r.students[i].mayBeCalled(name) })
	// If the sender has that name, too, the match has already said so.
	fitsSender := v.student.name != "" && !v.student.isFromCanvas && !v.namesAnother()
	namesOther := slices.ContainsFunc(v.typed, func(c clue) bool { return !c.isWeak() && !overlap(c.students, m.students) })
	isOdd := !fitsListed && !fitsSender && (!v.identifies(m.students) || r.fitsClassmate(name, m.students...))
	switch {
	case len(v.outer) == 0:
	case len(v.group) > 1 && !v.namesAnother():
		m.others = nil // It names another member.
	case namesOther || isOdd:
		m.doubt(describeTypedName(name))
	}
	return m
}

func studentsOf(clues []clue) (students []int) {
	for _, c := range clues {
		students = union(students, c.students, c.rivals)
	}
	return students
}

// findDisagreement says why no student or team fits all clues, or returns "". Such a result counts for nobody until the teacher chooses.
// Clues of one kind in one text name partners, and either of them fits.
func findDisagreement(clues []clue) string {
	common := studentsOf(clues)
	for _, c := range clues {
		first := clues[0]
		isNoPartner := func(other clue) bool { return other.place != c.place || other.kind != c.kind || c.isGroup() }
		partners := studentsOf(slices.DeleteFunc(slices.Clone(clues), isNoPartner))
		agreed := intersection(common, union(c.students, partners))
		switch {
		case c.place == placeUpload && !c.isGroup() && len(agreed) > 0: // The platform's record decides, whatever follows.
			return ""
		case c.mayFitByChance(first):
		case c.isMixed:
			return c.doubt
		case len(agreed) == 0:
			return say.Fill("It names both “{name}” and “{other}”, so choose whose it is.", quoted(first.text), quoted(c.text))
		case c.isGroup() || !first.isGroup(): // The clues to a team may name different members.
			common = agreed
		}
	}
	return ""
}

// follow returns the match with the students of the first clue. The other clues confirm it, choose among its students, or add a doubt.
func follow(clues []clue) match {
	first := clues[0]
	m := match{students: first.students, others: first.rivals, basis: basisOf(first), first: first}
	m.doubt(first.conflict)
	doubt := first.doubt
	isOneStudentsFolder := first.place > 0 && len(first.students) == 1 // That may be a tutor.
	for _, c := range clues[1:] {
		agreed := intersection(m.students, c.students)
		disagrees := len(agreed) == 0
		switch {
		case disagrees && c.mayFitByChance(first) && !isOneStudentsFolder:
		case disagrees:
			m.disagree(c)
		case first.isGroup(): // It names a member.
		case len(agreed) < len(m.students):
			m.narrow(c, agreed)
			if first.kind != kindSender || doubt == sharedName {
				doubt = ""
			}
		case isOneStudentsFolder && c.fitsNamesakes() && c.place != first.place && c.place != placeResult:
			m.others, doubt = union(m.others, c.students), ""
			m.doubt(describeTellingDetail(c, first))
		case c.confirms(first):
			doubt = ""
		}
		if !disagrees && c.place == first.place {
			m.basis = max(m.basis, basisOf(c))
			m.doubt(c.conflict)
		}
	}
	if len(m.students) > 1 && !first.isGroup() {
		why := say.Fill("“{name}” fits several students.", quoted(first.text))
		if first.kind == kindSender {
			why = first.doubt
		}
		return match{doubts: []string{why}}
	}
	if first.isGroup() {
		doubt = say.Fill("It counts for each member of “{group}”.", quoted(first.text))
	}
	m.doubt(doubt)
	return m
}

// confirms reports whether a clue settles the doubt of an earlier one that fits the same student. Nothing settles a doubt about a sender.
func (c clue) confirms(earlier clue) bool {
	isOtherDetail := c.place != placeResult && c.text != earlier.text
	return earlier.kind != kindSender && (c.doubt == "" || isOtherDetail)
}

// narrow keeps the students whom a later clue fits, too. It adds a doubt unless that clue is a whole, long id from the same place as the first.
func (m *match) narrow(later clue, agreed []int) {
	isWholeID := later.kind != kindName && !later.isWeak() && later.conflict == ""
	if !isWholeID || later.place != m.first.place {
		m.others = union(m.others, without(m.students, agreed))
		m.doubt(describeTellingDetail(m.first, later))
	}
	m.students = agreed
}

func describeTellingDetail(name, detail clue) string {
	return say.Fill("“{name}” fits several students, and only “{detail}” tells them apart.", quoted(name.text), quoted(detail.text))
}

func basisOf(c clue) basis {
	switch {
	case c.place == placeResult:
		return basisTypedName
	case c.kind == kindName:
		return basisName
	case c.kind == kindLogin || c.kind == kindNumber:
		return basisID
	}
	return basisSender
}

// disagree records a clue that fits other students. withNotes describes the name in a result.
func (m *match) disagree(c clue) {
	m.others = union(m.others, c.students)
	if c.place != placeResult {
		m.doubt(say.Fill("It also came with “{name}”.", quoted(c.text)))
	}
}
