// Package playcmd is the subcommand play, which runs scripts without a browser:
//
//	glassraft play -why split-vote
//
// core/script runs the script; this package only chooses what to print. Read options.go (the flags), then play.go. Most other
// files belong to one flag each.
package playcmd
