// Package director chooses the events of an aimed run: one that injects its faults at the moments when Raft is most
// exposed, and never waits for a clock. It judges nothing, and knows no particular bug.
//
// director.go has the loop: nodes work off what they have to do, and whenever they are idle they get more (work.go).
// network.go decides which messages arrive late. moments.go lists the moments, and the actions that suit each; those that
// are faults are in faults.go.
//
// A seed must always give the same run, so even the order of the random draws matters. With any change to the runs, raise
// varyVersion in package find.
package director
