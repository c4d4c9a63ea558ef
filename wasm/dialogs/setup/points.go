package setup

import (
	"glassraft/core/say"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dispatch"
)

// The starting points. Each is a value of FieldPoint, and an argument of action.NewCluster.
const (
	Empty      = "empty"
	WithLeader = "leader"
	Figure7    = "figure-7"
	Figure8    = "figure-8"
	OwnLogs    = "own"
)

// StartingPoint is a starting point for a new cluster.
type StartingPoint struct {
	Name        string
	Label, Help say.Text
	logs        string // the logs of a figure; "" for the other starting points
}

// StartingPoints has all starting points.
var StartingPoints = []StartingPoint{
	{Name: Empty, Label: "Empty", Help: "Start before the first election"},
	{Name: WithLeader, Label: "With a leader", Help: "Start after S1 has won the first election"},
	{Name: Figure7, Label: "Figure 7", Help: "Start from the paper’s logs with missing and extra entries", logs: figure7},
	{Name: Figure8, Label: "Figure 8", Help: "Start from stage (c), where a majority has an old entry", logs: figure8},
	{Name: OwnLogs, Label: "Your own logs", Help: "Type logs, and see whether they can exist"},
}

const figure7 = `1 1 1 4 4 5 5 6 6 6
1 1 1 4 4 5 5 6 6
1 1 1 4
1 1 1 4 4 5 5 6 6 6 6
1 1 1 4 4 5 5 6 6 6 7 7
1 1 1 4 4 4 4
1 1 1 2 2 2 3 3 3 3 3`

const figure8 = `1 2 4
1 2
1 2
1
1 3`

// PaletteItems returns a palette item for each starting point.
func PaletteItems() []dispatch.Match {
	places := make([]dispatch.Match, len(StartingPoints))
	for i, p := range StartingPoints {
		places[i] = dispatch.Match{
			Action: action.Action{ID: action.NewCluster, Label: say.Fill("New cluster: {start}", p.Label), Help: p.Help},
			Arg:    p.Name,
		}
	}
	return places
}
