package find_test

import (
	"context"
	"fmt"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/find"
	"glassraft/core/script"
)

// This is the shortest way to two leaders: every order of fewer events has been tried.
func ExampleSmall_Explore() {
	small := find.Small{Config: core.Defaults(), Nodes: 3, Campaigns: 1}
	condition, err := script.ParseCondition("leaders = 2")
	if err != nil {
		panic(err)
	}
	const depthMax = 20
	explored, err := small.Explore(context.Background(), find.When(condition), depthMax, nil)
	if err != nil {
		panic(err)
	}
	fmt.Println(explored.States, "states,", explored.Depth, "events")
	fmt.Print(explored.Witness.Script(condition))
	// Output:
	// 2369 states, 9 events
	// glassraft 1
	// config seed=1
	// title leaders = 2
	//
	// add-nodes 3 voters=(1,2,3)
	// campaign 1
	// process-ready 1
	// deliver-msgs 2
	// campaign 2
	// process-ready 2
	// deliver 2.2 now
	// process-ready 3
	// deliver-msgs 1 type=MsgVoteResp
	// deliver-msgs 2
	// expect leaders = 2
}

// Solve finds a shortest solution to a challenge.
func ExampleSolve() {
	c, err := challenge.Parse(`glassraft 1
challenge Make S1 the leader.
add-nodes 3 voters=(1,2,3)
allow once campaign 1
allow deliver any
reach S1 leads | leader = S1
`)
	if err != nil {
		panic(err)
	}
	search, err := find.Solve(context.Background(), c, find.ChallengeBounds{Moves: 5}, nil)
	if err != nil {
		panic(err)
	}
	fmt.Printf("%q\n", search.Solution)
	// Output: ["campaign 1" "deliver 1>2" "deliver 2>1"]
}
