package figure16

import (
	"fmt"

	"glassraft/core"
)

// TimeoutRange is one range of election timeouts, which is one curve of the published figure.
type TimeoutRange struct {
	Low, High core.Time // Timeouts are drawn from Low to High, both included. Invariant: Low <= High.
	TrialsMax int       // the maximum number of trials
	Published string    // the result that the paper states for this range; "" if the paper only shows a curve
}

// String returns the range as the paper writes it: "150-155".
func (s TimeoutRange) String() string {
	return fmt.Sprintf("%d-%d", s.Low/core.Millisecond, s.High/core.Millisecond)
}

// heartbeatInterval returns the leader's heartbeat interval.
func (s TimeoutRange) heartbeatInterval() core.Time { return s.Low / 2 }

// TimeoutRanges returns the ranges of the upper graph, then those of the lower graph. The last range of
// both graphs is the same, so it is listed once.
func TimeoutRanges() []TimeoutRange {
	const ms = core.Millisecond
	return []TimeoutRange{
		{Low: 150 * ms, High: 150 * ms, TrialsMax: 100, Published: "all above 10000"},
		{Low: 150 * ms, High: 151 * ms, TrialsMax: 1000},
		{Low: 150 * ms, High: 155 * ms, TrialsMax: 1000, Published: "median 287"},
		{Low: 150 * ms, High: 175 * ms, TrialsMax: 1000},
		{Low: 150 * ms, High: 200 * ms, TrialsMax: 1000, Published: "max 513"},
		{Low: 150 * ms, High: 300 * ms, TrialsMax: 1000},
		{Low: 12 * ms, High: 24 * ms, TrialsMax: 1000, Published: "mean 35, max 152"},
		{Low: 25 * ms, High: 50 * ms, TrialsMax: 1000},
		{Low: 50 * ms, High: 100 * ms, TrialsMax: 1000},
		{Low: 100 * ms, High: 200 * ms, TrialsMax: 1000},
	}
}

// BroadcastTime is the paper's broadcastTime, the round trip of a request, divided into network and disk time.
type BroadcastTime struct {
	LatencyMin, LatencyMax core.Time // latency of every message
	Write                  core.Time // disk write before a MsgVoteResp or MsgAppResp is sent
	// WriteFirst makes a candidate write to disk before it sends its requests, as happens if a
	// Ready is processed in one go (see raft.Ready.Messages).
	WriteFirst bool
}

// Options are the options of the trials that are the same for every range of timeouts.
type Options struct {
	Seed        uint64
	Trials      int
	Tick        core.Time
	DowntimeMax core.Time // a trial without a new leader ends after this time
	Broadcast   BroadcastTime
	EqualLogs   bool // give all followers the leader's whole log before the crash
	// Observe is called with every event; may be nil.
	Observe func(*core.Cluster, core.Event, core.Effects)
}

// Defaults returns the options of the published table. The package's documentation gives the
// reasons.
func Defaults() Options {
	return Options{
		Seed:        1,
		Trials:      1000,
		Tick:        core.Millisecond / 10,
		DowntimeMax: 10_000 * core.Millisecond,
		Broadcast:   BroadcastTime{LatencyMin: 100, LatencyMax: 300, Write: 14_600},
	}
}
