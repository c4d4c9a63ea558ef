// Package setup holds the state of the New cluster dialog: a starting point, a number of nodes, and options.
//
// A starting point is an empty cluster, a cluster with a leader, or given logs, which the user types or takes from a
// figure in the Raft paper. Given logs form a question, and package given computes the answers: whether the logs can
// exist, who can win the next election, and which entries are safe. Typing only parses the logs. The answers are
// computed when the user asks for them or presses Start.
//
// Read setup.go, then start.go, options.go and link.go.
//
//	m.Input(setup.FieldLogs, "1 2 / 1 2 / 1 3")
//	err := m.Start()
package setup
