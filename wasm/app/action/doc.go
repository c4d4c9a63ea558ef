// Package action has the type Action, and says which actions are in the bar and the menus. Each action, with its label and its
// key, is declared by the package that carries it out, in a method called Actions.
//
// Buttons, menus, keys, the palette and the help are all made from those values, and package dispatch runs them.
//
// Read action.go, then ids.go (the name of every action), field.go (the arguments that a form asks for) and menus.go.
//
//	action.Action{ID: action.PowerCut, Label: "Cut the power", Help: "Crash all nodes at once", Commands: action.Command("power-cut")}
package action
