// Package lint checks a lesson or a challenge against its own run: does everything that it says really happen? "glassraft play
// -lesson" prints its findings, and the worker sends them to the page's editor. Each finding has a line, and says how to fix it.
// Findings stay in English, like the script language and its errors.
//
// It doesn't understand English: it looks for names and numbers, and checks that the commands around a text show them. Whether
// a sentence means what its conditions say is up to its author. A lesson that has passed in a release must keep passing, so a new
// rule can only add a note.
//
// Read lint.go first (all rules of a lesson), then run.go and tries.go (those that need the run), steps.go and claims.go (those
// that read the texts), task.go (goals), figures.go (measured values), directions.go ("card" and "show"), requests.go and challenge.go.
//
//	for _, finding := range lint.Check(ctx, file) {
//		fmt.Println(finding)
//	}
package lint
