package bench

import (
	"runtime"
	"slices"
	"time"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/history"
	"glassraft/core/schedule"
	"glassraft/core/script"
)

// historyResult holds the speed of virtual time, and the time and memory that a history needs.
type historyResult struct {
	// IdleSpeed is how many virtual seconds pass in a real second, in a cluster of five
	// nodes with a leader and no requests. It includes the checks. IdleSpeedAsync is the
	// same with asynchronous storage writes.
	IdleSpeed, IdleSpeedAsync float64
	// The Seek times are for jumps between random events of a history of Events events:
	// the median, the 95th percentile and the maximum.
	Events                             int
	SeekMedianMs, SeekP95Ms, SeekMaxMs float64
	// BranchMs is the time to jump from the start to the last event and to branch
	// there.
	BranchMs float64
	// MemoryMB is the memory of a history of LongEvents events, including its
	// checkpoints and its checker.
	LongEvents int
	MemoryMB   float64
	SavedKB    float64 // size of that history as script.Save writes it
}

const (
	seekHistoryEvents = 10_000
	longHistoryEvents = 100_000
	seekCount         = 400
)

// measureHistory measures on five nodes; the histories also have three active clients.
func measureHistory() historyResult {
	t := historyResult{
		Events:         seekHistoryEvents,
		LongEvents:     longHistoryEvents,
		IdleSpeed:      measureIdleSpeed(false),
		IdleSpeedAsync: measureIdleSpeed(true),
	}
	h := buildHistory(seekHistoryEvents)
	times := make([]float64, seekCount)
	for i := range times {
		id := history.EventID(core.Draw(1, 2, uint64(i), 0)%seekHistoryEvents + 1)
		start := time.Now()
		must(h.Seek(id))
		times[i] = millisSince(start)
	}
	slices.Sort(times)
	t.SeekMedianMs, t.SeekP95Ms, t.SeekMaxMs = times[seekCount/2], times[seekCount*95/100], times[seekCount-1]

	must(h.Seek(history.Start))
	start := time.Now()
	must(h.Seek(seekHistoryEvents))
	_, err := h.Do(core.AddNodes{Count: 1})
	must(err)
	t.BranchMs = millisSince(start)

	before := heapMB()
	h = buildHistory(longHistoryEvents)
	t.MemoryMB = heapMB() - before
	t.SavedKB = float64(len(script.Save(h))) / 1e3
	return t
}

func millisSince(since time.Time) float64 { return time.Since(since).Seconds() * 1000 }

// heapMB returns the size of all reachable objects, in millions of bytes.
func heapMB() float64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc) / 1e6
}

// buildHistory returns a history with the given number of events: clients send requests to five
// nodes, which compact their logs regularly.
func buildHistory(events int) *history.History {
	config := core.Defaults()
	config.Options.AsyncStorageWrites = true
	h, err := history.New(config, func() core.Observer { return check.New() })
	must(err)
	do := func(e core.Event) error { _, err := h.Do(e); return err }
	must(do(core.AddNodes{Count: 5, Voters: []core.NodeID{1, 2, 3, 4, 5}}))
	must(do(core.AddClients{Count: 3, Options: core.DefaultClient()}))
	o := schedule.Options{CompactAfter: 200}
	_, err = o.Run(h.Cluster(), do, func(c *core.Cluster) bool { return c.Events() >= events }, events)
	must(err)
	return h
}

// measureIdleSpeed returns how many virtual seconds of a quiet cluster pass in a real second.
func measureIdleSpeed(async bool) float64 {
	config := core.Defaults()
	config.Options.AsyncStorageWrites = async
	c, err := core.NewCluster(config)
	must(err)
	checker := check.New()
	do := func(e core.Event) error {
		effects, err := c.Do(e)
		if err == nil {
			checker.Observe(c, e, effects)
		}
		return err
	}
	must(do(core.AddNodes{Count: 5, Voters: []core.NodeID{1, 2, 3, 4, 5}}))
	const warmUp, span, eventsMax = 5_000 * core.Millisecond, 50_000 * core.Millisecond, 100_000
	_, err = schedule.Options{}.RunFor(c, do, warmUp, eventsMax)
	must(err)
	rates := make([]float64, 5)
	for i := range rates {
		start := time.Now()
		_, err = schedule.Options{}.RunFor(c, do, span, eventsMax)
		must(err)
		rates[i] = float64(span) / float64(1000*core.Millisecond) / time.Since(start).Seconds()
	}
	return median(rates)
}
