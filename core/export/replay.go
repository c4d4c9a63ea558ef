package export

import (
	"fmt"

	"glassraft/core"
)

// replay applies the events in order, and calls observe after each with the event's number, counted from 1. If an event
// is not possible, replay stops and returns the error of core.Cluster.Do, wrapped with that number.
func replay(c *core.Cluster, events []core.Event, observe func(n int, e core.Event, effects core.Effects) error) error {
	for i, e := range events {
		effects, err := c.Do(e)
		if err != nil {
			return fmt.Errorf("event %d: %w", i+1, err)
		}
		if err := observe(i+1, e, effects); err != nil {
			return err
		}
	}
	return nil
}
