// Package grade grades homework. It finds the results in the files that students hand in, replays their moves on the
// teacher's challenges, and works out which student to credit. The glassraft grade command and the web app's worker both
// call it, so they produce the same table. docs/grading.md describes the behaviour for teachers.
//
//	t, err := grade.Grade(grade.Input{Challenges: mine, Results: handedIn})
//	fmt.Print(grade.CSV(t))
//
// Nothing in a result is trusted. Its copy of the challenge is compared with the teacher's, but never run. A file that
// can't be read gets a row that says why, and doesn't affect the other rows. The package does no file I/O of its own.
//
// It can't know who wrote a result, so it credits whoever handed it in. With a class list, it looks for the listed
// names, IDs and email addresses in a submission's path and row. Without one, it relies on what an LMS, a form or an
// email says. Only a certain match earns a grade. For any other, the teacher must confirm or choose the student.
//
// # Terms
//
//	result      a script with a copy of a challenge, a student's name and their moves; a link can encode one
//	submission  a result that was handed in, or a file, row or email that should have contained one
//	course      Glassraft's built-in challenges
//	LMS         a learning management system, such as Canvas or Moodle
//	class list  the teacher's spreadsheet of students; a listed name or ID is one that appears in it
//	gradebook   a table with each listed student's scores
//	group       students who share a value in a column such as "Team", or who uploaded a file together
//	section     a division of the class, such as a tutorial group, whose members hand in separately
//	typed name  the name that a student typed into a result
//	uploader    the student who handed in a file, according to the LMS
//	sender      the student named by a form response or by an email's From header
//	identifier  a listed email address, ID, login, full name or group name
//	clue        an identifier found in a submission, or its sender or uploader, with the students that it matches
//	stray       words in a path that aren't a clue but suggest another student, such as a surname alone
//	doubt       a sign that a submission is somebody else's; unless the match is certain, it becomes a question
//	question    a submission with a likely student, who is credited only if the teacher confirms it
//	batch       questions that have the same reason and are about one student each; they can be accepted together
//
// In the code, heading means one column's header, and header means the whole header row.
//
// # Reading order
//
// Start with Grade in grade.go. The other main files are:
//
//   - Challenges: challenges.go loads them, play.go replays the moves, meanings.go decides which release's meanings
//     count, and identical.go finds equal solutions.
//   - Finding submissions: reader.go and collect.go, and a file for each format, such as archive.go or workbook.go.
//   - Uploaders and senders: platforms.go reads LMS file names, and columns.go and headings.go interpret spreadsheets.
//   - The class list: class.go and class_rows.go parse it, and roster.go and roster_names.go index it.
//   - Matching students: match.go is the entry point. clues.go, scan.go, sender.go and path_names.go collect clues and
//     strays, weigh.go and conflict.go decide, and credit.go adds doubts. assign.go reads the teacher's manual matches.
//   - The gradebook: gradebook.go, gradebook_notes.go and team_mates.go build it, and gradebook_csv.go writes it.
//   - Writing scores into the class list: fill.go, points.go, splice.go and formulas.go.
package grade
