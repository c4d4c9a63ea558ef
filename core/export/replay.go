package export

import (
	"fmt"

	"glassraft/core"
)

// replay runs the events one after the other and calls observe after each, with its number
// (from 1). If an event is not possible, replay stops and returns an error with its number
// that wraps the error of core.Cluster.Do.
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
