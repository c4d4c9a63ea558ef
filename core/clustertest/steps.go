package clustertest

import (
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/script"
	"glassraft/fsm"
)

// A step waits for up to baseWait of virtual time, which is enough for dozens of elections. If a node's election
// timeout exceeds baseElectionTimeout, the wait grows in proportion.
const (
	baseWait            = 10_000 * core.Millisecond
	baseElectionTimeout = 300 * core.Millisecond
)

// Write sends a request to a node and waits for the state machine's response. The test fails if there is no response,
// or if the key-value store responds with an error. The store accepts requests such as "set x 5" and "append x a". A
// request prefixed with a client name and a sequence number, such as "@alice/1 append x a", can be retried and takes
// effect only once.
func (c *Cluster) Write(node core.NodeID, request string) fsm.Response {
	c.t.Helper()
	return c.ask(core.Propose{Node: node, Request: request})
}

// Read asks a node for the linearizable value of a key, and waits for the answer. The test fails if none comes.
func (c *Cluster) Read(node core.NodeID, key string) fsm.Response {
	c.t.Helper()
	m := c.Node(node).Machine()
	if _, canRead := m.(interface{ Get(string) (string, bool) }); m != nil && !canRead {
		c.fatalf("Read needs a method Get(key string) (string, bool) of %T", m)
	}
	return c.ask(core.Read{Node: node, Key: key})
}

func (c *Cluster) ask(request core.Event) fsm.Response {
	c.t.Helper()
	handle := c.Do(request)
	c.finishStep(request, c.runUntil("an answer", handle.Done))
	result := handle.Result()
	isInvalid := !c.hasOwnMachine && result.Response.Status == fsm.StatusError
	if result.Outcome != core.Answered || isInvalid {
		c.fatalf("%v: %v%s", request, result, c.whyDropped(request, result))
	}
	if result.Response.Status == fsm.StatusError {
		c.verdict.SeeRejection()
	}
	return result.Response
}

// whyDropped returns a hint to append to the error message if the leader was unable to accept a write, or "".
func (c *Cluster) whyDropped(request core.Event, result core.Result) string {
	leader, err := c.cluster().Node(c.Node(core.NodeOf(request)).State().Leader)
	isLostWrite := request.Kind() == core.KindPropose && result.Outcome != core.Answered
	if !isLostWrite || err != nil || !leader.IsLeader() {
		return ""
	}
	if to, isHandingOver := leader.Transferee(); isHandingOver {
		return fmt.Sprintf("; %v is handing over to %v, so call WaitForLeader first", leader.ID(), to)
	}
	if _, isMember := leader.RaftStatus().Progress[uint64(leader.ID())]; !isMember {
		return fmt.Sprintf("; %v was removed but stays in office, so crash it, or set step-down-on-removal=true", leader.ID())
	}
	return ""
}

// Crash stops a node. It keeps only what is on its disk.
func (c *Cluster) Crash(node core.NodeID) {
	c.t.Helper()
	c.Do(core.Crash{Node: node})
}

// Restart starts a node that is down.
func (c *Cluster) Restart(node core.NodeID) {
	c.t.Helper()
	c.Do(core.Restart{Node: node})
}

// Partition cuts a group of nodes off from all others. It replaces any earlier partition.
func (c *Cluster) Partition(group ...core.NodeID) {
	c.t.Helper()
	partition := core.Partition{Groups: [][]core.NodeID{group}}
	if !c.setLinks(partition) { // Random faults may have made these cuts, and would repair them. So make them again.
		c.Heal()
		c.setLinks(partition)
	}
}

// Heal repairs all links that are cut, if any.
func (c *Cluster) Heal() {
	c.t.Helper()
	c.setLinks(core.Heal{})
}

// setLinks is like Do, but doesn't fail if the event changes no link. After random faults, a test can't know which
// links are cut.
func (c *Cluster) setLinks(e core.Event) (changed bool) {
	c.t.Helper()
	err := c.execute(script.Do{Event: e}).Err
	if errors.Is(err, core.ErrNothingNew) {
		return false
	}
	c.finishStep(e, err)
	return true
}

// WaitUntil runs the cluster until condition returns true. For example, pass a handle's Done method. Like every step
// that waits, it fails after ten seconds of virtual time, or proportionally later if the election timeout is long. For
// a condition in the script language, use Play("run until S3.applied = 5").
func (c *Cluster) WaitUntil(condition func() bool) {
	c.t.Helper()
	c.finishStep("WaitUntil", c.runUntil("the condition", condition))
}

// WaitForLeader runs the cluster until a leader can reach a majority and all the voters that it can reach follow it,
// and returns that leader. It waits for any leadership transfer to end. It may return a leader that was removed from
// the cluster but hasn't stepped down, and that therefore rejects writes.
func (c *Cluster) WaitForLeader() (leader core.NodeID) {
	c.t.Helper()
	c.finishStep("WaitForLeader", c.runUntil("a leader with a majority", func() bool {
		for _, n := range c.cluster().Nodes() {
			_, isHandingOver := n.Transferee()
			isInOffice := n.IsLeader() && !n.Frozen() && !isHandingOver
			if isInOffice && c.isFollowed(n) {
				leader = n.ID()
			}
		}
		return leader != 0
	}))
	return leader
}

// isFollowed reports whether the voters that a leader can talk to are a majority, and all follow it.
func (c *Cluster) isFollowed(leader *core.Node) bool {
	voters := membership.VotersOf(leader.Membership())
	var followers []core.NodeID
	for _, n := range c.cluster().Nodes() {
		isCutOff := ledger.IsBlocked(c.cluster(), leader.ID(), n.ID()) || ledger.IsBlocked(c.cluster(), n.ID(), leader.ID())
		isRunning := n.Up() && !n.Frozen()
		if isCutOff || !isRunning || !voters.All().Has(n.ID()) {
			continue
		}
		if n.State().Leader != leader.ID() {
			return false
		}
		followers = append(followers, n.ID())
	}
	return voters.IsQuorum(nodeset.Of(followers...))
}

// runUntil applies the events that the scheduler picks until holds returns true. If virtual time stops advancing, the
// history's limit on the number of events ends the loop.
func (c *Cluster) runUntil(what string, holds func() bool) error {
	defer c.runner.SetActor(history.UserScript)
	waitMax := c.waitMax()
	deadline := c.cluster().Now() + waitMax
	for !holds() {
		e, isPossible := c.runner.Weather().Next(c.cluster())
		switch {
		case !isPossible:
			return fmt.Errorf("still waiting for %s, but nothing can happen any more", what)
		case c.cluster().Now() > deadline:
			return fmt.Errorf("still waiting for %s after %v", what, waitMax)
		}
		c.runner.SetActor(history.Scheduled(c.runner.Weather(), e).Actor) // Random faults repair only their own.
		if err := c.execute(script.Do{Event: e}).Err; err != nil {
			return err
		}
	}
	return nil
}

// waitMax returns how long a step may wait.
func (c *Cluster) waitMax() core.Time {
	timeout := baseElectionTimeout
	for _, n := range c.cluster().Nodes() {
		timeout = max(timeout, core.Time(n.Options().ElectionTickTop)*n.TickLength())
	}
	return timeout / core.Millisecond * baseWait / (baseElectionTimeout / core.Millisecond)
}
