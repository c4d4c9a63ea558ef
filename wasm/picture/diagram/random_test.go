package diagram

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/tools/suite"
	"glassraft/wasm/picture/stage"
)

// truth is what the engine reported during a run.
type truth struct {
	messages map[core.MsgID]*journey
	changes  []change
	causes   []core.MsgID // of the changes
}

type journey struct {
	from, to    core.NodeID
	sent, ended int
	isLost      bool
}

type change struct {
	event int
	node  core.NodeID
	role  core.Role
	term  core.Term
}

func randomRun(t *testing.T, seed uint64) (*history.History, truth) {
	h := play(t, fmt.Sprintf("config seed=%d async-storage-writes=%t\n%s", seed, seed%2 == 0, voters(3+int(seed%3))))
	random, facts := rand.New(rand.NewPCG(seed, 0)), truth{messages: map[core.MsgID]*journey{}}
	for range 1200 {
		e, isPossible := schedule.Chaos(h.Cluster(), random.Uint64(), 10+seed%4*15)
		require.True(t, isPossible)
		effects, err := h.Do(e)
		require.NoError(t, err)
		event, delivered := h.Depth(h.At()), facts.messages[core.MessageOf(e)]
		if delivered != nil && e.Kind() == core.KindDeliver {
			delivered.ended = event
		}
		for _, fx := range effects {
			switch fx := fx.(type) {
			case core.MessageSent:
				if m := fx.Message; !m.Local() {
					facts.messages[m.ID] = &journey{from: m.From(), to: m.To(), sent: m.Origin.Event}
				}
			case core.MessageLost:
				if j := facts.messages[fx.Message.ID]; j != nil {
					j.ended, j.isLost = event, true
				}
			case core.StateChanged:
				if fx.Before.Role == fx.After.Role && fx.Before.Term == fx.After.Term {
					continue
				}
				facts.changes = append(facts.changes, change{event, fx.Node, fx.After.Role, fx.After.Term})
				if delivered != nil {
					facts.causes = append(facts.causes, core.MessageOf(e))
				}
			}
		}
	}
	return h, facts
}

func TestRandomRunsAreDrawnTruly(t *testing.T) {
	walls := 0
	for seed := uint64(1); seed <= suite.Size[uint64](5, 12); seed++ {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h, facts := randomRun(t, seed)
			v := View{Width: 1e6, Height: 800, All: seed%5 == 0}
			p := newPainter(new(Diagram).layOut(h, v.All, v.Width), v)
			p.paint()
			requireTrueArrows(t, p, facts)
			requireTrueMarks(t, p, facts)
			requireLabelsApart(t, p.Shapes)
			requireTrueCauses(t, p)
			requireArrivalsApart(t, p)
			requireLabelsApart(t, new(Diagram).Draw(h, View{Width: 390, Height: 260}).Shapes) // Its record begins in the middle.
			for _, event := range []int{1200, 500, 150, 40} {
				require.NoError(t, h.Seek(position(h, event)))
				requireTrueLegend(t, new(Diagram).Draw(h, laptop).Shapes)
				requirePrintable(t, h)
			}
			walls += len(p.walls)
		})
	}
	require.NotZero(t, walls)
}

func requireTrueArrows(t *testing.T, p *painter, facts truth) {
	drawn := map[core.MsgID]*arrow{}
	for _, s := range p.strokes {
		require.Less(t, s.From.X, s.To.X, s.key)
		if s.message == nil {
			continue
		}
		drawn[s.message.ID] = s.arrow
		got := journey{from: s.start.row, to: s.to, sent: s.start.event, isLost: s.isLost}
		if s.end != nil {
			got.ended = s.end.event
		}
		require.Equal(t, facts.messages[s.message.ID], &got, s.key)
		if got.ended == 0 || got.isLost {
			continue
		}
		require.InDelta(t, p.y(s.to), s.tip.Y, 19, "%s reaches its line", s.key)
		for _, w := range p.walls {
			y := p.y(w.row) + p.pitch/2
			require.False(t, s.Touches(stage.Box{Left: w.left, Right: w.right, Top: y - 1, Bottom: y + 1}), "%s crosses a wall", s.key)
		}
	}
	for _, id := range facts.causes {
		require.NotNil(t, drawn[id], "message %v changed a role or a term", id)
		require.LessOrEqual(t, drawn[id].shownAt, facts.messages[id].ended, "message %v shows with its change", id)
	}
	if p.view.All {
		require.Len(t, drawn, len(facts.messages))
	}
}

func requireTrueMarks(t *testing.T, p *painter, facts truth) {
	var changes []change
	last, applied := map[core.NodeID]*point{}, map[core.NodeID]int{}
	for _, m := range p.marks {
		if before := last[m.row]; before != nil {
			require.LessOrEqual(t, before.event, m.event)
			require.Less(t, p.box(before).Right, p.box(m).Left)
		}
		last[m.row] = m
		if m.appliedAt != 0 {
			require.LessOrEqual(t, applied[m.row], m.appliedAt, "applies are drawn in order")
			applied[m.row] = m.appliedAt
		}
		if m.kind == role {
			changes = append(changes, change{m.event, m.row, m.role, m.term})
		}
		var count, total int
		if _, err := fmt.Sscanf(strings.TrimPrefix(m.note, "counts "), "%d of %d", &count, &total); err == nil {
			require.True(t, total/2 < count && count <= total, "%q at event %d is a majority", m.note, m.event)
		}
	}
	require.Subset(t, changes, facts.changes)
}

func requireLabelsApart(t *testing.T, shapes []Shape) {
	keys, boxes := map[string]bool{}, map[string]stage.Box{}
	for _, s := range shapes {
		require.False(t, keys[s.Key], "two shapes have the key %s", s.Key)
		keys[s.Key] = true
		prefix, _, _ := strings.Cut(s.Key, ".")
		hasWords := prefix == "label" || prefix == "note" || prefix == "mark"
		if s.Tag != "rect" || !hasWords || strings.HasSuffix(s.Key, ".f") {
			continue
		}
		n := map[string]float64{}
		for i := 0; i < len(s.Attrs); i += 2 {
			n[s.Attrs[i]], _ = strconv.ParseFloat(s.Attrs[i+1], 64)
		}
		box := stage.Box{Left: n["x"], Top: n["y"], Right: n["x"] + n["width"], Bottom: n["y"] + n["height"]}
		for key, other := range boxes {
			if box.Overlaps(other) {
				t.Fatalf("%s overlaps %s", s.Key, key)
			}
		}
		boxes[s.Key] = box
	}
}
