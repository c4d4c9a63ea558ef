package player

import (
	"slices"
	"strings"

	"glassraft/core/challenge"
	"glassraft/core/history"
	"glassraft/core/script"
)

// exercisePrefix marks the exercise at the end of a lesson.
const exercisePrefix = "Try it yourself: "

// Task holds the goals below a lesson's last text, and the reader's progress towards them.
type Task struct {
	Goals     challenge.Goals
	Hint      string // the hint that the reader has asked for, or ""
	HintsLeft int    // the number of hints after that one
	// TooEarly means that the reader has gone back to before the lesson's end, where nothing counts towards the goals.
	TooEarly bool
}

// Done reports whether there are goals, and the reader has met them.
func (t Task) Done() bool { return len(t.Goals) > 0 && t.Goals.Met() }

// taskState is a lesson's task and the reader's progress with it.
type taskState struct {
	goals      challenge.Goals // a goal's Move is the depth of the event that decided it
	at         history.EventID // the position up to which goals has been evaluated; Start before TrackGoals has run
	hints      []string
	hintsShown int
}

func newTaskState(lastStep []script.Command) taskState {
	var t taskState
	for _, c := range lastStep {
		switch a := c.Action.(type) {
		case script.Reach:
			t.goals = append(t.goals, challenge.Goal{Reach: a})
		case script.Hint:
			t.hints = append(t.hints, a.Text)
		}
	}
	return t
}

// Exercise returns the paragraph of the last step that begins with exercisePrefix or, if the lesson has goals, that
// step's last paragraph. The exercise stays visible while the user experiments or moves along the timeline. Exercise
// returns "" before the last step, and once the user goes to another step.
func (p *Model) Exercise() string {
	if !p.inExercise {
		return ""
	}
	var last Slide
	p.fillText(&last, p.steps[len(p.steps)-1])
	for i, text := range last.Paragraphs {
		if strings.HasPrefix(text, exercisePrefix) || i == len(last.Paragraphs)-1 && p.task.goals != nil {
			return text
		}
	}
	return ""
}

// hasTask reports whether the reader has come to the end of a lesson with goals.
func (p *Model) hasTask() bool {
	return p.task.goals != nil && p.inExercise && len(p.results) == p.Len()
}

// Task returns the open task, or the zero value.
func (p *Model) Task() Task {
	if !p.hasTask() {
		return Task{}
	}
	t := Task{
		Goals:     p.task.goals,
		HintsLeft: len(p.task.hints) - p.task.hintsShown,
		TooEarly:  p.branchPoint != p.endEvent(p.Len()),
	}
	if p.task.hintsShown > 0 {
		t.Hint = p.task.hints[p.task.hintsShown-1]
	}
	return t
}

// HasHints reports whether the open task has hints.
func (p *Model) HasHints() bool { return p.hasTask() && p.task.hints != nil }

// NextHint shows the task's next hint. After the last one, it shows none.
func (p *Model) NextHint() {
	p.task.hintsShown = (p.task.hintsShown + 1) % (len(p.task.hints) + 1)
	p.version++
}

// TrackGoals updates the goals after SyncWithHistory. A goal can be decided by any event between the lesson's end and
// the current position, so TrackGoals replays the events that it hasn't evaluated yet. It leaves the history where it
// was.
func (p *Model) TrackGoals() {
	if !p.hasTask() {
		return
	}
	h, t, start := p.History(), &p.task, p.endEvent(p.Len())
	target, seen := p.historyAt, t.at
	if p.branchPoint != start {
		target = start
	}
	if seen == history.Start {
		seen = start
	}
	t.at = target

	// Walk both positions back to their common ancestor. Goals that were decided after it are reopened below.
	var unseen []history.EventID // newest first
	for seen != target {
		if h.Depth(seen) > h.Depth(target) {
			seen = h.Parent(seen)
		} else {
			unseen, target = append(unseen, target), h.Parent(target)
		}
	}
	goals := slices.Clone(t.goals) // Copy on write: copies of the player share the old goals.
	for i, g := range goals {
		if g.Move > h.Depth(seen) {
			goals[i].Decided, goals[i].Move = false, 0
		}
	}
	// Seek only fails for an unknown event.
	for i := len(unseen) - 1; i >= 0 && !goals.Met() && !goals.Broken() && h.Seek(unseen[i]) == nil; i-- {
		goals = goals.After(h, h.Depth(unseen[i]))
	}
	_ = h.Seek(p.historyAt)

	for i, g := range goals {
		if g.Decided != t.goals[i].Decided {
			p.version++
		}
	}
	t.goals = goals
}
