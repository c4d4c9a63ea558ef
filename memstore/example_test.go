package memstore_test

import (
	"fmt"
	"io"
	"log"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/memstore"
)

// Three nodes start a cluster, and a fourth joins it. They have no state machine, so their snapshots have no data.
func Example() {
	c, voters := cluster{}, []uint64{1, 2, 3}
	for _, id := range voters {
		disk, err := memstore.Bootstrap(voters, nil)
		check(err)
		c.start(id, disk)
	}
	check(c[1].Campaign())
	c.settle()
	fmt.Println("S2 voted for", c[2].disk.Vote().Node)

	c.join(4, c[1])
	fmt.Println("S4 knows the voters", c[4].Status().Config.Voters)

	c.start(2, c[2].disk)
	c.settle()
	fmt.Println("S2 restarts with the voters", c[2].Status().Config.Voters)
	// Output:
	// S2 voted for S1
	// S4 knows the voters (1 2 3 4)
	// S2 restarts with the voters (1 2 3 4)
}

// SharedEntries reads the log without copying it. Don't write into the slice that it returns.
func ExampleStore_SharedEntries() {
	disk, err := memstore.Bootstrap([]uint64{1}, nil)
	check(err)
	c := cluster{}
	c.start(1, disk)
	check(c[1].Campaign())
	c.settle()
	check(c[1].Propose([]byte("hello")))
	c.settle()

	entries, err := disk.SharedEntries(2, 4, 1<<20)
	check(err)
	for _, entry := range entries {
		fmt.Printf("%d %q\n", entry.GetIndex(), entry.GetData())
	}
	// Output:
	// 2 ""
	// 3 "hello"
}

// A node that joins is given the initial voters too, although it isn't one of them.
func ExampleNewPreconfigured() {
	c, initial := cluster{}, &raftpb.ConfState{Voters: []uint64{1}}
	c.start(1, memstore.NewPreconfigured(initial))
	c.start(2, memstore.NewPreconfigured(initial))
	check(c[1].Campaign())
	c.settle()
	check(c[1].ProposeConfChange(&raftpb.ConfChange{Type: raftpb.ConfChangeAddNode.Enum(), NodeId: new(uint64(2))}))
	c.settle()
	fmt.Println("S2 knows the voters", c[2].Status().Config.Voters)
	// Output: S2 knows the voters (1 2)
}

// save writes everything in a Ready that must survive a restart.
func save(disk *memstore.Store, rd raft.Ready) error {
	if err := disk.ApplySnapshot(rd.Snapshot); err != nil {
		return err
	}
	if err := disk.Append(rd.Entries); err != nil {
		return err
	}
	return disk.SetHardState(rd.HardState)
}

type member struct {
	*raft.RawNode
	disk *memstore.Store
}

// cluster holds nodes that can reach each other, by their IDs.
type cluster map[uint64]member

// start starts or restarts a node. With a state machine, first restore it from disk.Snapshot(), unless that is empty.
func (c cluster) start(id uint64, disk *memstore.Store) {
	node, err := raft.NewRawNode(&raft.Config{
		ID: id, Storage: disk, Applied: uint64(disk.SnapshotIndex()),
		ElectionTick: 10, HeartbeatTick: 1, MaxSizePerMsg: 1 << 20, MaxInflightMsgs: 256,
		Logger: &raft.DefaultLogger{Logger: log.New(io.Discard, "", 0)},
	})
	check(err)
	c[id] = member{node, disk}
}

// join starts a node with an empty disk, and has the leader add it as a voter.
func (c cluster) join(id uint64, leader member) {
	c.start(id, memstore.New(nil))
	check(leader.ProposeConfChange(&raftpb.ConfChange{Type: raftpb.ConfChangeAddNode.Enum(), NodeId: &id}))
	c.settle()
}

// settle handles Readys until no node has one.
func (c cluster) settle() {
	for busy := true; busy; {
		busy = false
		for _, m := range c {
			if m.HasReady() {
				c.handleReady(m)
				busy = true
			}
		}
	}
}

// handleReady saves, sends, applies and advances. A real driver also has to call Tick and ReportSnapshot.
func (c cluster) handleReady(m member) {
	rd := m.Ready()
	check(save(m.disk, rd))
	for _, message := range rd.Messages {
		if to, reachable := c[message.GetTo()]; reachable {
			check(to.Step(proto.CloneOf(message)))
		}
	}
	// With a state machine, restore it from rd.Snapshot here, unless that is empty, and apply the normal entries below.
	for _, entry := range rd.CommittedEntries {
		if entry.GetType() == raftpb.EntryConfChange {
			var change raftpb.ConfChange
			check(proto.Unmarshal(entry.GetData(), &change))
			members := m.ApplyConfChange(&change)
			// A new node accepts only a snapshot that lists it.
			_, err := m.disk.CreateSnapshot(entry.GetIndex(), members, nil)
			check(err)
		}
	}
	m.Advance(rd)
}

func check(err error) {
	if err != nil {
		panic(err)
	}
}
