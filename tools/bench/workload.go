package bench

import (
	"log"

	"google.golang.org/protobuf/proto"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/fsm"
)

// proposalsPerBatch is how many proposals a batch makes. Each is committed and applied on
// every node before the next.
const proposalsPerBatch = 1000

// compactEvery is the number of proposals between two log compactions. Any real driver compacts, too.
const compactEvery = 200

// batchCounts counts the work of one batch.
type batchCounts struct {
	Events   int // proposals, deliveries and readies
	Messages int
}

// workload runs batches of proposals on a cluster whose first node is the leader.
type workload interface {
	runBatch() batchCounts
}

const request = "set x 5"

var requestData = []byte(request)

// engineWorkload drives a core.Cluster.
type engineWorkload struct {
	cluster   *core.Cluster
	checker   *check.Checker // checks safety after every event; nil if checks are off
	proposals int
	counts    batchCounts
}

func newEngineWorkload(nodes int, checked bool) *engineWorkload {
	c, err := core.NewCluster(core.Defaults())
	must(err)
	e := &engineWorkload{cluster: c}
	if checked {
		e.checker = check.New()
	}
	voters := make([]core.NodeID, nodes)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	e.doCounted(core.AddNodes{Count: nodes, Voters: voters})
	e.doCounted(core.Campaign{Node: 1})
	e.settle(1)
	return e
}

func (e *engineWorkload) doCounted(event core.Event) {
	e.doUncounted(event)
	e.counts.Events++
}

func (e *engineWorkload) doUncounted(event core.Event) {
	effects, err := e.cluster.Do(event)
	must(err)
	if e.checker != nil {
		e.checker.Observe(e.cluster, event, effects)
	}
}

// settle processes everything that is ready on a node, then delivers all messages in
// the order in which they were sent.
func (e *engineWorkload) settle(id core.NodeID) {
	e.processReady(id)
	for len(e.cluster.InFlight()) > 0 {
		m := e.cluster.InFlight()[0]
		e.doCounted(core.Deliver{Msg: m.ID})
		e.counts.Messages++
		e.processReady(m.To())
	}
}

func (e *engineWorkload) processReady(id core.NodeID) {
	for n := e.cluster.Nodes()[id-1]; n.HasReady(); {
		e.doCounted(core.Ready{Node: id})
	}
}

func (e *engineWorkload) runBatch() batchCounts {
	e.counts = batchCounts{}
	for range proposalsPerBatch {
		e.doCounted(core.Propose{Node: 1, Request: request})
		e.settle(1)
		e.proposals++
		if e.proposals%compactEvery == 0 {
			e.compact()
		}
	}
	return e.counts
}

// compact doesn't count its events, because the bare loop has no events for compaction.
func (e *engineWorkload) compact() {
	for _, n := range e.cluster.Nodes() {
		snapshot := core.TakeSnapshot{Node: n.ID()}
		compact := core.Compact{Node: n.ID(), Index: n.Applied()}
		e.doUncounted(snapshot)
		e.doUncounted(compact)
	}
}

// bareWorkload drives raft.RawNode with raft.MemoryStorage: write, send, advance.
type bareWorkload struct {
	nodes []*raft.RawNode
	disks []*raft.MemoryStorage
	queue []*raftpb.Message
	clone bool // Clone each message, as is necessary if nodes must not share memory.
	// machines apply the committed entries, as every program that uses the library
	// does. nil: entries are not applied.
	machines  []*fsm.KV
	proposals int
	counts    batchCounts
}

func newBareWorkload(nodes int, clone, apply bool) *bareWorkload {
	b := &bareWorkload{clone: clone}
	if apply {
		for range nodes {
			b.machines = append(b.machines, fsm.NewKV())
		}
	}
	voters := make([]uint64, nodes)
	for i := range voters {
		voters[i] = uint64(i + 1)
	}
	options := core.Defaults().Options
	for _, id := range voters {
		disk := raft.NewMemoryStorage()
		membership := &raftpb.ConfState{Voters: voters}
		must(disk.ApplySnapshot(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{ConfState: membership}}))
		n, err := raft.NewRawNode(&raft.Config{
			ID: id, Storage: disk, Logger: quietLogger{&raft.DefaultLogger{Logger: log.Default()}},
			ElectionTick: options.ElectionTick, HeartbeatTick: options.HeartbeatTick,
			MaxSizePerMsg: options.MaxSizePerMsg, MaxInflightMsgs: options.MaxInflightMsgs,
		})
		must(err)
		b.nodes, b.disks = append(b.nodes, n), append(b.disks, disk)
	}
	must(b.nodes[0].Campaign())
	b.settle(0)
	return b
}

func must(err error) {
	if err != nil {
		panic(err)
	}
}

func (b *bareWorkload) settle(first int) {
	b.processReady(first)
	for len(b.queue) > 0 {
		m := b.queue[0]
		b.queue = b.queue[1:]
		to := int(m.GetTo()) - 1
		must(b.nodes[to].Step(m))
		b.counts.Messages++
		b.counts.Events++
		b.processReady(to)
	}
}

func (b *bareWorkload) processReady(i int) {
	for n := b.nodes[i]; n.HasReady(); {
		rd := n.Ready()
		must(b.disks[i].Append(rd.Entries))
		if !raft.IsEmptyHardState(rd.HardState) {
			must(b.disks[i].SetHardState(rd.HardState))
		}
		for _, m := range rd.Messages {
			if b.clone {
				m = proto.Clone(m).(*raftpb.Message)
			}
			b.queue = append(b.queue, m)
		}
		if b.machines != nil {
			b.apply(i, rd.CommittedEntries)
		}
		n.Advance(rd)
		b.counts.Events++
	}
}

func (b *bareWorkload) apply(i int, entries []*raftpb.Entry) {
	for _, e := range entries {
		if len(e.GetData()) > 0 {
			_, err := b.machines[i].Apply(e.GetIndex(), e.GetData())
			must(err)
		}
	}
}

func (b *bareWorkload) runBatch() batchCounts {
	b.counts = batchCounts{}
	for range proposalsPerBatch {
		must(b.nodes[0].Propose(requestData))
		b.counts.Events++
		b.settle(0)
		b.proposals++
		if b.proposals%compactEvery == 0 {
			b.compact()
		}
	}
	return b.counts
}

func (b *bareWorkload) compact() {
	for _, disk := range b.disks {
		last, err := disk.LastIndex()
		must(err)
		_, err = disk.CreateSnapshot(last, nil, nil)
		must(err)
		must(disk.Compact(last))
	}
}

// quietLogger is a raft.Logger that ignores debug and info messages, so that they cost
// nothing.
type quietLogger struct{ *raft.DefaultLogger }

func (quietLogger) Debugf(string, ...any) {}
func (quietLogger) Infof(string, ...any)  {}
