package grade

import (
	"cmp"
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
	class      *class
	challenges []*known
	headings   []string
	points     []float64    // what each challenge is worth
	handedIn   [][]*checked // by student
	seeds      map[solution][]int
}

// makeGradebook returns the gradebook of a class.
func makeGradebook(k *class, set *challenges, results []checked) *table.Gradebook {
	g := &gradebook{class: k, handedIn: make([][]*checked, len(k.students)), seeds: map[solution][]int{}}
	for _, c := range set.list {
		if !c.ofCourse {
			g.addChallenge(c, set.label(c))
		}
	}
	book := &table.Gradebook{Challenges: g.headings}
	roster := newRoster(k.students)
	for i := range results {
		r := &results[i]
		if r.isBlank {
			continue
		}
		r.match = roster.match(r.entry)
		if r.match.index < 0 {
			book.Unmatched = append(book.Unmatched, table.Unmatched{Who: r.row.Who, Source: r.row.Source, Why: r.match.doubt})
			continue
		}
		g.handedIn[r.match.index] = append(g.handedIn[r.match.index], r)
		if r.isQuiz() && !slices.Contains(g.seeds[r.outcome.solution], r.match.index) {
			g.seeds[r.outcome.solution] = append(g.seeds[r.outcome.solution], r.match.index)
		}
	}
	for i := range k.students {
		book.Students = append(book.Students, g.grade(i))
	}
	book.CSV = g.csv(book)
	return book
}

func (r *checked) isQuiz() bool { return r.outcome != nil && r.outcome.hasSeed }

// canvasAssignment matches the heading of an assignment in Canvas, such as "Homework 3 (8812)".
var canvasAssignment = regexp.MustCompile(`^(.*) \(\d+\)$`)

// addChallenge adds a column. If Canvas has an assignment of that title, an import will write into it, so the column takes its heading and points.
func (g *gradebook) addChallenge(c *known, title string) {
	heading, points := title, 1.0
	for i, each := range g.class.header {
		if match := canvasAssignment.FindStringSubmatch(each); g.class.isCanvas && match != nil && match[1] == title {
			heading = each
			possible, _ := strconv.ParseFloat(strings.Replace(g.class.points.cell(i), ",", ".", 1), 64) // It is 0 after an error.
			points = cmp.Or(possible, points)
		}
	}
	g.challenges, g.headings, g.points = append(g.challenges, c), append(g.headings, heading), append(g.points, points)
}

func formatPoints(points float64) string { return strconv.FormatFloat(points, 'f', -1, 32) }

// grade returns the row of a student.
func (g *gradebook) grade(i int) table.Student {
	s := g.class.students[i]
	row := table.Student{Who: clean(cmp.Or(s.name, s.String()), nameLengthMax), ID: clean(cmp.Or(s.id(), s.mail), nameLengthMax)}
	var notes []string
	var total float64
	for n, c := range g.challenges {
		best, doubts := g.bestAttempt(i, c)
		score := ""
		switch {
		case best == nil:
		case best.row.Solved:
			score = formatPoints(g.points[n])
			total += g.points[n]
		default:
			score = "0"
		}
		row.Scores = append(row.Scores, score)
		if len(doubts) > 0 {
			notes = append(notes, say.Fill("{name}: {value}", c.title, say.Sentences(doubts...)))
		}
	}
	if slices.Contains(row.Scores, "") {
		notes = append(notes, g.describeOthers(i)...)
	}
	row.Total, row.NeedsLook, row.HasNothing = formatPoints(total), len(notes) > 0, len(g.handedIn[i]) == 0
	row.Note = say.Sentences(notes...)
	if row.HasNothing {
		row.Note = say.Text("Handed in nothing.")
	}
	return row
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
	s := g.class.students[r.match.index]
	if !s.mayBeCalled(r.typedName()) && (r.student.name == "" || r.namesAnother()) && len(r.group) < 2 {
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

// describeOthers says what else a student has handed in, which may be meant for a challenge without a score.
func (g *gradebook) describeOthers(i int) (notes []string) {
	const othersMax = 3
	for _, r := range g.handedIn[i] {
		isSet := r.isResult() && slices.Contains(g.challenges, r.challenge)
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
	for _, heading := range g.headings {
		header = append(header, asText(heading))
	}
	lines := [][]string{append(header, "total", "note")}
	if k.isCanvas {
		points := append([]string{"    Points Possible"}, make([]string, len(kept)-1)...)
		for _, each := range g.points {
			points = append(points, formatPoints(each))
		}
		lines = [][]string{append(header, "total (Current Points)"), append(points, "(read only)")}
	}
	for n, s := range book.Students {
		var cells []string
		for _, i := range kept {
			cell := asID(k.rows[n].cell(i))
			if k.roles[i].isName() {
				cell = asText(k.rows[n].cell(i))
			}
			cells = append(cells, cell)
		}
		cells = append(append(cells, s.Scores...), s.Total)
		if !k.isCanvas {
			cells = append(cells, asText(s.Note))
		}
		lines = append(lines, cells)
	}
	return formatCSV(lines)
}

// defaultHeadings are for a class list without a header. Nothing says which of two columns has the last name.
var defaultHeadings = [roleOther + 1]string{roleName: "name", roleFirstName: "name 1", roleLastName: "name 2", roleMail: "email", roleID: "id"}
