package grade

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"glassraft/core/say"
)

// credit returns a match that credits a submission to students, and adds any doubts.
func (r *roster) credit(v evidence, students []int) match {
	fitting := slices.DeleteFunc(slices.Clone(v.all), func(c clue) bool { return !overlap(c.students, students) })
	first := fitting[0]
	m := match{students: students, others: first.otherStudents, mainClue: first, isCertain: r.isCertain(v, students)}
	for _, c := range v.all {
		switch fits := overlap(c.students, students); {
		case fits && c.origin == first.origin:
			m.basis = max(m.basis, basisOf(c))
			m.addDoubt(c.conflict)
		case !fits && (first.mayNameTutor() || !c.mayFitByChance(first)):
			m.addDisagreement(c)
			if slices.ContainsFunc(fitting, c.isNamedWith) {
				m.addPartner(c)
			}
		}
	}
	switch {
	case first.isGroup() && first.origin == originLMS && r.confirmsLMS(v, students):
		m.isCertain = true
		m.remarks = append(m.remarks, say.Fill("It counts for each member of “{group}”.", quoted(first.text)))
	case first.isGroup(): // The student may work alone, and only mention their tutorial group.
		m.isCertain = false
		m.addDoubt(newDoubt("It names “{group}”, but may not be the work of all members.", quoted(first.text)))
	default:
		m.doubtMatchingClues(fitting)
		m.doubtNickname(v, fitting)
		m.doubtUnreadableName(fitting)
	}
	if !first.isGroup() && !v.hasRecordOf(students) {
		r.doubtPath(&m, v)
	}
	r.doubtStatedNames(&m, v)
	return m
}

// confirmsLMS reports whether a path that names a group as its uploader must have been written by an LMS. A student's
// own file name fits Canvas's pattern if it has two numbers, and Blackboard's if it has a timestamp.
func (r *roster) confirmsLMS(v evidence, members []int) bool {
	switch v.lms {
	case "Canvas":
		return r.isCanvas && slices.ContainsFunc(members, func(i int) bool { return r.students[i].id() == v.student.id() })
	case "Blackboard":
		return strings.HasPrefix(v.path[v.uploaderSpan.end:], "_attempt_")
	}
	return true
}

// isCertain reports whether a listed email address or an LMS's uploader identifies the students beyond doubt. It is
// stricter than hasRecordOf: an uploader needs a listed ID, or exactly the listed name. An uploader's whole name is a
// kindSender clue. A kindName clue may be only a part of it.
func (r *roster) isCertain(v evidence, students []int) bool {
	isForeignID := v.student.isFromCanvas && !r.isCanvas // Canvas's own IDs can equal student IDs by chance.
	hasListedID := !isForeignID && overlap(students, union(r.byID.find(idKeys(student{ids: v.student.ids})...), r.byNumber[v.student.number]))
	return slices.ContainsFunc(v.external, func(c clue) bool {
		mayFitByChance := c.kind == kindName || c.kind == kindNumber && isForeignID
		isUploader := c.origin == originLMS && !mayFitByChance && (c.doubt == noDoubt || hasListedID)
		return (isUploader || c.hasMail) && c.conflict == noDoubt && slices.Equal(c.students, students)
	})
}

// doubtNickname adds a doubt if the only clue is a login that was typed or capitalised as a name, since one student's
// login can be another's nickname.
func (m *match) doubtNickname(v evidence, clues []clue) {
	first := clues[0]
	isLoneWord := !slices.ContainsFunc(clues, func(c clue) bool { return !c.mayBeWord })
	isTyped := slices.Contains(words(v.typedName()), strings.Join(words(first.text), ""))
	if isLoneWord && (isTyped || capitalised.MatchString(first.text)) {
		m.addDoubt(newDoubt("“{name}” is this student's login, but may be a classmate's nickname.", quoted(first.text)))
	}
}

// doubtUnreadableName adds a doubt if a match rests on a name with characters that couldn't be decoded.
func (m *match) doubtUnreadableName(clues []clue) {
	hasID := slices.ContainsFunc(clues, func(c clue) bool { return c.hasID || c.hasMail })
	if !hasID && strings.ContainsRune(clues[0].text+clues[0].context, utf8.RuneError) {
		m.addDoubt(newDoubt("Part of its name can't be read."))
		m.isCertain = false
	}
}

var capitalised = regexp.MustCompile(`^\p{Lu}\p{Ll}+$`)

// doubtMatchingClues adds a doubt if several students share the matched name, unless an ID with the same origin tells
// them apart. It also adds the first clue's own doubt, unless another clue confirms the first.
func (m *match) doubtMatchingClues(clues []clue) {
	first := clues[0]
	detail := slices.MinFunc(clues, func(a, b clue) int { return len(a.students) - len(b.students) })
	isWholeID := detail.kind != kindName && !detail.isWeakNumber() && detail.conflict == noDoubt
	for i, c := range clues {
		mayNameUploader := i == 0 || first.mayNameTutor() && c.origin != first.origin && c.origin != originTypedName
		hasID := isWholeID && detail.origin == c.origin
		if c.fitsNamesakes() && mayNameUploader && !hasID {
			m.others = union(m.others, c.students)
			d := describeNamesakes(c.text, detail.text)
			containsWholeName := detail.kind == kindName && strings.Contains(c.text, detail.text)
			if containsWholeName {
				d = newDoubt("“{name}” also fits another student, who may be a partner.", quoted(c.text))
			}
			m.addDoubt(d)
		}
	}
	confirms := func(c clue) bool { return c.doubt == noDoubt || c.origin != originTypedName && c.text != first.text }
	isConfirmed := first.kind != kindSender && slices.ContainsFunc(clues, confirms)
	if !isConfirmed && first.doubt.reason != sharedName {
		m.addDoubt(first.doubt)
	}
}

func describeNamesakes(name, detail string) doubt {
	return newDoubt("“{name}” fits several students, and only “{detail}” tells them apart.", quoted(name), quoted(detail))
}

// doubtPath adds a doubt for each stray, and another if the only clue is a login that is also a classmate's name. It
// also doubts a name that could belong to somebody outside the class: a name next to an unlisted ID, or a name inside a
// longer text when the submission has no typed name or sender's name.
func (r *roster) doubtPath(m *match, v evidence) {
	for _, c := range v.strays {
		m.addDisagreement(c)
	}
	named := r.withWord(m.mainClue.text)
	isLoneLogin := m.mainClue.mayBeWord && v.hasOneClue()
	if isLoneLogin && len(named) > 0 && !overlap(named, m.students) {
		m.others = union(m.others, named)
		m.addDoubt(newDoubt("“{name}” fits several students.", quoted(m.mainClue.text)))
	}
	hasBetterClue := slices.ContainsFunc(v.all, func(c clue) bool { return c.kind != kindName || c.isWholeText() })
	switch id := r.unlistedID(m.mainClue, m.students[0]); {
	case m.basis == basisName && id != "":
		m.addDoubt(describeUnlistedID(m.mainClue.text, id))
	case !v.statesName() && !hasBetterClue:
		m.addDoubt(describePartialMatch(m.mainClue.context))
	}
}

// doubtStatedNames adds a doubt if the sender is not in the class list, or if the typed name doesn't match. If an LMS
// or an email address identifies the student, the typed name is doubted only if it suggests a classmate.
func (r *roster) doubtStatedNames(m *match, v evidence) {
	isKnownByLogin := m.mainClue.kind == kindLogin && m.mainClue.text == v.unlistedSender.text
	if v.unlistedSender.doubt != noDoubt && !isKnownByLogin {
		m.addDoubt(newDoubt("It came from “{name}”, who is not in the class list.", quoted(v.unlistedSender.text)))
	}
	name := v.typedName()
	fitsListed := slices.ContainsFunc(m.students, func(i int) bool { return r.students[i].mayBeCalled(name) })
	// If the sender uses the same name, the mismatch has already been reported.
	fitsSender := v.student.name != "" && !v.student.isFromCanvas && !v.typedNameDiffers()
	namesOther := slices.ContainsFunc(v.typed, func(c clue) bool { return !c.isWeakNumber() && !overlap(c.students, m.students) })
	for _, c := range r.scanAll(name) {
		if c.mayBeWord && !overlap(union(c.students, r.withWord(c.text)), m.students) {
			// scanTypedName may have dropped this classmate's login, but it still deserves a note.
			m.others, namesOther = union(m.others, c.students), true
		}
	}
	isOdd := !fitsListed && !fitsSender && (!v.hasRecordOf(m.students) || r.fitsClassmate(name, m.students...))
	switch {
	case len(v.external) == 0: // The match is based on the typed name itself.
	case len(v.group) > 1 && !v.typedNameDiffers():
		m.others = nil // The typed name is that of a member of the group.
	case namesOther || isOdd:
		m.addDoubt(newDoubt(namesAnother, quoted(name)))
	}
}

// addDisagreement records a clue that matches other students. For the typed name, doubtStatedNames adds the doubt.
func (m *match) addDisagreement(c clue) {
	m.others = union(m.others, c.students)
	if c.origin != originTypedName {
		m.addDoubt(describePartner(c))
	}
}

// addPartner suggests the student whom a clue names, unless it fits several or may fit by chance.
func (m *match) addPartner(c clue) {
	if len(c.students) == 1 && !c.isWeakNumber() {
		m.partners = union(m.partners, c.students)
	}
}

func describePartner(c clue) doubt {
	return newDoubt("It also names “{name}”, which may be a partner.", quoted(c.text))
}

func basisOf(c clue) basis {
	switch {
	case c.origin == originTypedName:
		return basisTypedName
	case c.kind == kindName:
		return basisName
	case c.kind == kindLogin || c.kind == kindNumber:
		return basisID
	}
	return basisSender
}
