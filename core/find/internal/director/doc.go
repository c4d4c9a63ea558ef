// Package director generates the events of a random run with targeted faults, which package find calls an aimed run. It
// injects faults at the moments when Raft is most vulnerable, and triggers elections and deliveries itself instead of
// waiting for simulated time to pass. It checks no property, and knows no particular bug.
//
// The main loop is [Director.Next]. It lets the nodes do their pending work, and gives them more, mostly when they are
// idle.
//
// # Terms
//
//   - A turn is the director's unit of time: about one event. Faults last for a number of turns.
//   - The plan is a queue of events that Next returns before it chooses any others.
//   - An action is a function that injects a fault (faults.go) or gives the cluster work, such as a write (work.go).
//   - A moment is a step after which a fault is especially harmful, such as winning an election. moments.go lists the
//     moments and the actions that each may trigger.
//   - The profile holds a run's rates of faults and its mix of work. Each run picks its own at random.
//   - A stage is a part of a node, such as its disk writes, that can stall while the other parts continue. With
//     AsyncStorageWrites, a node has two simulated threads, which write to disk and apply entries.
//   - A late message stays in flight until an action picks it for delivery, which may never happen (network.go).
//   - A hold delays one message, or stalls one stage, while several other things happen (hold.go).
//
// # Determinism
//
// A seed must always give the same run, because a saved search must resume with the same runs. So even the order of the
// calls for random numbers matters. To change the runs, add a setting that a new find.World.VaryVersion turns on.
package director
