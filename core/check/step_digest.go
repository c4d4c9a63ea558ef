package check

import "glassraft/core"

// This file hashes the state of the step checks. The exhaustive search in core/find skips states that it has already
// visited, and the cluster's own hash is not enough to recognize them. For example, if raft had a bug, it could be in
// the same state whether or not a vote had arrived. Becoming leader would then be legal in one run and a violation in
// the other, so the search must explore both.

// digest is a hash of a sequence of numbers.
type digest uint64

func (d digest) add(a, b uint64) digest { return digest(core.Draw(uint64(d), 0, a, b)) }

func bit(set bool) uint64 {
	if set {
		return 1
	}
	return 0
}

// StepDigest returns a hash of the state of the single-step checks, or 0 if they are off.
func (c *Checker) StepDigest() uint64 {
	var d digest
	if c.mistakeCount == 0 {
		for i := range c.steps.nodes {
			d = c.steps.nodes[i].addTo(d)
		}
	}
	return uint64(d)
}

// addTo adds to d everything that can affect the check of a later step and is not already in core.Cluster.Digest. The
// rules use ticks and event numbers only in comparisons, so it hashes tick differences and the relative order of events
// instead of absolute values. It hashes peers and heartbeats only for a leader, because winning an election resets
// them.
func (k *knowledge) addTo(d digest) digest {
	d = d.add(uint64(k.log.snapshotIndex), uint64(k.log.last))
	for _, run := range k.log.runs {
		d = d.add(uint64(run.first), uint64(run.term))
	}
	d = d.add(uint64(k.config.voters.Incoming), uint64(k.config.voters.Outgoing))
	d = d.add(uint64(k.config.learners), uint64(k.config.learnersNext))
	d = d.add(bit(k.config.autoLeave), bit(k.termWentBack)).add(uint64(k.votes), uint64(k.highestLed))
	d = d.add(uint64(k.handedVote.Term), uint64(k.handedVote.Node))
	leaseLeft := 0
	if k.state.Leader != 0 {
		leaseLeft = max(k.leaseEnd-k.ticks, 0)
	}
	d = d.add(uint64(k.handedApply), uint64(leaseLeft))
	var reads digest // a sum, which does not depend on the order of a map
	for id, read := range k.reads {
		h := digest(id.Node).add(uint64(id.Seq), 0)
		h = h.add(uint64(read.commit), uint64(read.copies))
		reads += h.add(k.readsUpTo(read.event), 0)
	}
	d = d.add(uint64(reads), 0)
	if k.state.Role != core.Leader {
		return d
	}
	var heartbeats digest
	for context, event := range k.heartbeats {
		h := digest(0).add(k.readsUpTo(event), 0)
		for i := range len(context) {
			h = h.add(uint64(context[i]), 0)
		}
		heartbeats += h
	}
	d = d.add(uint64(heartbeats), 0).add(uint64(k.ticks-k.silenceCountsFrom), bit(k.ledBefore))
	for _, p := range k.peers {
		d = d.add(uint64(p.acknowledged), uint64(k.ticks-p.heardTick)).add(k.readsUpTo(p.confirmedEvent), 0)
	}
	return d
}

// readsUpTo returns how many of the waiting reads arrived no later than an event.
func (k *knowledge) readsUpTo(event int) (count uint64) {
	for _, read := range k.reads {
		count += bit(read.event <= event)
	}
	return count
}
