// Package past remembers the few things about a run that package recovery needs and that the cluster's state doesn't show. Each
// check.Checker has a [Past], because a checker sees every event.
//
//	var p past.Past
//	p.Observe(cluster, effects)
package past
