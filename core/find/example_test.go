package find_test

import (
	"context"
	"fmt"
	"strconv"

	"glassraft/core/find"
	"glassraft/core/script"
	"glassraft/fsm"
)

// counter counts its requests. Its snapshots have a bug: they lose the count.
type counter struct{ count, applied uint64 }

func (c *counter) Apply(index uint64, request []byte) (fsm.Response, error) {
	if index <= c.applied {
		return fsm.Response{}, fsm.ErrAlreadyApplied
	}
	c.applied = index
	c.count++
	return fsm.Response{Status: fsm.StatusValue, Value: strconv.FormatUint(c.count, 10)}, nil
}

func (c *counter) Snapshot() ([]byte, error) { return strconv.AppendUint(nil, c.applied, 10), nil }

func (c *counter) Restore(snapshot []byte) (err error) {
	c.count = 0
	c.applied, err = strconv.ParseUint(string(snapshot), 10, 64)
	return err
}

func (c *counter) LastApplied() uint64 { return c.applied }

// The search finds the bug in a state machine, and the shortest run that shows it. In a test,
// Never does all this.
func Example_stateMachine() {
	world := find.Usual()
	world.Machine = func() fsm.StateMachine { return &counter{} }
	condition, err := script.ParseCondition("not safe")
	if err != nil {
		panic(err)
	}
	goal := find.When(condition)
	result, err := find.Search{World: world, Goals: []find.Goal{goal}, Runs: 1000}.Run(context.Background(), find.Result{})
	if err != nil {
		panic(err)
	}
	witness, err := world.Shrink(goal, result.Found[0])
	if err != nil {
		panic(err)
	}
	fmt.Print(witness.Script(condition))
	// Output:
	// glassraft 1
	// config seed=1
	// title not safe
	//
	// add-nodes 1 voters=(1)
	// campaign 1
	// process-ready 1
	// propose 1 set x 1
	// propose 1 set x 1
	// process-ready 1
	// process-ready 1
	//
	// say Snapshot and Restore don't preserve the state: a new machine restores the snapshot of index 2, and answers "set x 1" at index 3 with "1", but a machine that applied every entry answers "2".
	// expect violated(Snapshot Restore) > 0
	// expect not safe
}

// A search that finds nothing says little about the checks that were off, so report those too.
func ExampleResult_Gaps() {
	world := find.Usual()
	world.Machine = func() fsm.StateMachine { return &counter{} }
	world.Config.Options.PreVote = true
	condition, err := script.ParseCondition("term > 1000")
	if err != nil {
		panic(err)
	}
	search := find.Search{World: world, Goals: []find.Goal{find.When(condition)}, Runs: 2}
	result, err := search.Run(context.Background(), find.Result{})
	if err != nil {
		panic(err)
	}
	printGaps(result.Gaps())
	// Output:
	// in 2 runs, Linearizability and Exactly Once for retried requests were not checked: the state machine is not the key-value store
	// in 2 runs, the checks of the state machine ended early, because something had gone wrong
}

func printGaps(gaps []find.Gap) {
	for _, gap := range gaps {
		fmt.Printf("in %d runs, %s\n", gap.Runs, gap.Reason)
	}
}
