// Package notice holds the page's messages to the user: the last error, the output of the last action, a notice and a warning.
//
// The output and the notice go when the user steps, seeks, acts or presses Play. If they appear while the run plays, the output goes
// once there was time to read it. The notice waits for the user, so that no button vanishes under the pointer.
//
//	notices.Show("Your run is back.", notice.NewButton("Start a fresh one", action.StartOver, ""))
package notice
