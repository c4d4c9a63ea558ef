package grade

import (
	"cmp"
	"slices"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// checked is a submission with everything that grading has found out about it.
type checked struct {
	submission
	row       table.Row
	challenge *knownChallenge // set even if the student's copy was altered; nil if unknown
	outcome   *Outcome        // nil unless the moves were played
	clues     []clue
	match     match
	teamMates []int // students without a result, who may have worked on this one
}

// gradebook computes each student's score for each of the teacher's challenges.
type gradebook struct {
	roster       *roster
	assignments  []assignment
	handedIn     [][]*checked           // by student
	mentionedIn  [][]*checked           // by student: submissions that point to them but aren't credited to them
	unattributed []*checked             // submissions that could be anybody's
	teamNotes    [][]string             // by student: notes about the results of their team-mates
	byPhrase     map[phraseKey]*checked // the first result that contains a phrase
	seeds        map[solution][]int     // for each quiz seed, the students who used it
}

// assignment is one of the teacher's challenges, as a column of the gradebook.
type assignment struct {
	*knownChallenge
	heading string
	points  float64
	column  int // in the class list, or -1
}

func (r *reader) makeGradebook(k *roster, set *challengeSet, submissions []checked) *table.Gradebook {
	g := &gradebook{
		roster:      k,
		handedIn:    make([][]*checked, len(k.students)),
		mentionedIn: make([][]*checked, len(k.students)),
		teamNotes:   make([][]string, len(k.students)),
		byPhrase:    map[phraseKey]*checked{},
		seeds:       map[solution][]int{},
	}
	book := &table.Gradebook{Columns: k.offerGradeColumns()}
	for _, c := range set.list {
		if c.ofCourse || c.original != nil {
			continue
		}
		a := assignment{knownChallenge: c, heading: set.label(c), points: 1, column: -1}
		g.assignments, book.Challenges = append(g.assignments, a), append(book.Challenges, a.heading)
	}
	isFilled := slices.ContainsFunc(r.Fills, func(f table.Fill) bool { return f.Column != "" })
	var problem error
	if isFilled {
		problem = g.applyFills(r.Fills)
	}
	submissions = slices.DeleteFunc(slices.Clone(submissions), func(each checked) bool { return each.isBlank })
	for i := range submissions {
		g.handIn(&submissions[i])
	}
	g.askAboutTeamMates()
	for i := range submissions {
		g.listUpload(book, &submissions[i])
	}
	for i := range k.students {
		book.Students = append(book.Students, g.grade(i))
	}
	book.Assigned, book.Answers = formatAssigned(book), formatAnswers(book)
	if book.LMS = k.lms(); book.LMS == "" {
		book.CSV = g.csv(book)
	}
	switch {
	case problem != nil:
		book.Filled = &table.Filled{Problem: problem.Error()}
	case isFilled:
		book.Filled = g.fill(book)
	}
	return book
}

// handIn records a submission under the students that it is credited to or points to.
func (g *gradebook) handIn(r *checked) {
	for _, i := range r.match.students {
		g.handedIn[i] = append(g.handedIn[i], r)
		if r.isQuiz() && !slices.Contains(g.seeds[r.solution()], i) {
			g.seeds[r.solution()] = append(g.seeds[r.solution()], i)
		}
	}
	for _, i := range r.match.others {
		if !slices.Contains(r.match.students, i) {
			g.mentionedIn[i] = append(g.mentionedIn[i], r)
		}
	}
	if r.match.couldBeAnyone {
		g.unattributed = append(g.unattributed, r)
	}
	if len(g.roster.groupsOf) > 0 && r.isResult() {
		g.indexPhrases(r)
	}
}

// listUpload adds a submission to book.Uploads, where the teacher can reassign it, and to book.Unmatched if it has no
// student, not even a likely one.
func (g *gradebook) listUpload(book *table.Gradebook, r *checked) {
	m, source := r.match, clean(r.key, sourceLengthMax)
	why := say.Sentences(m.notes()...)
	switch {
	case len(m.students) == 0 && m.basis == basisTeacher:
		why = say.Text("You have given it to nobody.")
	case len(m.students) == 0 && r.problem != "":
		why = clean(r.problem, noteLengthMax)
	}
	if len(m.students)+len(m.likely) == 0 {
		book.Unmatched = append(book.Unmatched, table.Unmatched{Who: r.row.Who, Source: source, Why: why})
	}
	likely := slices.Concat(m.likely, g.partnersToAskAbout(r))
	if teamMates := without(r.teamMates, likely); len(teamMates) > 0 && !m.isAnswer {
		likely = append(likely, teamMates...)
		why = say.Sentences(why, say.Text("It may also be the work of team-mates who have no result."))
	}
	if last := len(book.Uploads) - 1; last >= 0 && book.Uploads[last].Key == r.key { // another member of a group
		u := &book.Uploads[last]
		u.Students, u.Why = union(u.Students, m.students), cmp.Or(u.Why, why)
		u.Likely = without(union(u.Likely, likely), u.Students)
		return
	}
	if r.mayHoldResult() || len(m.students) == 0 || m.basis == basisTeacher {
		u := table.Upload{Key: r.key, Who: r.row.Who, Source: source, Why: why, Students: m.students, Likely: likely, IsAssigned: m.basis == basisTeacher}
		u.IsUndecided = r.row.IsUndecided
		if m.batchKey != "" && len(r.teamMates) == 0 {
			u.Reason, u.Why = m.batchKey, m.why
		}
		book.Uploads = append(book.Uploads, u)
	}
}

// partnersToAskAbout returns the partners whom a result names. If it is credited already, it leaves out those who have
// a solution of their own, since the answer wouldn't change their grade.
func (g *gradebook) partnersToAskAbout(r *checked) []int {
	if !r.isResult() {
		return nil
	}
	isSolution := func(own *checked) bool { return own.challenge == r.challenge && own.row.Solved }
	return slices.DeleteFunc(slices.Clone(r.match.partners), func(i int) bool {
		return len(r.match.students) > 0 && slices.ContainsFunc(g.handedIn[i], isSolution)
	})
}

// mayBeFor reports whether a submission is a result for a challenge, or a damaged one that could be.
func (r *checked) mayBeFor(a assignment) bool {
	return r.isDamaged || r.isResult() && r.challenge == a.knownChallenge
}

func (r *checked) isDecided() bool { return r.row.Checked && !r.row.IsUndecided }

func (r *checked) maySolve() bool { return r.row.Solved || r.row.IsUndecided }

func (r *checked) isQuiz() bool { return r.outcome != nil && r.outcome.HasSeed }

// grade returns the row of a student.
func (g *gradebook) grade(i int) table.Student {
	s := g.roster.students[i]
	row := table.Student{Key: g.roster.keyOf(i), Who: s.label(), ID: clean(cmp.Or(s.id(), s.mail), nameLengthMax)}
	var notes []string
	var total float64
	hasSolvedAll := true
	for _, a := range g.assignments {
		best, doubts := g.bestAttempt(i, a.knownChallenge)
		isSolved, score := best != nil && best.row.Solved, ""
		switch {
		case isSolved:
			score, total = formatPoints(a.points), total+a.points
		case best != nil && !g.isUndecided(i, a):
			score = "0"
		}
		row.Scores, hasSolvedAll = append(row.Scores, score), hasSolvedAll && isSolved
		if note := say.Sentences(doubts...); note != "" {
			notes = append(notes, say.Fill("{name}: {value}", a.title, note))
		}
	}
	if !hasSolvedAll {
		notes = append(notes, g.describeOthers(i)...)
	}
	notes = slices.Concat(notes, g.describeMentions(i), g.teamNotes[i])
	row.HasResult = slices.ContainsFunc(g.handedIn[i], (*checked).isResult)
	isUnmatched := func(r *checked) bool { return len(r.match.students) == 0 }
	hasNoCandidate := len(g.handedIn[i])+len(g.teamNotes[i]) == 0 && !slices.ContainsFunc(g.mentionedIn[i], isUnmatched)
	if hasNoCandidate && len(g.unattributed) > 0 {
		notes = append(notes, g.describeUnattributed())
	}
	row.HasNothing = hasNoCandidate && len(g.unattributed)+len(g.mentionedIn[i]) == 0 // A student who is mentioned may be a partner.
	row.Total, row.NeedsLook = formatPoints(total), len(notes) > 0
	if row.HasNothing {
		notes = slices.Insert(notes, 0, say.Text("Handed in nothing."))
	}
	row.Note = say.Sentences(notes...)
	return row
}

// isUndecided reports whether a student may have solved a challenge without getting the points: a result of theirs
// wasn't counted or is undecided, or a solution that may be theirs waits for the teacher.
func (g *gradebook) isUndecided(student int, a assignment) bool {
	isUncounted := func(r *checked) bool { return r.mayBeFor(a) && !r.isDecided() }
	isWaiting := func(r *checked) bool { return r.mayBeFor(a) && r.maySolve() && len(r.match.students) == 0 }
	return slices.ContainsFunc(g.handedIn[student], isUncounted) || slices.ContainsFunc(g.mentionedIn[student], isWaiting)
}
