// Package reference holds Raft on one page, in the order of the Raft paper's Figure 2: the state, both RPCs and the rules. It
// also finds the current values of the state and the fields, and the rules that an event used.
//
// It draws nothing and has no state. It works from effects and frames, never from sentences, and marks no rule when in doubt:
// a wrong mark is worse than none.
//
// Read figure2.txt and reference.go first, then used.go and values.go.
//
//	step := reference.StepOf(event, effects, before, after)
//	fmt.Println(step.Node, step.Rules) // S2 [higher-term one-vote vote-log reset-timer]
package reference
