package draw

import (
	"cmp"
	"fmt"
	"strconv"

	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/ui"
)

// Look returns the drawing settings for the course page, which hides the run completely.
func Look(m *app.Model) ui.Look {
	look := ui.UsualLook(m)
	look.Parts, look.Screen = ui.PartMenus, drawCoursePage
	look.Page = map[string]string{"data-course": "yes"}
	look.Header.CurrentLink, look.Header.Title = action.ListLessons, "Raft in one hour"
	if m.Navigation.ShowsChallenges() {
		look.Header.CurrentLink, look.Header.Title = action.Challenges, "Challenges"
	} else if m.Course.View == course.ViewEnding {
		look.Header.Title = "That was Raft."
	}
	return look
}

// drawCoursePage draws the current view of the course page: the list of all challenges, the ending, or the main view.
// The main view has the one-hour path, the search field, the chapters, some challenges, the user's own lessons, and
// buttons for scripts.
func drawCoursePage(b *ui.Builder, m *app.Model) {
	if m.Navigation.ShowsChallenges() {
		b.AddGroup("challenges.page", nil, func() { drawChallengesPage(b, m) })
		return
	}
	if m.Course.View == course.ViewEnding && len(m.Course.Lessons) > 0 {
		drawEnding(b, m)
		return
	}
	b.AddGroup("course.page", nil, func() {
		page := b.Add(ui.RootCourse, "course.page", "div", "class", "course-page", "data-page", "course", "data-testid", "course")
		path := m.Course.Path()
		drawCourseHead(b, m, page, path)
		if len(m.Course.Lessons) > 0 {
			drawPath(b, m, page, path)
			drawTotals(b, m, page)
			drawAsk(b, m, page)
			drawContents(b, m, page)
		}
		drawFeaturedChallenges(b, m, page)
		drawOwnLessons(b, m, page)
		drawActionCards(b, page, "Scripts", "Every lesson is a script: a run written as text", scriptCards)
	})
}

// drawCourseHead draws the title, the reader's progress or why there are no lessons, and the primary button.
func drawCourseHead(b *ui.Builder, m *app.Model, page string, path course.Path) {
	head := b.Add(page, "course.head", "div", "class", "course-head")
	heading := b.Add(head, "course.words", "div")
	failed := len(m.Course.Lessons) == 0 && !m.Course.IsLoading()
	// The title gets the focus at first, and again when the "Try again" button disappears.
	b.Text(heading, "course.title", "h2", "Raft in one hour", "tabindex", "-1", "data-focus", strconv.FormatBool(failed))
	switch {
	case failed:
		b.Text(heading, "course.error", "p", say.Fill("The lessons could not be loaded: {error}", m.Course.Error), "class", "error", "role", "alert", "data-testid", "library-error")
	case len(m.Course.Lessons) == 0:
		b.Text(heading, "course.status", "p", "Loading the lessons …", "role", "status", "data-testid", "course-status")
	default:
		b.Text(heading, "course.status", "p", describePath(path), "role", "status", "data-testid", "course-status")
	}

	// Omit the Back button if the primary button already returns to the lesson that is open behind the course page,
	// unless the editor is open.
	covered := m.Session.Mode().Bookmark()
	at := course.ParseLink(covered.Link)
	isTaken := course.IsLink(covered.Link) && !at.IsLookUp
	bigButtonLeadsBack := isTaken && at.Name == path.Next.Name && !covered.OwnEvents
	if !bigButtonLeadsBack || m.Editor.Open {
		drawCourseBack(b, m, head)
	}
	if count := len(path.Lessons); count > 0 && path.Lessons[count-1].Read {
		b.Text(head, "course.ending", "button", "Look back at the hour", "type", "button", "class", "back",
			"data-act", string(action.ShowEnding), "data-testid", string(action.ShowEnding))
	}
	switch {
	case failed:
		b.Text(head, "course.retry", "button", "Try again", "type", "button", "class", "primary", "data-act", string(action.ListLessons), "data-testid", "course-retry")
	case path.Next.Name != "":
		label := say.Fill("Start: {title}", path.Next.Title)
		if path.Started {
			label = say.Fill("Continue: {title}", path.Next.Title)
		}
		button := addLessonLink(b, m, head, "course.next", path.Next, "course-next", "class", "primary")
		b.Text(button, button+".label", "span", label)
		b.LineIcon(button, ui.IconArrow)
	}
}

// drawCourseBack draws the button that closes the course page.
func drawCourseBack(b *ui.Builder, m *app.Model, head string) {
	back, special := backLabels[m.Navigation.CoveredMode()]
	if course.ParseLink(m.Session.Mode().Bookmark().Link).IsLookUp {
		back = say.Text("Back to the answer")
	}
	if m.Editor.Open {
		back, special = say.Text("Back to the editor"), true
	}
	b.Text(head, "course.back", "button", cmp.Or(back, "Back to the run"), "type", "button", "class", "back"+ui.When(!special, " to-play"),
		"data-act", string(action.CloseCourse), "data-testid", string(action.CloseCourse), "aria-keyshortcuts", "Escape")
}

// backLabels maps the mode that is open behind the course page to the label of the Back button.
var backLabels = map[session.ModeName]say.Text{
	session.ModeLesson: "Back to the lesson", session.ModeScript: "Back to the script", session.ModeLogs: "Back to the report",
	session.ModeChallenge: "Back to the challenge",
}

func describePath(p course.Path) say.Text {
	count := len(p.Lessons)
	switch {
	case count == 0:
		return "Choose a lesson below."
	case p.Done == count:
		return say.Fill("You have finished all {count} lessons of the path. The chapters below go deeper.", count)
	}
	text := say.Fill("{count} lessons of about {minutes} minutes.", count, (p.Minutes+count/2)/count)
	if p.Lessons[0].Challenge != "" {
		text = say.Fill("{count} lessons of about {minutes} minutes, not counting their challenges.", count, (p.Minutes+count/2)/count)
	}
	if p.Done == 0 {
		return say.Sentences(text, say.Text("Leave one whenever you like; it will wait where you left off."))
	}
	return say.Sentences(text, say.Count(p.MinutesLeft, "You have done {count}, with about {n} minute to go.", "You have done {count}, with about {n} minutes to go.", p.Done))
}

// addLessonLink adds an empty link that resumes a lesson. It has a real href, so that it can be opened in a new tab.
func addLessonLink(b *ui.Builder, m *app.Model, parent, key string, l course.Item, testID string, pairs ...string) string {
	pairs = append(pairs, "href", "#"+m.Course.ResumeLink(l.Name))
	return b.Add(parent, key, "a", append(pairs, "data-act", string(action.OpenLesson), "data-arg", l.Name, "data-testid", testID)...)
}

// drawPath draws the lessons of the one-hour path as points along a line.
func drawPath(b *ui.Builder, m *app.Model, page string, path course.Path) {
	list := b.Add(page, "course.path", "ul", "class", "course-path", "aria-label", "The one-hour path")
	for i, l := range path.Lessons {
		item := b.Add(list, "course.path."+l.Name, "li", "class", ui.When(l.Done, "done"))
		button := addLessonLink(b, m, item, item+".button", l, "path."+l.Name, "aria-current", ui.When(l.Name == path.Next.Name, "step"))
		drawLessonMark(b, button, l, strconv.Itoa(i+1))
		b.Text(button, item+".title", "span", l.Title)
		if l.Started() {
			b.Text(button, item+".reached", "span", progressText(l), "class", ui.Either(l.Read && !l.Done, "left", "aside"))
		}
		if l.ChallengeSolved {
			b.Text(button, item+".solved", "span", "challenge solved", "class", "solved")
		}
	}
}

// drawTotals draws how much the reader has read, answered and solved. It draws nothing if all counts are zero.
func drawTotals(b *ui.Builder, m *app.Model, page string) {
	t := m.Course.Totals()
	if t == (course.Totals{}) {
		return
	}
	list := b.Add(page, "course.totals", "ul", "class", "course-totals", "aria-label", "Your progress", "data-testid", "course-totals")
	challenges := ui.When(t.Challenges > 0, say.Count(t.Challenges, "{n} challenge", "{n} challenges"))
	tasks := ui.When(t.Tasks > 0, say.Count(t.Tasks, "{n} task", "{n} tasks"))
	solved := say.Join("{items} and {last}", challenges, tasks)
	for i, row := range [][2]say.Text{
		// Translators: a past participle, followed by the number of lessons that the reader has read.
		{say.ShownAs("lessons that were read", "Read"), ui.When(t.Read > 0, say.Count(t.Read, "{n} lesson", "{n} lessons"))},
		{"Answered", ui.When(t.Answered > 0, say.Count(t.Answered, "{n} question", "{n} questions"))},
		{"Solved", solved},
	} {
		if row[1] == "" {
			continue
		}
		key := b.Add(list, fmt.Sprintf("%s.%d", list, i), "li")
		b.Text(key, key+".name", "span", row[0], "class", "name")
		b.Text(key, key+".count", "span", row[1])
	}
}

// drawLessonMark draws a circle with a tick if the lesson is finished, and otherwise with a number, which may be "".
func drawLessonMark(b *ui.Builder, parent string, l course.Item, number string) {
	class := "lesson-mark" + ui.When(l.Done, " done") + ui.When(l.Started() && !l.Done, " started") + ui.When(l.Read && !l.Done, " read")
	mark := b.Add(parent, parent+".mark", "span", "class", class, "aria-hidden", ui.When(l.Done || number == "", "true"))
	if l.Done {
		b.LineIcon(mark, ui.IconCheck)
	} else if number != "" {
		b.Text(mark, mark+".number", "span", number)
	}
}

// drawContents draws the chapters.
func drawContents(b *ui.Builder, m *app.Model, page string) {
	contents := b.Add(page, "course.contents", "div")
	bar := b.Add(contents, "course.bar", "div", "class", "course-bar")
	b.Text(bar, "course.bar.title", "h2", "Chapters")
	b.Text(bar, "course.count", "p", say.Count(len(m.Course.Lessons), "All {n} lesson", "All {n} lessons"), "data-testid", "course-count")
	if !m.Appearance.Presenting {
		b.ActionButton(bar, m, action.BrowseSource, "")
	}
	if ui.IsEnabled(m, action.OpenDifferences) { // A local file comes without the manual.
		b.ActionButton(bar, m, action.OpenDifferences, "")
		b.ActionButton(bar, m, action.OpenManual, "")
	}
	chapters := b.Add(contents, "course.chapters", "div", "class", "course-chapters")
	for i, c := range m.Course.Chapters() {
		drawChapter(b, m, chapters, i+1, c)
	}
}

// drawChapter draws a chapter's button and, if the chapter is open, its lessons. They follow the button in reading order, and the
// style sheet puts them below the button's row.
func drawChapter(b *ui.Builder, m *app.Model, parent string, number int, c course.Chapter) {
	key := b.Add(parent, fmt.Sprintf("course.chapter.%d", number), "h3")
	button := b.Add(key, key+".button", "button", "type", "button", "aria-expanded", strconv.FormatBool(c.Open), "data-in-view", ui.When(c.JustOpened, "yes"),
		"data-act", string(action.ToggleChapter), "data-arg", c.Title, "data-testid", fmt.Sprintf("chapter.%d", number))
	b.LineIcon(button, ui.IconChevron)
	title := b.Add(button, key+".title", "span", "class", "name")
	b.Text(title, title+".number", "span", ui.Either(c.IsAppendix, ui.Spaced("Appendix:"), fmt.Sprintf("%d. ", number)))
	b.Text(title, title+".text", "span", c.Title)
	count := say.Count(len(c.Lessons), "{n} lesson", "{n} lessons")
	if c.Done > 0 {
		count = say.Fill("{count} of {total} done", c.Done, len(c.Lessons))
	}
	b.Text(button, key+".count", "span", count, "class", "count"+ui.When(c.Done > 0, " done"))
	b.Text(button, key+".topics", "span", c.Topics, "class", "about")
	if !c.Open {
		return
	}
	list := b.Add(parent, key+".lessons", "ul", "class", "course-lessons", "aria-label", c.Title)
	for _, l := range c.Lessons {
		drawLessonItem(b, m, list, l)
	}
}

// drawLessonItem draws a lesson in a list, with its goal, its minutes and the reader's progress.
func drawLessonItem(b *ui.Builder, m *app.Model, list string, l course.Item) {
	key := b.Add(list, list+"."+l.Name, "li")
	button := addLessonLink(b, m, key, key+".button", l, "lesson."+l.Name)
	drawLessonMark(b, button, l, "")
	b.Text(button, key+".title", "span", l.Title, "class", "name")
	if l.Goal != "" {
		b.Text(button, key+".goal", "span", l.Goal, "class", "goal")
	}
	facts := b.Add(button, key+".facts", "span", "class", "lesson-facts")
	b.Text(facts, key+".minutes", "span", say.Fill("{minutes} min", l.Minutes))
	if l.IsShort {
		b.Text(facts, key+".path", "span", "on the path")
	}
	if l.Started() {
		b.Text(facts, key+".reached", "span", progressText(l), "class", "reached", "data-testid", "reached."+l.Name)
	}
	if l.TaskSolved {
		b.Text(facts, key+".task", "span", "task solved", "class", "reached")
	}
	if l.Challenge != "" {
		b.Text(facts, key+".challenge", "span", ui.Either(l.ChallengeSolved, "challenge solved", "ends in a challenge"), "class", ui.When(l.ChallengeSolved, "reached"))
	}
}

func progressText(l course.Item) say.Text {
	switch {
	case l.Score.Questions > 0:
		return say.Fill("your result: {right} of {total} right", l.Score.Right, l.Score.Questions)
	case l.Done:
		return "finished"
	case l.Read:
		return say.Count(max(l.Open, 1), "{n} question left", "{n} questions left")
	}
	return say.Fill("step {number} of {total}", l.CurrentStep(), l.Steps)
}

// drawOwnLessons lists the lessons and challenges that the user wrote, or opened from a link or file.
func drawOwnLessons(b *ui.Builder, m *app.Model, page string) {
	own := m.Autosave.OwnLessons()
	if len(own) == 0 {
		return
	}
	section := b.Add(page, "course.yours", "div")
	drawCourseHeading(b, section, "Your lessons and challenges", "Saved only in this browser")
	list := b.Add(section, "course.yours.list", "ul", "class", "course-cards")
	for _, r := range own {
		drawCourseCard(b, list, "course.yours."+r.ID, cmp.Or(r.Title, "lesson"), m.Autosave.FormatAge(r.Written),
			"data-act", string(action.OpenSavedRun), "data-arg", r.ID, "data-testid", "own-lesson")
	}
}

// actionCard is a large button with a title and a description, which runs an action.
type actionCard struct {
	action      action.ID
	name, about say.Text
}

// scriptCards are the buttons in the Scripts section, at the bottom of the course page.
var scriptCards = []actionCard{
	{action.NewScript, "Write a script", "Commands, and what you expect of them"},
	{action.ListScripts, "etcd/raft’s own scripts", "The library’s tests, one command at a time"},
}

func drawActionCards(b *ui.Builder, page string, title, about say.Text, cards []actionCard) {
	section := b.Add(page, "course.more", "div")
	drawCourseHeading(b, section, title, about)
	list := b.Add(section, "course.more.list", "ul", "class", "course-cards")
	for _, card := range cards {
		id := string(card.action)
		drawCourseCard(b, list, "course.more."+id, card.name, card.about, "data-act", id, "data-testid", id)
	}
}

// drawCourseHeading draws the heading of a section, and returns its row.
func drawCourseHeading(b *ui.Builder, section string, title, about say.Text) string {
	bar := b.Add(section, section+".bar", "div", "class", "course-bar")
	b.Text(bar, bar+".title", "h2", title)
	b.Text(bar, bar+".about", "p", about)
	return bar
}

func drawCourseCard(b *ui.Builder, list, key string, name, about say.Text, pairs ...string) {
	b.Add(list, key, "li")
	button := b.Add(key, key+".button", "button", append(pairs, "type", "button")...)
	b.Text(button, key+".name", "span", name, "class", "name")
	b.Text(button, key+".about", "span", about, "class", "about")
}
