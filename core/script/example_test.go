package script_test

import (
	"fmt"

	"glassraft/core/script"
)

// Run plays a whole script, and reports where the run differs from what the script expects.
func Example() {
	file, err := script.Parse(`glassraft 1
log-level NONE
add-nodes 3 voters=(1,2,3)
campaign 1
stabilize
propose 1 set x 5
stabilize
expect every.value(x) = 5
crash 1
expect leader = S2
`)
	if err != nil {
		panic(err)
	}
	result, err := script.Run(file)
	if err != nil {
		panic(err)
	}
	for _, difference := range result.Differences {
		fmt.Println(difference)
	}
	// Output:
	// line 10: expectation does not hold: leader is none, not S2
}

// A Runner executes one command at a time, and gives the output of each.
func ExampleRunner_Step() {
	file, err := script.Parse(`glassraft 1
log-level NONE
add-nodes 3 voters=(1,2,3)
campaign 2
stabilize
raft-state
`)
	if err != nil {
		panic(err)
	}
	runner, err := script.NewRunner(file)
	if err != nil {
		panic(err)
	}
	for outcome, more := runner.Step(); more; outcome, more = runner.Step() {
		fmt.Print(outcome.Output)
	}
	// Output:
	// 1: StateFollower (Voter) Term:1 Lead:2
	// 2: StateLeader (Voter) Term:1 Lead:2
	// 3: StateFollower (Voter) Term:1 Lead:2
}
