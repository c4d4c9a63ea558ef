package core

import (
	"math/bits"

	"glassraft/core/internal/splitmix"
)

// Randomness is a pure function of the seed and of what is drawn, never of earlier draws.
// So an event on one node cannot change what another node draws.

// purpose separates draws for different things.
type purpose uint64

const (
	drawElectionTimeout purpose = iota + 1
	drawLatency
	drawTail
	drawLoss
	drawDuplicate
	drawReorder
	drawDetour
	drawOperation
	drawClient
	drawOutside
)

// draw returns 64 pseudo-random bits that depend only on the seed, the purpose and three keys, such as a message's id.
func draw(seed uint64, p purpose, a, b, c uint64) uint64 {
	return splitmix.Sum(seed, uint64(p), a, b, c)
}

// Draw returns 64 uniformly distributed bits for code outside the cluster, from a seed
// and what is drawn.
func Draw(seed, what, a, b uint64) uint64 {
	return draw(draw(seed, drawOutside, what, 0, 0), drawOutside, a, b, 0)
}

// within maps a draw to [low, high]. The remainder's bias is below 2^-40 for the ranges
// in use.
func within(drawn uint64, low, high int64) int64 {
	return low + int64(drawn%uint64(high-low+1))
}

// electionTimeout returns the number of ticks after which a node starts an election. Like
// the library, it draws a new timeout whenever the term or the role changes, but the same
// change always draws the same timeout.
func electionTimeout(seed uint64, o Options, id NodeID, term Term, role Role) int {
	d := draw(seed, drawElectionTimeout, uint64(id), uint64(term), uint64(role))
	return int(within(d, int64(o.ElectionTick), int64(o.ElectionTickTop)))
}

// drawMessage draws for one message.
func drawMessage(seed uint64, p purpose, id MsgID) uint64 {
	return draw(seed, p, uint64(id.From), uint64(id.Seq), uint64(id.Copy))
}

// happens draws whether a fault that affects this share of messages affects this one.
func happens(seed uint64, p purpose, id MsgID, share Permille) bool {
	return within(drawMessage(seed, p, id), 1, 1000) <= int64(share)
}

// latency returns how long a message is in flight.
func latency(seed uint64, l *Link, id MsgID) Time {
	t := Time(within(drawMessage(seed, drawLatency, id), int64(l.LatencyMin), int64(l.LatencyMax)))
	if l.LongTail {
		// Each further doubling is half as likely. Stop at 6, which is 64 times the usual
		// latency: rarer ones would never be seen.
		const doublingsMax = 6
		doublings := min(bits.TrailingZeros64(drawMessage(seed, drawTail, id)), doublingsMax)
		t = min(l.LatencyMin+(t-l.LatencyMin)<<doublings, DelayMax)
	}
	return t
}

// detour returns how much longer a reordered message is in flight: up to three times the
// longest latency.
func detour(seed uint64, l *Link, id MsgID) Time {
	return Time(within(drawMessage(seed, drawDetour, id), 1, max(3*int64(l.LatencyMax), 1)))
}

// duration returns how long an operation takes at normal speed.
func duration(seed uint64, d Disk, id OpID, apply bool) Time {
	least, most := d.WriteMin, d.WriteMax
	if apply {
		least, most = d.ApplyMin, d.ApplyMax
	}
	return Time(within(draw(seed, drawOperation, uint64(id.Node), uint64(id.Seq), 0), int64(least), int64(most)))
}
