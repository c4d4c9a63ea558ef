// Package dispatch runs the web app's actions, whether they come from a click, a key, the palette or a submitted form.
// [Model.Run] checks that an action is enabled, lets the current mode intercept it, and opens a form if it needs more
// values. The package also searches the palette, and decides which action each of the bar's buttons shows.
//
// Each part of app.Model defines its own actions, and package app registers them here:
//
//	dispatcher.Register(commands.Actions()...)
//	err := dispatcher.Run(action.Invocation{ID: action.Crash, Arg: "2"})
//
// Start with dispatch.go, then read keys.go and palette.go.
//
// # Terms
//
// The glossary in wasm/doc.go defines action, command, mode and palette. This package also uses:
//
//	bar       the row of action buttons below the stage, with a menu at its end
//	target    the node on which the bar acts: the selected node, or else the leader
//	entry     a fixed slot in the bar or in a menu (see action.Entry)
//	opposite  an action that can replace an entry's own, as Restart replaces Crash while the target is down
//	match     a row in the palette
package dispatch
