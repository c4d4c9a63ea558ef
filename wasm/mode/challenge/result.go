package challenge

import (
	"cmp"
	"strings"
	"unicode"

	"glassraft/core/challenge"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/core/script"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/session"
	"glassraft/wasm/mode/course"
	"glassraft/wasm/picture/panels"
)

// PlayerField is the name of the text field for the player's name.
const PlayerField = "player"

// Result is what the page has found out about a result that somebody handed in. It is immutable.
type Result struct {
	Player  string // the player's name, as given in the result; may be empty
	Problem string // why its moves could not all be played; "" if they could
	// Every result contains a copy of its challenge. Original is the name of the course's challenge that the copy is
	// based on; "" if there is none, or if the course is not loaded.
	Original string
	// Genuine reports whether the copy is the same as the course's or the teacher's challenge, and Differences lists
	// the parts that were altered. Neither is set if there is nothing to compare the copy with.
	Genuine     bool
	Differences string
	Graded      bool // opened from the grading dialog, which supplied Genuine and Differences
}

// CompareResult compares the open result, if there is one, with the course's challenges. Call it again when the course has loaded.
func (m *Model) CompareResult() {
	s := m.Mode()
	if s == nil || s.Result == nil || s.Result.Original != "" || s.Result.Graded {
		return
	}
	var names []string
	var originals []*challenge.Definition
	for _, listed := range m.course.Challenges {
		if f, err := script.Parse(listed.Text); err == nil {
			names, originals = append(names, listed.Name), append(originals, challenge.DefinitionOf(f))
		}
	}
	copied := s.Challenge.Definition()
	if i := copied.Original(originals); i >= 0 {
		r := *s.Result
		r.Original, r.Genuine, r.Differences = names[i], copied.SameAs(originals[i]), copied.Differences(originals[i])
		s.Result = &r
	}
}

// SetGrade records in the open result how the grading dialog judged its copy of the challenge.
func (m *Model) SetGrade(genuine bool, differences string) {
	if s := m.Mode(); s != nil && s.Result != nil {
		r := *s.Result
		if !r.Genuine {
			r.Original = "" // The teacher's challenge is not the course's.
		}
		r.Genuine, r.Differences, r.Graded = genuine, differences, true
		s.Result = &r
	}
}

// OwnTexts returns the scripts of challenges outside the course that were opened in this browser, newest first. Some
// may be results.
func (m *Model) OwnTexts() (texts []string) {
	attempts := append([]*session.SavedAttempt{m.session.Mode().Bookmark().Attempt}, m.recentAttempts...)
	for _, run := range m.autosave.Runs() {
		attempts = append(attempts, run.Attempt)
	}
	for _, a := range attempts {
		if a != nil && a.Name == "" {
			texts = append(texts, a.PortableText())
		}
	}
	return texts
}

// tryResultsChallenge lets the user play the challenge of the open result. It prefers the course's original to the
// result's copy.
func (m *Model) tryResultsChallenge() error {
	s := m.Mode()
	if name := s.Result.Original; name != "" {
		return m.Open(Source{Text: m.course.Challenge(name).Text, Name: name})
	}
	return m.Open(Source{Text: s.Challenge.Text(), Meanings: s.Challenge.Meanings()})
}

// SetPlayer sets the name that the player gives in a result.
func (m *Model) SetPlayer(name string) {
	m.Player = name
	if m.IsOpen() {
		m.Mode().Copied = ""
		m.save()
	}
}

// ToHandIn returns the attempt that the player hands in: the latest solution, even if the player has taken moves back or
// started again since, and otherwise the moves so far.
func (m *Model) ToHandIn() *challenge.Attempt {
	s := m.Mode()
	if last := s.own.last(); last.Verdict() == challenge.Solved {
		return last.Attempt
	}
	return cmp.Or(s.solution, m.Attempt())
}

// ResultLink returns the link to ToHandIn, or "" if that is too long for a link.
func (m *Model) ResultLink() string {
	fragment, err := link.WrapResult(m.ToHandIn().Result(m.Player))
	if err != nil {
		return ""
	}
	return m.window.Link(fragment)
}

// LacksName reports whether the player's result would have no name.
func (m *Model) LacksName() bool { return strings.TrimSpace(m.Player) == "" }

// afterNameCheck wraps handIn. If the player hasn't entered a name, the first call only shows a warning.
func (m *Model) afterNameCheck(handIn func()) func() {
	return func() {
		s := m.Mode()
		if !m.LacksName() || s.WarnedOfName {
			handIn()
			m.window.RequestPersistence()
			return
		}
		s.WarnedOfName, s.Claiming = true, false
		s.HandingIn = s.HandingIn || !m.dialogs.IsOpen()
		s.focus(FocusName, panels.Selection{})
	}
}

func (m *Model) saveResult() {
	m.saveFile(cmp.Or(m.Player, "result"), m.ToHandIn().Result(m.Player))
}

func (m *Model) copyResult() {
	m.Mode().Copied = ""
	m.window.Send(browser.Copy{Text: m.ResultLink()})
}

// OnCopied tells the player whether the link to the result was copied to the clipboard.
func (m *Model) OnCopied(text string, done bool) {
	switch s := m.Mode(); {
	case s == nil || text != m.ResultLink():
	case done:
		s.Copied = say.Text("Copied.")
	default:
		s.Copied = say.Text("Your browser blocked copying. Select the link and copy it yourself.")
	}
}

// Link returns the fragment of a link to the open challenge or result, or "" if that is too long for a link.
func (m *Model) Link() string {
	s := m.Mode()
	switch {
	case s.source.Name != "":
		return course.ChallengeLink(s.source.Name)
	case s.Result != nil:
		fragment, _ := link.WrapResult(s.source.Text)
		return fragment
	}
	packed, _ := link.WrapLesson(s.Challenge.Meanings(), s.Challenge.Text())
	return packed.At(1)
}

// SharedText returns the script of the open challenge for other players. It has a mark, but no solution, shortcuts
// (tempting wrong solutions) or comments. A result is returned unchanged.
func (m *Model) SharedText() string {
	if s := m.Mode(); s.Result == nil {
		return s.Challenge.MarkedText()
	}
	return m.Source().Text
}

// HasPrivateText reports whether the open challenge is from outside the course, and contains something that SharedText
// removes.
func (m *Model) HasPrivateText() bool {
	s := m.Mode()
	if s == nil || s.source.Name != "" || s.Result != nil {
		return false
	}
	hasSolution := s.Challenge.Solution != nil || s.Challenge.Shortcuts != nil
	return hasSolution || s.Challenge.HasComments()
}

// saveFile downloads text as a file. The file's name is the challenge's name, followed by suffix if that is not empty.
func (m *Model) saveFile(suffix, text string) {
	s := m.Mode()
	words := strings.FieldsFunc(strings.ToLower(cmp.Or(s.source.Name, s.Challenge.Title, "challenge")+" "+suffix),
		func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	name := english.Clip(strings.Join(words, "-"), 80) + ".txt"
	m.window.Send(browser.Download{Name: name, Type: "text/plain", Bytes: []byte(text)})
}
