package story_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"glassraft/core"
	"glassraft/core/schedule"
)

// playWithBursts plays a random run. The seeds combine each weather, or random events, with each lasting trouble.
func playWithBursts(t *testing.T, seed uint64) *witness {
	const chaos = uint64(schedule.Cruel + 1)
	choose := func(purpose, of uint64) uint64 { return core.Draw(seed, purpose, 0, 0) % of }
	config := core.Defaults()
	config.Seed = seed
	o := &config.Options
	o.AsyncStorageWrites, o.PreVote, o.CheckQuorum = choose(1, 2) == 0, choose(2, 4) == 0, choose(3, 4) == 0
	w := newWitness(t, config)
	w.skipsStuck = true
	nodes := 5 - int(seed%3)
	w.do(core.AddNodes{Count: nodes, Voters: []core.NodeID{1, 2, 3, 4, 5}[:nodes]})
	w.do(core.AddClients{Count: 2, Options: core.DefaultClient()})
	trouble := troubles[seed/(chaos+1)%uint64(len(troubles))]
	for from := range core.NodeID(nodes) {
		for to := range core.NodeID(nodes) {
			if link := trouble(from+1, to+1, config.Link); link != config.Link {
				w.do(core.SetLink{From: from + 1, To: to + 1, Link: link})
			}
		}
	}
	kind := seed % (chaos + 1)
	weather := schedule.Weather{Hostility: schedule.Hostility(kind % chaos), Seed: seed, Until: core.TimeMax}
	options := schedule.Options{CompactAfter: 2, Weather: weather}
	for step := range uint64(3000) {
		random := core.Draw(seed, 0, step, 0)
		e, ok := options.Next(w.cluster)
		if kind == chaos {
			e, ok = schedule.Chaos(w.cluster, random, 30)
		}
		if ok {
			w.do(e)
		}
		switch {
		case nodes == 5 && step == 400:
			w.strandLeader()
		case nodes == 5 && step == 1000:
			w.do(core.Heal{})
		case step > 2000 && random%50 == 0: // An action closes the folds, so leave the run alone at first.
			w.doBurst(random / 50)
		}
	}
	return w
}

// strandLeader cuts off a leader of five with one follower, and gives it writes that both will have to discard.
func (w *witness) strandLeader() {
	if i := slices.IndexFunc(w.cluster.Nodes(), (*core.Node).IsLeader); i >= 0 {
		leader := core.NodeID(i + 1)
		w.do(core.Partition{Groups: [][]core.NodeID{{leader, leader%5 + 1}}})
		for range 7 {
			w.do(core.Propose{Node: leader})
		}
	}
}

// troubles are faults of the links that last, so that something repeats. Each changes the settings of one link.
var troubles = []func(from, to core.NodeID, link core.Link) core.Link{
	func(_, _ core.NodeID, link core.Link) core.Link { return link },
	func(_, _ core.NodeID, link core.Link) core.Link { // elections take as long as a timeout
		link.LatencyMin, link.LatencyMax = 60*core.Millisecond, 140*core.Millisecond
		return link
	},
	func(_, to core.NodeID, link core.Link) core.Link { // S3 falls behind, and deposes the leaders
		if to == 3 {
			link.Loss = 800
		}
		return link
	},
	func(_, to core.NodeID, link core.Link) core.Link { // S2 and S3 need snapshots
		link.Duplicate = 300
		if to == 2 || to == 3 {
			link.Loss = 300
		}
		return link
	},
}

// doBurst does like actions or requests in a row, as a user may, so that the story has something to fold. It undoes most
// faults at once, so that the run goes on. Events that are not possible are skipped.
func (w *witness) doBurst(seed uint64) {
	random := rand.New(rand.NewPCG(seed, 0))
	node := func() core.NodeID { return core.NodeID(1 + random.IntN(len(w.cluster.Nodes()))) }
	a, b, flying := node(), node(), slices.Clone(w.cluster.InFlight())
	onNodes := func(actions ...func(core.NodeID) core.Event) {
		for _, action := range actions {
			w.do(action(a))
			w.do(action(b))
		}
	}
	onMessages := func(action func(core.MsgID) core.Event) {
		for _, m := range flying[:min(len(flying), 3)] {
			w.do(action(m.ID))
		}
	}
	repeat := func(e core.Event) {
		for range 2 + random.IntN(8) {
			w.do(e)
		}
	}
	crash := func(id core.NodeID) core.Event { return core.Crash{Node: id} }
	restart := func(id core.NodeID) core.Event { return core.Restart{Node: id} }
	disk := func(speed core.Permille) func(core.NodeID) core.Event {
		return func(id core.NodeID) core.Event { return core.SetDisk{Node: id, Speed: speed} }
	}
	bursts := []func(){
		func() { repeat(core.Propose{Node: a}) },
		func() { repeat(core.Read{Node: a, Key: "k"}) },
		func() { repeat(core.ProposeConfChange{Node: a, Change: core.ConfChange{Changes: "v1"}}) },
		func() { repeat(core.Campaign{Node: a}) },
		func() {
			w.do(core.Propose{Node: a})
			w.do(core.Ready{Node: a})
			if sent := w.cluster.InFlight(); len(sent) > 0 {
				repeat(core.Duplicate{Msg: sent[len(sent)-1].ID})
			}
		},
		func() { w.do(core.TransferLeader{Node: a, To: b}) },
		func() { onNodes(crash, restart) },
		func() {
			if random.IntN(4) == 0 {
				onNodes(crash, func(id core.NodeID) core.Event { return core.WipeDisk{Node: id} }, restart)
			}
		},
		func() { onNodes(disk(core.Hangs), disk(1000)) },
		func() { onNodes(func(id core.NodeID) core.Event { return core.Campaign{Node: id} }) },
		func() { onNodes(func(id core.NodeID) core.Event { return core.ForgetLeader{Node: id} }) },
		func() {
			onNodes(func(id core.NodeID) core.Event { return core.SetTimeout{Node: id, Ticks: 1 + random.IntN(2)} })
		},
		func() { onNodes(func(id core.NodeID) core.Event { return core.ReportUnreachable{Node: id, Peer: 1} }) },
		func() { onNodes(func(id core.NodeID) core.Event { return core.ReportSnapshot{Node: id, Peer: 1} }) },
		func() {
			onNodes(func(id core.NodeID) core.Event { return core.Pause{Node: id} })
			onNodes(func(id core.NodeID) core.Event { return core.Resume{Node: id} })
		},
		func() { onMessages(func(id core.MsgID) core.Event { return core.Drop{Msg: id} }) },
		func() { onMessages(func(id core.MsgID) core.Event { return core.Duplicate{Msg: id} }) },
		func() {
			onMessages(func(id core.MsgID) core.Event { return core.Hold{Msg: id} })
			onMessages(func(id core.MsgID) core.Event { return core.Release{Msg: id} })
		},
		func() {
			links := []core.LinkID{{From: a, To: b}, {From: b, To: a}, {From: node(), To: a}, {From: b, To: node()}}
			for _, l := range links {
				w.do(core.Cut(l))
			}
			for _, l := range links[random.IntN(2):] {
				w.do(core.Heal(l))
			}
		},
	}
	bursts[random.IntN(len(bursts))]()
}
