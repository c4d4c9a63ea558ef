// Package story tells what mattered in a run, and why: faults, elections, the fate of writes and reads, snapshots,
// membership changes, broken guarantees, and what is stuck.
//
// A [Story] is a list of [Item] values, and [Story.String] prints it. A history.History keeps one, so most programs only call
// its Story method. For a bare cluster, show each event to a [Narrator]:
//
//	var narrator story.Narrator
//	fx, err := cluster.Do(event)
//	narrator.Observe(cluster, event, fx, nil)
//	fmt.Print(narrator.Story())
//
// The package only reads effects and the cluster, and the work for an event does not depend on the length of the run.
// The fate of a request comes from core/internal/ledger. A cause is a node's decision, a lost message, or a node that doesn't run.
// The story leaves a cause empty rather than guess. It does not know who caused an event, so
// its texts are neutral; see Item.Deed. It does not explain single events: core/view does that.
//
// Read story.go (the result), narrator.go (the way of an event) and writer.go (how items are added) first. Each other file tells one subject.
//
// # Repetitions
//
// Repetitions share a line, such as "S4 and S5 lost 14 elections". It stands where the first one happened, and has the times of
// the first and the last. An action or a new leader starts new lines. Four requests with the same fate get a line each, and so do
// three new leaders in a row; further ones are counted. For simulated clients, the story only counts the requests that were
// answered or given up. A split vote is a term in which a majority voted for nodes that campaigned at the same time, but no
// majority for one of them.
//
// A story is immutable and shares its beginning with earlier ones.
package story
