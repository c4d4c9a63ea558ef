// Package paper checks the claims of Raft against the library. It has a test for each
// claim of the Raft paper (extended version, sections 5 to 8), and for those parts of
// the Raft dissertation that go beyond it (sections 3.8, 3.10, 4.1, 4.2, 6.2, 6.3, 6.4,
// 9.6 and 10.2.1). It contains only tests.
//
// The name of a test is the claim. Its comment gives the section and explains the claim.
// If etcd/raft behaves differently, the comment says so after "etcd/raft departs", and
// the test expects what the library does. A test creates its situation with events
// alone, and with as few as possible: it never writes to a disk or makes up a message.
// core/check observes every event. Most tests run with synchronous and with asynchronous
// storage writes.
//
// A test that is about a rule of Raft must fail if that rule is switched off. rules_test.go
// lists these tests, and checks that.
//
// The package does not test the engine around the library: the tests of core do that.
//
// Read world_test.go (how tests create a situation) and assertions_test.go (what they
// check), then election_test.go (§5.2) and figure8_test.go. The other files are named
// after their part of the paper.
//
// A claim looks like this:
//
//	w := ledWorld(t, 3, o)                // S1 leads
//	w.isolate(1)                          // S1 is cut off
//	w.lead(2)
//	stale := w.Propose(1, "set x stale")
//	w.Settle()                            // do everything that needs no time to pass
//	require.Equal(t, "pending", w.Result(stale))
package paper
