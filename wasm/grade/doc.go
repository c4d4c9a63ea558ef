// Package grade checks the results that students hand in against a teacher's challenges. The command grade and the page's
// worker both call it, so they give the same table.
//
// Nothing in a result is trusted. Its copy of the challenge is compared with the teacher's, but never run, and its moves are
// played on the teacher's. Whatever can't be read gets a row that says why, and has no effect on the other rows.
//
// It reads no files itself, and can't know who wrote a result. It goes by who handed it in. With a class list, the clues to that are the list's
// own ids, addresses and names in the result's path and row; without one, it has only what a platform, a form or a mail says. Whatever it
// guesses gets a note, and a result whose clues have no student in common counts for nobody.
//
// Read grade.go, and then:
//
//   - challenges.go (which challenges count), play.go and identical.go;
//   - reader.go and collect.go (where results are found), with a file for each format, and number_format.go (how a workbook shows a value);
//   - platforms.go, columns.go and headings.go (who sent it);
//   - class.go and class_rows.go (the class list), roster.go (its indexes) and roster_names.go (whom a name fits);
//   - match.go, weigh.go (which student sent it) and credit.go (the notes on that);
//   - clues.go, scan.go, sender.go, conflict.go, path_names.go, assign.go and side_files.go;
//   - gradebook.go, gradebook_notes.go and gradebook_import.go (what an import can overwrite);
//   - fill.go (the teacher's own file), points.go (what a column is worth) and splice.go (how only its cells change).
//
// For example:
//
//	t, err := grade.Grade(grade.Input{Challenges: mine, Results: handedIn})
//	fmt.Print(grade.CSV(t))
package grade
