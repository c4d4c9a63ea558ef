package app

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/view"
	"glassraft/wasm/app/player"
	"glassraft/wasm/app/stage"
)

// Run is the run on the page and the event of it that is shown.
type Run struct {
	Number int         // differs for each run, because EventIDs are valid only within one
	Frame  *view.Frame // after the current event
	Before *view.Frame // before the current event; at the start, the same as Frame

	history *history.History
	byHand  script.Runner // runs the user's commands
	atDoors bool          // see Doors
	found   found         // by the last search
}

// Total returns the number of events on the branch, or in the open logs.
func (m *Model) Total() int {
	if m.Incident.Open {
		return m.Incident.Total()
	}
	return len(m.line())
}

// line returns the current branch.
func (r *Run) line() []history.EventID { return r.history.Line() }

// Config returns the configuration that the run started with.
func (r *Run) Config() core.Config { return r.history.Config() }

// Event returns the current event, or nil at the start.
func (r *Run) Event() core.Event { return r.history.Event(r.history.At()) }

// Effects returns what the current event did.
func (r *Run) Effects() core.Effects { return r.history.Effects() }

// first is the cluster that the page starts with.
type first struct {
	config core.Config
	nodes  int
}

// The cluster that runs when the page is opened.
const (
	firstNodes = 5
	// firstSeed makes one node time out well before the others, so that the first
	// election is a simple one.
	firstSeed = 31
)

// First returns the arguments of New for the usual first cluster.
func First() (config core.Config, nodes int) {
	config = core.Defaults()
	config.Seed = firstSeed
	config.Options.AsyncStorageWrites = true // makes each disk write and each apply an event of its own
	return config, firstNodes
}

// firstEvents returns the events that start a cluster of n voters.
func firstEvents(n int) []core.Event {
	voters := make([]core.NodeID, n)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	return []core.Event{core.AddNodes{Count: n, Voters: voters}}
}

// reset starts another run.
func (m *Model) reset(config core.Config, events []core.Event) error {
	h, err := history.New(config, func() core.Observer { return check.New() })
	if err != nil {
		return err
	}
	for _, e := range events {
		if _, err := h.Do(e); err != nil {
			return err
		}
	}
	return m.adopt(script.NewRunnerIn(h, &script.File{}))
}

// adopt replaces the run by that of a runner, at its current place.
func (m *Model) adopt(r *script.Runner) error {
	h := r.History()
	before, err := frameBefore(h)
	if err != nil {
		return err
	}
	m.uncover()
	if m.history != nil {
		m.Keep.Leave(m.keepable())
	}
	m.endSearch()
	m.Run = Run{Number: m.Number + 1, history: h, byHand: *r}
	m.dropFilm()
	m.Player, m.minute = player.Model{}, false
	m.Stage.Fix(stage.Size{})
	m.Timeline = m.Timeline.Of(h, 0)
	m.Selection, m.Pan, m.Playing, m.Glide = Selection{}, Pan{}, false, Glide{}
	if m.Tab == TabLesson {
		m.Tab = TabNext
	}
	if m.Keep.IsOn() {
		m.Banner = Banner{}
	}
	m.Keep.Enter("")
	m.arrived(before)
	return nil
}

// frameBefore returns the frame before the current event.
func frameBefore(h *history.History) (*view.Frame, error) {
	at := h.At()
	if at == history.Start {
		return view.Capture(h.Cluster()), nil
	}
	if err := h.Seek(h.Parent(at)); err != nil {
		return nil, err
	}
	before := view.Capture(h.Cluster())
	return before, h.Seek(at)
}

// command runs a command: see Command.
func (m *Model) command(action script.Action) (output string, err error) {
	if m.Incident.Open {
		return "", errRecorded
	}
	if do, one := action.(script.Do); one {
		return "", m.do(do.Event)
	}
	var o script.Outcome
	witness := m.witness()
	m.byHand.Watch(func(int) error { witness.look(); return nil })
	defer func() { m.byHand.Watch(nil) }()
	if err := m.history.Try(func() error { o = m.byHand.Do(action); return o.Err }); err != nil {
		return "", err
	}
	if o.Events == 0 {
		m.Revision++ // other weather changes the events that could happen next
		m.listed = false
		return o.Output, nil
	}
	return o.Output, m.arriveWith(witness, m.history.At())
}

// do does an event at the current place. In the past, that begins a branch.
func (m *Model) do(e core.Event) error {
	before := m.Frame
	if _, err := m.history.Do(e); err != nil {
		return err
	}
	m.arrived(before)
	return nil
}

// seek goes to a place in the history. It stops at the place before it, to capture the
// frame before the event.
func (m *Model) seek(id history.EventID) error {
	if err := m.history.Seek(m.history.Parent(id)); err != nil {
		return err
	}
	before := view.CaptureAfter(m.Frame, m.history.Cluster())
	if err := m.history.Seek(id); err != nil {
		return err
	}
	m.arrived(before)
	return nil
}

// witness captures frames while events happen, so that the page need not seek back for
// the frame before the last event.
type witness struct {
	history *history.History
	at      history.EventID // the last place that it saw
	before  *view.Frame     // the frame before the event at that place; nil if unknown
	frame   *view.Frame     // the frame at that place
	left    int             // the number of frames that it may still capture
}

// witnessMax limits the frames that a witness captures. After more events, seeking back
// by one is cheap, thanks to the history's checkpoints.
const witnessMax = 500

// witness returns a witness for the events after the current place.
func (m *Model) witness() *witness {
	return &witness{history: m.history, at: m.history.At(), before: m.Before, frame: m.Frame, left: witnessMax}
}

// look captures the frame at the current place. If the witness also saw the place before it, it
// knows the frame before the event.
func (w *witness) look() {
	at := w.history.At()
	if at == w.at || w.left == 0 {
		return
	}
	w.before = nil
	if w.history.Parent(at) == w.at {
		w.before = w.frame
	}
	w.at, w.frame = at, view.CaptureAfter(w.frame, w.history.Cluster())
	w.left--
}

// arriveWith shows a place after the events that a witness saw.
func (m *Model) arriveWith(w *witness, at history.EventID) error {
	if m.history.At() != at || w.at != at || w.before == nil {
		return m.seek(at)
	}
	m.arrived(w.before)
	return nil
}

// arrived updates everything that depends on the current place. before is the frame
// before its event.
func (m *Model) arrived(before *view.Frame) {
	m.Before, m.Frame = before, view.CaptureAfter(before, m.history.Cluster())
	if m.Film.On() && m.Film.Event() != m.history.At() {
		m.dropFilm() // the user went elsewhere
	}
	if m.minute && m.Playing && !m.Film.On() {
		m.Player.Prolong() // the lesson continues after the events that happen while it waits for the visitor
	}
	if m.Player.IsOpen() && !m.Film.On() {
		m.Player.Follow()
	}
	m.refresh()
}

// refresh updates everything that depends on the frame.
func (m *Model) refresh() {
	m.Revision++
	m.Clock, m.Glide = m.Frame.Now, Glide{}
	m.Next = Next{Cursor: -1}
	m.Timeline.ChooseAxis()
	m.Timeline.KeepInSight(m.CursorAxis(), m.Playing)
	m.Stage.Hold(len(m.Frame.Nodes))
	m.Error = ""
	m.explainIfSeen()
	m.Selection = m.Selection.in(m.Frame)
	if m.Selection == (Selection{}) && m.Tab == TabInspect {
		m.Tab = TabNext
	}
}

// Weather returns the faults that happen by themselves: those that the user chose, or
// else those of the script at the current place.
func (m *Model) Weather() schedule.Options {
	if own := m.byHand.Weather(); own != (schedule.Options{}) || !m.Player.IsOpen() {
		return own
	}
	return m.Player.Weather()
}

// seekIndex goes to an event of the branch, counted from 1; 0 is the start.
func (m *Model) seekIndex(index int) error {
	if index < 0 || index > m.Total() {
		return fmt.Errorf("event %d (legal: 0 to %d)", index, m.Total())
	}
	m.play(false)
	if m.Incident.Open {
		m.showMoment(index)
		return nil
	}
	if index == 0 {
		return m.seek(history.Start)
	}
	return m.seek(m.line()[index-1])
}

// firstSeen returns the index of the first event that the viewer can see. core.Mend can
// come before any node exists.
func (m *Model) firstSeen() int {
	if m.Incident.Open {
		return 1
	}
	for i, id := range m.line() {
		if _, is := m.history.Event(id).(core.Mend); !is {
			return i + 1
		}
	}
	return 1
}
