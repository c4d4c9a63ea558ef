// Package suite divides the tests into three suites, each of which includes the one before. It is for tests only.
//
// A plain go test runs the quick suite, which needs nothing but Go. GLASSRAFT_TESTS=full adds more random runs, and the tests that
// need a browser or another program, or take seconds. GLASSRAFT_TESTS=long adds the remaining random runs and the largest inputs.
// A test of a larger suite is reported as skipped, unless -run names it. The flag -short doesn't select a smaller suite.
//
//	suite.FullOnly(t, "builds the command")
//	suite.FullOnlyPackage(m, "every test needs a browser") // in TestMain
//	for seed := range suite.Size(3, 40) { ... }
//	for seed := range suite.Sizes(3, 40, 200) { ... }
//	for _, lesson := range suite.Sample(lessons, 6) { ... }
//	suite.Check(t, property) // instead of rapid.Check; see also CheckCostly
//
// make test-long-go finds its packages by their tests' calls of IsLong, LongOnly, Sizes and CheckCostly.
package suite
