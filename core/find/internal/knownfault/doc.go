// Package knownfault recognises the known faults of etcd/raft in a run, and steers runs towards them.
// docs/library-faults.md describes them. Package find decides whether a search passes over them or seeks them.
//
// fault.go lists the faults. tracker.go follows a run, with one file for each kind of harm: leader.go for a wrong leader,
// read.go for a stale read, and panic.go for the rest. routes.go leads a run to a fault.
// Package recovery recognises the faults that cost only progress, and routes_stuck.go leads to them.
//
// To add a fault:
//
//  1. Give it a section in docs/library-faults.md, and a constant and a row in fault.go.
//  2. Let Tracker.Observe record each step of its mechanism, and name it in explainViolation or explainPanic.
//  3. Add its script to faultScripts in tracker_test.go, and a cure to TestCuredRunsExcuseNothing.
//  4. If random runs rarely reach it, write a route. That changes which seed takes which route, so it needs a new
//     find.World.VaryVersion.
package knownfault
