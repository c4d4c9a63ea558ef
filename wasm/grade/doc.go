// Package grade checks the results that students hand in against a teacher's challenges. The command grade and the page's
// worker both call it, so they give the same table.
//
// Nothing in a result is trusted. Its copy of the challenge is compared with the teacher's, but never run, and its moves are
// played on the teacher's. Whatever can't be read gets a row that says why, and has no effect on the other rows.
//
// It reads no files itself, and knows nothing of who wrote a result: a name is whatever a student or a spreadsheet says.
//
// Read grade.go, then challenges.go (which challenges count) and collect.go (where results are found).
//
//	t, err := grade.Grade(grade.Input{Challenges: mine, Results: handedIn})
//	fmt.Print(grade.CSV(t))
package grade
