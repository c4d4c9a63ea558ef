// Package pagelink builds the link that a failed Go test prints, which opens the test's run in the web app. It writes
// no files. Packages clustertest and find use it, and their tests cover it.
//
//	run, caveat := pagelink.Replay(config, events, hasOwnMachine)
//	link, fits := pagelink.Describe(run)
package pagelink
