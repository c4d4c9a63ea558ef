// Package bench measures the engine against the library alone. The same proposals, carried by the same messages, go through
// core.Cluster.Do and through a loop around raft.RawNode that does only what the library requires. The two alternate in one
// process, so a busy machine slows both down, and their ratio stays meaningful.
//
// It also measures virtual time and histories: how much virtual time passes in a second, how long it takes to jump and to
// branch in a history of ten thousand events, and how much memory a history of a hundred thousand events needs. And it
// measures how the cost of a script's conditions grows with the logs, and how fast "glassraft find" is on one core and on two.
//
// It only prints numbers, and a missed goal is no error: nothing here is a test.
//
// Read workload.go (what is measured), measure.go (how often), history.go (virtual time and histories), conditions.go
// (conditions in scripts), find.go (searches) and print.go (the report). The folder figure16 repeats an experiment of the Raft
// paper. The folder program has the program that is compiled for the browser. The folder run has the command that
// measures natively and in a browser and prints both results.
package bench
