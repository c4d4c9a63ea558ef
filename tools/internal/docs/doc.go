// Package docs tests README.md and the pages in folder docs: it runs every command and every example in them. It contains only
// tests.
//
// The language of a fenced block says how to test it: sh is run line by line, glassraft is played as a script, and go is a
// test file in a module of its own. Commands and script lines in sentences are tested, too. Whatever cannot run here is listed
// in notRun with its reason.
//
// Commands run in a copy of the source tree, so that they can't change it. That takes a while, so make test only checks links
// and file names, and make test-full runs the commands.
//
// Read docs_test.go (the tests), then snippets_test.go (what is in a page) and run_test.go (how it runs).
package docs
