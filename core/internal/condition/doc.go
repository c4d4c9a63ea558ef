// Package condition parses and evaluates the conditions of scripts, searches and challenges. Users know them as
// script.Condition, whose comment has the grammar. That type is defined as this package's [Condition], so the engine's
// other packages can convert it to reach the methods that users don't need.
//
// The package runs nothing: it only looks at a frame, and at what a checker has found.
//
// Read condition.go (the syntax tree), parse.go and eval.go. To add a subject, add a row to subject_table.go.
//
//	c, err := condition.Parse("leader = S2 and S2.term >= 3")
//	holds := c.Holds(condition.Situation{Frame: view.Capture(cluster)})
package condition
