package hooks

// ReplayCost returns what all events and replays of a *history.History have cost so far, in the units of core/history/cost.go.
// Package history sets it.
var ReplayCost func(history any) int64
