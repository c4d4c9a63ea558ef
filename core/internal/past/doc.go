// Package past records a few facts about a run's history that package recovery needs, and that the cluster's current
// state doesn't show. Each check.Checker has a [Past], because a checker sees every event.
//
//	var p past.Past
//	p.Observe(cluster, effects)
package past
