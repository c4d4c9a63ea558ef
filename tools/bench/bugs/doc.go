// Command bugs measures how well glassraft find notices bugs in etcd/raft. It seeds bugs into a temporary copy of the library,
// builds the real command against that copy, and searches once with each bug. It prints the runs and seconds until each is found,
// and checks that the printed script reaches the violation with its bug, and not without it.
//
//	go run ./tools/bench/bugs -run 'read|vote' -keep .build/scripts
//
// One program contains all bugs, and the environment variable GLASSRAFT_BUG switches one of them on. The search is told nothing
// about them.
//
// The bugs are data, in the folder sets. Read set.go for their format, seed.go for how they get into the library, and hunt.go for
// what counts as found.
//
// # Results
//
// Each search has one core, 1,000 runs and 20 seconds of processor time, which include shrinking. It looks for "not safe or
// any.panic != none", and for "not recovers" if that finds nothing. Each row ends in one of these:
//
//   - A rule, a property or a panic: the printed script reaches this with the bug, and no violation without it.
//   - MISSED: no run met the condition.
//   - OUT OF TIME: the time ended first; the row counts the runs up to the search's last checkpoint.
//   - NOT SHRUNK IN TIME: a run met the condition, but the time ended before its script was printed.
//   - SCRIPT FAILS WITH THE BUG: the printed script doesn't play as it says.
//   - SCRIPT NEEDS NO BUG: the printed script meets the condition with the unmodified library, too.
//
// make find-bugs fails unless the search finds every bug of the sets that start with the line "required", and 90% of the other
// bugs together. It also fails if any script is wrong. Nothing in the search may know a particular bug.
//
// The search has been tuned on the three sets of safety bugs, so their results don't say how it does on new ones. It wasn't tuned
// on the liveness set, but changes to it are tested with that set too. For a held-out score, write a new set without looking at
// the search, and run it before you change anything for it.
//
// BUGS selects bugs by a regular expression for SET/NAME, and SCRIPTS keeps their scripts. The variable GLASSRAFT_BUG switches a
// bug on in the program that was built. The tool itself also takes other limits, and flags for find:
//
//	make find-bugs BUGS='vote-twice|^extra/' SCRIPTS=.build/scripts
//	GLASSRAFT_BUG=classic/vote-twice .build/bugs/glassraft play -why .build/scripts/classic/vote-twice.txt
//	go run ./tools/bench/bugs -run prevote -runs 200 -seconds 5 -- -config prevote=true
//
// # Adding a bug
//
// Write an entry into a set. A new .txt file in the folder sets is a new set.
//
//	bug  restart-forgets-vote
//	what A node that restarts doesn't read its vote from the disk.
//	harm It votes again in the same term, and two candidates win.
//	in   raft.go loadState
//	find state.GetVote()
//	put  None
//
// Its lines are:
//
//   - bug: a name of lower-case letters, digits and hyphens.
//   - what: the mistake.
//   - harm: how it can break a guarantee, or keep a cluster from recovering; a change that only costs time doesn't belong here.
//   - in: a file of the library and a function in it; Type.method if the name alone is ambiguous.
//   - find: as few Go tokens as occur exactly once in the function's body; spaces, line breaks and comments don't matter.
//   - put: any Go code to put in their place, or nothing; it must leave no variable unused, and can use only the file's imports.
//
// A bug may have several pairs of find and put, which apply in order, and several in. If an entry doesn't fit the library or
// doesn't compile, make find-bugs stops and names it.
package main
