package keep

import (
	"encoding/json"
	"fmt"

	"glassraft/core/history"
	"glassraft/core/script"
)

// Model saves the current run while it grows. The zero value saves nothing.
type Model struct {
	Page   string // its address without a fragment
	Safari bool   // the browser is Safari, which deletes the runs after a week without a visit

	send func(errand any)
	tab  string
	now  func() int64

	ids int    // the number of IDs that this tab has used
	id  string // of the current run
	// held means that this tab holds the run's lock. A run that was never written has no lock.
	held  bool
	saver *script.Saver // for the current history; nil before the first save
	saves int           // the number of saves

	title     string
	kept      State // the state that was last written
	byItself  State // the state that the run reached without the user
	untouched bool
	sinceMs   int64 // when the run was last written, or when it began
	tookMs    int64 // how long the last write took
	beganMs   int64 // when the last write began

	waits   bool    // until an older run has been deleted
	size    int     // of the value that was last written
	freed   int     // the size of the runs that were deleted since the last successful write
	refused Problem // why the storage refuses this run; it is not asked again
	told    bool    // the user has been told

	list []Kept // the saved runs, newest first, as last seen
}

const (
	// keptMax is the number of saved runs. If there are more, the oldest are deleted.
	keptMax = 8
	// lessonsMax is the number of own lessons that are saved besides them.
	lessonsMax = 24
	// A run that grows is written every keepEveryMs at most. Writing may take keepShare of
	// the time: if it takes 200 ms, the run is written every 4 s.
	keepEveryMs = 2_000
	keepShare   = 0.05
)

// Run is the run on the page, with what is needed to save it.
type Run struct {
	*history.History

	Step   int    // the lesson's step, if there is one; two steps can be at the same event
	Lesson string // a link to that step; "" if there is no lesson or it has no link
	Title  string // of the lesson
	Own    bool   // the run also has events that are not from the lesson
}

// State identifies the current state of a run.
type State struct {
	events int
	at     history.EventID
	step   int
}

// State returns the current state of the run.
func (r Run) State() State { return State{r.Len(), r.At(), r.Step} }

// New returns a model that saves the runs of a page. page is the page's address without the
// fragment. tab is a name that no other tab has, and that this tab has not had before. now
// returns the real time in ms since 1970. send must pass errands to the browser.
func New(page, tab string, now func() int64, send func(errand any)) Model {
	return Model{Page: page, send: send, tab: tab, now: now}
}

// IsOn reports whether runs are saved.
func (k *Model) IsOn() bool { return k.now != nil }

// Bytes returns the run as bytes. It reuses the work of earlier calls.
func (k *Model) Bytes(run *history.History) []byte {
	if k.saver == nil {
		k.saver = script.NewSaver(run)
	}
	k.saves++
	return k.saver.Bytes()
}

// Leave saves the current run before another replaces it. Runs that nobody touched, or that
// were too short-lived to be written, are not kept.
func (k *Model) Leave(run Run) {
	switch {
	case !k.IsOn() || !k.held:
	case k.IsUntouched(run):
		k.send(Forget{k.id})
	default:
		k.Write(run)
	}
}

// Enter starts saving another run. title is the name of the file that it came from; "" if there is none.
func (k *Model) Enter(title string) {
	k.saver = nil
	k.title, k.untouched = title, false
	k.kept, k.byItself = State{}, State{}
	if !k.IsOn() {
		return
	}
	k.ids++
	k.id = fmt.Sprintf("%s-%d", k.tab, k.ids)
	k.held, k.waits, k.freed, k.refused = false, false, 0, ProblemNone
	k.sinceMs, k.tookMs = k.now(), 0
}

// CanSave reports whether runs are saved and the storage has not refused this one.
func (k *Model) CanSave() bool { return k.IsOn() && k.refused == ProblemNone }

// Now returns the real time in ms since 1970, or 0 if runs are not saved.
func (k *Model) Now() int64 {
	if !k.IsOn() {
		return 0
	}
	return k.now()
}

// ID returns the ID of the current run.
func (k *Model) ID() string { return k.id }

// Rename sets the run's title, the name of the file that it came from.
func (k *Model) Rename(title string) { k.title = title }

// Begin marks the run as untouched by the user.
func (k *Model) Begin(run Run) {
	k.untouched, k.kept, k.byItself = true, run.State(), run.State()
}

// Resume continues a saved run. With ours, the run keeps its ID. Otherwise it becomes a new
// run, and the saved one does not change.
func (k *Model) Resume(run Run, id string, was Saved, ours bool) {
	k.title, k.untouched, k.byItself = was.Title, was.Untouched, run.State()
	if !ours {
		k.Write(run)
		return
	}
	k.id, k.held, k.kept = id, true, run.State()
	k.send(Hold{id})
}

// PlayedOn records that the run continued from a state without the user.
func (k *Model) PlayedOn(from State, run Run) {
	if k.byItself == from {
		k.byItself = run.State()
	}
}

// IsUntouched reports whether the user has not done anything in the run.
func (k *Model) IsUntouched(run Run) bool {
	k.untouched = k.untouched && k.byItself == run.State()
	return k.untouched
}

// waiting reports whether there is nothing to write, or writing is not possible now.
func (k *Model) waiting(run Run) bool {
	return !k.IsOn() || k.refused != ProblemNone || k.waits || k.kept == run.State()
}

// WriteIn returns the real time until Write is due, in milliseconds. It returns false if
// there is nothing to write.
func (k *Model) WriteIn(run Run) (ms int64, due bool) {
	if k.waiting(run) {
		return 0, false
	}
	every := max(keepEveryMs, int64(float64(k.tookMs)/keepShare))
	return max(0, k.sinceMs+every-k.now()), true
}

// Write saves the run if it has changed since the last time.
func (k *Model) Write(run Run) {
	if k.waiting(run) {
		return
	}
	k.beganMs = k.now()
	saved := Saved{
		Version: savedVersion, Written: k.beganMs, Event: run.Depth(run.At()), Total: len(run.Line()),
		Title: k.title, Untouched: k.IsUntouched(run), Lesson: run.Lesson, Run: k.Bytes(run.History),
	}
	if run.Lesson != "" {
		saved.Own, saved.Title = run.Own, run.Title
	}
	value, err := json.Marshal(saved)
	if err != nil {
		panic("invariant: a kept run is JSON: " + err.Error())
	}
	if !k.held {
		k.send(Hold{k.id})
		k.send(List{}) // for MakeRoom: there may be too many runs
		k.held = true
	}
	k.size = len(value)
	k.send(Store{k.id, string(value)})
	k.kept, k.sinceMs = run.State(), k.beganMs
}

// Wrote handles the result of a write.
func (k *Model) Wrote(w Stored) {
	switch {
	case w.ID != k.id:
	case w.Problem == ProblemNone:
		k.waits, k.freed = false, 0
		k.sinceMs = k.now()
		k.tookMs = k.sinceMs - k.beganMs
	case w.Problem == ProblemFull && k.refused == ProblemNone:
		k.waits = true
		k.send(List{}) // for MakeRoom, which deletes the oldest run
	default:
		k.refuse(w.Problem)
	}
}

// refuse stops saving this run.
func (k *Model) refuse(problem Problem) { k.refused, k.waits, k.kept = problem, false, State{} }

// Refusal returns a message that the run cannot be saved. It returns it once, and only if the
// user has done anything in the run; otherwise it returns "".
func (k *Model) Refusal(run Run) string {
	if k.told || k.refused == ProblemNone || k.IsUntouched(run) {
		return ""
	}
	k.told = true
	if k.refused == ProblemDenied {
		return "This browser doesn't let the page save anything. Save this run as a file if you want it back later."
	}
	return "This browser's storage is full, so this run can't be saved here. Save it as a file if you want it back later."
}

// Undo is called on an earlier copy of the model that is being restored. If the run was saved
// since, the saver may contain events that were undone, so the next save starts from the beginning.
func (k *Model) Undo(since *Model) {
	if since.saves != k.saves {
		k.saver = nil
	}
}
