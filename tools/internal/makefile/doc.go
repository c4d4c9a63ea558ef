// Package makefile tests that the lists in the Makefile match the sources, and that the GitHub workflow runs the targets of
// .ci/run. It contains only tests.
//
// It reads the files and runs neither make nor the go command. tools/internal/docs checks that the documented targets exist.
//
// Read lists_test.go (the rules), then sources_test.go (what they look for in a package).
package makefile
