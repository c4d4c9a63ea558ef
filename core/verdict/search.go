package verdict

import (
	"fmt"

	"glassraft/core"
	"glassraft/core/internal/machine"
	"glassraft/core/script"
)

// Searchable returns an error if a search can't test a condition in any run that continues from a situation.
func Searchable(c script.Condition, start script.Situation) error {
	for _, p := range c.Properties() {
		if err := start.CheckProperty(p); err != nil {
			return err
		}
	}
	return c.CheckVaries()
}

// OfRun is for a run in which a condition was false after every event. It returns an error if that says nothing: the
// condition names a node that the run lacks, or it is about safety and some answers weren't judged. m is nil for a
// built-in state machine.
func OfRun(c script.Condition, cluster *core.Cluster, m *machine.Checker) error {
	if c.NamesMissingNode(cluster) {
		return fmt.Errorf("there is no %v; correct the condition, or start with more nodes", c.LastNode())
	}
	if c.AboutSafety() {
		return m.CheckJudged()
	}
	return nil
}

// OfSearch returns the verdict of a search that has found nothing. A search goes on past a run that it can't judge, and
// passes unless it could judge none. reason says why it couldn't judge one of them.
func OfSearch(runs, unjudged int, reason string) error {
	if unjudged > 0 && unjudged >= runs {
		return fmt.Errorf("no run could be judged: %s", reason)
	}
	return nil
}
