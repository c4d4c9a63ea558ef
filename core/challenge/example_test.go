package challenge_test

import (
	"fmt"

	"glassraft/core/challenge"
)

// Two moves are not enough for an election, but three are.
func Example() {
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
	moves := []string{"campaign 1", "deliver 1>2", "deliver 2>1"}
	for _, count := range []int{2, 3} {
		attempt, err := c.Replay(moves[:count])
		if err != nil {
			panic(err)
		}
		fmt.Printf("%s: solved=%v\n", attempt.Last.Words, attempt.Verdict() == challenge.Solved)
	}
	// Output:
	// Deliver S1’s vote request to S2: solved=false
	// Deliver S2’s vote to S1: solved=true
}
