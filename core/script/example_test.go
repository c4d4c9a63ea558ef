package script_test

import (
	"errors"
	"fmt"

	"glassraft/core"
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

// Format lists only the settings that differ from core.BaseConfig and core.BaseClient.
func ExampleFormat() {
	config, client := core.BaseConfig(), core.BaseClient()
	config.Options.PreVote = true
	fmt.Print(script.Format(config, []core.Event{
		core.AddNodes{Count: 3, Voters: []core.NodeID{1, 2, 3}},
		core.AddClients{Count: 1, Options: client},
	}))
	// Output:
	// glassraft 1
	// config seed=1 prevote=true
	// add-nodes 3 voters=(1,2,3)
	// add-clients 1
}

// start parses a script, and returns a runner that is before its first command.
func start(text string) (*script.File, *script.Runner) {
	file, err := script.Parse(text)
	if err != nil {
		panic(err)
	}
	runner, err := script.NewRunner(file)
	if err != nil {
		panic(err)
	}
	return file, runner
}

// A script without the line "glassraft 1" is an interaction script, and has the options of etcd/raft's own tests.
func ExampleInteractionConfig() {
	_, runner := start("add-nodes 3 voters=(1,2,3) index=2\n")
	config := runner.History().Config()
	fmt.Println(config == script.InteractionConfig(), config.Options.ElectionTick)
	// Output: true 3
}

// The type of an action says which command it is.
func ExampleAction() {
	conditionOf := func(action script.Action) (script.Condition, bool) {
		expect, ok := action.(script.Expect)
		return expect.Condition, ok
	}
	file, _ := start("glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\nexpect leader = S1 and safe\n")
	for _, command := range file.Commands {
		if condition, ok := conditionOf(command.Action); ok {
			fmt.Printf("line %d expects %v\n", command.Line, condition)
		}
	}
	// Output: line 5 expects leader = S1 and safe
}

// Save a run, and open it again. If only a part of a run can be replayed, Load returns that part with the error.
func ExampleLoad() {
	_, runner := start("glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\n")
	runner.Run()
	saved := script.Save(runner.History())

	h, err := script.Load(saved, nil)
	divergence, isPartial := errors.AsType[*script.Divergence](err)
	switch {
	case errors.Is(err, script.ErrCostly):
		fmt.Println("the run is too large, and opens only in part")
	case isPartial:
		fmt.Println("this release differs from event", divergence.Number, "on")
	case err != nil:
		panic(err)
	}
	fmt.Printf("%q\n", h.Events())
	// Output: ["add-nodes 3 voters=(1,2,3)" "campaign 1" "process-ready 1"]
}
