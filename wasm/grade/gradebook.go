package grade

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/grade/table"
)

// checked is an entry with what became of it.
type checked struct {
	entry
	row       table.Row
	challenge *known   // the one that it is meant for, even if it was altered; nil if that is unknown
	outcome   *outcome // nil unless the moves were played
	match     match
}

// gradebook gives each student of a class a score for each challenge that was set.
type gradebook struct {
	class       *class
	assignments []assignment
	handedIn    [][]*checked // by student
	seeds       map[solution][]int
}

// assignment is a challenge that was set.
type assignment struct {
	*known
	heading string
	points  float64
	column  int // in the class list, or -1
}

// makeGradebook returns the gradebook of a class.
func (r *reader) makeGradebook(k *class, set *challenges, results []checked) *table.Gradebook {
	g := &gradebook{class: k, handedIn: make([][]*checked, len(k.students)), seeds: map[solution][]int{}}
	for _, c := range set.list {
		if !c.ofCourse {
			g.addChallenge(c, set.label(c))
		}
	}
	book := &table.Gradebook{}
	for _, a := range g.assignments {
		book.Challenges = append(book.Challenges, a.heading)
	}
	roster := newRoster(k)
	for i := range results {
		if result := &results[i]; !result.isBlank && !g.handIn(result, roster) {
			book.Unmatched = append(book.Unmatched, table.Unmatched{Who: result.row.Who, Source: result.row.Source, Why: result.match.doubt})
		}
	}
	for i := range k.students {
		book.Students = append(book.Students, g.grade(i))
	}
	book.CSV = g.csv(book)
	book.Warnings = g.warnings(book)
	return book
}

// handIn gives a result to its student, and reports whether there is one.
func (g *gradebook) handIn(r *checked, roster *roster) bool {
	r.match = roster.match(r.entry)
	i := r.match.index
	if i < 0 {
		return false
	}
	g.handedIn[i] = append(g.handedIn[i], r)
	if r.isQuiz() && !slices.Contains(g.seeds[r.outcome.solution], i) {
		g.seeds[r.outcome.solution] = append(g.seeds[r.outcome.solution], i)
	}
	return true
}

func (r *checked) isQuiz() bool { return r.outcome != nil && r.outcome.hasSeed }

// canvasAssignment matches the heading of an assignment in Canvas, such as "Homework 3 (8812)".
var canvasAssignment = regexp.MustCompile(`^(.*) \(\d+\)$`)

// moodleGradeItem matches the heading of a grade item in Moodle, such as "Assignment: Homework 3 (Real)". Only an activity has the first part.
var moodleGradeItem = regexp.MustCompile(`^([^:：]+[:：] ?)?(.*) \([^()]+\)$`)

// addChallenge adds a column. If Canvas has an assignment of that title, an import will write into it, so the column takes its heading and points.
// In Moodle, the teacher chooses where an import writes, and an export doesn't state the points.
func (g *gradebook) addChallenge(c *known, title string) {
	added := assignment{known: c, heading: title, points: 1, column: -1}
	for i, heading := range g.class.header {
		if match := canvasAssignment.FindStringSubmatch(heading); g.class.isCanvas && match != nil && match[1] == title {
			added = assignment{c, heading, cmp.Or(parsePoints(g.class.points.cell(i)), 1), i}
		}
	}
	if g.class.isMoodle {
		added.column = slices.IndexFunc(g.class.header, func(heading string) bool {
			match := moodleGradeItem.FindStringSubmatch(heading)
			return match != nil && (match[2] == title || match[1]+match[2] == title)
		})
	}
	g.assignments = append(g.assignments, added)
}

// parsePoints returns a number such as 1,000.00, 1.000,00 or 2,50, and 0 for any other text.
func parsePoints(text string) float64 {
	thousands := "."
	if strings.LastIndex(text, ".") > strings.LastIndex(text, ",") {
		thousands = ","
	}
	text = strings.ReplaceAll(text, thousands, "")
	points, err := strconv.ParseFloat(strings.Replace(text, ",", ".", 1), 64)
	if err != nil || math.IsNaN(points) || math.IsInf(points, 0) {
		return 0
	}
	return points
}

func formatPoints(points float64) string { return strconv.FormatFloat(points, 'f', -1, 32) }

// grade returns the row of a student.
func (g *gradebook) grade(i int) table.Student {
	s := g.class.students[i]
	row := table.Student{Who: clean(cmp.Or(s.name, s.String()), nameLengthMax), ID: clean(cmp.Or(s.id(), s.mail), nameLengthMax)}
	var notes []string
	var total float64
	hasSolvedAll := true
	for _, a := range g.assignments {
		best, doubts := g.bestAttempt(i, a.known)
		score, remark := g.score(a, best, g.class.earlierGrade(i, a.column))
		row.Scores, total = append(row.Scores, score), total+parsePoints(score)
		hasSolvedAll = hasSolvedAll && best != nil && best.row.Solved
		if note := say.Sentences(append(doubts, remark)...); note != "" {
			notes = append(notes, say.Fill("{name}: {value}", a.title, note))
		}
	}
	if !hasSolvedAll {
		notes = append(notes, g.describeOthers(i)...)
	}
	row.Total, row.NeedsLook, row.HasNothing = formatPoints(total), len(notes) > 0, len(g.handedIn[i]) == 0
	if row.HasNothing {
		notes = slices.Insert(notes, 0, say.Text("Handed in nothing."))
	}
	row.Note = say.Sentences(notes...)
	return row
}

// score returns the points for a student's best attempt, which may be nil. earlier is the grade that the platform has. An import overwrites
// that even with an empty cell, so score keeps it unless the student has solved the challenge, and a solution is worth at least as much.
func (g *gradebook) score(a assignment, best *checked, earlier string) (score string, remark say.Text) {
	isSolved := best != nil && best.row.Solved
	hasGrade := strings.Trim(earlier, "0.,% ") != ""
	// Moodle's export doesn't state the maximum, so a letter or a percentage can't be compared with our points.
	isIncomparable := g.class.isMoodle && hasGrade && parsePoints(earlier) == 0
	mayBeHigher := parsePoints(earlier) > a.points || isIncomparable
	platform := say.Verbatim(g.class.platform())
	switch {
	case hasGrade && !isSolved, mayBeHigher:
		return earlier, say.Fill("The grade {grade} in {platform} stays.", say.Verbatim(earlier), platform)
	case isSolved && earlier != "" && parsePoints(earlier) != a.points:
		return formatPoints(a.points), say.Fill("This replaces the grade {grade} in {platform}.", say.Verbatim(earlier), platform)
	case isSolved:
		return formatPoints(a.points), ""
	case best != nil || earlier != "":
		return "0", ""
	}
	return "", ""
}

// bestAttempt returns a student's best result for a challenge, or nil, and what the teacher should know about it. Among equals, it takes the one
// that raises the fewest doubts.
func (g *gradebook) bestAttempt(i int, c *known) (best *checked, doubts []string) {
	for _, r := range g.handedIn[i] {
		if r.challenge != c || !r.isResult() {
			continue
		}
		own := g.doubtsAbout(r)
		isBetter := best == nil || r.row.Solved && !best.row.Solved
		if isBetter || r.row.Solved == best.row.Solved && len(own) < len(doubts) {
			best, doubts = r, own
		}
	}
	if best != nil && g.hasNamesake(best) {
		doubts = append(doubts, say.Text("Results under this name came with different ids or addresses."))
	}
	return best, doubts
}

func (g *gradebook) doubtsAbout(r *checked) (doubts []string) {
	if r.match.doubt != "" {
		doubts = append(doubts, r.match.doubt)
	}
	// If the platform has the student under that name, the match has already said so.
	mayBeAnother := r.student.name == "" || r.student.isFromCanvas || r.namesAnother()
	if len(r.group) > 1 {
		doubts = append(doubts, describeGroupSize(len(r.group)))
		mayBeAnother = r.namesAnother()
	}
	if mayBeAnother && !g.class.students[r.match.index].mayBeCalled(r.typedName()) {
		doubts = append(doubts, describeTypedName(r.typedName()))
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
	const namesMax = 3
	var others []string
	for _, i := range g.seeds[r.outcome.solution] {
		if i != r.match.index && len(others) < namesMax {
			others = append(others, clean(cmp.Or(g.class.students[i].name, g.class.students[i].String()), nameLengthMax))
		}
	}
	if len(others) == 0 {
		return nil
	}
	return []string{say.Fill("The quiz has the same seed as that of {students}.", say.List(others))}
}

// hasNamesake reports whether a student got results for one challenge from two senders, and only their name matched.
func (g *gradebook) hasNamesake(best *checked) bool {
	differ := func(a, b string) bool { return a != "" && b != "" && !strings.EqualFold(a, b) }
	return slices.ContainsFunc(g.handedIn[best.match.index], func(r *checked) bool {
		isOtherSender := differ(r.student.mail, best.student.mail) || differ(r.student.id(), best.student.id())
		return r.challenge == best.challenge && isOtherSender
	})
}

// describeOthers says what else a student has handed in, which may be meant for a challenge that they have not solved.
func (g *gradebook) describeOthers(i int) (notes []string) {
	const othersMax = 3
	for _, r := range g.handedIn[i] {
		isSet := r.isResult() && r.challenge != nil && !r.challenge.ofCourse
		switch {
		case isSet || len(notes) == othersMax:
		case r.isResult():
			notes = append(notes, say.Fill("Handed in “{title}”, which was not set.", r.row.Challenge))
		default:
			notes = append(notes, say.Fill("{name}: {value}", r.row.Source, r.row.Note))
		}
	}
	return notes
}

// csv returns the gradebook with the identifying columns of the class list. Canvas takes each further column for an assignment, unless its
// heading is that of a total. So for Canvas there are no notes.
func (g *gradebook) csv(book *table.Gradebook) string {
	k := g.class
	kept := k.keptColumns()
	var header []string
	for _, i := range kept {
		header = append(header, asText(cmp.Or(k.heading(i), defaultHeadings[k.roles[i]])))
	}
	for _, heading := range book.Challenges {
		header = append(header, asText(heading))
	}
	lines := [][]string{append(header, "total", "note")}
	if k.isCanvas {
		points := append([]string{"    Points Possible"}, make([]string, len(kept)-1)...)
		for _, each := range g.assignments {
			points = append(points, formatPoints(each.points))
		}
		lines = [][]string{append(header, "total (Current Points)"), append(points, "(read only)")}
	}
	for n, s := range book.Students {
		if g.isLeftOut(s) {
			continue
		}
		var cells []string
		for _, i := range kept {
			cell := asID(k.rows[n].cell(i))
			if k.roles[i].isName() {
				cell = asText(k.rows[n].cell(i))
			}
			cells = append(cells, cell)
		}
		for _, score := range s.Scores {
			cells = append(cells, asID(score)) // A grade from a platform may be any text.
		}
		cells = append(cells, s.Total)
		if !k.isCanvas {
			cells = append(cells, asText(s.Note))
		}
		lines = append(lines, cells)
	}
	return formatCSV(lines)
}

// defaultHeadings are for a class list without a header. Nothing says which of two columns has the last name.
var defaultHeadings = [roleOther + 1]string{roleName: "name", roleFirstName: "name 1", roleLastName: "name 2", roleMail: "email", roleID: "id"}
