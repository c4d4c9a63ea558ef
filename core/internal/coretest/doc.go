// Package coretest provides a cluster for the tests of core and the packages around it. A World applies events and
// fails the test if the cluster refuses one. It also elects leaders, sends requests, delivers messages until nothing is
// left to do, and records all events and effects.
//
// It checks no safety properties: each test makes its own assertions. Helpers that only one package needs stay in that
// package's tests. Start with world.go.
//
//	w := coretest.New(t, core.Defaults())
//	w.AddVoters(3)
//	w.Elect(1)
//	h := w.Propose(1, "set x 5")
//	w.Settle()
//	require.Equal(t, "answered ok", w.Result(h))
package coretest
