package check

import (
	"maps"
	"slices"

	"glassraft/core"
)

// Checker checks a run, event by event. Its zero value is not usable: see New.
type Checker struct {
	cluster *core.Cluster // in Observe
	event   int           // number of the event in Observe, from 1

	nodes     []*node // by NodeID; nil if the node is unknown
	places    table[place]
	leaders   map[core.Term]core.NodeID
	committed []commitment // one for each term in which a commit index moved, oldest first
	newest    configuration
	sessions  map[string]*session
	clients   calls
	judged    judged
	answers   answers
	elections elections
	mistakes  int      // see Mistakes
	copies    []copied // copies of disks; copy number n is at n-1

	violations []Violation
}

// node is what the checker knows about one node.
type node struct {
	id         core.NodeID
	disk       disk
	saved      core.HardState // on disk
	leads      leadership     // zero if it does not lead
	machine    machine
	membership core.Membership // the configuration that it uses
	// passed lists the configurations that it used earlier in event passedAt.
	// They mean nothing in any other event.
	passed   []core.Membership
	passedAt int
}

// place is what the checker knows about one index of the log, across all nodes.
// It stays for the whole run, because the duplicate of an old message can bring
// back an entry that every log has compacted.
type place struct {
	written written // a list: the first entry that was written here, then those of other terms
	applied applied // the first entry that a state machine applied
}

// New returns a checker for a new run.
func New() *Checker {
	return &Checker{
		leaders:  map[core.Term]core.NodeID{},
		sessions: map[string]*session{},
	}
}

// Violations returns the first thousand violations in order. It does not include
// violations of Linearizability: see Judge and Linearizable.
func (c *Checker) Violations() []Violation { return c.violations }

// Clone returns an independent copy of the checker; see core.Observer.
func (c *Checker) Clone() core.Observer {
	c2 := *c
	c2.cluster = nil
	c2.nodes = slices.Clone(c.nodes)
	for i, n := range c.nodes {
		if n != nil {
			its := *n
			its.disk = n.disk.clone()
			its.passed = slices.Clone(n.passed)
			c2.nodes[i] = &its
		}
	}
	c2.places = c.places.clone()
	c2.leaders = maps.Clone(c.leaders)
	c2.committed = slices.Clone(c.committed)
	c2.copies = slices.Clone(c.copies)
	c2.sessions = maps.Clone(c.sessions)
	for client, s := range c.sessions {
		its := *s
		c2.sessions[client] = &its
	}
	c2.clients.operations = c.clients.operations.clone()
	c2.clients.open = slices.Clone(c.clients.open)
	c2.answers = c.answers.clone()
	c2.elections.open = slices.Clone(c.elections.open)
	c2.violations = slices.Clip(c.violations)
	c.violations = slices.Clip(c.violations)
	return &c2
}

var _ core.Observer = (*Checker)(nil)

// Observe checks what one event did. It must be called after every event of a
// run, from the first one on, before the next event happens.
func (c *Checker) Observe(cluster *core.Cluster, e core.Event, effects core.Effects) {
	c.cluster, c.event = cluster, cluster.Events()
	c.asked(e)
	c.elections.countSplit(cluster, effects)
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.StateChanged:
			c.state(&fx)
		case core.EntriesAppended:
			c.written(fx)
		case core.HardStateSaved:
			c.saved(&fx)
		case core.Applied:
			c.applied(&fx)
		case core.RequestAppended:
			c.placed(fx)
			c.answers.appended(fx)
		case core.RequestDone:
			c.answers.done(fx, c.event)
			c.clients.done(byHand(fx.Handle), fx.Result, c.event)
		case core.SnapshotInstalled:
			c.installed(fx)
		case core.MembershipChanged:
			c.reconfigured(fx)
		case core.NodeAdded:
			c.added(fx)
		case core.NodeRestarted:
			c.restarted(fx)
		case core.NodeCrashed:
			c.node(fx.Node).leads = leadership{}
		case core.NodePanicked:
			c.node(fx.Node).leads = leadership{}
			c.failed(fx)
		case core.DiskWiped:
			n := c.node(fx.Node)
			c.losing(n, func() { n.disk = disk{} })
			n.saved = core.HardState{}
		case core.DiskCopied:
			c.copied(fx)
		case core.DiskRestored:
			c.restored(fx)
		case core.ClusterForced:
			c.forced(fx)
		case core.Compacted:
			c.compacted(fx)
		case core.SnapshotTaken:
			c.node(fx.Node).disk.snapshot(fx.ID.Index)
		case core.ContractBroken:
			c.mistakes++
		case core.ClientSent:
			c.clients.sent(fx)
			c.answers.sent(fx)
		case core.ClientDone:
			c.clients.done(operationID{client: fx.Client, number: fx.Op}, fx.Result, c.event)
		}
	}
}

func (c *Checker) node(id core.NodeID) *node {
	for core.NodeID(len(c.nodes)) <= id {
		c.nodes = append(c.nodes, nil)
	}
	if c.nodes[id] == nil {
		c.nodes[id] = &node{id: id}
	}
	return c.nodes[id]
}

// state checks a change of the state in a node's memory.
func (c *Checker) state(fx *core.StateChanged) {
	n, before, after := c.node(fx.Node), &fx.Before, &fx.After
	c.monotonic(n, before, after)
	if before.Role != after.Role || before.Term != after.Term {
		c.elections.follow(n.id, after)
	}
	switch {
	case after.Role != core.Leader:
		n.leads = leadership{}
	case before.Role != core.Leader || before.Term != after.Term:
		c.elected(n, after.Term)
	}
	if after.Commit > before.Commit && after.Commit > c.highestCommit() {
		c.commits(n, after)
	}
}

// added records a new node, whose disk is empty or holds a snapshot.
func (c *Checker) added(fx core.NodeAdded) {
	n := c.node(fx.Node)
	n.membership = fx.Membership
	c.newest.learn(fx.Membership, 0)
	real, err := c.cluster.Node(fx.Node)
	if err != nil {
		return
	}
	c.clients.foreign = c.clients.foreign || c.foreign(fx.Node)
	if covered, _ := real.Disk().LogState(); covered.Index > 0 {
		n.disk.install(covered)
		n.machine = machine{handed: covered.Index, carried: covered.Index}
		n.saved.Commit = covered.Index
		if len(c.committed) == 0 {
			c.committed = append(c.committed, commitment{in: covered.Term, id: covered, node: n.id})
		}
	}
}

// restarted checks what a node knows after it started from its disk.
func (c *Checker) restarted(fx core.NodeRestarted) {
	n := c.node(fx.Node)
	n.leads = leadership{}
	n.machine = machine{handed: fx.Applied, carried: fx.Applied}
	real, err := c.cluster.Node(fx.Node)
	if err != nil {
		return
	}
	if m := real.Machine(); m != nil {
		n.machine.carried = max(fx.Applied, core.Index(m.LastApplied()))
	}
	n.membership = real.Membership()
	c.remembers(n, real.State())
}

// installed records a leader's snapshot, which replaces a node's log and state
// machine.
func (c *Checker) installed(fx core.SnapshotInstalled) {
	n := c.node(fx.Node)
	n.disk.install(fx.ID)
	n.machine = machine{handed: fx.ID.Index, carried: fx.ID.Index}
	n.membership = fx.Membership
	if first := &c.places.at(uint64(fx.ID.Index)).applied; first.node != 0 && first.id.Term != fx.ID.Term {
		c.broken(StateMachineSafety, distinct(first.node, n.id),
			"%v installs a snapshot up to entry %v; at index %d %v applied entry %v.", n.id, fx.ID, fx.ID.Index, first.node, first.id)
	}
}

// reconfigured records the configuration that a node uses. It also keeps the
// earlier ones of the same event: the commit index may have moved while one of
// those was in use, and the effect that reports the commit comes last.
func (c *Checker) reconfigured(fx core.MembershipChanged) {
	n := c.node(fx.Node)
	if n.passedAt != c.event {
		n.passed, n.passedAt = n.passed[:0], c.event
	}
	n.passed = append(n.passed, n.membership)
	n.membership = fx.Membership
	c.newest.learn(fx.Membership, fx.ID.Index)
}
