// Package guide holds annotations for the source of etcd/raft (the library): which calls matter, which line explains an
// event, what conditions mean, which rule of the Raft paper's Figure 2 a line implements, and where Glassraft
// intervenes.
//
// It draws nothing. The Source tab and glassraft play -source both show its [Tree].
//
// Most files consist of a table and the code that reads it. The tables refer to the library's source by anchors, so
// read anchor.go first, and then tree.go and decision.go. [Check] finds the anchors that an upgrade has broken.
//
//	rows, line := guide.Tree(event, false), guide.Decision(event)
//
// # Terms
//
//	line           a statement or a case clause (probe.Site), or one execution of it (calls.Line)
//	part           an operand of && or || in a condition, or the whole condition if it has neither operator
//	anchor         a text pattern that identifies a line or a part without a line number
//	deciding line  the line that best explains an event's outcome, such as the check that made a node refuse its vote
//	look-up        a call that only reads state, for the driver or for a log message
//	small call     a look-up, or a call within the library to a function that isn't in mainCalls; hidden by default
//	intervention   something Glassraft does that the source doesn't explain, such as overwriting the election timeout
package guide
