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

// roundsPerBatch is how many proposals a batch makes. Each is committed and applied on
// every node before the next.
const roundsPerBatch = 1000

// compactEvery is how many rounds pass before the logs are compacted, as any real
// driver does.
const compactEvery = 200

// counts counts the work of one batch.
type counts struct {
	Events   int // proposals, deliveries and readies
	Messages int
}

// workload is a way to drive a cluster whose first node leads.
type workload interface {
	batch() counts
}

const request = "set x 5"

var requestData = []byte(request)

// engine drives a core.Cluster.
type engine struct {
	cluster *core.Cluster
	checker *check.Checker // sees every event; may be nil
	rounds  int
	done    counts
}

func newEngine(nodes int, checked bool) *engine {
	c, err := core.NewCluster(core.Defaults())
	must(err)
	e := &engine{cluster: c}
	if checked {
		e.checker = check.New()
	}
	voters := make([]core.NodeID, nodes)
	for i := range voters {
		voters[i] = core.NodeID(i + 1)
	}
	e.do(core.AddNodes{Count: nodes, Voters: voters})
	e.do(core.Campaign{Node: 1})
	e.settle(1)
	return e
}

func (e *engine) do(event core.Event) {
	e.event(event)
	e.done.Events++
}

func (e *engine) event(event core.Event) {
	effects, err := e.cluster.Do(event)
	must(err)
	if e.checker != nil {
		e.checker.Observe(e.cluster, event, effects)
	}
}

// settle processes everything that is ready on a node, then delivers all messages in
// the order in which they were sent.
func (e *engine) settle(id core.NodeID) {
	e.ready(id)
	for len(e.cluster.InFlight()) > 0 {
		m := e.cluster.InFlight()[0]
		e.do(core.Deliver{Msg: m.ID})
		e.done.Messages++
		e.ready(m.To())
	}
}

func (e *engine) ready(id core.NodeID) {
	for n := e.cluster.Nodes()[id-1]; n.HasReady(); {
		e.do(core.Ready{Node: id})
	}
}

func (e *engine) batch() counts {
	e.done = counts{}
	for range roundsPerBatch {
		e.do(core.Propose{Node: 1, Request: request})
		e.settle(1)
		e.rounds++
		if e.rounds%compactEvery == 0 {
			e.compact()
		}
	}
	return e.done
}

// compact doesn't count its events, because the bare loop has no events for compaction.
func (e *engine) compact() {
	for _, n := range e.cluster.Nodes() {
		for _, event := range []core.Event{core.TakeSnapshot{Node: n.ID()}, core.Compact{Node: n.ID(), Index: n.Applied()}} {
			e.event(event)
		}
	}
}

// bare drives raft.RawNode with raft.MemoryStorage: write, send, advance.
type bare struct {
	nodes []*raft.RawNode
	disks []*raft.MemoryStorage
	queue []*raftpb.Message
	clone bool // Clone each message, as is necessary if nodes must not share memory.
	// machines apply the committed entries, as every program that uses the library
	// does. nil: entries are not applied.
	machines []*fsm.KV
	round    int
	done     counts
}

func newBare(nodes int, clone, apply bool) *bare {
	b := &bare{clone: clone}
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
		must(disk.ApplySnapshot(&raftpb.Snapshot{Metadata: &raftpb.SnapshotMetadata{ConfState: &raftpb.ConfState{Voters: voters}}}))
		n, err := raft.NewRawNode(&raft.Config{
			ID: id, Storage: disk, Logger: silent{&raft.DefaultLogger{Logger: log.Default()}},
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

func (b *bare) settle(first int) {
	b.ready(first)
	for len(b.queue) > 0 {
		m := b.queue[0]
		b.queue = b.queue[1:]
		to := int(m.GetTo()) - 1
		must(b.nodes[to].Step(m))
		b.done.Messages++
		b.done.Events++
		b.ready(to)
	}
}

func (b *bare) ready(i int) {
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
		b.done.Events++
	}
}

func (b *bare) apply(i int, entries []*raftpb.Entry) {
	for _, e := range entries {
		if len(e.GetData()) > 0 {
			_, err := b.machines[i].Apply(e.GetIndex(), e.GetData())
			must(err)
		}
	}
}

func (b *bare) batch() counts {
	b.done = counts{}
	for range roundsPerBatch {
		must(b.nodes[0].Propose(requestData))
		b.done.Events++
		b.settle(0)
		b.round++
		if b.round%compactEvery == 0 {
			b.compact()
		}
	}
	return b.done
}

func (b *bare) compact() {
	for _, disk := range b.disks {
		last, err := disk.LastIndex()
		must(err)
		_, err = disk.CreateSnapshot(last, nil, nil)
		must(err)
		must(disk.Compact(last))
	}
}

// silent is a raft.Logger that ignores debug and info messages, so that they cost
// nothing.
type silent struct{ *raft.DefaultLogger }

func (silent) Debugf(string, ...any) {}
func (silent) Infof(string, ...any)  {}
