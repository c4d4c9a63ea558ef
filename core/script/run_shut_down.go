package script

import (
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/core/availability"
	"glassraft/core/internal/membership"
	"glassraft/core/majority"
)

// ShutDown stops a node gracefully. A leader first hands over, and waits until it knows its successor or has given up.
type ShutDown struct{ Node core.NodeID }

// rollingRestart shuts down and restarts each running member in turn, the leader last.
type rollingRestart struct{ down core.Time } // how long each node stays down

func (a ShutDown) String() string       { return fmt.Sprintf("shut-down %d", uint64(a.Node)) }
func (a rollingRestart) String() string { return "rolling-restart " + a.down.String() }

// Commands returns the simpler commands that shut the node down in the cluster's current state.
func (a ShutDown) Commands(c *core.Cluster) ([]Action, error) { return a.commands(c, false) }

// commands is like Commands. Up to release 1.8, a leader handed over only to a voter that had acknowledged an entry in its term.
func (a ShutDown) commands(c *core.Cluster, needsMatch bool) ([]Action, error) {
	n, err := c.Node(a.Node)
	if err != nil {
		return nil, err
	}
	if n.DiskHangs() { // The node can't finish its writes.
		return []Action{Do{Event: core.Crash{Node: a.Node}}}, nil
	}
	stop := Do{Event: core.Crash{Node: a.Node, How: core.CrashClean}}
	successor := successorOf(c, n, needsMatch)
	if successor == 0 {
		return []Action{stop}, nil
	}
	isOver, err := ParseCondition(fmt.Sprintf("%v.leader != none and %[1]v.transferee = none", a.Node))
	return []Action{Do{Event: core.TransferLeader{Node: a.Node, To: successor}}, RunUntil{Condition: isOver}, stop}, err
}

// successorOf returns the reachable voter that has acknowledged the most entries, or the first if none has acknowledged any
// yet. It returns 0 if the node can't hand over.
func successorOf(c *core.Cluster, leader *core.Node, needsMatch bool) (successor core.NodeID) {
	if c.Leader(nil) != leader || !availability.HasWorkingLeader(c) {
		return 0
	}
	reachable, most := majority.Of(c, leader).Able, uint64(0)
	for peer, progress := range leader.Progress() {
		isEligible := peer != leader.ID() && !progress.IsLearner && reachable.Has(peer)
		isBest := progress.Match > most || successor == 0 && !needsMatch
		if isEligible && isBest {
			successor, most = peer, progress.Match
		}
	}
	return successor
}

func (r *Runner) shutDown(a ShutDown) error {
	commands, err := a.commands(r.cluster(), r.file.Meanings.UpTo(Meanings18))
	if err != nil {
		return err
	}
	return r.rewordWait(r.dispatchAll(commands...), fmt.Sprintf("%v to learn of a new leader before it shuts down", a.Node))
}

// rewordWait replaces the error of a "run until" that has given up, because the user never wrote its condition. A link from
// release 1.8 can state that error, so it keeps it.
func (r *Runner) rewordWait(err error, goal string) error {
	if !errors.Is(err, ErrExpectation) || r.file.Meanings.UpTo(Meanings18) {
		return err
	}
	return fmt.Errorf("gave up waiting for %s%.0w", goal, ErrExpectation)
}

func (r *Runner) rollingRestart(a rollingRestart) error {
	leader := r.cluster().Leader(nil)
	if leader == nil {
		return errors.New(`a rolling restart needs a leader; put "run until leader != none" before it`)
	}
	var order []core.NodeID
	for _, n := range r.cluster().Nodes() {
		if n != leader && n.Up() && membership.IsMember(leader.Membership(), n.ID()) {
			order = append(order, n.ID())
		}
	}
	for _, id := range append(order, leader.ID()) {
		if err := r.restartGracefully(id, a.down); err != nil {
			return err
		}
	}
	return nil
}

// restartGracefully shuts a node down for a while, restarts it, and waits until it has what was committed meanwhile.
func (r *Runner) restartGracefully(id core.NodeID, down core.Time) error {
	if err := r.dispatchAll(ShutDown{id}, RunFor{Time: down}, Do{Event: core.Restart{Node: id}}); err != nil {
		return err
	}
	var commit core.Index
	for _, n := range r.cluster().Nodes() {
		commit = max(commit, n.State().Commit)
	}
	hasCaughtUp, err := ParseCondition(fmt.Sprintf("%v.leader != none and %[1]v.commit >= %d", id, commit))
	if err != nil {
		return err
	}
	err = r.dispatch(RunUntil{Condition: hasCaughtUp})
	return r.rewordWait(err, fmt.Sprintf("%v to catch up after its restart: it must know the leader, and commit index %d", id, commit))
}

// dispatchAll runs commands until one fails.
func (r *Runner) dispatchAll(commands ...Action) error {
	for _, command := range commands {
		if err := r.dispatch(command); err != nil {
			return err
		}
	}
	return nil
}
