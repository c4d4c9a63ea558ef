package grade

import (
	"slices"
	"strings"
)

// evidence holds everything that indicates who handed in a submission.
type evidence struct {
	submission
	external       []clue // from the path, the row and the sender
	typed          []clue // from the typed name
	all            []clue // external, followed by typed
	unlistedSender clue   // a sender or an uploader who is not in the class list
	strays         []clue
}

// weigh decides who is credited with a submission. An uploader named by an LMS takes priority. Otherwise the clues must
// agree on one student or team, and no name may contradict them.
func (r *roster) weigh(v evidence) match {
	switch {
	case v.hasUnlistedUploader():
		return v.matchUnlistedUploader()
	case len(v.all) == 0:
		return match{doubts: []doubt{v.describeLackOfClues()}, others: studentsOf(v.strays), couldBeAnyone: true}
	}
	students, why := findAuthors(v.all)
	switch {
	case len(students) == 0: // The clues match nobody, or several students.
		return r.leaveToTeacher(v, why)
	case v.hasRecordOf(students), v.all[0].isGroup(): // No name can overrule an uploader, an email address or a team.
		return r.credit(v, students)
	}
	if name := r.objection(v, students[0]); name != "" {
		return r.leaveNameConflictToTeacher(v, students[0], name)
	}
	return r.credit(v, students) // A partial typed name (see withName) gets a doubt there.
}

// objection returns a name that suggests that the submission isn't from the student whom the clues match, or "".
func (r *roster) objection(v evidence, student int) string {
	if name := r.contraryName(v, student); name != "" {
		return name
	}
	if v.statesName() {
		return r.classmateInPath(v)
	}
	return r.contraryStray(v)
}

// gatherEvidence combines a submission's clues with its typed name and strays. shared are the clues that all results
// have.
func (r *roster) gatherEvidence(sub submission, clues, shared []clue) evidence {
	v := evidence{submission: sub, typed: r.cluesOfTypedName(sub)}
	isStranger := func(c clue) bool { return len(c.students) == 0 }
	if len(clues) > 0 && isStranger(clues[0]) {
		v.unlistedSender = clues[0]
	}
	v.external = slices.DeleteFunc(clues, isStranger)
	v.all = slices.Concat(v.external, v.typed)
	v.strays = r.findStrays(sub.path, v.all, shared)
	return v
}

// statesName reports whether the submission has a typed name or a sender's name.
func (v evidence) statesName() bool { return v.typedName() != "" || v.sender.name != "" }

// hasOneClue reports whether all clues have the same text, as when a file is named like its folder.
func (v evidence) hasOneClue() bool {
	return !slices.ContainsFunc(v.all, func(c clue) bool { return !strings.EqualFold(c.text, v.all[0].text) })
}

// hasRecordOf reports whether an LMS's uploader or a complete, listed email address matches exactly these students.
func (v evidence) hasRecordOf(students []int) bool {
	return slices.ContainsFunc(v.external, func(c clue) bool {
		isRecord := c.origin == originLMS || c.hasMail && c.conflict == noDoubt
		return isRecord && slices.Equal(c.students, students)
	})
}

// hasUnlistedUploader reports whether an LMS names somebody who is not in the class list, and no other clue identifies
// them.
func (v evidence) hasUnlistedUploader() bool {
	if slices.ContainsFunc(v.external, func(c clue) bool { return !c.isWeakNumber() }) {
		return v.unlistedSender.kind == kindOutsider && v.external[0].origin == originLMS
	}
	return v.unlistedSender.kind == kindOutsider || v.unlistedSender.origin == originLMS && v.student.name != ""
}

func (v evidence) matchUnlistedUploader() match {
	m := match{doubts: []doubt{v.unlistedSender.doubt}}
	if v.unlistedSender.kind != kindOutsider { // The class list may have them under another name.
		m.others, m.couldBeAnyone = studentsOf(v.typed), true
	}
	return m
}

func (v evidence) describeLackOfClues() doubt {
	switch {
	case len(v.strays) > 0:
		return newDoubt("“{name}” is not enough to identify a student, so choose whose it is.", quoted(v.strays[0].text))
	case v.typedName() != "" || v.unlistedSender.doubt != noDoubt:
		return newDoubt("The class list has no such student.")
	}
	return newDoubt("It has no name.")
}

// findAuthors returns the student or team that matches all clues, or the reason why the teacher must choose.
func findAuthors(clues []clue) (students []int, why doubt) {
	first := clues[0]
	students, why = inCommon(clues)
	switch {
	case why != noDoubt:
		return nil, why
	case first.isGroup():
		return first.students, noDoubt
	}
	for _, c := range clues { // Among partners or namesakes, the first clue that tells them apart decides.
		if overlap(students, c.students) {
			students = intersection(students, c.students)
		}
	}
	switch {
	case len(students) == 1:
		return students, noDoubt
	case first.kind == kindSender:
		return nil, first.doubt
	}
	return nil, newDoubt("“{name}” fits several students.", quoted(first.text))
}

// inCommon returns the students who match all clues, or else the reason why nobody does. Clues of the same kind and
// origin, such as two names in one file name, are taken to be partners, so matching either is enough.
func inCommon(clues []clue) (students []int, why doubt) {
	students = studentsOf(clues)
	for _, c := range clues {
		first := clues[0]
		isNoPartner := func(other clue) bool { return other.origin != c.origin || other.kind != c.kind || c.isGroup() }
		partners := studentsOf(slices.DeleteFunc(slices.Clone(clues), isNoPartner))
		agreed := intersection(students, union(c.students, partners))
		switch {
		case c.origin == originLMS && !c.isGroup() && len(agreed) > 0: // The LMS's uploader overrides later clues.
			return agreed, noDoubt
		case c.mayFitByChance(first): // Ignore the clue.
		case c.isInconsistent:
			return nil, c.doubt
		case len(agreed) == 0:
			return nil, newDoubt("It names both “{name}” and “{other}”, so choose whose it is.", quoted(first.text), quoted(c.text))
		case c.isGroup() || !first.isGroup(): // A team isn't narrowed by clues to individual members.
			students = agreed
		}
	}
	return students, noDoubt
}

// leaveToTeacher returns a match that credits nobody, and lists the candidates.
func (r *roster) leaveToTeacher(v evidence, why doubt) match {
	return match{doubts: []doubt{why}, others: union(studentsOf(v.all), studentsOf(v.strays), r.closestTo(v.sender.name), r.closestTo(v.typedName()))}
}

func (r *roster) leaveNameConflictToTeacher(v evidence, student int, name string) match {
	m := r.leaveToTeacher(v, newDoubt("It seems to come from {student}, but has the name “{name}”, so choose whose it is. If students worked together, choose each of them.", r.nameOf(student), quoted(name)))
	m.others = union(m.others, r.closestTo(name))
	m.couldBeAnyone = len(m.others) == 1
	return m
}
