package grade

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
)

// notesPerKindMax limits the notes of one kind in the row of a student.
const notesPerKindMax = 3

// bestAttempt returns a student's best result for a challenge, or nil, and notes for the teacher. Ties go to the result
// with the fewest notes. Doubts about who handed in a result are included even if it isn't the best.
func (g *gradebook) bestAttempt(i int, c *knownChallenge) (best *checked, doubts []string) {
	var all match
	for _, r := range g.handedIn[i] {
		if r.challenge != c || !r.isResult() {
			continue
		}
		own := g.doubtsAbout(r)
		isBetter := best == nil || r.row.Solved && !best.row.Solved
		if isBetter || r.row.Solved == best.row.Solved && len(own) < len(doubts) {
			best, doubts = r, own
		}
		if len(all.doubts) < notesPerKindMax || best == r {
			for _, doubt := range r.match.doubts {
				all.addDoubt(doubt)
			}
		}
	}
	if best != nil && g.hasNamesake(best, i) {
		all.addDoubt(say.Text("Results under this name came with different ids or addresses."))
	}
	if g.mayHaveFailedLast(i, c) {
		doubts = append(doubts, say.Text("Another attempt, which may be the last, doesn't solve it. The best one counts."))
	}
	return best, append(all.doubts, doubts...)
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
	if r.row.Differences != "" {
		doubts = append(doubts, describeAlteration(r.row.Differences))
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

// hasNamesake reports whether student i's submissions for best's challenge came with different IDs or email addresses,
// which suggests two people with the same name.
func (g *gradebook) hasNamesake(best *checked, i int) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && !strings.EqualFold(a, b) }
	return slices.ContainsFunc(g.handedIn[i], func(r *checked) bool {
		isOtherSender := differ(r.student.mail, best.student.mail) || differ(r.student.id(), best.student.id())
		isTeachersChoice := r.match.basis == basisTeacher || best.match.basis == basisTeacher
		return r.challenge == best.challenge && isOtherSender && !isTeachersChoice
	})
}

// describeOthers describes a student's other submissions, which may have been meant for a challenge that they haven't
// solved. If the student has a result, files without one are skipped, because LMSs add such files.
func (g *gradebook) describeOthers(i int) (notes []string) {
	hasResult := slices.ContainsFunc(g.handedIn[i], (*checked).isResult)
	for _, r := range g.handedIn[i] {
		isSet := r.isResult() && r.challenge != nil && !r.challenge.ofCourse
		isPaperwork := hasResult && r.parsed == nil && !r.mayHoldResult()
		switch {
		case isSet || isPaperwork || len(notes) == notesPerKindMax:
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
	for _, r := range g.mentionedIn[i] {
		if len(r.match.students) == 0 {
			notes = append(notes, say.Fill("{source} may be this student's. {reason}", r.row.Source, say.Sentences(r.match.doubts...)))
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

// indexPhrases records the phrases in a result's path, row and typed name that could be group names. A number or a
// single letter is recorded only as part of a longer phrase, such as "team 3".
func (g *gradebook) indexPhrases(r *checked) {
	const nameWordsMax = 6
	for _, text := range []string{r.path, r.unlabelledCells, r.typedName()} {
		all := words(hanCharacter.ReplaceAllString(text[:min(len(text), scanBytesMax)], " $0 "))
		for first := range all {
			for end := first + 1; end <= min(first+nameWordsMax, len(all)); end++ {
				phrase := strings.Join(all[first:end], "")
				if len(phrase) >= idLengthMin && strings.ContainsFunc(phrase, unicode.IsLetter) {
					key := groupKey(phrase)
					g.byPhrase[key] = cmp.Or(g.byPhrase[key], r)
				}
			}
		}
	}
}

// hanCharacter matches one Chinese character. Each is treated as a word, because Chinese has no spaces.
var hanCharacter = regexp.MustCompile(`\p{Han}`)

// groupKey returns the same key for "Team Red", "teamred" and "Red", or for "Group 01" and "1".
func groupKey(name string) string {
	whole := strings.Join(words(name), "")
	return cmp.Or(strings.TrimLeft(groupPrefix.ReplaceAllString(whole, "$4"), "0"), whole)
}

// describeGroupsResult returns a note if some result mentions the student's group, and otherwise "". We can only guess
// whether groups hand in together, so the teacher must decide.
func (g *gradebook) describeGroupsResult(student int) string {
	for _, name := range g.roster.groupsOf[student] {
		if r := g.byPhrase[groupKey(name)]; r != nil {
			return say.Fill("No result was found, but {source} names this student's group, “{group}”.", r.row.Source, quoted(name))
		}
	}
	return ""
}
