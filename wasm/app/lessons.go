package app

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/editor"
	"glassraft/wasm/app/keep"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/player"
)

// Opening, playing and editing scripts and lessons. The player runs the commands, and the functions
// here bring the page to the same place.

// openScript opens a script in the player, before its first event.
func (m *Model) openScript(name, text string) error {
	p, err := newOwn(name, text)
	if err != nil {
		return err
	}
	return m.adoptPlayer(p)
}

// newOwn prepares a script that is not in the course. If it is a lesson, links can lead to it.
func newOwn(name, text string) (player.Model, error) {
	p, err := player.New(name, text)
	if err == nil && p.HasLesson() {
		p.Link, _ = link.WrapLesson(p.Text()) // if it is too long for a link, it is shared as a file
	}
	return p, err
}

func (m *Model) adoptPlayer(p player.Model) error {
	// The user's commands have a runner of their own, so that their settings do not change
	// those of the script.
	if err := m.adopt(script.NewRunnerIn(p.History(), &script.File{})); err != nil {
		return err
	}
	if m.Editor.Open && m.Editor.Changed {
		m.Banner = Banner{Text: "The text from your editor is kept.", Buttons: []Button{{"Back to it", Act{ID: "script-resume"}}}}
	}
	m.Player, m.Editor = p, m.Editor.Aside()
	m.Tab = TabScript
	if p.HasLesson() {
		m.Tab = TabLesson
	}
	err := m.passTo(p.Opening())
	m.Glide = Glide{}
	return err
}

// passTo brings the player and the page to the place after the first n commands. If the player stops
// on the way, the commands before that stay done.
func (m *Model) passTo(n int) error {
	m.play(false)
	m.dropFilm()
	began, witness := m.Clock, m.witness()
	stopped := m.Player.PassTo(n, witness.look)
	if stopped != nil && !errors.Is(stopped, player.ErrEnough) {
		return stopped
	}
	if err := m.arriveWith(witness, m.Player.Place()); err != nil {
		return err
	}
	m.glide(began)
	return note(stopped)
}

// passNext runs the next command. It returns the command's error but counts it as passed, as a script
// that runs by itself does.
func (m *Model) passNext(string) error {
	if err := m.passTo(m.Player.At() + 1); err != nil {
		return err
	}
	return note(m.Player.Err())
}

// LessonForward returns the action that continues the lesson: it goes to the next text, back to the
// lesson if the user has left it, or to the next lesson.
func (m *Model) LessonForward() string {
	switch l := m.Player.Read(); {
	case l.Left:
		return "script-return"
	case l.Finished && l.Next != "":
		return "lesson-onward"
	}
	return "lesson-next"
}

// lessonKey returns the action of a key in a lesson. The keys for slides, which presenters' clickers
// send, move through the lesson. After the user has gone elsewhere in the run, Space and the arrow
// keys have their usual meaning.
func (m *Model) lessonKey(key string) string {
	if !m.Player.HasLesson() {
		return ""
	}
	on := m.Film.On() || !m.Player.Astray()
	switch {
	case key == "PageDown", on && (key == " " || key == "ArrowRight"):
		return m.LessonForward()
	case key == "PageUp", on && key == "ArrowLeft":
		return "lesson-back"
	}
	return ""
}

// answerKey returns the answer that a letter stands for. Only a presentation shows these letters.
func (m *Model) answerKey(key string) (choice int, is bool) {
	letter := strings.ToLower(strings.TrimPrefix(key, "Shift+"))
	if !m.Look.Present || !m.Player.HasLesson() || m.Player.Left() || m.Film.On() || len(letter) != 1 {
		return 0, false
	}
	choice = int(letter[0]) - 'a'
	return choice, choice >= 0 && choice < len(m.Player.Read().Choices)
}

// continueLesson is lessonNext for a press by the user. It ignores a press just after the end of a
// film: it was meant to end the film, and would skip a text that the user has not read.
func (m *Model) continueLesson(string) error {
	const missedMs = 400
	if m.filmEndMs > 0 && m.Keep.Now()-m.filmEndMs < missedMs {
		return nil
	}
	return m.lessonNext("")
}

// lessonNext goes to the next text or question, or to the end after the last one. It plays back what
// happens on the way; during that film, it skips to its end.
func (m *Model) lessonNext(string) error {
	m.Tab = TabLesson
	if m.Film.On() {
		return m.endFilm()
	}
	m.play(false)
	was, from, events := *m, m.history.At(), m.history.Len()
	if err := m.passTo(m.Player.NextStop()); err != nil {
		return err
	}
	return m.playBack(&was, from, m.history.Len() == events)
}

// lessonBack goes back to where the current text first appeared, or to the previous text if the page
// is there already. From the first text, it returns to the lesson from which the user went on to this one.
func (m *Model) lessonBack(string) error {
	m.Tab = TabLesson
	if m.Film.On() {
		return m.passTo(m.Player.At())
	}
	if !m.Player.HasPreviousStop() {
		if err := m.openLesson(m.Player.Before); err != nil {
			return err
		}
		return m.passTo(m.Player.Len())
	}
	return m.passTo(m.Player.PreviousStop())
}

func (m *Model) lessonTo(step int) error {
	if step < 1 || step > m.Player.Steps() {
		return errGone
	}
	return m.passTo(m.Player.Stop(step))
}

// answer picks an answer to the current question.
func (m *Model) answer(choice int) error {
	if m.Film.On() || !m.Player.Answer(choice) {
		return errGone
	}
	return m.minuteOn()
}

// toStart goes to the first event. In a lesson, that is the event of its first text: the ones before only set the scene.
func (m *Model) toStart(string) error {
	index, isText := m.startIndex()
	if isText {
		m.Player.Rewind()
	}
	return m.seekIndex(index)
}

// startIndex returns where toStart leads, and whether that is the first text of a lesson.
func (m *Model) startIndex() (index int, isText bool) {
	if m.Player.HasLesson() && !m.Incident.Open {
		if i := slices.Index(m.line(), m.Player.OpeningPlace()); i >= 0 {
			return i + 1, true
		}
	}
	return m.firstSeen(), false
}

func (m *Model) returnToScript(string) error {
	n := m.Player.At()
	if m.Player.Task() != "" {
		n = m.Player.Done() // The user went back only for the exercise.
	}
	err := m.passTo(n)
	if m.Tab == TabNext && m.Player.HasLesson() {
		m.Tab = TabLesson
	}
	return err
}

// closeScript closes the player and keeps the run. A lesson outside the course exists only in its saved run, so the
// page continues with a new one.
func (m *Model) closeScript(string) error {
	m.dropFilm()
	if link.IsLesson(m.LessonFragment()) {
		m.Keep.Leave(m.keepable())
		m.Keep.Enter("")
	}
	m.Player, m.Editor = player.Model{}, m.Editor.Aside()
	m.Tab = m.firstTab()
	return nil
}

// openLesson opens a lesson. A name opens a lesson of the course where the reader left it, and "" the
// first lesson. A link opens any lesson at the link's step.
func (m *Model) openLesson(name string) error {
	switch {
	case course.IsLink(name):
		return m.openLessonAt(course.ParseLink(name))
	case link.IsLesson(name):
		return m.openLinked(name)
	}
	return m.openLessonAt(course.Place{Name: name})
}

// openLinked opens a lesson whose text is in a link, at the link's step. It returns link.ErrBroken if
// the link is invalid. If the lesson takes too long to run, it stops on the way and returns player.ErrEnough.
func (m *Model) openLinked(fragment string) error {
	text, step, err := link.UnwrapLesson(fragment)
	if err != nil {
		return err
	}
	p, err := newOwn("", text)
	switch {
	case err != nil:
		return fmt.Errorf("%w: this release of Glassraft cannot read its lesson", link.ErrBroken)
	case !p.HasLesson():
		return fmt.Errorf("%w: it holds no lesson", link.ErrBroken)
	}
	m.Dialog = nil
	if err := m.adoptPlayer(p); err != nil || step == 1 {
		return err
	}
	return m.lessonTo(min(step, p.Steps()))
}

// openLessonAt opens a step of a lesson of the course. If a link names a step that does not exist, it
// opens the nearest one and says so. If the lessons are not loaded yet, it opens the step as soon as they are.
func (m *Model) openLessonAt(at course.Place) error {
	lesson, at, err := m.Course.Find(at, m.send)
	if lesson == nil {
		return err
	}
	p, err := player.New(lesson.Title, lesson.Text)
	if err != nil {
		return err
	}
	p.Lesson, p.After = lesson.Name, m.Course.After(lesson.Name).Title
	m.Dialog = nil
	if err := m.adoptPlayer(p); err != nil {
		return err
	}
	step, missing := at.Among(p.StepNames())
	if missing != "" {
		m.Banner = Banner{Text: missing}
	}
	if r, ok := m.Course.ReachedIn(lesson.Name); !at.Link && ok && !r.Done {
		step = min(r.Step, p.Steps())
	}
	if step <= 1 {
		return nil
	}
	return m.lessonTo(step)
}

// lessonOnward opens the next lesson.
func (m *Model) lessonOnward(string) error {
	from := m.Player.Lesson
	if err := m.openLesson(m.Course.After(from).Name); err != nil {
		return err
	}
	m.Player.Before = from
	return nil
}

// LessonFragment returns the fragment of a link to the current step of the lesson. It returns "" if
// there is no lesson or it is too long for a link.
func (m *Model) LessonFragment() string { return m.lessonFragment(m.Player.Step()) }

func (m *Model) lessonFragment(step int) string {
	if m.Player.Lesson == "" {
		return m.Player.Link.At(step)
	}
	return course.Link(m.Player.Lesson, m.Player.StepNames()[max(step, 1)-1])
}

// noteReached records the reader's progress in the lesson.
func (m *Model) noteReached() {
	if p := &m.Player; p.Lesson != "" && !p.Left() {
		m.Course.Reach(p.Lesson, course.Reached{Step: max(p.Step(), 1), Steps: p.Steps(), Done: p.At() == p.Len()})
	}
}

// openLibrary opens a dialog with lessons or scripts, and loads the lists if they are missing.
func (m *Model) openLibrary(kind DialogKind) error {
	m.open(kind)
	m.Course.AskForAll(m.send)
	if m.Keep.IsOn() {
		m.send(keep.List{}) // for the user's own lessons
	}
	return nil
}

// fetchScript loads a script of the site.
func (m *Model) fetchScript(path string) error {
	s, ok := m.Course.Script(path)
	if !ok {
		return errGone
	}
	m.Dialog = nil
	m.send(course.Fetch{Path: path, Name: s.Name})
	return nil
}

// fetched handles a file of the site: a script to open, or a list. A lesson that was waiting for its
// list is opened.
func (m *Model) fetched(f course.Fetched) error {
	if m.Course.Take(f) {
		return note(m.openWanted())
	}
	if f.Error != "" {
		return fmt.Errorf("%s could not be loaded: %s", f.Name, f.Error)
	}
	if err := m.openScript(f.Name, string(f.Content)); err != nil {
		return err
	}
	s, _ := m.Course.Script(f.Path)
	m.Player.About = s.About
	return nil
}

func (m *Model) openWanted() error {
	wanted, err := m.Course.Wanted()
	if wanted == nil {
		return nil
	}
	if err == nil {
		err = m.Whole(func() error { return m.openLessonAt(*wanted) })
	}
	switch {
	case err != nil && wanted.Link:
		m.Banner = Banner{Text: sentence(err)}
	case wanted.Link:
		m.cameFromLink(m.beforeLink)
	}
	return err
}

// edit opens a text in the editor.
func (m *Model) edit(text string) error {
	e, err := editor.New(text)
	if err != nil {
		return err
	}
	m.play(false)
	m.Tab, m.Editor = TabScript, e
	return nil
}

// editScript opens the current script in the editor.
func (m *Model) editScript(string) error { return m.edit(m.Player.Text()) }

// newScript opens a script with this run's configuration and no commands in the editor.
func (m *Model) newScript(string) error {
	m.play(false)
	m.Tab, m.Editor = TabScript, editor.NewAtEnd(script.Format(m.Config(), nil)+"\n")
	return nil
}

// takeRun opens the run up to the current event in the editor.
func (m *Model) takeRun(string) error { return m.edit(m.Script() + m.outcome()) }

// loadScript opens the editor's text in the player. If it is invalid, it stays in the editor.
func (m *Model) loadScript(string) error {
	p, err := newOwn(m.Player.Name, m.Editor.Text)
	if err != nil {
		return core.ArgumentError{Argument: FieldScript, Err: err}
	}
	text := m.Editor.Aside() // a run is saved without its script, and a lesson perhaps not at all
	m.Editor = editor.Model{}
	if err := m.adoptPlayer(p); err != nil {
		return err
	}
	m.Editor = text
	return nil
}

// complete inserts a word that the editor offers.
func (m *Model) complete(word string) error {
	if !m.Editor.Take(word) {
		return errGone
	}
	return nil
}
