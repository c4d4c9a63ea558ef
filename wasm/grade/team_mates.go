package grade

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"glassraft/core/say"
)

// askAboutTeamMates adds a question for each student who has no result for a challenge, if their team has one. The
// class list doesn't say whether teams hand in together, so the teacher must decide.
func (g *gradebook) askAboutTeamMates() {
	for i := range g.roster.students {
		for _, a := range g.assignments {
			if g.resultOf([]int{i}, a, i) != nil {
				continue
			}
			if r, team := g.resultOfGroup(i, a); r != nil && !slices.Contains(r.teamMates, i) {
				r.teamMates = append(r.teamMates, i)
				note := say.Fill("No result was found, but {source} comes from this student's group, “{group}”.", r.row.Source, quoted(team))
				g.teamNotes[i] = append(g.teamNotes[i], note)
			}
		}
	}
}

// resultOfGroup returns a team-mate's result, or else one that names the student's group, and the group's name. The
// members of a section aren't team-mates.
func (g *gradebook) resultOfGroup(student int, a assignment) (r *checked, name string) {
	for _, each := range g.roster.groupsOf[student] {
		if members := g.roster.members[each.key]; len(members) <= teamSizeMax {
			r = g.resultOf(members, a, student)
		}
		if r = cmp.Or(r, g.byPhrase[phraseKey{groupKey(each.name), a.knownChallenge}]); r != nil {
			return r, each.name
		}
	}
	return nil, ""
}

// resultOf returns a result for a challenge that is certainly or probably from one of the students, or nil. It prefers
// a solution. A result that names partners says who worked on it, so it is returned only if claimant is among them.
func (g *gradebook) resultOf(students []int, a assignment, claimant int) (best *checked) {
	for _, i := range students {
		for _, r := range slices.Concat(g.handedIn[i], g.mentionedIn[i]) {
			isTheirs := slices.Contains(r.match.students, i) || slices.Contains(r.match.likely, i)
			named := slices.Concat(r.match.students, r.match.likely, r.match.partners)
			isClosed := len(r.match.partners) > 0 && !slices.Contains(named, claimant)
			if isTheirs && !isClosed && r.mayBeFor(a) && (best == nil || r.maySolve() && !best.maySolve()) {
				best = r
			}
		}
	}
	return best
}

// phraseKey is the groupKey of some words in a result, and that result's challenge.
type phraseKey struct {
	key       string
	challenge *knownChallenge
}

// indexPhrases records the phrases in a result's path, row and typed name that could be group names. A number or a
// single letter is recorded only as part of a longer phrase, such as "team 3".
func (g *gradebook) indexPhrases(r *checked) {
	const nameWordsMax = 6
	for _, text := range []string{r.path, r.unlabelledCells, r.typedName()} {
		all := words(hanCharacter.ReplaceAllString(text[:min(len(text), scanBytesMax)], " $0 "))
		for first := range all {
			for end := first + 1; end <= min(first+nameWordsMax, len(all)); end++ {
				joined := strings.Join(all[first:end], "")
				if len(joined) >= idLengthMin && strings.ContainsFunc(joined, unicode.IsLetter) {
					p := phraseKey{groupKey(joined), r.challenge}
					g.byPhrase[p] = cmp.Or(g.byPhrase[p], r)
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
