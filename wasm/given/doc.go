// Package given takes logs as people write them in a question, and constructs a real run that ends in them, or says why none can.
// It also computes who can win the next election, and which entries no leader can overwrite. The page and the command both use it.
//
//	question, err := given.Parse("1 2 / 1 2 / 1 3", 0)
//	answer, err := question.Answer(core.Defaults(), newObserver)
//
// Every answer assumes fixed voters, intact disks, no messages in flight and all of Raft's rules, so don't ask it about an arbitrary
// live run. It never writes into a node's storage: a Yes is a script that the engine has played. A No rests on the arguments in
// shape.go and search.go, which are tested against an exhaustive search, but not formally proved.
//
// Read answer.go, then follow it: shape.go checks the logs, search.go plans who led which term, run.go and run_reign.go play that
// plan, and future.go looks ahead. Reading the text begins in parse.go, and parse_entry.go has the table of notations.
package given
