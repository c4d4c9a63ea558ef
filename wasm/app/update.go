package app

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"math"
	"strconv"
	"strings"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app/course"
	"glassraft/wasm/app/keep"
	"glassraft/wasm/app/link"
	"glassraft/wasm/app/search"
	"glassraft/wasm/app/stage"
)

// errGone means that a clicked item does not exist any more.
var errGone = errors.New("that cannot happen any more")

// Msg is something that happened on the page.
type Msg = any

type (
	// Act does an action. Arg is the item to which it applies, if it needs one.
	Act struct{ ID, Arg string }
	// Key is a key pressed outside text fields: KeyboardEvent.key, with the prefix "Shift+" or
	// "Ctrl+". The command key counts as Ctrl.
	Key struct{ Key string }
	// Input is the new text of a field.
	Input struct{ Field, Text string }
	// Submit submits the open dialog.
	Submit struct{}
	// Scrub goes to an event of the branch, counted from 1.
	Scrub struct{ Index int }
	// Animate lets real time pass. Late may be nil. Otherwise it reports whether the events have
	// used up their share of the time for one picture; the rest of them wait for the next.
	Animate struct {
		ElapsedMs float64
		Late      func() bool
	}
	// Resize is the new size of a part of the page.
	Resize struct {
		Root string
		Size stage.Size
	}
	// Opened is the content of a file that was chosen, dropped or loaded.
	Opened struct {
		Name    string
		Content []byte
	}
	// OpenLink is a new fragment in the page's address.
	OpenLink struct{ Fragment string }
	// Copied reports whether a text was copied to the clipboard.
	Copied struct {
		Text string
		Done bool
	}
	// CodeDrawn is a text as a QR code, or the error that prevented it. Drawn is the viewBox of
	// an SVG, a |, and its path.
	CodeDrawn struct{ Text, Drawn, Error string }
	// Typed is the new text of the editor.
	Typed struct {
		Text string
		// Caret is the position of the caret. Like browsers, it counts UTF-16 code units.
		Caret int
	}
	// ScrubAt goes to a point on the timeline, given as a part of its width.
	ScrubAt struct{ Part float64 }
	// ZoomTimeline zooms the timeline by a factor, around a point given as a part of its width.
	ZoomTimeline struct{ Part, Factor float64 }
	// PanTimeline scrolls the timeline by a part of its width.
	PanTimeline struct{ By float64 }
	// Failed is an error of the browser.
	Failed struct{ Text string }
)

// Update applies a message to the model, completely or not at all. It returns the error of a
// refused action, and the page shows it: in Error, or next to the field that it is about.
func (m *Model) Update(msg Msg) error {
	switch msg := msg.(type) {
	case Animate:
		return m.animated(msg)
	case Key:
		if !m.Handles(msg.Key) {
			return nil
		}
	}
	m.Revision++
	if isKeeping(msg) {
		return m.Whole(func() error { return m.kept(msg) }) // messages to the user stay
	}
	m.updates++
	m.closeMenu(msg)
	err := m.Whole(func() error {
		if byPerson(msg) {
			m.leaveDoors()
		}
		if _, is := msg.(Act); is {
			m.Notice = "" // it was about the last action
		}
		return m.update(msg)
	})
	switch {
	case err != nil:
		m.refuse(msg, err)
	case acts(msg):
		m.Error = ""
	}
	m.keepSettings()
	m.keepDraft()
	m.tellRefusal()
	return err
}

// animated lets real time pass. An error stops the run.
func (m *Model) animated(msg Animate) error {
	from := m.keepable().State()
	err := m.Whole(func() error { return m.animate(msg.ElapsedMs, msg.Late) })
	if err != nil {
		m.play(false)
		m.Error = err.Error()
	}
	m.Keep.PlayedOn(from, m.keepable())
	return err
}

// closeMenu closes the menu if the message is an action from a menu, even if the action fails.
func (m *Model) closeMenu(msg Msg) {
	if act, is := msg.(Act); is {
		if a, ok := ActionByID(act.ID); ok && a.Menu != "" {
			m.Menu = ""
		}
	}
}

// refuse shows why a message was refused: next to the field that it is about, or else in Error.
func (m *Model) refuse(msg Msg, err error) {
	var fault *Fault
	about, _ := errors.AsType[core.ArgumentError](err)
	switch {
	case errors.As(err, &fault), errors.Is(err, link.ErrBroken):
		return // a banner already says so
	case m.Dialog != nil && submits(msg):
		m.Dialog = m.Dialog.refused(err)
		return
	case about.Argument == FieldRequest:
		m.Refused = err.Error()
	case about.Argument == FieldScript:
		m.Editor.Refuse(about.Err)
	}
	m.Error = err.Error()
}

// submits reports whether a message answers the open dialog.
func submits(msg Msg) bool {
	act, _ := msg.(Act)
	_, is := msg.(Submit)
	return is || act.ID == "pick" || act.ID == "find"
}

// acts reports whether a message asks for an action. Other messages leave the last error on the
// page, so that the user can read it.
func acts(msg Msg) bool {
	switch msg := msg.(type) {
	case Input, Resize, MoveNode, ZoomAt, PanStage, PanLogs, Copied, CodeDrawn, Undrawn, Drafted, ReadingLogs, search.Told:
		return false
	case DrawLine:
		return msg.Done
	}
	return true
}

func (m *Model) update(msg Msg) error {
	switch msg := msg.(type) {
	case Act:
		return m.act(msg)
	case Key:
		if m.Dialog != nil {
			m.Dialog = m.Dialog.key(m, msg.Key)
			return nil
		}
		if act, ok := m.actionForKey(msg.Key); ok {
			slide := m.lessonKey(msg.Key) != ""
			err := m.act(act)
			if m.Player.HasLesson() && !slide && (act.ID == "lesson-next" || act.ID == "lesson-back") {
				m.reached().TakeFocus()
			}
			return err
		}
	case Input:
		m.input(msg)
	case Submit:
		return m.submit()
	case Scrub:
		return m.seekIndex(msg.Index)
	case Resize:
		m.resize(msg)
	case Opened:
		return m.opened(msg)
	case course.Fetched:
		return m.fetched(msg)
	case Typed:
		if m.Editor.Open {
			m.Editor.Type(msg.Text, msg.Caret)
		}
	case ScrubAt:
		return m.scrubAt(msg.Part)
	case ZoomTimeline:
		m.Timeline.Zoom(msg.Part, msg.Factor)
	case PanTimeline:
		m.Timeline.Pan(msg.By)
	case OpenLink:
		return m.linked(msg.Fragment)
	case Begin:
		return m.begin(msg)
	case keep.Fetched:
		return m.openKept(msg)
	case Copied:
		m.copied(msg)
	case CodeDrawn:
		m.codeDrawn(msg)
	case Failed:
		return errors.New(msg.Text)
	case ReadingLogs:
		m.readingLogs(msg)
	case LogsRead:
		return m.logsRead(msg)
	case search.Told:
		m.work(m.Search.Told(msg))
	case search.Answered:
		return m.searched(msg)
	case Drafted:
		m.drafted(msg)
	case Undrawn:
		m.undrawn(msg)
	default:
		return m.pointer(msg)
	}
	return nil
}

// opened opens a file. The run gets the file's name.
func (m *Model) opened(msg Opened) error {
	switch {
	case len(bytes.TrimSpace(msg.Content)) == 0:
		return fmt.Errorf("%s is empty", msg.Name)
	}
	err := m.Open(msg.Name, msg.Content)
	if errors.Is(err, script.ErrBinary) {
		return fmt.Errorf("%s is neither a script nor a run that was saved here", msg.Name)
	}
	if err != nil {
		return err
	}
	m.Keep.Rename(msg.Name)
	m.Dialog = nil // such as the list of scripts, which has a button for files
	return nil
}

func (m *Model) input(msg Input) {
	if at, err := strconv.ParseUint(msg.Text, 10, 64); err == nil && msg.Field == "pan-logs" {
		m.panTo(NewLogTable(m.Frame), core.Index(at))
		return
	}
	if m.Dialog != nil {
		m.Dialog = m.Dialog.input(msg)
		return
	}
	m.Fields = with(m.Fields, msg.Field, msg.Text)
	m.Refused = ""
}

// Handles reports whether a key does something now.
func (m *Model) Handles(key string) bool { _, ok := m.actionForKey(key); return ok }

func (m *Model) actionForKey(key string) (Act, bool) {
	key = withoutShift(key)
	if m.Dialog != nil {
		// the browser handles a dialog's other keys
		return Act{}, m.Dialog.Kind == DialogPalette && (key == "ArrowUp" || key == "ArrowDown")
	}
	if m.Look.Blank {
		return Act{ID: "blank"}, true
	}
	if len(key) == 1 && key[0] >= '1' && key[0] <= '9' {
		return Act{ID: "select", Arg: key}, true
	}
	if choice, is := m.answerKey(key); is {
		return Act{ID: "lesson-answer", Arg: strconv.Itoa(choice)}, true
	}
	id := m.lessonKey(key)
	switch {
	case m.minute && key == "Escape":
		id = "tour-leave"
	case m.MinuteGoesOn() && key == " ":
		id = "play"
	case m.Look.Present && (key == "." || key == "Blank"): // Many clickers send the first for a black screen, and notes.js the second.
		id = "blank"
	case m.Look.Present && id == "" && key == "PageDown":
		id = "next"
	case m.Look.Present && id == "" && key == "PageUp":
		id = "back"
	}
	if id != "" || m.minute && key != "o" { // in the first minute, only o, which opens a file, works as usual
		return Act{ID: id}, id != ""
	}
	for _, a := range actions {
		if key != "" && (a.Key == key || a.Key2 == key) {
			return Act{ID: a.ID}, true
		}
	}
	return Act{}, false
}

// withoutShift returns a key without Shift if the user only needs Shift to type its character: French keyboards
// need it for digits. With letters and named keys, Shift has a meaning of its own.
func withoutShift(key string) string {
	char, shifted := strings.CutPrefix(key, "Shift+")
	if shifted && len(char) == 1 && char != " " && strings.ToLower(char) == strings.ToUpper(char) {
		return char
	}
	return key
}

// act does an action, or opens its dialog if it needs values.
func (m *Model) act(act Act) error {
	a, ok := ActionByID(act.ID)
	if !ok {
		return fmt.Errorf("unknown action %q", act.ID)
	}
	if m.Look.Blank { // The user cannot see what else the action would do.
		m.Look.Blank = false
		return nil
	}
	if !a.Enabled(m) {
		return nil
	}
	if m.minute && act.ID == "select" {
		return m.minutePick(act.Arg)
	}
	if m.Incident.Open && (a.Commands != nil || ofRun[a.ID]) {
		return errRecorded
	}
	if a.Repeats {
		m.again = act
	}
	if a.asks(m, act.Arg) {
		m.ask(a, act.Arg)
		return nil
	}
	if a.do != nil {
		return a.do(m, act.Arg)
	}
	return a.perform(m, a.values(m, act.Arg))
}

// with returns a copy of a map with one value changed.
func with[K comparable, V any](old map[K]V, key K, value V) map[K]V {
	changed := maps.Clone(old)
	if changed == nil {
		changed = map[K]V{}
	}
	changed[key] = value
	return changed
}

func (m *Model) resize(msg Resize) {
	if msg.Root == "stage" {
		// The height and width vary by fractions of a pixel.
		m.Stage.Resize(stage.Size{Width: math.Floor(msg.Size.Width), Height: math.Floor(msg.Size.Height)})
		return
	}
	m.Sizes = with(m.Sizes, msg.Root, msg.Size)
}
