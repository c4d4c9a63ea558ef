package playback

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/view"
	"glassraft/wasm/internal/apptest"
)

// played returns the history of a script.
func played(t *testing.T, text string) *history.History {
	s := apptest.New(t).Session
	require.NoError(t, s.Load("glassraft 1\n"+text+"\n"))
	return s.History()
}

func TestTheHighlightIsTheLastOfTheMostImportantEvents(t *testing.T) {
	t.Parallel()
	const leading = "add-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\npropose 1 set x 1\n"
	from := played(t, leading).At()
	const commit = "process-ready 1\nstabilize 2\ndeliver-msgs 1\n"
	for want, text := range map[string]string{
		"cut 2 3":         "cut 1 2\ncut 2 3\ntick 2",
		"snapshot 2":      "snapshot 2\ncut 2 3",
		"deliver 2.4 now": commit + "snapshot 2",
		"crash 3":         "crash 3\n" + commit,
	} {
		h := played(t, leading+text)
		p := New(h, from, h.At())
		require.Equal(t, want, h.Event(p.Highlight()).String())
	}
}

func TestOnlyTheFirstEventOfAKindGetsTime(t *testing.T) {
	t.Parallel()
	const leading = "add-nodes 2 voters=(1,2)\ncampaign 1\nstabilize\n"
	const heartbeat = "tick-heartbeat 1\nstabilize\n"
	for name, row := range map[string]struct {
		before, text string
		want         []string // the keyframes around each gap, the event at its end, and its length
	}{
		"heartbeats alone": {leading, heartbeat + heartbeat, []string{
			"2-3 deliver 1.4 now: 800", "0-3 deliver 1.4 now: 150", "4-5 deliver 2.4 now: 800", "3-5 deliver 2.4 now: 150",
		}},
		"heartbeats and a write": {leading, "propose 1 set x 1\nstabilize\n" + heartbeat, []string{
			"2-3 deliver 1.4 now: 800", "0-3 deliver 1.4 now: 150", "4-5 deliver 2.4 now: 800", "3-5 deliver 2.4 now: 150",
			"6-7 deliver 1.5 now: 450",
		}},
		"a turning point before the playback": {leading + "crash 2\n", "cut 1 2\ncut 2 1", nil},
		"writes of two nodes": {"config async-storage-writes=true\nadd-nodes 2 voters=(1,2)\ncampaign 1\ncampaign 2\nprocess-ready 1 2\n",
			"process-append-thread 1\nprocess-append-thread 2", []string{"0-1 process-append-thread 1: 150", "1-2 process-append-thread 2: 150"}},
		"a dropped message": {leading + "tick-heartbeat 1\nprocess-ready 1\n", "drop 1.4", nil},
		"disk writes": {"config async-storage-writes=true\nadd-nodes 1 voters=(1)\n", "campaign 1\nstabilize", []string{
			"1-2 process-ready 1: 450", "2-3 process-append-thread 1 now: 150", "3-4 process-ready 1: 450",
		}},
	} {
		from, h := played(t, row.before).At(), played(t, row.before+row.text)
		p := New(h, from, h.At())
		var got []string
		for _, g := range p.findGaps(h) {
			got = append(got, fmt.Sprintf("%d-%d %v: %v", g.from, g.to, h.Event(p.keyframes[g.to].event), g.ms))
		}
		require.Equal(t, row.want, got, name)
	}
}

func TestAPlaybackIsStretchedOrShortenedToFit(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		nowMs [2]core.Time
		gaps  []gap
		want  [2]float64
	}{
		"no time at all":              {[2]core.Time{0, 0}, nil, [2]float64{0, 0}},
		"at most doubled":             {[2]core.Time{5, 10}, nil, [2]float64{200, 400}},
		"stretched to 1.2 s":          {[2]core.Time{10, 50}, nil, [2]float64{240, 1200}},
		"a gap":                       {[2]core.Time{10, 50}, []gap{{0, 1, 800}, {0, 2, 100}}, [2]float64{800, 1600}},
		"a lower pace keeps the gaps": {[2]core.Time{0, 200}, []gap{{0, 1, 700}}, [2]float64{700, 3900}},
		"too many gaps":               {[2]core.Time{0, 0}, []gap{{0, 1, 2000}, {1, 2, 6000}}, [2]float64{1000, 4000}},
	} {
		p := Model{keyframes: []keyframe{{}, {virtualTime: row.nowMs[0] * core.Millisecond}, {virtualTime: row.nowMs[1] * core.Millisecond}}}
		p.schedule(row.gaps)
		require.InDeltaSlice(t, row.want[:], []float64{p.keyframes[1].atMs, p.keyframes[2].atMs}, 1e-6, name)
	}
}

func TestAMessageFliesOnFromWhereItWas(t *testing.T) {
	t.Parallel()
	id := core.MsgID{From: 1, Seq: 1}
	p := Model{keyframes: []keyframe{{virtualTime: 100}, {virtualTime: 200, atMs: 1000}}, flights: map[core.MsgID]flight{id: {arrived: 1}}, playedMs: 500}
	for name, row := range map[string]struct {
		message view.Message
		want    float64
	}{
		"sent during the playback": {view.Message{ID: id, Sent: 150, Due: 200}, 0.5},
		"a quarter of the way":     {view.Message{ID: id, Sent: 75, Due: 175}, 0.625},
		"overdue":                  {view.Message{ID: id, Sent: 50, Due: 100}, 0.5},
		"it arrives later":         {view.Message{}, 0},
	} {
		fraction, arrives := p.FlightProgress(&row.message)
		require.Equal(t, []any{row.want, row.want > 0}, []any{fraction, arrives}, name)
	}
}
