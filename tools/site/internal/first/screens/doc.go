// Command screens prints the first screen of each lesson and challenge in a language, as a JSON object by their links.
//
// The build runs it as a process of its own, because a catalogue applies to the whole process and rules out other goroutines.
//
//	go run ./tools/site/internal/first/screens en
package main
