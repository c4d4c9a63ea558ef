// Package lessons checks a lesson against its own run: does everything that it says really happen? A lesson is a script of
// core/script with texts and questions for a reader; web/lessons has the page's own, and docs/lessons.md says how to write one.
//
// It doesn't understand English: it looks for names and numbers, and checks that the commands around a text show them. Whether
// a sentence means what its conditions say is up to its author.
//
// Read lint.go first (all rules), then claims.go (what counts as a check), task.go (goals and their solution) and figures.go (values from graphs of measured
// runs).
//
//	for _, problem := range lessons.Lint(text) {
//		fmt.Println(problem)
//	}
package lessons
