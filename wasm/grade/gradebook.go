package grade

import (
	"cmp"
	"slices"
	"strings"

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
}

// gradebook computes each student's score for each of the teacher's challenges.
type gradebook struct {
	roster       *roster
	assignments  []assignment
	isFilled     bool                // the scores go into columns of the class list instead of a new file
	handedIn     [][]*checked        // by student
	mentionedIn  [][]*checked        // by student: submissions that point to them but aren't credited to them
	unattributed []*checked          // submissions that could be anybody's
	byPhrase     map[string]*checked // maps a phrase's groupKey to the first result that contains it
	seeds        map[solution][]int  // for each quiz seed, the students who used it
}

// assignment is one of the teacher's challenges, as a column of the gradebook.
type assignment struct {
	*knownChallenge
	heading          string
	points           float64
	column           int   // in the class list, or -1
	ambiguousColumns []int // set if several columns have the challenge's title
}

func (r *reader) makeGradebook(k *roster, set *challengeSet, submissions []checked) *table.Gradebook {
	g := &gradebook{
		roster:      k,
		isFilled:    slices.ContainsFunc(r.Fills, func(f table.Fill) bool { return f.Column != "" }),
		handedIn:    make([][]*checked, len(k.students)),
		mentionedIn: make([][]*checked, len(k.students)),
		byPhrase:    map[string]*checked{},
		seeds:       map[solution][]int{},
	}
	book := &table.Gradebook{Columns: k.offerGradeColumns()}
	for _, c := range set.list {
		if c.ofCourse {
			continue
		}
		a := assignment{knownChallenge: c, heading: set.label(c), points: 1, column: -1}
		if !g.isFilled {
			a.findColumn(k.classList)
		}
		g.assignments, book.Challenges = append(g.assignments, a), append(book.Challenges, a.heading)
		book.Titles = append(book.Titles, set.label(c))
	}
	var problem error
	if g.isFilled {
		problem = g.applyFills(r.Fills)
	}
	for i := range submissions {
		if !submissions[i].isBlank {
			g.handIn(&submissions[i])
			listUpload(book, &submissions[i])
		}
	}
	for i := range k.students {
		book.Students = append(book.Students, g.grade(i))
	}
	book.CSV, book.Assigned = g.csv(book), formatAssigned(book)
	switch {
	case problem != nil:
		book.Filled = &table.Filled{Problem: problem.Error()}
	case g.isFilled:
		book.Filled = g.fill(book)
		book.Warnings = g.fillWarnings(book.Filled)
	default:
		book.Warnings = g.warnings(book)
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
		if len(g.mentionedIn[i]) < notesPerKindMax && !slices.Contains(r.match.students, i) {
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

// listUpload adds a submission to book.Uploads, where the teacher can reassign it, and to book.Unmatched if it is
// credited to nobody.
func listUpload(book *table.Gradebook, r *checked) {
	m, source := r.match, clean(r.key, sourceLengthMax)
	why := say.Sentences(m.doubts...)
	switch {
	case len(m.students) == 0 && m.basis == basisTeacher:
		why = say.Text("You have given it to nobody.")
	case len(m.students) == 0 && r.problem != "":
		why = clean(r.problem, noteLengthMax)
	}
	if len(m.students) == 0 {
		book.Unmatched = append(book.Unmatched, table.Unmatched{Who: r.row.Who, Source: source, Why: why})
	}
	if last := len(book.Uploads) - 1; last >= 0 && book.Uploads[last].Key == r.key { // another member of a group
		u := &book.Uploads[last]
		u.Students, u.Why = union(u.Students, m.students), cmp.Or(u.Why, why)
		return
	}
	if r.mayHoldResult() || len(m.students) == 0 || m.basis == basisTeacher {
		u := table.Upload{Key: r.key, Who: r.row.Who, Source: source, Why: why, Students: m.students, IsAssigned: m.basis == basisTeacher}
		book.Uploads = append(book.Uploads, u)
	}
}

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
		earlier := g.earlierGrade(i, a)
		score, remark := g.score(a, best, earlier)
		points, _ := parseNumber(score, ".")
		if score == earlier {
			points = g.roster.points(earlier)
		}
		row.Scores, total = append(row.Scores, score), total+points
		hasSolvedAll = hasSolvedAll && best != nil && best.row.Solved
		if note := say.Sentences(append(doubts, remark)...); note != "" {
			notes = append(notes, say.Fill("{name}: {value}", a.title, note))
		}
	}
	if !hasSolvedAll {
		notes = append(notes, g.describeOthers(i)...)
	}
	notes = append(notes, g.describeMentions(i)...)
	row.HasResult = slices.ContainsFunc(g.handedIn[i], (*checked).isResult)
	isUnmatched := func(r *checked) bool { return len(r.match.students) == 0 }
	row.HasNothing = len(g.handedIn[i]) == 0 && !slices.ContainsFunc(g.mentionedIn[i], isUnmatched)
	if row.HasNothing && len(g.unattributed) > 0 {
		row.HasNothing, notes = false, append(notes, g.describeUnattributed())
	}
	if note := g.describeGroupsResult(i); row.HasNothing && note != "" {
		row.HasNothing, notes = false, append(notes, note)
	}
	row.HasNothing = row.HasNothing && len(g.mentionedIn[i]) == 0 // A student who is mentioned may be a partner.
	row.Total, row.NeedsLook = formatPoints(total), len(notes) > 0
	if row.HasNothing {
		notes = slices.Insert(notes, 0, say.Text("Handed in nothing."))
	}
	row.Note = say.Sentences(notes...)
	return row
}

// earlierGrade returns the grade that an import of the gradebook would overwrite, or "". Moodle writes a dash for no grade.
func (g *gradebook) earlierGrade(student int, a assignment) string {
	if cell := g.roster.rows[student].cell(a.column); cell != "-" && !g.isFilled {
		return clean(cell, nameLengthMax)
	}
	return ""
}

// score returns the points for a student's best attempt, which may be nil. earlier is the grade that the LMS already
// has. An import overwrites it even with an empty cell, so score repeats it, unless the student has solved the
// challenge and earns at least as much.
func (g *gradebook) score(a assignment, best *checked, earlier string) (score string, remark say.Text) {
	isSolved := best != nil && best.row.Solved
	hasGrade := strings.Trim(earlier, "0.,% ") != ""
	// Moodle's export doesn't state the maximum, so a letter or a percentage can't be compared with our points.
	isIncomparable := g.roster.isMoodle && hasGrade && g.roster.points(earlier) == 0
	mayBeHigher := g.roster.points(earlier) > a.points || isIncomparable
	lms := say.Verbatim(g.roster.lms())
	switch {
	case hasGrade && !isSolved, mayBeHigher:
		return earlier, say.Fill("The grade {grade} in {platform} stays.", say.Verbatim(earlier), lms)
	case isSolved && earlier != "" && g.roster.points(earlier) != a.points:
		return formatPoints(a.points), say.Fill("This replaces the grade {grade} in {platform}.", say.Verbatim(earlier), lms)
	case isSolved:
		return formatPoints(a.points), ""
	case best != nil || earlier != "":
		return "0", ""
	}
	return "", ""
}
