package course

import (
	"cmp"
	"slices"
	"strings"

	"glassraft/wasm/mode/course/ask"
	"glassraft/web"
)

// View is a view of the course page. Its value is the fragment of the link to it.
type View string

const (
	ViewLessons    View = "course"
	ViewChallenges View = "challenges"
	ViewEnding     View = "ending" // the ending of the one-hour path
)

// ParseView returns the view to which a fragment links, or "" if it is another link.
func ParseView(fragment string) View {
	if view := View(trimPunctuation(fragment)); slices.Contains([]View{ViewLessons, ViewChallenges, ViewEnding}, view) {
		return view
	}
	return ""
}

// QueryField is the name of the search field, in which the reader can type a question.
const QueryField = "lesson-query"

// page is the state of the course page.
type page struct {
	View View

	Query        string       // the text in the search field
	QueryChanges int          // counts the actions that replaced Query; each change focuses the field
	Results      []ask.Result // the frequently asked questions that best match Query

	openChapter   string // the title of the chapter that the reader has opened; "" if they have closed it
	chapterChosen bool   // the reader has opened or closed a chapter, so openChapter applies
	justToggled   bool   // they toggled a chapter, and have not changed the query since
	lastLesson    string // the lesson from which the reader came to the course page; "" if there is none
}

// Item is a lesson with the reader's progress in it.
type Item struct {
	web.Lesson
	Progress
	Bookmarked      int  // the step at which they have left off in its middle; 0 if there is none
	Read            bool // they have reached its end
	Answered        int  // the number of its questions that they have answered
	Open            int  // the number of its open questions; zero unless it is read, but not finished
	TaskSolved      bool // they have reached the goals of its "Try it yourself"
	ChallengeSolved bool // they have solved the challenge at the end of the lesson

	Score Score // the result of their current attempt at a quiz; zero until that attempt has ended
	// IsRetaken means that they are in the middle of another attempt at a quiz. It is then not Done, and Open counts
	// the questions that are left in this attempt.
	IsRetaken bool
}

// Started reports whether the reader has ever opened the lesson.
func (l Item) Started() bool { return l.Steps > 0 || l.Read }

// CurrentStep returns the step at which the reader is in a lesson that they have started, but not read.
func (l Item) CurrentStep() int { return cmp.Or(l.Bookmarked, l.Step) }

func (m *Model) items() []Item {
	items := make([]Item, len(m.Lessons))
	for i, l := range m.Lessons {
		item := &items[i]
		item.Lesson = l
		item.Progress, _ = m.ProgressIn(l.Name)
		item.Bookmarked = m.bookmarkedStep(l.Name)
		item.Read = m.hasRead(l.Name)
		item.Answered = min(len(m.achievedWith(l.Name+answeredInfix)), l.Questions)
		if item.Read && !item.Done {
			item.Open = len(m.QuestionsLeft(l.Name))
		}
		item.TaskSolved = m.hasAchieved(l.Name + taskSuffix)
		_, item.ChallengeSolved = m.SolvedIn(l.Challenge)
		if m.hasEndedAttempt(l.Name) {
			item.Score = m.Score(l.Name)
		} else if m.attempt(l.Name) > 1 {
			item.IsRetaken, item.Done, item.Open = true, false, m.questionsWithoutVerdict(l.Name)
		}
	}
	return items
}

// Chapter is a chapter of the course.
type Chapter struct {
	Title, Topics string
	IsAppendix    bool
	Lessons       []Item
	Done          int  // the number of finished lessons
	Open          bool // the course page lists its lessons
	JustOpened    bool // the reader has just opened it
}

// Chapters returns the chapters in order. At most one of them is open.
func (m *Model) Chapters() []Chapter {
	var chapters []Chapter
	open := m.shownChapter()
	for _, l := range m.items() {
		if len(chapters) == 0 || chapters[len(chapters)-1].Title != l.Chapter {
			chapters = append(chapters, Chapter{
				Title:      l.Chapter,
				Topics:     l.Topics,
				IsAppendix: l.IsAppendix,
				Open:       l.Chapter == open,
				JustOpened: l.Chapter == open && m.justToggled,
			})
		}
		c := &chapters[len(chapters)-1]
		c.Lessons = append(c.Lessons, l)
		if l.Done {
			c.Done++
		}
	}
	return chapters
}

// shownChapter returns the title of the open chapter. By default, it is the chapter of the lesson that the reader came
// from, or else the chapter of the lesson that they should take next.
func (m *Model) shownChapter() string {
	if m.chapterChosen {
		return m.openChapter
	}
	if from := m.lessonsFrom(m.lastLesson); from != nil {
		return from[0].Chapter
	}
	return m.Path().Next.Chapter
}

// ToggleChapter opens a chapter in place of the open one, or closes it if it is open.
func (m *Model) ToggleChapter(title string) {
	if title == m.shownChapter() {
		title = ""
	}
	m.openChapter, m.chapterChosen, m.justToggled = title, true, true
}

// ResetPage clears the query and the reader's choice of a chapter. lastLesson is the name of the lesson from which the reader
// comes to the course page, or "".
func (m *Model) ResetPage(lastLesson string) {
	m.page = page{lastLesson: lastLesson}
}

// SetQuery sets the text of the search field, and updates Results.
func (m *Model) SetQuery(text string) {
	m.Query, m.justToggled = text, false
	if m.index != nil {
		m.Results = m.index.Search(text)
	}
}

// IsIndexing reports whether BuildIndex has work to do.
func (m *Model) IsIndexing() bool { return m.index != nil && !m.index.IsBuilt() }

// BuildIndex continues to build the search index until isLate returns true, and reports whether the index is complete.
// If isLate is nil, it builds the whole index.
func (m *Model) BuildIndex(isLate func() bool) bool {
	m.index.Build(isLate)
	m.SetQuery(m.Query)
	return m.index.IsBuilt()
}

// HasQuery reports whether the reader has typed a question.
func (m *Model) HasQuery() bool { return strings.TrimSpace(m.Query) != "" }

// Totals counts what the reader has done in the whole course.
type Totals struct {
	Read              int // lessons
	Answered          int // questions
	Tasks, Challenges int // solved
}

// Totals returns what the reader has done in the lessons and challenges that are loaded.
func (m *Model) Totals() (t Totals) {
	countIf := func(count *int, is bool) {
		if is {
			*count++
		}
	}
	for _, l := range m.items() {
		t.Answered += l.Answered
		countIf(&t.Read, l.Read)
		countIf(&t.Tasks, l.TaskSolved)
	}
	for _, c := range m.ChallengeItems() {
		countIf(&t.Challenges, c.Solved)
	}
	return t
}
