package schedule_test

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/schedule"
)

// Next chooses the earliest of everything that is due. Here that is a client's request, a disk write or a timer.
func ExampleNext() {
	config := core.Defaults()
	config.Options.AsyncStorageWrites = true
	cluster, err := core.NewCluster(config)
	if err != nil {
		panic(err)
	}
	do := func(e core.Event) {
		if _, err := cluster.Do(e); err != nil {
			panic(err)
		}
	}
	do(core.AddNodes{Count: 1, Voters: []core.NodeID{1}})
	do(core.Campaign{Node: 1})
	do(core.Ready{Node: 1})
	do(core.AddClients{Count: 1, Options: core.DefaultClient()})

	timer, _ := cluster.Nodes()[0].Timer()
	write, _ := cluster.Nodes()[0].NextOperations()
	printDue(cluster.Clients()[0], write, timer)
	for range 4 {
		if event, ok := schedule.Next(cluster); ok {
			do(event)
			fmt.Println(cluster.Now(), event)
		}
	}
	// Output:
	// due: the request at 40.049ms, the write at 3.688ms, the timer at 293ms
	// 3ms tick 1 count=3
	// 3.688ms process-append-thread 1
	// 3.688ms process-ready 1
	// 5ms tick 1 count=2
}

func printDue(client *core.Client, write *core.Operation, timer core.Timer) {
	request, _ := client.Due()
	fmt.Printf("due: the request at %v, the write at %v, the timer at %v\n", request, write.Due, timer.Due)
}
