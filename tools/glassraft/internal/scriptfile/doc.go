// Package scriptfile reads the script that an argument of play or find names: a file, standard input, a lesson or a challenge
// of the course, or a run that the page has saved.
//
// Nothing has run at that point, so the functions that take a context return only usage errors and interrupts. The tests of
// playcmd cover the package. Read read.go.
//
//	file, err := scriptfile.Read(ctx, "split-vote", os.Stdin, os.Stderr)
package scriptfile
