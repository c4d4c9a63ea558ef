package stage_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/wasm/picture/stage"
)

var captionSize = stage.Size{Width: 100, Height: 38}

func randomBand(random *rand.Rand, nodes int) stage.Band {
	b := stage.Band{CaptionSize: captionSize}
	for _, i := range random.Perm(nodes)[:1+random.IntN(nodes)] {
		b.Members = append(b.Members, core.NodeID(i+1))
	}
	slices.Sort(b.Members)
	return b
}

// ovalPlan returns nodes on an oval that fills a stage, as large as their distance allows.
func ovalPlan(size stage.Size, nodes int) *stage.Plan {
	p := &stage.Plan{Size: size, View: stage.Box{Right: size.Width, Bottom: size.Height}, Radius: stage.RadiusMax}
	for i := range nodes {
		sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(nodes))
		at := stage.Pixel{X: size.Width * (0.5 + 0.4*sin), Y: size.Height * (0.5 - 0.4*cos)}
		for _, other := range p.Nodes {
			p.Radius = min(p.Radius, at.Distance(other)/2.6)
		}
		p.Nodes, p.Order = append(p.Nodes, at), append(p.Order, core.NodeID(i+1))
	}
	return p
}

func TestABandTouchesNoNodeOutsideIt(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(3, 4))
	for run := range 1500 {
		nodes := 2 + run%(core.NodesMax-1)
		size := stage.Size{Width: float64(320 + random.IntN(900)), Height: float64(250 + random.IntN(600))}
		var m stage.Model
		m.Resize(size)
		m.Show(cluster(nodes), nil)
		plans := []*stage.Plan{m.Plan(), ovalPlan(size, nodes)}
		if size.Height > 50*float64(nodes) {
			var unrolled stage.Model
			pitch := size.Height / float64(nodes)
			rows := stage.Rows{Scale: 1, Left: 118, Radius: min(24, pitch*0.36), First: pitch / 2, Pitch: pitch, Table: stage.Size{Height: size.Height}}
			unrolled.SetContents(stage.Contents{Table: stage.Size{Width: 5000, Height: 5000}, Rows: rows})
			unrolled.Resize(size)
			unrolled.Show(cluster(nodes), nil)
			plans = append(plans, unrolled.Plan())
		}
		for kind, p := range plans {
			bands := []stage.Band{randomBand(random, nodes), randomBand(random, nodes)}[:1+random.IntN(2)]
			if random.IntN(2) == 0 {
				for i := range bands {
					bands[i].Counter = bands[i].Members[0]
				}
			}
			p.ShapeBands(bands)
			p.PlaceCaptions(bands, stage.Obstacles{})
			for _, b := range bands {
				requireTruthful(t, p, b, fmt.Sprintf("run %d, plan %d: %v of %d at %v", run, kind, b.Members, nodes, size))
			}
			if len(bands) == 2 && bands[0].HasCaption && bands[1].HasCaption {
				require.False(t, bands[0].Caption.Overlaps(bands[1].Caption), "run %d", run)
			}
		}
	}
}

func requireTruthful(t *testing.T, p *stage.Plan, b stage.Band, where string) {
	for i, node := range p.Nodes {
		distance, isMember := b.Distance(node), slices.Contains(b.Members, core.NodeID(i+1))
		switch {
		case isMember && distance > -p.Radius*0.8:
			require.Failf(t, "a member is not surrounded", "S%d in %s", i+1, where)
		case !isMember && distance < p.Radius+stage.RimWidth:
			require.Failf(t, "a band touches another node", "S%d in %s", i+1, where)
		case b.HasCaption && b.Caption.Distance(node) < p.Radius:
			require.Failf(t, "a caption covers a node", "S%d in %s", i+1, where)
		}
	}
}

func TestMembersGetHalosOnlyIfTheyMust(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name                  string
		nodes                 int
		members               [][]core.NodeID
		areCounts, hasOutline bool
	}{
		{"a majority of five", 5, [][]core.NodeID{{1, 2, 3}}, true, true},
		{"one member", 5, [][]core.NodeID{{2}}, true, false},
		{"two counts side by side", 5, [][]core.NodeID{{2, 3}, {4, 5}}, true, true},
		{"two past majorities that share a node", 5, [][]core.NodeID{{1, 2, 3}, {3, 4, 5}}, false, true},
		{"two counts that share a node", 5, [][]core.NodeID{{1, 3}, {4, 3}}, true, false},
		{"two that would cross", 5, [][]core.NodeID{{1, 3, 5}, {2, 4}}, false, false},
		{"every other node of many", 16, [][]core.NodeID{{1, 3, 5, 7, 9, 11, 13}}, false, false},
	}
	for _, test := range tests {
		bands := make([]stage.Band, len(test.members))
		for i, members := range test.members {
			bands[i] = stage.Band{Members: members, CaptionSize: captionSize}
			if test.areCounts {
				bands[i].Counter = members[0]
			}
		}
		p := ovalPlan(stage.Size{Width: 560, Height: 480}, test.nodes)
		p.ShapeBands(bands)
		p.PlaceCaptions(bands, stage.Obstacles{})
		for _, b := range bands {
			require.Equal(t, test.hasOutline, b.HasOutline(), test.name)
			require.True(t, b.HasCaption, test.name)
		}
	}
}

func TestACaptionThatGivesWayToAMessageKeepsClearOfItsOutline(t *testing.T) {
	t.Parallel()
	p := ovalPlan(stage.Size{Width: 800, Height: 480}, 3)
	bands := []stage.Band{{Members: []core.NodeID{1, 2}, CaptionSize: captionSize}}
	p.ShapeBands(bands)
	message := stage.BoxAround(p.Nodes[0].Towards(p.Nodes[1], 0.5), 120, 100)
	p.PlaceCaptions(bands, stage.Obstacles{Busy: []stage.Box{message}})
	b := bands[0]
	require.False(t, b.Caption.Overlaps(message))
	isInside := b.Distance(b.Caption.Centre()) < 0
	for _, corner := range []stage.Point{{}, {X: 1}, {Y: 1}, {X: 1, Y: 1}} {
		require.Equal(t, isInside, b.Distance(b.Caption.At(corner)) < 0, corner)
	}
}

func TestTheCaptionOfACountStaysOutsideTheRing(t *testing.T) {
	t.Parallel()
	for nodes := 3; nodes <= 9; nodes++ {
		var m stage.Model
		m.Resize(stage.Size{Width: 600, Height: 460})
		m.Show(cluster(nodes), nil)
		p := m.Plan()
		for _, counter := range p.Order {
			place := func(members ...core.NodeID) stage.Band {
				bands := []stage.Band{{Members: members, Counter: counter, CaptionSize: captionSize}}
				p.ShapeBands(bands)
				p.PlaceCaptions(bands, stage.Obstacles{})
				require.True(t, bands[0].HasCaption)
				return bands[0]
			}
			all := place(p.Order...)
			require.Equal(t, place().Caption, all.Caption, "%v of %d", counter, nodes)
			require.Greater(t, all.Distance(all.Caption.Centre()), captionSize.Height/2, "%v of %d", counter, nodes)
		}
	}
}
