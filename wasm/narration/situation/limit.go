package situation

import (
	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app/action"
)

// NearLimit returns the situation of a run that will soon be too large to continue.
func NearLimit(c *core.Cluster) *Situation {
	return newSituation("This run is nearly as large as a run can be",
		"Glassraft keeps every event so that you can go back, and nine tenths of the room is used. You can play on for a while, or start again.", startAgain(c))
}

// AtLimit returns the situation of a run that takes no new events, for the given reason.
func AtLimit(c *core.Cluster, why say.Text) *Situation {
	return newSituation("This run is too large to continue",
		say.Fill("It has stopped because {reason}. You can still go back through it, and save it.", why), startAgain(c))
}

func startAgain(c *core.Cluster) Move {
	if !c.HasSteadyLoad() {
		return newCluster()
	}
	return Move{Label: "New cluster with the same clients", Action: action.NewWithClients}
}
