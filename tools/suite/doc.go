// Package suite divides the tests into two suites. It is for tests only.
//
// A plain go test runs the quick suite, which needs nothing but Go. With GLASSRAFT_TESTS=full, it runs the full suite: random tests do
// all their runs, and those tests join in that need a browser or another program, or take seconds.
//
//	suite.FullOnly(t, "builds the command")
//	for seed := range suite.Size(3, 40) { ... }
//	suite.Check(t, property) // instead of rapid.Check
package suite
