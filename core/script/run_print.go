package script

import (
	"maps"
	"slices"

	"go.etcd.io/raft/v3"

	"glassraft/core"
)

// This file has the commands that only print something.

// showLog prints the entries on a node's disk.
func (r *Runner) showLog(id core.NodeID) error {
	n, err := r.cluster().Node(id)
	if err != nil {
		return err
	}
	first, err := n.Disk().FirstIndex()
	if err != nil {
		return err
	}
	last, err := n.Disk().LastIndex()
	if err != nil {
		return err
	}
	if last < first {
		r.printer.Printf("log is empty: first index=%d, last index=%d", first, last)
		return nil
	}
	entries, err := n.Disk().Entries(first, last+1, ^uint64(0))
	if err != nil {
		return err
	}
	r.printer.Printf("%s", raft.DescribeEntries(entries, nil))
	return nil
}

// showStatus prints the Progress that a leader tracks for each node. It prints nothing if the node isn't a leader.
func (r *Runner) showStatus(id core.NodeID) error {
	n, err := r.cluster().Node(id)
	if err != nil {
		return err
	}
	progress := n.RaftStatus().Progress
	for _, id := range slices.Sorted(maps.Keys(progress)) {
		p := progress[id]
		r.printer.Printf("%d: %s\n", id, p.String())
	}
	return nil
}

func (r *Runner) showStates() {
	for _, n := range r.cluster().Nodes() {
		if !n.Up() {
			r.printer.Printf("%d: down\n", uint64(n.ID()))
			continue
		}
		status := n.RaftStatus()
		standing := "(Non-Voter)"
		if _, votes := status.Config.Voters.IDs()[uint64(n.ID())]; votes {
			standing = "(Voter)"
		}
		r.printer.Printf("%d: %s %s Term:%d Lead:%d\n", uint64(n.ID()), status.RaftState, standing, status.GetTerm(), status.Lead)
	}
}
