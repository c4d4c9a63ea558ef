package fsm_test

import (
	"errors"
	"fmt"

	"glassraft/fsm"
)

// A state machine executes the requests of committed entries in the order of their indexes.
func Example() {
	var machine fsm.StateMachine = fsm.NewKV()
	for i, request := range []string{"set x 5", "append x 0", "get x"} {
		response, _ := machine.Apply(uint64(i+1), []byte(request))
		fmt.Println(response)
	}

	// A snapshot lets another replica continue from here, without those entries.
	snapshot, _ := machine.Snapshot()
	var replica fsm.StateMachine = fsm.NewKV()
	if err := replica.Restore(snapshot); err != nil {
		panic(err)
	}
	fmt.Println("the replica is at index", replica.LastApplied())
	// Output:
	// ok
	// ok
	// 50
	// the replica is at index 3
}

func ExampleKV() {
	kv := fsm.NewKV()
	for i, request := range []string{
		"set x 5",
		"get x",
		"cas x 4 6",
		"@alice/1 append x 0",
		"@alice/1 append x 0", // alice got no answer and retries: nothing is appended
		"get x",
		"get y",
		"get x y",
	} {
		response, err := kv.Apply(uint64(i+1), []byte(request))
		if err != nil {
			fmt.Println(err)
			return
		}
		fmt.Printf("%-20s %s\n", request, response)
	}
	_, err := kv.Apply(3, []byte("set x 7"))
	fmt.Println(err)
	fmt.Println(errors.Is(err, fsm.ErrAlreadyApplied))

	snapshot, err := kv.Snapshot()
	if err != nil {
		fmt.Println(err)
		return
	}
	fmt.Printf("%s", snapshot)
	// Output:
	// set x 5              ok
	// get x                5
	// cas x 4 6            differs: 5
	// @alice/1 append x 0  ok
	// @alice/1 append x 0  ok
	// get x                50
	// get y                not found
	// get x y              error: unexpected "y"; write get KEY, and put double quotes around text with spaces
	// index 3: already applied: last applied is 8
	// true
	// glassraft kv version 1
	// applied 8
	// set x 50
	// session alice 1:7e5bf94704a4efa1 ok
	// crc32 aaa84783
}

// A custom machine gets exactly-once semantics by passing its requests to Sessions.Once.
func ExampleSessions_Once() {
	var sessions fsm.Sessions
	counter := 0
	count := func(string) fsm.Response {
		counter++
		return fsm.Response{Status: fsm.StatusOK, Value: fmt.Sprint(counter)}
	}
	first := fsm.Request{Client: "alice", Sequence: 1, Command: "count"}
	fmt.Println(sessions.Once(first, count))
	fmt.Println(sessions.Once(first, count))
	fmt.Println(counter)
	// Output:
	// ok: 1
	// ok: 1
	// 1
}

// String quotes and escapes a key or a value where that is needed.
func ExampleCommand_String() {
	fmt.Println(fsm.Command{Verb: fsm.Set, Key: "greeting", Value: "good\tday"}.String())
	// Output: set greeting "good\tday"
}
