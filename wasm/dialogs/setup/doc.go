// Package setup is the state of the dialog "New cluster": a starting point, a size and options. For given logs it also holds the
// answers of package given. Typing only parses; the search waits until the reader asks for the answers, or presses Start.
//
// Read setup.go, then start.go, options.go and link.go.
//
//	m.Input(setup.FieldLogs, "1 2 / 1 2 / 1 3")
//	err := m.Start()
package setup
