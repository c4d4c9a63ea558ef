// Package clustertest runs a simulated cluster of real etcd/raft nodes in a Go test.
//
//	c := clustertest.New(t, 3) // S1 (node 1) is the leader
//	c.Write(1, "set x 5")
//	c.Crash(1)
//	x := c.Read(c.WaitForLeader(), "x") // x.Value is "5"
//	c.Play("expect leader.term > 1")    // any command of the script language
//
// Time is virtual, and passes only while the test waits, so tests are deterministic. They may run in parallel.
//
// Raft's safety properties are always checked. Linearizability is checked for the built-in key-value store, and for
// your own state machine if you give [NewOf] a Machine.Model. A violation or a node's panic fails the test immediately,
// unless you have called [Cluster.ExpectViolation] or [Cluster.ExpectPanic]. The test also fails if a step does. A step
// is a call that acts on the cluster, such as Write, Crash or Play.
//
// So that a test can't pass without checking anything, it also fails if a request is malformed, if your state machine
// rejects every request, or if Machine.Model can't check a response. To send a bad request on purpose, state its
// response with Play("expect S1.answer != ok").
//
// A failed test prints each node's state, the last notable events, and a link that opens the run in the web app, at
// the moment when the test first failed.
//
// To search random runs for bugs instead, use [glassraft/core/find].
package clustertest

// To work on the package, read cluster.go and then checks.go.
