// Package dialog holds the state of the open dialog and the open menu: which are open, what the user has typed, and any
// validation error.
//
// Package dispatch runs what the user submits, and wasm/scene and the draw packages draw the dialogs.
//
//	dialogs.OpenForm(partition, "")
//	dialogs.Input("group", "1 | 2,3")
//	err := dialogs.Current.Validate()
package dialog
