package clustertest

import (
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/core/internal/ledger"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/script"
	"glassraft/fsm"
)

// A step waits for waitUsual of virtual time if elections time out within timeoutUsual. That is enough for dozens of them.
const (
	baseWait            = 10_000 * core.Millisecond
	baseElectionTimeout = 300 * core.Millisecond
)

// Write sends a request to a node, and waits for the state machine's answer. The test fails if none comes, or if the key-value store
// answers with an error. That store takes requests such as "set x 5" and "append x a". One with a client's name and a sequence number,
// such as "@alice/1 append x a", can be retried, and takes effect once.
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
	isInvalid := c.machine == nil && result.Response.Status == fsm.StatusError
	if result.Outcome != core.Answered || isInvalid {
		c.fatalf("%v: %v%s", request, result, c.whyDropped(request, result))
	}
	return result.Response
}

// whyDropped returns a clause that says why the leader has not taken a write, or "".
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
	c.setLinks(core.Partition{Groups: [][]core.NodeID{group}})
}

// Heal repairs all links that are cut, if any.
func (c *Cluster) Heal() {
	c.t.Helper()
	c.setLinks(core.Heal{})
}

// setLinks is like Do, but accepts that the links are that way already. After random faults, a test can't know.
func (c *Cluster) setLinks(e core.Event) {
	c.t.Helper()
	if err := c.execute(script.Do{Event: e}).Err; !errors.Is(err, core.ErrNothingNew) {
		c.finishStep(e, err)
	}
}

// WaitUntil runs the cluster until a condition holds, such as the method Done of a handle. Like every step that waits, it fails after ten
// seconds of virtual time, or more in proportion to a longer election timeout.
// For a condition of the script language, use Play("run until S3.applied = 5").
func (c *Cluster) WaitUntil(condition func() bool) {
	c.t.Helper()
	c.finishStep("WaitUntil", c.runUntil("the condition", condition))
}

// WaitForLeader runs the cluster until a leader reaches a majority, and all voters within its reach follow it. It returns that leader.
// It waits until a hand-over has ended, but it does return a removed leader that stays in office, and takes no writes.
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

// runUntil does the scheduler's events until a condition holds. The history's limit on events ends a run in which no time passes.
func (c *Cluster) runUntil(what string, holds func() bool) error {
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
