// Package findcmd is the subcommand find, which looks for a run in which a condition holds:
//
//	glassraft find "leaders = 2"
//
// core/find does the searching; this package reads the flags, saves the progress and prints the result. Read find.go, then
// the kind of search that you need: random.go, explore.go (-depth) or challenge.go (-challenge). results.go has the format of
// saved searches.
//
// A file of results holds one line of JSON, so cat combines files, too. docs/recipes has searches for Slurm and Kubernetes.
package findcmd
