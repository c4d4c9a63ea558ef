// Package suite divides the tests into two suites. It is for tests only.
//
// A plain go test runs the quick suite, which needs nothing but Go. With GLASSRAFT_TESTS=full, it runs the full suite: random tests do
// all their runs, and it adds the tests that need a browser or another program, or take seconds.
//
//	suite.FullOnly(t, "builds the command")
//	for seed := range suite.Size(3, 40) { ... }
//	for _, lesson := range suite.Sample(lessons, 6) { ... }
//	suite.Check(t, property) // instead of rapid.Check; see also CheckCostly
package suite
