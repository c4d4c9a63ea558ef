// Package action defines what the user can do on the page. Buttons, menus, keys, the palette and the help are all made from
// values of type Action.
//
// It holds no actions itself. Each part of the page lists its own in a method called Actions, and package dispatch runs them.
//
// Read action.go, then ids.go (the name of every action), field.go (the arguments that a form asks for) and menus.go.
//
//	action.Action{ID: action.PowerCut, Label: "Cut the power", Help: "Crash all nodes at once", Commands: action.Command("power-cut")}
package action
