// Package inspect has read-only helpers that packages machine and find share. They describe a run's latest event
// (step.go) and its nodes' logs (log.go).
package inspect
