// Package transcript prints what the commands of a script do, in the format of etcd/raft's interaction tests, and compares
// that output with the one that a script expects. Scripts contain these outputs, so none may be reworded.
//
// It executes nothing, and knows events but no commands. Read printer.go, then event.go and compare.go.
//
//	printer.Start(limit)
//	around := transcript.DescribeEvent(cluster, event)
//	effects, err := cluster.Do(event)
//	printer.PrintEvent(event, effects, around)
//	output, _ := printer.Take()
package transcript
