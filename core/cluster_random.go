package core

import (
	"math/bits"

	"glassraft/core/internal/splitmix"
)

// Each random number is a pure function of the seed, a purpose and a few keys. It never
// depends on earlier numbers. So an event on one node cannot change another node's random
// numbers.

// randomPurpose says what a random number is for. Different purposes get independent numbers.
type randomPurpose uint64

const (
	purposeElectionTimeout randomPurpose = iota + 1
	purposeLatency
	purposeLongTail
	purposeLoss
	purposeDuplicate
	purposeReorder
	purposeReorderDelay
	purposeOperation
	purposeClient
	purposeExternal
)

// randomBits returns 64 pseudo-random bits that depend only on the seed, the purpose and three keys, such as a message's id.
func randomBits(seed uint64, p randomPurpose, a, b, c uint64) uint64 {
	return splitmix.Sum(seed, uint64(p), a, b, c)
}

// Draw is a stateless pseudo-random generator for code outside the cluster. It returns 64
// uniformly distributed bits that depend only on its arguments: a seed, a constant that
// names the purpose, and two keys.
func Draw(seed, purpose, a, b uint64) uint64 {
	return randomBits(randomBits(seed, purposeExternal, purpose, 0, 0), purposeExternal, a, b, 0)
}

// scaleToRange maps a random number to [low, high]. The modulo bias is below 2^-40 for the ranges
// in use.
func scaleToRange(random uint64, low, high int64) int64 {
	return low + int64(random%uint64(high-low+1))
}

// electionTimeout returns the number of ticks after which a node starts an election. Like
// the library, it draws a new timeout whenever the term or the role changes, but the same
// change always draws the same timeout.
func electionTimeout(seed uint64, o Options, id NodeID, term Term, role Role) int {
	d := randomBits(seed, purposeElectionTimeout, uint64(id), uint64(term), uint64(role))
	return int(scaleToRange(d, int64(o.ElectionTick), int64(o.ElectionTickTop)))
}

// randomBitsForMessage returns the random number for one message and purpose.
func randomBitsForMessage(seed uint64, p randomPurpose, id MsgID) uint64 {
	return randomBits(seed, p, uint64(id.From), uint64(id.Seq), uint64(id.Copy))
}

// faultOccurs decides whether a fault with the given probability affects this message.
func faultOccurs(seed uint64, p randomPurpose, id MsgID, probability Permille) bool {
	return scaleToRange(randomBitsForMessage(seed, p, id), 1, 1000) <= int64(probability)
}

// messageLatency returns how long a message is in flight.
func messageLatency(seed uint64, l *Link, id MsgID) Time {
	t := Time(scaleToRange(randomBitsForMessage(seed, purposeLatency, id), int64(l.LatencyMin), int64(l.LatencyMax)))
	if l.LongTail {
		// Each further doubling is half as likely. Stop after 6 doublings (a factor of 64),
		// because longer delays would be too rare to observe.
		const doublingsMax = 6
		doublings := min(bits.TrailingZeros64(randomBitsForMessage(seed, purposeLongTail, id)), doublingsMax)
		t = min(l.LatencyMin+(t-l.LatencyMin)<<doublings, DelayMax)
	}
	return t
}

// reorderDelay returns how much longer a reordered message is in flight: up to three times the
// longest latency.
func reorderDelay(seed uint64, l *Link, id MsgID) Time {
	return Time(scaleToRange(randomBitsForMessage(seed, purposeReorderDelay, id), 1, max(3*int64(l.LatencyMax), 1)))
}

// operationLatency returns how long an operation takes at normal speed.
func operationLatency(seed uint64, d Disk, id OpID, apply bool) Time {
	low, high := d.WriteMin, d.WriteMax
	if apply {
		low, high = d.ApplyMin, d.ApplyMax
	}
	random := randomBits(seed, purposeOperation, uint64(id.Node), uint64(id.Seq), 0)
	return Time(scaleToRange(random, int64(low), int64(high)))
}
