// Package grades is the dialog in which a teacher grades the results of challenges.
//
// It reads no files and checks nothing: the browser keeps the files, and the worker makes the table with package grade.
package grades
