// Package lessons checks a lesson against its own run: does everything that it says really happen? A lesson is a script of
// core/script that speaks to its reader; web/lessons has the page's own, and docs/lessons.md says how to write one.
//
// It doesn't understand English: it looks for names and numbers, and checks that the commands around a text show them. Whether
// a sentence means what its conditions say is up to its author.
//
// Read faults.go first (all rules), then claims.go (what counts as a check) and measured.go (what pictures of measured runs
// show).
//
//	for _, fault := range lessons.Faults(text) {
//		fmt.Println(fault)
//	}
package lessons
