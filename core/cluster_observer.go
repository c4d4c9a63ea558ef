package core

// Observer watches a run from its first event.
type Observer interface {
	// Observe is called after each event with its effects.
	Observe(c *Cluster, e Event, fx Effects)
	// Clone returns an independent observer that has seen the same events.
	Clone() Observer
}
