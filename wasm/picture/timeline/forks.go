package timeline

import (
	"slices"

	"glassraft/core"
	"glassraft/core/history"
)

// Fork is another branch that begins after an event of the current one.
type Fork struct {
	At    float64
	Index int             // the index of the last event that both branches share
	To    history.EventID // the first event of the other branch
	Branch
}

// Branch summarizes the part of a branch that comes after a fork.
type Branch struct {
	// Event is the event that best distinguishes the branch from others: the first user action or election. Without
	// either, it is the first event that does more than let time pass, or nil if there is none.
	Event  core.Event
	ID     history.EventID // the ID of Event
	Mark   history.Mark    // the mark of Event
	Time   core.Time       // the time of Event
	Events int             // the number of events from the fork to the end of the branch
	End    history.EventID // the last of them
}

// forkCache holds the forks of a branch. As long as no other branch grows, only new events need to be searched.
type forkCache struct {
	list    []Fork
	length  int             // the number of events of the branch that have been searched
	tip     history.EventID // the last of them
	others  int             // the number of events on other branches
	byEvent bool
}

// Forks returns the branches that fork off the current one, earliest first. The caller must not modify the result.
func (t *View) Forks() []Fork {
	line, c := t.line(), &t.forks
	others := t.run.Len() - len(line)
	if others == 0 || len(line) == 0 {
		return nil
	}
	isOnLine := c.length > 0 && c.length <= len(line) && line[c.length-1] == c.tip
	if !isOnLine || c.others != others || c.byEvent != t.ByEvent {
		*c = forkCache{others: others, byEvent: t.ByEvent}
	}
	for ; c.length < len(line); c.length++ {
		for _, child := range t.run.Children(c.tip) {
			if child != line[c.length] {
				// Clip makes append copy the list, which a saved View may share.
				c.list = append(slices.Clip(c.list), Fork{
					At:     t.Position(c.length),
					Index:  c.length,
					To:     child,
					Branch: t.branch(child, t.run.End(child)),
				})
			}
		}
		c.tip = line[c.length]
	}
	return c.list
}

// branch describes the part of a branch that begins with the event to, and ends with the event end.
func (t *View) branch(to, end history.EventID) Branch {
	b := Branch{End: end}
	first, notable := history.Start, history.Start
	for id, before := b.End, t.run.Parent(to); id != before; id = t.run.Parent(id) {
		b.Events++
		if t.run.Silent(id) {
			continue
		}
		first = id
		if isNotable(t.run.Mark(id)) {
			notable = id
		}
	}
	if notable != history.Start {
		first = notable
	}
	b.ID, b.Event, b.Mark, b.Time = first, t.run.Event(first), t.run.Mark(first), t.run.Time(first)
	return b
}

// CurrentBranch describes how the current branch begins after a fork. It looks no further than the event with the given
// index, and returns false if that isn't after the fork.
func (t *View) CurrentBranch(f *Fork, index int) (Branch, bool) {
	if index <= f.Index {
		return Branch{}, false
	}
	events := t.line()[f.Index:index]
	if i := slices.IndexFunc(events, func(id history.EventID) bool { return isNotable(t.run.Mark(id)) }); i >= 0 {
		events = events[:i+1] // This runs in every animation frame, and the rest may be long.
	}
	return t.branch(events[0], events[len(events)-1]), true
}

// isNotable reports whether an event is more than the simulator's routine work.
func isNotable(m history.Mark) bool {
	switch m.Kind {
	case core.KindTick, core.KindDeliver, core.KindReady,
		core.KindAppendThread, core.KindApplyThread, core.KindClientAct, core.KindWait:
		return m.Milestones.Has(history.RoleChanged) && m.Role != core.Follower
	}
	return true
}
