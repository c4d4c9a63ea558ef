package search

import (
	"fmt"
	"strings"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/script"
	"glassraft/core/verdict"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/autosave"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/app/notice"
	"glassraft/wasm/app/session"
	"glassraft/wasm/app/transaction"
	"glassraft/wasm/picture/timeline"
)

// Model starts searches, and shows their results.
type Model struct {
	Job

	session  *session.Model
	autosave *autosave.Model
	timeline *timeline.Model
	dialogs  *dialog.Model
	notices  *notice.Model
	window   *browser.Window
}

// New returns a Model that works with the given parts of the page.
func New(
	session *session.Model,
	autosave *autosave.Model,
	timeline *timeline.Model,
	dialogs *dialog.Model,
	notices *notice.Model,
	window *browser.Window,
) Model {
	return Model{
		session: session, autosave: autosave, timeline: timeline, dialogs: dialogs, notices: notices, window: window,
	}
}

// Running reports whether a search is going on.
func (m *Model) Running() bool { return m.Phase != Idle }

// Cancel stops the search, if there is one.
func (m *Model) Cancel() {
	if m.Running() {
		m.Job = Job{}
		m.window.Send(browser.StartSearch{})
	}
}

// find starts a search for a run that continues from the current event. It leaves one CPU core for the page.
func (m *Model) find(condition string) error {
	c, err := script.ParseCondition(condition)
	if err == nil {
		err = verdict.Searchable(c, script.Situation{Cluster: m.session.History().Cluster(), Past: m.checker(), Violations: m.checker().Violations()})
	}
	if err != nil {
		return core.ArgumentError{Argument: "condition", Err: err}
	}
	m.start(m.Find(c.String(), m.session.History().At(), m.autosave.Bytes(), m.window.Cores-1))
	return nil
}

func (m *Model) start(request browser.StartSearch) {
	m.session.Pause()
	m.dialogs.Close()
	m.notices.Dismiss()
	m.window.Send(request)
}

// OnProgress handles a worker's progress.
func (m *Model) OnProgress(p Progress) {
	if next := m.Update(p); next != nil {
		m.window.Send(*next)
	}
}

// OnResult handles a worker's result. Its errors don't roll the model back, because that would revive the finished
// search.
func (m *Model) OnResult(r Result) error {
	job := m.Job
	next, events, err := m.Finish(r)
	if next != nil {
		m.window.Send(*next)
	}
	if events != nil {
		err = m.session.History().Try(func() error { return m.openBranch(job, *events) })
	}
	return transaction.NoRollback(err)
}

// openBranch opens the events that a search has found, one per line, as a branch.
func (m *Model) openBranch(job Job, events string) error {
	h := m.session.History()
	origin, knownEvents := h.At(), h.Len()
	if err := h.Seek(job.From); err != nil {
		return err
	}
	for line := range strings.Lines(events) {
		e, err := script.ParseLine(strings.TrimSuffix(line, "\n"))
		if err != nil {
			return err
		}
		if _, err := h.DoAs(history.Origin{Actor: history.Setup}, e); err != nil {
			return err
		}
	}
	if err := m.session.Seek(h.At()); err != nil {
		return err
	}
	m.session.MarkGoal(job.Condition)
	m.announce(job, origin, h.Len() > knownEvents)
	if h.At() != job.From && m.session.Frame.Now-h.Time(job.From) < core.Millisecond && !m.timeline.ByEvent {
		m.timeline.SpaceEvenly() // On a time axis, the branch would be so short that the cursor would hide it.
	}
	return nil
}

// announce shows a search's result in the notice. origin is the event that was current before, and grew means that the
// search added events to the history.
func (m *Model) announce(job Job, origin history.EventID, grew bool) {
	h := m.session.History()
	switch count := h.Depth(h.At()) - h.Depth(job.From); {
	case job.Phase == Simplifying && !grew && h.At() == origin:
		m.notices.Show("No shorter way leads here.")
	case job.Phase == Simplifying:
		m.notices.Show(say.Fill("The same happens here after only {events} events. The run that you came from is another branch.", count),
			notice.NewButton("Back to it", action.ReturnToEvent, fmt.Sprint(int(origin))))
	case count == 0:
		m.notices.Show(say.Fill("This holds here already: {condition}.", job.Condition))
	default:
		m.notices.Show(say.Count(count, "Found: {condition}. It takes {n} event on a new branch.", "Found: {condition}. It takes {n} events on a new branch.", job.Condition),
			notice.NewButton("Go to its beginning", action.GoToEvent, fmt.Sprint(h.Depth(job.From)+1)))
	}
}

// Actions returns the actions that start and cancel a search, and those about recovery.
func (m *Model) Actions() []action.Action {
	hasNodes := func() bool { return m.session.Frame.Event > 0 && len(m.session.Frame.Nodes) > 0 }
	return []action.Action{
		{
			ID: action.Find, Label: "Find …", Key: "f", Help: "Search thousands of runs that continue from here for one in which a condition holds",
			Fields:   []action.Field{action.ConditionField("leaders = 2")},
			Enabled:  hasNodes,
			Do:       m.find,
			NeedsRun: true,
		},
		{
			ID: action.FindShortest, Label: "The shortest way here", Help: "Shorten the run by removing the events that aren’t needed to get here",
			Enabled:  func() bool { return m.session.Frame.Event > 0 },
			Do:       action.Simple(func() { m.start(m.Simplify(m.autosave.Bytes())) }),
			NeedsRun: true,
		},
		{
			ID: action.AskRecovery, Label: "Will it recover?", Help: "Try on a copy whether the cluster would work again if the faults stopped now",
			Enabled:  hasNodes,
			Do:       action.Simple(m.askRecovery),
			NeedsRun: true,
		},
		{
			ID: action.PlayQuiet, Label: "Stop the faults and watch", Help: "Heal all faults, and let the cluster come to rest",
			Enabled:  hasNodes,
			Do:       m.playQuiet,
			NeedsRun: true,
		},
		{
			ID: action.CancelSearch, Label: "Cancel", Help: "End the search",
			Enabled: m.Running,
			Do:      action.Simple(m.Cancel),
		},
	}
}
