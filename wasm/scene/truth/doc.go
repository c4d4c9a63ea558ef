// Package truth has only tests. They compare what the scene draws with a twin cluster's RawNodes, disks and state machines. They don't
// use core/view, from which the scene is drawn.
//
// Read truth_test.go, then oracle_test.go and judge_test.go. Each script in testdata reaches a state that is easy to draw wrongly.
//
//	GLASSRAFT_TESTS=long go test ./wasm/scene/truth
package truth
