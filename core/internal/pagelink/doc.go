// Package pagelink tells the reader of a failed Go test how to see its run on the page. Packages clustertest and find use it, and test
// it. It writes no files.
//
//	run, caveat := pagelink.Replay(config, events, hasOwnMachine)
//	link, fits := pagelink.Describe(run)
package pagelink
