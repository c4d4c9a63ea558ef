// Package truth contains only tests, which check that the page shows the cluster's real state. They compare the scene
// with the RawNodes, disks and state machines of a second cluster that has run the same events. The expected values
// don't come from core/view, because the scene is drawn from it.
//
// Read truth_test.go, then oracle_test.go, judge_test.go and ribbon_test.go.
// Each script in testdata reaches a state that is easy to draw wrongly.
//
//	GLASSRAFT_TESTS=long go test ./wasm/scene/truth
package truth
