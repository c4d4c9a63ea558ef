package grade

import (
	"cmp"
	"slices"

	"glassraft/core/say"
)

// evidence is what speaks for the authors of an entry.
type evidence struct {
	entry
	outer    []clue // from the path and the row
	typed    []clue // from the signature in the result
	all      []clue
	stranger clue   // a sender who is not in the class list
	strays   []clue // words of the path that are no exact clue, but point to a classmate
}

// weigh decides whose an entry is, by the rules of "Who handed it in" in docs/grading.md. A signature that is only a part of
// a listed name is among the clues, with a doubt.
func (r *roster) weigh(v evidence) match {
	if m, isUnlisted := v.matchUnlisted(); isUnlisted {
		return m
	}
	students, why := findAuthors(v.all)
	if len(students) == 0 {
		return r.ask(v, why)
	}
	objection := ""
	switch {
	case v.hasRecordOf(students), v.all[0].isGroup(): // No name overrules these.
	case v.isSigned():
		objection = cmp.Or(r.contraryName(v, students[0]), r.nameBesideSignature(v))
	default:
		objection = cmp.Or(r.contraryName(v, students[0]), r.strayBesideClue(v))
	}
	if objection != "" {
		return r.askAboutName(v, students[0], objection)
	}
	return r.credit(v, students)
}

// gather sorts the clues of an entry. shared has those that all paths have.
func (r *roster) gather(e entry, clues, shared []clue) evidence {
	v := evidence{entry: e, typed: r.cluesOfResult(e)}
	isStranger := func(c clue) bool { return len(c.students) == 0 }
	if len(clues) > 0 && isStranger(clues[0]) {
		v.stranger = clues[0]
	}
	v.outer = slices.DeleteFunc(clues, isStranger)
	v.all = slices.Concat(v.outer, v.typed)
	v.strays = r.findStrays(e.path, v.all, shared)
	return v
}

func (v evidence) isSigned() bool { return v.typedName() != "" || v.sender.name != "" }

// hasRecordOf reports whether a platform's record or a listed address fits exactly these students.
func (v evidence) hasRecordOf(students []int) bool {
	return slices.ContainsFunc(v.outer, func(c clue) bool { return (c.place == placeUpload || c.hasMail) && slices.Equal(c.students, students) })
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
	case len(v.strays) > 0:
		why := say.Fill("“{name}” is not enough to identify a student, so choose whose it is.", quoted(v.strays[0].text))
		return match{doubts: []string{why}, others: studentsOf(v.strays), isOpen: true}, true
	case v.typedName() != "" || v.stranger.doubt != "":
		return match{doubts: []string{say.Text("The class list has no such student.")}, isOpen: true}, true
	}
	return match{doubts: []string{say.Text("It has no name.")}, isOpen: true}, true
}

// findAuthors returns the one student or the team that fits all clues, or else says why there is none.
func findAuthors(clues []clue) (students []int, why string) {
	first := clues[0]
	students, why = inCommon(clues)
	switch {
	case why != "":
		return nil, why
	case first.isGroup():
		return first.students, ""
	}
	for _, c := range clues { // Among partners or namesakes, the first clue that tells them apart decides.
		if overlap(students, c.students) {
			students = intersection(students, c.students)
		}
	}
	switch {
	case len(students) == 1:
		return students, ""
	case first.kind == kindSender:
		return nil, first.doubt
	}
	return nil, say.Fill("“{name}” fits several students.", quoted(first.text))
}

// inCommon returns the students who fit all clues, or else says why nobody does. Clues of one kind in one text name partners, and
// either of them fits.
func inCommon(clues []clue) (students []int, why string) {
	students = studentsOf(clues)
	for _, c := range clues {
		first := clues[0]
		isNoPartner := func(other clue) bool { return other.place != c.place || other.kind != c.kind || c.isGroup() }
		partners := studentsOf(slices.DeleteFunc(slices.Clone(clues), isNoPartner))
		agreed := intersection(students, union(c.students, partners))
		switch {
		case c.place == placeUpload && !c.isGroup() && len(agreed) > 0: // The platform's record decides, whatever follows.
			return agreed, ""
		case c.mayFitByChance(first):
		case c.isMixed:
			return nil, c.doubt
		case len(agreed) == 0:
			return nil, say.Fill("It names both “{name}” and “{other}”, so choose whose it is.", quoted(first.text), quoted(c.text))
		case c.isGroup() || !first.isGroup(): // The clues to a team may name different members.
			students = agreed
		}
	}
	return students, ""
}

// ask leaves the choice to the teacher.
func (r *roster) ask(v evidence, why string) match {
	return match{doubts: []string{why}, others: union(studentsOf(v.all), studentsOf(v.strays), r.closestTo(v.sender.name), r.closestTo(v.typedName()))}
}

func (r *roster) askAboutName(v evidence, student int, name string) match {
	m := r.ask(v, say.Fill("It points to {student}, but has the name “{name}”, so choose whose it is.", r.nameOf(student), quoted(name)))
	m.others = union(m.others, r.closestTo(name))
	m.isOpen = len(m.others) == 1
	return m
}
