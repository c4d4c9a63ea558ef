// Package action defines Action, which is something that the user can do, and arranges the actions in menus. The
// actions themselves, with their labels and shortcuts, are declared by the packages that implement them, in methods
// called Actions.
//
// Buttons, menus, shortcuts, the palette and the help dialog are all generated from those declarations, and package
// dispatch runs the actions. The context bar is the row of buttons below the stage; wasm/doc.go defines the other
// terms.
//
// Read action.go, then ids.go (the name of every action), field.go (the arguments that a form asks for) and menus.go.
//
//	action.Action{ID: action.PowerCut, Label: "Cut the power", Help: "Crash all nodes at once", Commands: action.Command("power-cut")}
package action
