// Package transcript prints the output of a script's commands, in the format of etcd/raft's test harness rafttest, and
// compares it with the output that the script expects. Existing scripts contain these outputs, so don't reword them.
//
// The package executes nothing. It prints events and their effects, and knows nothing about commands:
//
//	printer.Start(limit)
//	text := transcript.DescribeEvent(cluster, event)
//	effects, err := cluster.Do(event)
//	printer.PrintEvent(event, effects, text)
//	output, _ := printer.Take()
//
// Package script defines the terms, such as "interaction script". Read printer.go, then event.go and compare.go.
package transcript
