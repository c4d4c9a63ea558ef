// Package faults checks that regression tests can fail. It undoes one fix at a time in a copy of the project. The fix's test
// must pass before the edit, and fail after it. The package contains only tests.
//
// faults_test.go lists the edits, which cover What if and the lessons that compare options. If you rewrite a line of code that
// an entry quotes, update the entry.
//
//	make test-faults
package faults
