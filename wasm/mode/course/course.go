package course

import (
	"cmp"
	"encoding/json"
	"errors"
	"slices"
	"strings"

	"glassraft/core/say"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/mode/course/ask"
	"glassraft/web"
)

// Model holds the built-in lessons, challenges and scripts, and the reader's progress. In the zero value, nothing is
// loaded yet.
type Model struct {
	Lessons    []web.Lesson // in the order of the course
	Challenges []web.Challenge
	Scripts    []web.Script
	Latest     string // the name of the lesson that the reader was taking last; "" if unknown
	// Error is why the lessons or the scripts could not be loaded, and ChallengesError why the challenges could not. They are "" if
	// there was no error.
	Error, ChallengesError string

	lessonsLoading, questionsLoading, challengesLoading, scriptsLoading bool

	Questions      []web.Question // the frequently asked questions
	QuestionsError string         // why they could not be loaded; "" if there was no error
	// index is nil until the lessons and questions are loaded. It is a cache, so a rollback need not restore it.
	index *ask.Index

	page

	pending *Place // the lesson to open once the lessons are loaded; nil if there is none

	pendingChallenge ChallengePlace // the challenge to open once the challenges are loaded; zero if there is none

	achievements        []string // sorted; see achievements.go
	encodedAchievements string   // cached result of EncodeAchievements

	progress        map[string]Progress // the reader's progress, by lesson name
	encodedProgress string              // cached result of EncodeProgress

	bookmarks        map[string]string // by lesson name; see resume.go
	encodedBookmarks string            // cached result of EncodeBookmarks
}

// File is the result of a browser.FetchFile request: the file's content or an error.
type File struct {
	Path, Name string // copied from the browser.FetchFile request
	Content    []byte
	Error      string // why the file could not be loaded; "" if it could
}

// ErrGone means that a chosen lesson or script does not exist any more.
var ErrGone = say.Error("that cannot be opened any more")

// IsLoading reports whether the list of lessons or scripts is being loaded.
func (m *Model) IsLoading() bool { return m.lessonsLoading || m.scriptsLoading }

// FetchAll requests the lists that are not loaded yet.
func (m *Model) FetchAll(window *browser.Window) {
	m.Error = ""
	m.FetchLessons(window)
	if len(m.Scripts) == 0 && !m.scriptsLoading {
		m.scriptsLoading = true
		window.Send(browser.FetchFile{Path: web.ScriptsIndex})
	}
}

// FetchLessons requests the lessons if they are not loaded yet.
func (m *Model) FetchLessons(window *browser.Window) {
	if len(m.Lessons) == 0 && !m.lessonsLoading {
		m.lessonsLoading, m.Error = true, ""
		window.Send(browser.FetchFile{Path: web.LessonsIndex})
	}
}

// FetchQuestions requests the questions if they are not loaded yet.
func (m *Model) FetchQuestions(window *browser.Window) {
	if len(m.Questions) == 0 && !m.questionsLoading {
		m.questionsLoading, m.QuestionsError = true, ""
		window.Send(browser.FetchFile{Path: web.QuestionsIndex})
	}
}

// Store parses and stores a fetched index of lessons, questions, challenges or scripts. It returns false for any other file.
func (m *Model) Store(f File) bool {
	var err error
	switch f.Path {
	case web.LessonsIndex:
		m.lessonsLoading = false
		m.Lessons, err = parseList[web.Lesson](f)
		m.migrateProgress()
	case web.QuestionsIndex:
		m.questionsLoading = false
		if m.Questions, err = parseList[web.Question](f); err != nil {
			m.QuestionsError = err.Error()
			return true
		}
	case web.ChallengesIndex:
		m.challengesLoading = false
		if m.Challenges, err = parseList[web.Challenge](f); err != nil {
			m.ChallengesError = err.Error()
		}
		return true
	case web.ScriptsIndex:
		m.scriptsLoading = false
		m.Scripts, err = parseList[web.Script](f)
	default:
		return false
	}
	if err != nil {
		m.Error = err.Error()
	}
	if m.index == nil && len(m.Lessons) > 0 && len(m.Questions) > 0 {
		m.index = ask.NewIndex(m.Lessons, m.Questions)
	}
	return true
}

// parseList parses a list. It returns an error if the list is empty.
func parseList[T any](f File) (items []T, err error) {
	if f.Error != "" {
		return nil, errors.New(f.Error)
	}
	if err := json.Unmarshal(f.Content, &items); err != nil {
		return nil, err
	}
	if len(items) == 0 {
		return nil, say.Error("the list is empty")
	}
	return items, nil
}

// TakePending returns and clears the place that the user asked for before the lessons were loaded. It returns nil if
// nothing is pending, or if the lists that it needs are still loading. It returns an error if they failed to load.
func (m *Model) TakePending() (*Place, error) {
	pending := m.pending
	if pending == nil || m.lessonsLoading {
		return nil, nil
	}
	if pending.Question != "" && m.questionsLoading {
		return nil, nil
	}
	m.pending = nil
	if len(m.Lessons) == 0 {
		return pending, say.Error("the lessons could not be loaded: {reason}", m.Error)
	}
	if m.lacksQuestions(*pending) {
		return pending, say.Error("the questions could not be loaded: {reason}", m.QuestionsError)
	}
	return pending, nil
}

// CancelPending cancels the request for a lesson or a challenge whose list is still loading.
func (m *Model) CancelPending() { m.pending, m.pendingChallenge = nil, ChallengePlace{} }

// PendingName returns the name of the lesson or question that TakePending will return, or "" if nothing is pending.
func (m *Model) PendingName() string {
	if m.pending == nil {
		return ""
	}
	return cmp.Or(m.pending.Name, m.pending.Question)
}

// Script returns the site's script at a path, or false if there is none.
func (m *Model) Script(path string) (web.Script, bool) {
	i := slices.IndexFunc(m.Scripts, func(s web.Script) bool {
		name, ours := strings.CutPrefix(path, web.ScriptsFolder)
		return s.File == path && ours && !strings.ContainsAny(name, `/\?#%`)
	})
	if i < 0 {
		return web.Script{}, false
	}
	return m.Scripts[i], true
}
