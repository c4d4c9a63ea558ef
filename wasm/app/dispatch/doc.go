// Package dispatch runs the page's actions, ranks the matches of the palette (Find an action), and decides what the bar's buttons offer.
// A click, a key, the palette and a submitted form all end up here. It checks that
// the action is possible, lets the session's mode intervene, and asks for missing values.
//
// It holds no actions of the other parts: each part lists its own, and package app registers them.
//
// Read dispatch.go, then keys.go and palette.go.
//
//	actions.Register(commands.Actions()...)
//	err := actions.Run(action.Invocation{ID: action.Crash, Arg: "2"})
package dispatch
