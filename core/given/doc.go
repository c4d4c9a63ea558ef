// Package given answers a common Raft exercise: given the logs of some nodes, could Raft have produced them? It builds
// a simulator run that ends with those logs, or explains why there is none. It also computes who can win the next
// election, and which entries no leader can overwrite. The New cluster dialog and "glassraft given" both use it.
//
//	question, err := given.Parse("1 2 / 1 2 / 1 3", 0)
//	answer, err := question.Answer(core.Defaults(), newObserver)
//
// Every answer assumes fixed voters, intact disks, no messages in flight and all of Raft's rules, so it may not hold
// for logs taken from an arbitrary run. The package never writes to a node's storage directly: a Yes is backed by a
// script that the simulator has executed. A No rests on the arguments in shape.go and search.go, which are tested
// against an exhaustive search, but not formally proved.
//
// Start with answer.go. It calls shape.go to check the logs, search.go to find a plan, early.go to make the plan look
// natural, run.go and run_reign.go to execute it, and future.go to find the possible winners and the safe entries.
//
// # Terms
//
//	reign      a term that has a leader, together with all logs at the end of that term
//	plan       a list of reigns, oldest first, that ends with the given logs
//	bound      describes a node whose log in some term is dictated by the given logs; the others are free (see search.go)
//	objection  a reason why the logs can't exist
//	safe       describes an entry that no future leader can overwrite
//
// # Parsing
//
// The parser starts in parse.go. It accepts text pasted from slides and exams, so it is mostly heuristics. When the
// text is ambiguous, it returns an error or adds a note that says how it read the text. It uses these words:
//
//	row        the text of one log: an optional label, followed by entries
//	label      the node's name at the start of a row, such as "S1" or "Leader"
//	plain      describes an entry that is just a term, such as 2
//	annotated  describes any other valid entry, such as T2, (3,2) or [2:add]; parse_entry.go lists the notations
//	model      the annotated entry whose notation all the other entries must follow
//	column     a position among the one or two numbers of an entry: 0 or 1
//	remark     text that appears among the entries but isn't one, such as "(crashed)"
package given
