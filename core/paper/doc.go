// Package paper tests etcd/raft against the claims that are made for Raft. It has a test for each claim of the Raft
// paper (extended version, sections 5 to 8), and for those parts of the Raft dissertation that go beyond it (sections
// 3.8, 3.10, 4.1, 4.2, 6.2, 6.3, 6.4, 9.6 and 10.2.1). It contains only tests. The simulator itself is tested in
// package core.
//
// A test's name states the claim, and its comment gives the section and explains the claim. If etcd/raft behaves
// differently, the comment says "etcd/raft departs" and describes how, and the test expects etcd/raft's behavior.
package paper

// A test sets up its scenario with as few simulator events as possible. It never writes to a disk directly or forges a
// message. core/check observes every event. Most tests run with both synchronous and asynchronous storage writes.
//
// The simulator can switch off some of Raft's rules (core.Rule). A test of such a rule must fail when the rule is off.
// rules_test.go lists these tests and verifies that they do.
//
// Read world_test.go (how tests set up a scenario) and assertions_test.go (what they check), then election_test.go
// (§5.2) and figure8_test.go. The other files are named after their part of the paper.
//
// A typical test looks like this:
//
//	w := ledWorld(t, 3, o) // three nodes, and S1 is the leader
//	w.isolate(1)           // cut S1 off
//	w.lead(2)              // elect S2
//	stale := w.Propose(1, "set x stale")
//	w.Settle() // do everything that needs no time to pass
//	require.Equal(t, "pending", w.Result(stale))
