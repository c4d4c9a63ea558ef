package app

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"

	"glassraft/core/script"
	"glassraft/core/view"
)

// The page's API (globalThis.glassraft). A call that fails returns an error and changes nothing.

// StepsMax is the largest number of steps in one call of Forward or Back.
const StepsMax = 100_000

// Load replaces the run by that of a script and goes to its end. It returns an error if
// an expectation does not hold, or if a command fails and the script does not state that error.
func (m *Model) Load(text string) error {
	f, err := script.Parse(text)
	if err != nil {
		return err
	}
	r, err := script.NewRunner(f)
	if err != nil {
		return err
	}
	r.Mute()
	for o, more := r.Step(); more; o, more = r.Step() {
		switch {
		case !o.Differs:
		case f.Interaction:
			return script.LineError{Line: o.Command.Line, Err: fmt.Errorf("%w (%s)", o.Err, script.WithoutVersion)}
		default:
			return script.LineError{Line: o.Command.Line, Err: o.Err}
		}
	}
	r.Unmute()
	return m.adopt(r)
}

// Checked is the result of Check.
type Checked struct {
	Text        string       `json:"text"` // the script with its actual outputs
	Differences []Difference `json:"differences"`
}

// Difference is a command whose result differs from what the script states.
type Difference struct {
	Line  int    `json:"line"`
	Error string `json:"error,omitempty"` // empty if only the output differs
}

// Check runs a script separately, like the command "glassraft play", and leaves the page unchanged.
func (m *Model) Check(text string) ([]byte, error) {
	f, err := script.Parse(text)
	if err != nil {
		return nil, err
	}
	result, err := script.Run(f)
	if err != nil {
		return nil, err
	}
	c := Checked{Text: result.Text, Differences: []Difference{}}
	for _, d := range result.Differences {
		difference := Difference{Line: d.Line}
		if d.Err != nil {
			difference.Error = d.Err.Error()
		}
		c.Differences = append(c.Differences, difference)
	}
	return json.Marshal(c)
}

// Play starts playing the run.
func (m *Model) Play() { m.play(true) }

// Pause pauses the run.
func (m *Model) Pause() { m.play(false) }

// Do runs a command and discards its output.
func (m *Model) Do(text string) error {
	_, err := m.Command(text)
	return err
}

// Command runs one command of the script language, completely or not at all, and returns
// its output. A single event has none: the page shows what it did. Settings for later
// commands (the log level, the faults that happen by themselves) belong to the page, not
// to a place in the history.
func (m *Model) Command(text string) (output string, err error) {
	action, err := script.ParseCommand(text)
	if err != nil {
		return "", err
	}
	m.leaveDoors()
	return m.command(action)
}

// Forward takes n steps of one event, like the button Next.
func (m *Model) Forward(n int) error {
	if err := checkSteps(n); err != nil {
		return err
	}
	m.leaveDoors()
	m.play(false)
	if err := m.forwards(stepEvent, n); err != nil {
		return err
	}
	m.Glide, m.Clock = Glide{}, m.Frame.Now // no animation for a program
	return nil
}

// Back takes n steps of one event back, like the button Back.
func (m *Model) Back(n int) error {
	if err := checkSteps(n); err != nil {
		return err
	}
	m.leaveDoors()
	m.play(false)
	if m.Incident.Open {
		m.stepMoments(stepEvent, -n)
		return nil
	}
	at := m.history.At()
	for range n {
		at = stepEvent.before(m, at)
	}
	return m.seek(at)
}

// Seek goes to an event of the branch, counted from 1; 0 is the start.
func (m *Model) Seek(index int) error {
	if err := m.seekIndex(index); err != nil {
		return err
	}
	m.leaveDoors()
	return nil
}

// LessonPlace is where the page is in a lesson. Its zero value means that there is no lesson.
type LessonPlace struct {
	Name        string // in the course; "" if the lesson is not part of it
	Title       string
	Step, Steps int  // 0 while the lesson is loading
	Ended       bool // the last step is reached
}

// LessonPlace returns where the page is in the lesson. During a film, that is the step before it.
func (m *Model) LessonPlace() LessonPlace {
	p := &m.Player
	if !p.HasLesson() {
		return LessonPlace{Name: m.Course.Awaited()}
	}
	return LessonPlace{Name: p.Lesson, Title: p.Title(), Step: p.Step(), Steps: p.Steps(), Ended: p.At() == p.Len() && !p.Left()}
}

// LessonNext does what Page Down does in a lesson.
func (m *Model) LessonNext() error { return m.lessonPress("PageDown") }

// LessonBack does what Page Up does in a lesson.
func (m *Model) LessonBack() error { return m.lessonPress("PageUp") }

func (m *Model) lessonPress(key string) error {
	action := m.lessonKey(key)
	if action == "" {
		return errors.New("no lesson is open")
	}
	return m.Update(Act{ID: action})
}

func checkSteps(n int) error {
	if n < 0 || n > StepsMax {
		return fmt.Errorf("%d steps (legal: 0 to %d)", n, StepsMax)
	}
	return nil
}

// FrameJSON returns the current frame with the length of the branch, the explanation and
// the checker's violations.
func (m *Model) FrameJSON() ([]byte, error) {
	violations := []string{}
	for _, v := range m.Violations() {
		violations = append(violations, v.Property.String()+": "+v.Reason)
	}
	return json.Marshal(struct {
		*view.Frame
		Total      int      `json:"total"`
		Sentence   string   `json:"sentence"`
		Playing    bool     `json:"playing"`
		Violations []string `json:"violations"`
	}{m.Frame, m.Total(), m.Why.Sentence, m.Playing, violations})
}

// Trace returns the run up to the current event as text.
func (m *Model) Trace() string { return string(m.history.Trace()) }

// TraceHash returns the SHA-256 of Trace in hexadecimal.
func (m *Model) TraceHash() string {
	sum := sha256.Sum256(m.history.Trace())
	return hex.EncodeToString(sum[:])
}

// Script returns the run up to the current event as a script.
func (m *Model) Script() string { return script.Format(m.Config(), m.history.Events()) }
