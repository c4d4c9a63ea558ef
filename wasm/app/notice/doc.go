// Package notice holds the page's messages to the user that are not about the run: the last error, the output of the last
// action, and the banner.
//
//	notices.Show("Your run is back.", notice.NewButton("Start over", action.StartOver, ""))
package notice
