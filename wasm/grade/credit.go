package grade

import (
	"slices"
	"strings"

	"glassraft/core/say"
)

// credit returns the match of an entry that counts for some students, with what the teacher should check. Nothing here changes a grade.
func (r *roster) credit(v evidence, students []int) match {
	fitting := slices.DeleteFunc(slices.Clone(v.all), func(c clue) bool { return !overlap(c.students, students) })
	first := fitting[0]
	m := match{students: students, others: first.otherStudents, mainClue: first}
	for _, c := range v.all {
		switch fits := overlap(c.students, students); {
		case fits && c.origin == first.origin:
			m.basis = max(m.basis, basisOf(c))
			m.addDoubt(c.conflict)
		case !fits && (first.mayNameTutor() || !c.mayFitByChance(first)):
			m.addDisagreement(c)
		}
	}
	if first.isGroup() {
		m.addDoubt(say.Fill("It counts for each member of “{group}”.", quoted(first.text)))
	} else {
		m.doubtMatchingClues(fitting)
	}
	if !first.isGroup() && !v.hasRecordOf(students) {
		r.doubtPath(&m, v)
	}
	r.doubtStatedNames(&m, v)
	return m
}

// doubtMatchingClues adds a doubt for a name that namesakes share, unless a whole id stands next to it. It also adds the first
// clue's own doubt, unless another clue settles that.
func (m *match) doubtMatchingClues(clues []clue) {
	first := clues[0]
	detail := slices.MinFunc(clues, func(a, b clue) int { return len(a.students) - len(b.students) })
	isWholeID := detail.kind != kindName && !detail.isWeakNumber() && detail.conflict == ""
	for i, c := range clues {
		mayNameUploader := i == 0 || first.mayNameTutor() && c.origin != first.origin && c.origin != originTypedName
		hasID := isWholeID && detail.origin == c.origin
		if c.fitsNamesakes() && mayNameUploader && !hasID {
			m.others = union(m.others, c.students)
			doubt := say.Fill("“{name}” fits several students, and only “{detail}” tells them apart.", quoted(c.text), quoted(detail.text))
			containsWholeName := detail.kind == kindName && strings.Contains(c.text, detail.text)
			if containsWholeName {
				doubt = say.Fill("“{name}” also fits another student, who may be a partner.", quoted(c.text))
			}
			m.addDoubt(doubt)
		}
	}
	confirms := func(c clue) bool { return c.doubt == "" || c.origin != originTypedName && c.text != first.text }
	isConfirmed := first.kind != kindSender && slices.ContainsFunc(clues, confirms)
	if !isConfirmed && first.doubt != sharedName {
		m.addDoubt(first.doubt)
	}
}

// doubtPath adds a doubt for stray words, and for a lone login that is also a classmate's name. It also doubts a name that may be
// an unlisted person's: one next to an unknown id, or one in a longer text if the result is unsigned.
func (r *roster) doubtPath(m *match, v evidence) {
	for _, c := range v.strays {
		m.addDisagreement(c)
	}
	named := r.withWord(m.mainClue.text)
	isLoneLogin := m.mainClue.mayBeWord && v.hasOneClue()
	if isLoneLogin && len(named) > 0 && !overlap(named, m.students) {
		m.others = union(m.others, named)
		m.addDoubt(say.Fill("“{name}” fits several students.", quoted(m.mainClue.text)))
	}
	hasBetterClue := slices.ContainsFunc(v.all, func(c clue) bool { return c.kind != kindName || c.isWholeText() })
	switch id := r.unlistedID(m.mainClue, m.students[0]); {
	case m.basis == basisName && id != "":
		m.addDoubt(describeUnlistedID(m.mainClue.text, id))
	case !v.statesName() && !hasBetterClue:
		m.addDoubt(describePartialMatch(m.mainClue.context))
	}
}

// doubtStatedNames adds a doubt for an unlisted sender, and for a signature that doesn't fit. If a platform or an address identifies the
// student, the signature gets a note only if it points to a classmate.
func (r *roster) doubtStatedNames(m *match, v evidence) {
	isKnownByLogin := m.mainClue.kind == kindLogin && m.mainClue.text == v.unlistedSender.text
	if v.unlistedSender.doubt != "" && !isKnownByLogin {
		m.addDoubt(say.Fill("It came from “{name}”, who is not in the class list.", quoted(v.unlistedSender.text)))
	}
	name := v.typedName()
	fitsListed := slices.ContainsFunc(m.students, func(i int) bool { return r.students[i].mayBeCalled(name) })
	// If the sender has that name, too, the match has already said so.
	fitsSender := v.student.name != "" && !v.student.isFromCanvas && !v.typedNameDiffers()
	namesOther := slices.ContainsFunc(v.typed, func(c clue) bool { return !c.isWeakNumber() && !overlap(c.students, m.students) })
	for _, c := range r.scanAll(name) {
		if c.mayBeWord && !overlap(union(c.students, r.withWord(c.text)), m.students) { // A classmate's login is no clue, but worth a note.
			m.others, namesOther = union(m.others, c.students), true
		}
	}
	isOdd := !fitsListed && !fitsSender && (!v.hasRecordOf(m.students) || r.fitsClassmate(name, m.students...))
	switch {
	case len(v.external) == 0: // The signature is the clue.
	case len(v.group) > 1 && !v.typedNameDiffers():
		m.others = nil // It names another member.
	case namesOther || isOdd:
		m.addDoubt(describeTypedName(name))
	}
}

// addDisagreement records a clue that fits other students. doubtSigners describes the name in a result.
func (m *match) addDisagreement(c clue) {
	m.others = union(m.others, c.students)
	if c.origin != originTypedName {
		m.addDoubt(say.Fill("It also names “{name}”, which may be a partner.", quoted(c.text)))
	}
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
