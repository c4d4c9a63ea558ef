// Package dialog holds the open dialog and the open menu: which one it is, what the user has typed, and why that was refused.
//
// It does not run what the user submits (package dispatch does), and it does not draw (wasm/scene and the features do).
//
//	dialogs.OpenForm(partition, "")
//	dialogs.Input("group", "1 | 2,3")
//	err := dialogs.Current.Validate()
package dialog
