// Package director chooses the events of an aimed run: one that injects its faults at the moments when Raft is most
// exposed, and never waits for a clock. It judges nothing, and knows no particular bug.
//
// director.go has the loop: nodes work off what they have to do, and whenever they are idle they get more (work.go).
// network.go decides which messages arrive late. moments.go lists the moments, and the actions that suit each; those that
// are faults are in faults.go. In some runs, hold.go keeps one thing back while others happen.
//
// A seed must always give the same run, so even the order of the random draws matters. A change to the runs needs a
// setting, and a new find.World.VaryVersion that turns it on, because saved searches resume with the runs that they had.
package director
