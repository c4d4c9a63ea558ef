// Package inspect reads a run for package machine and the parts of package find: its latest event (step.go), and the logs of its nodes
// (log.go). It changes nothing.
package inspect
