package grade

import (
	"maps"
	"slices"

	"glassraft/core/say"
)

// notesPerKindMax limits the notes of one kind in the row of a student.
const notesPerKindMax = 3

// bestAttempt returns a student's best counted result for a challenge, or nil, and notes for the teacher. Ties go to the
// result with the fewest notes. Notes about who handed in a result are included even if it isn't the best.
func (g *gradebook) bestAttempt(i int, c *knownChallenge) (best *checked, doubts []string) {
	var aboutAuthors []string
	for _, r := range g.handedIn[i] {
		if r.challenge != c || !r.row.Checked {
			continue
		}
		own := g.doubtsAbout(r)
		isBetter := best == nil || r.row.Solved && !best.row.Solved
		if isBetter || r.row.Solved == best.row.Solved && len(own) < len(doubts) {
			best, doubts = r, own
		}
		if len(aboutAuthors) < notesPerKindMax || best == r {
			for _, note := range r.match.notes() {
				if !slices.Contains(aboutAuthors, note) {
					aboutAuthors = append(aboutAuthors, note)
				}
			}
		}
	}
	if g.mayHaveFailedLast(i, c) {
		doubts = append(doubts, say.Text("Another attempt, which may be the last, doesn't solve it. The best one counts."))
	}
	return best, append(aboutAuthors, doubts...)
}

// mayHaveFailedLast reports whether a student has solved a challenge, but their last attempt may have failed. The order
// of attempts is known only within a file.
func (g *gradebook) mayHaveFailedLast(i int, c *knownChallenge) bool {
	hasSolved, endsSolved := false, map[string]bool{}
	for _, r := range g.handedIn[i] {
		if r.challenge == c && r.isResult() {
			hasSolved, endsSolved[r.path] = hasSolved || r.row.Solved, r.row.Solved
		}
	}
	return hasSolved && slices.Contains(slices.Collect(maps.Values(endsSolved)), false)
}

// doubtsAbout returns the notes on a result that aren't about who handed it in.
func (g *gradebook) doubtsAbout(r *checked) (doubts []string) {
	if len(r.group) > 1 {
		doubts = append(doubts, describeGroupSize(len(r.group)))
	}
	if r.isLate() {
		doubts = append(doubts, markedLate)
	}
	if r.isQuiz() {
		doubts = append(doubts, g.describeSharedSeed(r)...)
	}
	return doubts
}

func (g *gradebook) describeSharedSeed(r *checked) []string {
	var others []string
	for _, i := range g.seeds[r.solution()] {
		if !slices.Contains(r.match.students, i) && len(others) < notesPerKindMax {
			others = append(others, g.roster.students[i].label())
		}
	}
	if len(others) == 0 {
		return nil
	}
	return []string{say.Fill("The quiz has the same seed as that of {students}.", say.List(others))}
}

// describeOthers describes a student's other submissions, which may have been meant for a challenge that they haven't
// solved. If the student has a result, files without one are skipped, because LMSs add such files.
func (g *gradebook) describeOthers(i int) (notes []string) {
	hasResult := slices.ContainsFunc(g.handedIn[i], (*checked).isResult)
	for _, r := range g.handedIn[i] {
		isSet := r.isResult() && r.challenge != nil && !r.challenge.ofCourse
		isPaperwork := hasResult && r.parsed == nil && !r.mayHoldResult()
		switch {
		case isSet && r.isDecided(), isPaperwork, len(notes) == notesPerKindMax:
		case isSet && r.row.IsUndecided:
			notes = append(notes, say.Fill("{name}: {value}", r.row.Source, r.row.Note))
		case isSet:
			notes = append(notes, say.Fill("{source} wasn't counted. {reason}", r.row.Source, describeAlteration(r.row.Differences)))
		case r.isResult():
			notes = append(notes, say.Fill("Handed in “{title}”, which was not set.", r.row.Challenge))
		default:
			notes = append(notes, say.Fill("{name}: {value}", r.row.Source, r.row.Note))
		}
	}
	return notes
}

// describeMentions describes the submissions that point to a student but aren't credited to them.
func (g *gradebook) describeMentions(i int) (notes []string) {
	for _, r := range g.mentionedIn[i][:min(len(g.mentionedIn[i]), notesPerKindMax)] {
		if len(r.match.students) == 0 {
			notes = append(notes, say.Fill("{source} may be this student's. {reason}", r.row.Source, say.Sentences(textsOf(r.match.doubts)...)))
			continue
		}
		var names []string
		for _, owner := range r.match.students {
			names = append(names, g.roster.students[owner].label())
		}
		notes = append(notes, say.Fill("{source} names this student, but counts for {students}. If they worked together, give the result to all of them.", r.row.Source, say.List(names)))
	}
	return notes
}

// describeUnattributed returns the note that tells the teacher that an unattributed submission may be this student's.
func (g *gradebook) describeUnattributed() string {
	if len(g.unattributed) == 1 {
		return say.Fill("No result was found, but it is unclear who handed in {source}.", g.unattributed[0].row.Source)
	}
	return say.Fill("No result was found, but it is unclear who handed in {count} of the uploads.", len(g.unattributed))
}
