// Package imports checks which packages may import which. A package imports only those that rules_test.go
// allows it, and the engine uses no clock, no goroutines and no other operating system facility. The package consists
// of tests, which make check runs.
//
// It doesn't judge style, and test files may import anything. All rules are in one table; a new package needs a row there,
// or the check fails.
//
// Read rules_test.go (the table), then violations_test.go (how it is applied). levels_test.go checks the levels in wasm/doc.go.
package imports
