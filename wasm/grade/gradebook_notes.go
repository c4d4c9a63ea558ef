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

// bestAttempt returns a student's best result for a challenge, or nil, and what the teacher should know. Among equals, it takes the one that raises
// the fewest doubts. A doubt about who handed a result in is always returned.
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

// mayHaveFailedLast reports whether a student has solved a challenge, but may have failed at it afterwards. Only the results of one file are known
// to be in order.
func (g *gradebook) mayHaveFailedLast(i int, c *knownChallenge) bool {
	hasSolved, endsSolved := false, map[string]bool{}
	for _, r := range g.handedIn[i] {
		if r.challenge == c && r.isResult() {
			hasSolved, endsSolved[r.path] = hasSolved || r.row.Solved, r.row.Solved
		}
	}
	return hasSolved && slices.Contains(slices.Collect(maps.Values(endsSolved)), false)
}

// doubtsAbout returns what the teacher should know about a result, apart from its match.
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

// hasNamesake reports whether a student got results for one challenge from two senders, and only their name matched.
func (g *gradebook) hasNamesake(best *checked, i int) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && !strings.EqualFold(a, b) }
	return slices.ContainsFunc(g.handedIn[i], func(r *checked) bool {
		isOtherSender := differ(r.student.mail, best.student.mail) || differ(r.student.id(), best.student.id())
		isTeachersChoice := r.match.basis == basisTeacher || best.match.basis == basisTeacher
		return r.challenge == best.challenge && isOtherSender && !isTeachersChoice
	})
}

// describeOthers says what else a student has handed in, which may be meant for a challenge that they have not solved. Next to a result, a file
// that holds none is not worth a note: platforms add such files.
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

// describeMentions says what doesn't count for a student, although a clue fits them.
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

// describeUnattributed returns the note for a student without a result, if some could be anybody's.
func (g *gradebook) describeUnattributed() string {
	if len(g.unattributed) == 1 {
		return say.Fill("No result was found, but it is unclear who handed in {source}.", g.unattributed[0].row.Source)
	}
	return say.Fill("No result was found, but it is unclear who handed in {count} of the uploads.", len(g.unattributed))
}

// indexPhrases records the phrases of a result's path, row and signature that could be the name of a group. A number or a letter
// counts only after a word such as "team".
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

// hanCharacter is a word by itself, because Chinese has no spaces.
var hanCharacter = regexp.MustCompile(`\p{Han}`)

// groupKey returns the same key for "Team Red", "teamred" and "Red", or for "Group 01" and "1".
func groupKey(name string) string {
	whole := strings.Join(words(name), "")
	return cmp.Or(strings.TrimLeft(groupPrefix.ReplaceAllString(whole, "$4"), "0"), whole)
}

// describeGroupsResult returns the note for a student without a result, if one names their group. Whether groups hand in together is
// a guess, so the teacher must decide. It returns "" if no result does.
func (g *gradebook) describeGroupsResult(student int) string {
	for _, name := range g.roster.groupsOf[student] {
		if r := g.byPhrase[groupKey(name)]; r != nil {
			return say.Fill("No result was found, but {source} names this student's group, “{group}”.", r.row.Source, quoted(name))
		}
	}
	return ""
}
