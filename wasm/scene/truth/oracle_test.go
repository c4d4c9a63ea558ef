package truth_test

import (
	"maps"
	"math"
	"reflect"

	"go.etcd.io/raft/v3"
	pb "go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/fsm"
)

// node is the oracle. While the node is down, log and commit are those of its disk.
type node struct {
	*core.Node
	status          raft.Status
	hard            *pb.HardState
	snapshot        *pb.Snapshot
	log, disk       map[uint64]*pb.Entry
	commit, pending uint64 // pending is the index of a snapshot that only the library has
}

func inspect(n *core.Node) node {
	o := node{Node: n, status: n.RaftStatus(), disk: map[uint64]*pb.Entry{}}
	o.hard, _, _ = n.Disk().InitialState()
	o.snapshot, _ = n.Disk().Snapshot()
	first, _ := n.Disk().FirstIndex()
	last, _ := n.Disk().LastIndex()
	saved, _ := n.Disk().Entries(first, last+1, math.MaxUint64)
	for _, e := range saved {
		o.disk[e.GetIndex()] = e
	}
	o.log, o.commit = maps.Clone(o.disk), o.hard.GetCommit()
	if !n.Up() {
		return o
	}
	o.commit = o.status.GetCommit()
	v := reflect.ValueOf(n)
	for _, field := range []string{"rn", "raft", "raftLog", "unstable"} {
		v = v.Elem().FieldByName(field)
	}
	if s := (*pb.Snapshot)(v.FieldByName("snapshot").UnsafePointer()); s.GetMetadata().GetIndex() > o.snapshot.GetMetadata().GetIndex() {
		o.pending = s.GetMetadata().GetIndex()
		clear(o.log)
	}
	if unsaved := n.Unsaved(); len(unsaved) > 0 {
		maps.DeleteFunc(o.log, func(i uint64, _ *pb.Entry) bool { return i >= unsaved[0].GetIndex() })
		for _, e := range unsaved {
			o.log[e.GetIndex()] = e
		}
	}
	return o
}

func same(a, b *pb.Entry) bool {
	return a != nil && b != nil && a.GetTerm() == b.GetTerm() && string(a.GetData()) == string(b.GetData())
}

func valuesOf(kv *fsm.KV) (list []string) {
	for key, value := range kv.All() {
		list = append(list, key+"="+value)
	}
	return list
}
