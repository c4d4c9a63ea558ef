package intro

import (
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/session"
	"glassraft/wasm/card"
	"glassraft/wasm/lesson"
	"glassraft/wasm/lesson/mention"
	"glassraft/wasm/table"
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
	return session.Traits{NoSource: true, NoPreview: true, Unsaved: true}
}

// CardScope implements card.Scoper: the introduction has no cards.
func (*Mode) CardScope() card.Scope { return card.Scope{} }

// TableScope implements table.Scoper. Running the script ahead would delay the first picture, so the table has a fixed size.
func (*Mode) TableScope() table.Scope {
	return table.Scope{Topics: mention.Topics{Logs: true, Clients: true}, Need: tableNeed}
}

var tableNeed = table.NeedOfWrites(5, 3)

// Key switches off the usual shortcuts, except for the one that opens a file.
func (i *Mode) Key(key string) (action.Invocation, bool) {
	switch {
	case key == "Escape":
		return action.Invocation{ID: action.LeaveIntro}, true
	case key == " " && i.intro.AdvancesAutomatically():
		return action.Invocation{ID: action.Play}, true
	}
	act, handled := i.Mode.Key(key)
	if act.ID == action.LessonChoose { // Its answers are nodes, and a digit stands for a node.
		act = action.Invocation{}
	}
	return act, handled || key != "o"
}

// Intercept treats a click on a node as the visitor's crash or prediction, instead of selecting the node.
func (i *Mode) Intercept(a *action.Action, arg string) (bool, error) {
	if a.ID == action.SelectNode {
		return true, i.intro.clickNode(arg)
	}
	return i.Mode.Intercept(a, arg)
}

// Animate starts the next playback if none is running: at the start, or after the visitor went back.
func (i *Mode) Animate(elapsedMs float64) (bool, error) {
	if !i.PlayingBack() && i.intro.AdvancesAutomatically() {
		return true, i.intro.next()
	}
	return i.Mode.Animate(elapsedMs)
}

// Moved adds events that happen while the introduction waits for the visitor to the current command, so that they don't count as
// leaving the script.
func (i *Mode) Moved() {
	if i.intro.session.Playing && !i.MovedByPlayback() {
		i.intro.lessons.Player().ExtendCommand()
	}
	i.Mode.Moved()
}
