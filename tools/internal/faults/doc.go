// Package faults checks regression tests. It puts each fault that we have fixed back into a copy of the project, and requires
// the fault's test to pass before that edit and to fail after it. It contains only tests.
//
// The faults are listed in faults_test.go. So far they are those of What if, and of the lessons that compare options. If you
// rewrite a line that the list quotes, update its entry.
//
//	make test-faults
package faults
