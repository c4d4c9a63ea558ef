// Package filetest reads, writes and compares the files of a site in tests. Its functions end the test on any error.
package filetest
