// Package notice holds the page's messages to the user. There are four slots: the last error, the last action's output,
// a notice, and a warning.
//
// The output and the notice disappear when the user moves to another event or starts the simulation (see Expire). While
// the simulation plays, the output also times out. The notice doesn't, so that its buttons never vanish under the
// pointer.
//
//	notices.Show("Your run is back.", notice.NewButton("Start a fresh one", action.StartOver, ""))
package notice
