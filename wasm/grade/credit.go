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
	m := match{students: students, others: first.rivals, first: first}
	for _, c := range v.all {
		switch fits := overlap(c.students, students); {
		case fits && c.place == first.place:
			m.basis = max(m.basis, basisOf(c))
			m.doubt(c.conflict)
		case !fits && (first.mayNameTutor() || !c.mayFitByChance(first)):
			m.disagree(c)
		}
	}
	if first.isGroup() {
		m.doubt(say.Fill("It counts for each member of “{group}”.", quoted(first.text)))
	} else {
		m.doubtFittingClues(fitting)
	}
	if !first.isGroup() && !v.hasRecordOf(students) {
		r.doubtPath(&m, v)
	}
	r.doubtSigners(&m, v)
	return m
}

// doubtFittingClues adds a doubt for a name that namesakes share, unless a whole id stands next to it. It also adds the first
// clue's own doubt, unless another clue settles that.
func (m *match) doubtFittingClues(clues []clue) {
	first := clues[0]
	detail := slices.MinFunc(clues, func(a, b clue) int { return len(a.students) - len(b.students) })
	isWholeID := detail.kind != kindName && !detail.isWeak() && detail.conflict == ""
	for i, c := range clues {
		mayNameUploader := i == 0 || first.mayNameTutor() && c.place != first.place && c.place != placeResult
		hasID := isWholeID && detail.place == c.place
		if c.fitsNamesakes() && mayNameUploader && !hasID {
			m.others = union(m.others, c.students)
			doubt := say.Fill("“{name}” fits several students, and only “{detail}” tells them apart.", quoted(c.text), quoted(detail.text))
			containsWholeName := detail.kind == kindName && strings.Contains(c.text, detail.text)
			if containsWholeName {
				doubt = say.Fill("“{name}” also fits another student, who may be a partner.", quoted(c.text))
			}
			m.doubt(doubt)
		}
	}
	confirms := func(c clue) bool { return c.doubt == "" || c.place != placeResult && c.text != first.text }
	isConfirmed := first.kind != kindSender && slices.ContainsFunc(clues, confirms)
	if !isConfirmed && first.doubt != sharedName {
		m.doubt(first.doubt)
	}
}

// doubtPath adds a doubt for stray words, and for a lone login that is also a classmate's name. It also doubts a name that may be
// an unlisted person's: one next to an unknown id, or one in a longer text if the result is unsigned.
func (r *roster) doubtPath(m *match, v evidence) {
	for _, c := range v.strays {
		m.disagree(c)
	}
	named := r.withWord(m.first.text)
	isLoneLogin := m.first.isWord && v.hasOneClue()
	if isLoneLogin && len(named) > 0 && !overlap(named, m.students) {
		m.others = union(m.others, named)
		m.doubt(say.Fill("“{name}” fits several students.", quoted(m.first.text)))
	}
	hasBetterClue := slices.ContainsFunc(v.all, func(c clue) bool { return c.kind != kindName || c.isWholeText() })
	switch id := r.unlistedID(m.first, m.students[0]); {
	case m.basis == basisName && id != "":
		m.doubt(describeUnlistedID(m.first.text, id))
	case !v.isSigned() && !hasBetterClue:
		m.doubt(describePartialMatch(m.first.context))
	}
}

// doubtSigners adds a doubt for an unlisted sender, and for a signature that doesn't fit. If a platform or an address identifies the
// student, the signature gets a note only if it points to a classmate.
func (r *roster) doubtSigners(m *match, v evidence) {
	isKnownByLogin := m.first.kind == kindLogin && m.first.text == v.stranger.text
	if v.stranger.doubt != "" && !isKnownByLogin {
		m.doubt(say.Fill("It came from “{name}”, who is not in the class list.", quoted(v.stranger.text)))
	}
	name := v.typedName()
	fitsListed := slices.ContainsFunc(m.students, func(i int) bool { return r.students[i].mayBeCalled(name) })
	// If the sender has that name, too, the match has already said so.
	fitsSender := v.student.name != "" && !v.student.isFromCanvas && !v.namesAnother()
	namesOther := slices.ContainsFunc(v.typed, func(c clue) bool { return !c.isWeak() && !overlap(c.students, m.students) })
	for _, c := range r.scanAll(name) {
		if c.isWord && !overlap(union(c.students, r.withWord(c.text)), m.students) { // A classmate's login is no clue, but worth a note.
			m.others, namesOther = union(m.others, c.students), true
		}
	}
	isOdd := !fitsListed && !fitsSender && (!v.hasRecordOf(m.students) || r.fitsClassmate(name, m.students...))
	switch {
	case len(v.outer) == 0: // The signature is the clue.
	case len(v.group) > 1 && !v.namesAnother():
		m.others = nil // It names another member.
	case namesOther || isOdd:
		m.doubt(describeTypedName(name))
	}
}

// disagree records a clue that fits other students. doubtSigners describes the name in a result.
func (m *match) disagree(c clue) {
	m.others = union(m.others, c.students)
	if c.place != placeResult {
		m.doubt(say.Fill("It also names “{name}”, which may be a partner.", quoted(c.text)))
	}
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
