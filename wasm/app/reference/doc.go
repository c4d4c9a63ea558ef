// Package reference holds the web app's one-page summary of Raft, which follows Figure 2 of the Raft paper: the state,
// both RPCs and the rules. It also looks up the current values of the variables and RPC fields, and works out which
// rules an event used, so that they can be highlighted.
//
// It draws nothing and has no state. It infers the rules from an event's effects and frames, never from its caption.
// When in doubt it omits a rule, because a wrong highlight is worse than none.
//
// Read figure2.txt and reference.go first, then used.go and values.go.
//
//	step := reference.StepOf(event, effects, before, after)
//	fmt.Println(step.Node, step.Rules) // S2 [higher-term one-vote vote-log reset-timer]
package reference
