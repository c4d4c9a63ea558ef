// Package tracedtest runs a package's tests with the traced copy of etcd/raft, so that go test needs no flags for them.
//
// The recorder is a global variable, so these tests must not call t.Parallel.
//
//	func TestMain(m *testing.M) { tracedtest.Main(m) }
package tracedtest
