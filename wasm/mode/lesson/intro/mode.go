package intro

import (
	"glassraft/core"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/mode/lesson"
	"glassraft/wasm/picture/card"
	"glassraft/wasm/picture/table"
)

// Mode is the session's mode during the introduction.
type Mode struct {
	*lesson.Mode

	intro     *Model
	tabOnExit string // the tab to show when the introduction ends
}

// Name implements session.Mode.
func (*Mode) Name() session.ModeName { return session.ModeIntro }

// Traits implements session.Mode.
func (*Mode) Traits() session.Traits {
	return session.Traits{Guided: true, NoSource: true, NoPreview: true, Unsaved: true}
}

// CardScope implements card.Scoper: the introduction has stops, but no cards.
func (i *Mode) CardScope() card.Scope {
	scope := i.Mode.CardScope()
	scope.NoCard = true
	return scope
}

// TableScope implements table.Scoper. The table has a fixed size, because running the script in advance to measure it
// would delay the first paint.
func (i *Mode) TableScope() table.Scope {
	if i.intro.stage.Size() == narrowStage {
		return table.Scope{}
	}
	return table.Scope{Topics: table.Topics{Logs: true, Clients: true}, Need: tableNeed}
}

var tableNeed = table.NeedOfWrites(5, 3)

// Key switches off the usual shortcuts, except for the one that opens a file.
func (i *Mode) Key(key string) (action.Invocation, bool) {
	switch {
	case key == "Escape":
		return action.Invocation{ID: action.LeaveIntro}, true
	case key == " " && i.intro.Turn() == TurnWatch:
		return action.Invocation{ID: action.Play}, true
	}
	act, handled := i.Mode.Key(key)
	return act, handled || key != "o"
}

// Intercept treats a click on the leader as the visitor's move. Nothing can be selected, because no panel would show
// it.
func (i *Mode) Intercept(a *action.Action, arg string) (bool, error) {
	if !lesson.IsSelection(a.ID) {
		return i.Mode.Intercept(a, arg)
	}
	move := i.intro.lessons.Move()
	if move != nil && a.ID == action.SelectNode && "S"+arg == core.NodeOf(move.Event).String() {
		return true, i.intro.lessons.Continue()
	}
	i.Nudges++
	return true, nil
}

// writeSpeed slows down the playback of the first step's write, because the visitor is still reading.
const writeSpeed = 0.6

// Animate starts the playback if none is running: at the start, or after the visitor went back.
func (i *Mode) Animate(elapsedMs float64) (bool, error) {
	if !i.PlayingBack() && i.intro.Turn() == TurnWatch {
		return true, i.intro.lessons.PlayOn()
	}
	if i.intro.lessons.Player().Step() == 1 {
		elapsedMs *= writeSpeed
	}
	return i.Mode.Animate(elapsedMs)
}
