package draw_test

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/internal/scenetest"
	"glassraft/wasm/picture/stage"
	"glassraft/wasm/scene"
	"glassraft/wasm/ui"
	"glassraft/wasm/vdom"
)

// timings are ours and etcd's, each with the wait in milliseconds after which a client stands out.
var timings = map[string]core.Time{"async-storage-writes=true": 100, "etcd": 30}

// underLoad returns a page on which S1 leads, and every client has sent a write.
func underLoad(t *testing.T, settings string, seed uint64, nodes, clients int) *app.Model {
	voters := strings.Join(strings.Split("123456789"[:nodes], ""), ",")
	return pagetest.Scripted(t, fmt.Sprintf("config %s seed=%d\nlog-level none\nadd-nodes %d voters=(%s)\ncampaign 1\nstabilize\n"+
		"add-clients %d think-us=500000 reads=0%% numbers=true\nrun for 600ms\n", settings, seed, nodes, voters, clients))
}

func marksIn(s vdom.Scene) []vdom.Element {
	return slices.DeleteFunc(scenetest.Drawn(s, "mark."), func(e vdom.Element) bool { return e.Tag != "svg:g" })
}

// clientMarks returns the given attributes of each client's mark.
func clientMarks(m *app.Model, names ...string) map[string]string {
	marks := map[string]string{}
	for _, e := range marksIn(scene.Draw(m)) {
		for _, name := range names {
			marks[e.Key] += scenetest.Attr(e, name) + "; "
		}
	}
	return marks
}

// operation is what the engine's effects say about an operation of a client. end is 0 while it lasts.
type operation struct {
	start, end core.Time
	attempts   int
	hasFailed  bool
}

// clientRecord works out the marks from the effects alone.
type clientRecord struct {
	operations map[core.ClientID][]operation
	nodes      map[core.ClientID]core.NodeID
}

func (r clientRecord) observe(c *core.Cluster, effects core.Effects) {
	for _, effect := range effects {
		switch fx := effect.(type) {
		case core.ClientSent:
			if fx.Attempt == 1 {
				r.operations[fx.Client] = append(r.operations[fx.Client], operation{start: c.Now()})
			}
			list := r.operations[fx.Client]
			list[len(list)-1].attempts++
			if _, waits := c.Clients()[fx.Client-1].Waiting(); waits || r.nodes[fx.Client] == 0 {
				r.nodes[fx.Client] = fx.Node
			}
		case core.ClientDone:
			list := r.operations[fx.Client]
			list[len(list)-1].end, list[len(list)-1].hasFailed = c.Now(), fx.Result.Outcome != core.Answered
		}
	}
}

func (r clientRecord) marks(now, limitMs core.Time) map[string]string {
	marks := map[string]string{}
	for id, list := range r.operations {
		isSlow := func(i int) bool { return i >= 0 && list[i].end-list[i].start > limitMs*core.Millisecond }
		var waits, retried bool
		for i, op := range list {
			isRecent := op.end > 0 && now-op.end < 1000*core.Millisecond
			waits = waits || op.end == 0 && now-op.start > limitMs*core.Millisecond || isRecent && isSlow(i) && (op.attempts == 1 || op.hasFailed || isSlow(i-1))
			retried = retried || isRecent && op.attempts > 1
		}
		mark := "client-mark; client %v at %v; "
		if waits {
			mark = fmt.Sprintf("client-mark waits; client %%v at %%v, waited over %d ms; ", limitMs)
		} else if retried {
			mark = "client-mark retried; client %v at %v, had to retry; "
		}
		marks["mark."+id.String()] = fmt.Sprintf(mark, id, r.nodes[id])
	}
	return marks
}

func TestEachClientsMarkAgreesWithTheRecord(t *testing.T) {
	t.Parallel()
	faults := []string{"crash 1", "restart 1", "partition 1 | 2,3", "heal", "disk 2 5%", "disk 2 100%", "pause 3", "resume 3", "campaign 2"}
	var seen string
	for settings, limitMs := range timings {
		for seed := range uint64(suite.Sizes(2, 6, 30)) {
			m := underLoad(t, settings, seed, 3, 10)
			first := m.Session.Total()
			for i := range uint64(7) {
				_ = m.Do(faults[core.Draw(seed, i, 0, 0)%uint64(len(faults))]) // Some aren't possible.
				require.NoError(t, m.Do("run for 500ms"))
			}
			h, want := m.Session.History(), map[int]map[string]string{}
			c, err := core.NewCluster(h.Config())
			require.NoError(t, err)
			record := clientRecord{map[core.ClientID][]operation{}, map[core.ClientID]core.NodeID{}}
			for _, id := range h.Line() {
				effects, err := c.Do(h.Event(id))
				require.NoError(t, err)
				record.observe(c, effects)
				if c.Events() >= first && c.Events()%61 == 0 {
					want[c.Events()] = record.marks(c.Now(), limitMs)
				}
			}
			events := slices.Sorted(maps.Keys(want))
			backwards := slices.Clone(events)
			slices.Reverse(backwards)
			for _, event := range slices.Concat(backwards, events) {
				require.NoError(t, m.Seek(event))
				require.Equal(t, want[event], clientMarks(m, "class", "aria-label"), "%s, seed %d, event %d", settings, seed, event)
				seen += fmt.Sprint(want[event])
			}
		}
	}
	require.Contains(t, seen, "waited over 100 ms")
	require.Contains(t, seen, "waited over 30 ms")
	require.Contains(t, seen, "had to retry")
}

func TestAClientsMarkAfterEachKindOfOperation(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		faults []string // one for each operation; NODE is the client's node
		want   string
	}{
		"it gave up":              {[]string{"power-cut"}, "waited over 100 ms"},
		"it was refused once":     {[]string{"crash NODE"}, "had to retry"},
		"it was slow and moved":   {[]string{"pause NODE"}, "had to retry"},
		"it was slow twice":       {[]string{"pause NODE", "pause NODE"}, "waited over 100 ms"},
		"it was slow at its node": {[]string{"link latency-min-us=60000 latency-max-us=60000"}, "waited over 100 ms"},
	} {
		m := underLoad(t, "async-storage-writes=true", 1, 5, 1)
		finishOperation := func() {
			ended := func() int { total := m.Session.Story().Clients().Total(); return total.Answers + total.Failures }
			for before := ended(); ended() == before; {
				require.NoError(t, m.Do("run for 5ms"))
			}
		}
		finishOperation()
		for _, fault := range row.faults {
			require.NoError(t, m.Do(strings.ReplaceAll(fault, "NODE", fmt.Sprint(uint64(m.Session.Frame.Clients[0].Node)))))
			finishOperation()
		}
		assert.Contains(t, fmt.Sprint(clientMarks(m, "aria-label")), row.want, name)
	}
}

// requireSteadyMarks runs the cluster for some seconds, and returns the marks, which must not change. A mark that stands out
// does so for a second unless its client retries, so the samples can't miss a change.
func requireSteadyMarks(t *testing.T, m *app.Model, seconds int) string {
	first := clientMarks(m, "class", "transform")
	require.Len(t, first, 10)
	for range 10 * seconds {
		require.NoError(t, m.Do("run for 100ms"))
		require.Equal(t, first, clientMarks(m, "class", "transform"), m.Session.History().Config().String())
	}
	return fmt.Sprint(first)
}

func TestNoClientsMarkChangesInAHealthyCluster(t *testing.T) {
	t.Parallel()
	for settings := range timings {
		for seed := range uint64(suite.Sizes(2, 6, 30)) {
			marks := requireSteadyMarks(t, underLoad(t, settings, seed, []int{5, 3}[seed%2], 10), 5)
			require.Equal(t, 10, strings.Count(marks, "client-mark;"))
		}
	}
}

func TestTheClientsOfASlowMajorityStandOutSteadily(t *testing.T) {
	t.Parallel()
	for settings := range timings {
		m := underLoad(t, settings, 1, 3, 10)
		for _, command := range []string{"disk 2 3%", "disk 3 3%", "run for 3s"} {
			require.NoError(t, m.Do(command))
		}
		for range 20 {
			require.NoError(t, m.Do("run for 100ms"))
			require.Equal(t, 10, strings.Count(fmt.Sprint(clientMarks(m, "class")), "waits"), settings)
		}
	}
}

func TestOnlyTheClientsBehindAWallStandOut(t *testing.T) {
	t.Parallel()
	for settings := range timings {
		m := underLoad(t, settings, 1, 5, 20)
		require.NoError(t, m.Do("partition 1,2,3 | 4,5"))
		stoodOut := map[string]bool{}
		for _, mark := range clientMarks(m, "aria-label") {
			if strings.Contains(mark, "S4") || strings.Contains(mark, "S5") {
				stoodOut["mark."+strings.Fields(mark)[1]] = false
			}
		}
		behind := len(stoodOut)
		require.Positive(t, behind)
		for range 14 {
			require.NoError(t, m.Do("run for 50ms"))
			for key, class := range clientMarks(m, "class") {
				if class != "client-mark; " {
					stoodOut[key] = true
				}
			}
		}
		require.Len(t, stoodOut, behind, settings)
		require.NotContains(t, slices.Collect(maps.Values(stoodOut)), false, settings)
	}
}

func TestEveryClientHasASeatOfItsOwn(t *testing.T) {
	t.Parallel()
	for _, nodes := range []int{1, 3, 5, 9} {
		m := underLoad(t, "etcd", 1, nodes, core.ClientsMax)
		for _, fault := range []string{"run for 1ms", "partition 1 | " + strings.Join(strings.Split("23456789"[:nodes-1], ""), ","), "crash 2", "crash 3"} {
			_ = m.Do(fault) // One node can't have these faults.
			require.NoError(t, m.Do("run for 700ms"))
			for _, size := range []stage.Size{{Width: 390, Height: 380}, {Width: 947, Height: 380}, {Width: 1000, Height: 500}} {
				pagetest.Send(t, m, app.Resize{Root: ui.RootStage, Size: size})
				for range 2 {
					pagetest.Press(t, m, action.TogglePresenting)
					requireClearSeats(t, m, fmt.Sprintf("%d nodes, %s, %v, %s", nodes, fault, size, m.Stage.Plan().TablePlace()))
				}
			}
		}
	}
}

func requireClearSeats(t *testing.T, m *app.Model, where string) {
	s, plan := scene.Draw(m), m.Stage.Plan()
	var taken []circle
	for _, at := range plan.Nodes {
		taken = append(taken, circle{at.X, at.Y, plan.Radius})
	}
	require.Len(t, marksIn(s), core.ClientsMax, where)
	require.Contains(t, scenetest.Words(m, "key."), "waited over 30 ms", where)
	for _, e := range marksIn(s) {
		x, y := scenetest.Place(t, e)
		mark := circle{x, y, 14 * scaleOf(t, e)}
		require.False(t, slices.ContainsFunc(taken, func(c circle) bool { return c.apart(mark) < 0 }), where)
		require.False(t, plan.TouchesWall(stage.BoxAround(stage.Pixel{X: x, Y: y}, 2*mark.r, 2*mark.r)), where)
		require.Zero(t, plan.View.Grown(-mark.r).Distance(stage.Pixel{X: x, Y: y}), where)
		require.True(t, plan.Table.X <= plan.Size.Width && !plan.HasRows() || x+mark.r <= plan.Table.X, where)
		taken = append(taken, mark)
	}
}
