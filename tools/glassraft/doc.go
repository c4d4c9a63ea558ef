// Command glassraft serves the page, writes it into a folder, runs scripts without a browser, grades homework, and explains the
// logs of real clusters.
//
//	go run ./tools/glassraft serve
//	go run ./tools/glassraft build -o dist
//	go run ./tools/glassraft play core/testdata/play/play_first_election.txt
//	go run ./tools/glassraft logs core/logs/testdata/leader-killed
//	go run ./tools/glassraft help
//
// Started by go run, it builds the page from the sources. The installed program (make install) contains the page, so it needs
// neither the sources nor Go. site.go handles both cases, and tools/pack builds the installed program.
//
// It makes no decisions that belong to the engine or the page: each subcommand only calls other packages. A new subcommand
// needs a row in the table of main.go and a file of its own. The two large ones, play and find, are packages below internal,
// and internal/cli has what all of them share. Exit status 1 means that the work failed, 2 that the command line or an input
// file could not be understood, and 130 that a signal ended the work early. find, given and grade have their own statuses: see their help.
//
// Read main.go, then a subcommand, such as build.go.
package main
