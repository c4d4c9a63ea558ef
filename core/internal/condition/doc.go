// Package condition parses and evaluates the conditions of scripts, searches and challenges. Users know them as
// script.Condition, whose comment has the grammar. That type is an alias of this package's [Condition].
//
// The package doesn't advance a cluster. It reads a [Situation]: mainly a view.Frame, which is a description of the
// cluster's state at one moment, and what the run's check.Checker has found.
//
//	c, err := condition.Parse("leader = S2 and S2.term >= 3")
//	holds := c.Holds(condition.Situation{Frame: view.Capture(cluster)})
//
// # Terms
//
//   - A condition is one or more comparisons, combined with "and", "or" and "not".
//   - A subject is a variable that a comparison can read. It belongs to the cluster (leaders) or to a node (S1.term),
//     and may take an argument (S1.value(x)).
//   - A selector is the part before the dot, which selects the nodes: S1, every, any or leader.
//   - A value is missing if the subject is undefined at the moment, such as S1.applied while S1 is down. A comparison
//     with a missing value is false. In contrast, the keyword "none" is an ordinary value.
//   - A value is unknown if the run's checks can't determine it, such as violated(P) if nothing checks the property P.
//     If a condition depends on an unknown value, it can't be checked, and neither it nor its negation holds.
//
// Read condition.go (the syntax tree), parse.go and eval.go. To add a subject, add a row to subject_table.go.
package condition
