// Package grades holds the state of the dialog in which a teacher grades the results of challenges.
//
// It neither reads files nor grades them. The browser holds the files, and the worker (wasm/worker) grades them with
// package grade. Whenever the teacher changes a setting, the worker grades them again and sends a new table.
//
// # Terms
//
//	table       the worker's answer, which has a row for each result; not the log view in the picture
//	class list  the teacher's roster of students, usually exported from a learning management system (LMS)
//	gradebook   the scores of each student on the class list
//	upload      a submission that can be credited to students (table.Upload)
//	match       the teacher's manual choice of the students who get credit for an upload (table.Assigned)
//	batch       questions with the same reason, which the teacher can accept together
//	fill        to write a challenge's scores into an existing column of a copy of the class list
package grades
