// Package clustertest runs a cluster of real etcd/raft nodes in a Go test.
//
//	c := clustertest.New(t, 3) // S1 leads
//	c.Write(1, "set x 5")
//	c.Crash(1)
//	x := c.Read(c.WaitForLeader(), "x") // x.Value is "5"
//	c.Play("expect leader.term > 1")    // any command of the script language
//
// Time is virtual, and passes only while the test waits, so a test always ends the same way. Tests may
// run in parallel.
//
// All of Raft's guarantees are always checked. Linearizability is checked for the key-value store, but for a state
// machine of your own only if you give [NewOf] a Machine.Model. A violation or a node's panic ends the test, unless it
// is expected. So does a step that fails. A failed test prints its nodes, the end of its story, and a link to its run
// on the page.
//
// To search random runs instead, use glassraft/core/find. In the source, read cluster.go and then checks.go.
package clustertest
