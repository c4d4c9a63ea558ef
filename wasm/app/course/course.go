package course

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/web"
)

// Model holds the lessons and scripts that can be opened without a file. The zero value has
// not loaded any.
type Model struct {
	Lessons []web.Lesson // in the order of the course
	Scripts []web.Script
	// Error is why a list could not be loaded; "" if there was no error.
	Error string

	lessonsAsked, scriptsAsked bool // the request is still open

	wanted *Place // the lesson to open once the lessons are loaded; nil if there is none

	reached  map[string]Reached // by lesson name
	progress string             // see Progress
}

// Fetch asks for a file of the site. The answer is Fetched.
type Fetch struct{ Path, Name string }

// Fetched is the answer to Fetch.
type Fetched struct {
	Path, Name string // as in Fetch
	Content    []byte
	Error      string // why the file could not be loaded; "" if it could
}

// ErrGone means that a chosen lesson or script does not exist any more.
var ErrGone = errors.New("that cannot be opened any more")

// IsLoading reports whether a list is being loaded.
func (m *Model) IsLoading() bool { return m.lessonsAsked || m.scriptsAsked }

// AskForAll requests the lists that are not loaded yet.
func (m *Model) AskForAll(send func(errand any)) {
	m.Error = ""
	m.AskForLessons(send)
	if len(m.Scripts) == 0 && !m.scriptsAsked {
		m.scriptsAsked = true
		send(Fetch{Path: web.ScriptsIndex})
	}
}

// AskForLessons requests the lessons if they are not loaded yet.
func (m *Model) AskForLessons(send func(errand any)) {
	if len(m.Lessons) == 0 && !m.lessonsAsked {
		m.lessonsAsked = true
		send(Fetch{Path: web.LessonsIndex})
	}
}

// Take stores a list that has been loaded. It returns false if the file is not a list.
func (m *Model) Take(f Fetched) bool {
	var err error
	switch f.Path {
	case web.LessonsIndex:
		m.lessonsAsked = false
		m.Lessons, err = list[web.Lesson](f)
		m.renameReached()
	case web.ScriptsIndex:
		m.scriptsAsked = false
		m.Scripts, err = list[web.Script](f)
	default:
		return false
	}
	if err != nil {
		m.Error = err.Error()
	}
	return true
}

// list parses a list. It returns an error if the list is empty.
func list[T any](f Fetched) (items []T, err error) {
	if f.Error != "" {
		return nil, errors.New(f.Error)
	}
	if err := json.Unmarshal(f.Content, &items); err != nil {
		return nil, err
	}
	if len(items) == 0 {
		return nil, errors.New("the list is empty")
	}
	return items, nil
}

// Wanted returns the lesson that the user asked for before the lessons were loaded, once. It
// returns nil if there is none or the lessons are still being loaded, and an error if they
// could not be loaded.
func (m *Model) Wanted() (*Place, error) {
	wanted := m.wanted
	if wanted == nil || m.lessonsAsked {
		return nil, nil
	}
	m.wanted = nil
	if len(m.Lessons) == 0 {
		return wanted, fmt.Errorf("the lessons could not be loaded: %s", m.Error)
	}
	return wanted, nil
}

// Awaited returns the name of the lesson that Wanted will return, or "" if there is none.
func (m *Model) Awaited() string {
	if m.wanted == nil {
		return ""
	}
	return m.wanted.Name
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
