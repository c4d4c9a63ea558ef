package find

import (
	"cmp"
	"slices"

	"glassraft/core"
	"glassraft/core/internal/condition"
	"glassraft/core/internal/machine"
	"glassraft/core/internal/session"
	"glassraft/core/script"
)

// The runs of a search spend their events on faults, and apply only a handful of requests each. A state machine's bug may need
// hundreds, so Never also plays the world's workload on a single node, without faults.

const (
	workloadRequests = 500                  // not counting retries and reads
	workloadTurnsMax = 5 * workloadRequests // ends a workload that hardly ever writes
	workloadSeed     = 1
)

// exerciseMachine plays the workload, and reports whether the machine has passed. searched is the coverage of the search.
func (w World) exerciseMachine(t T, c script.Condition, searched Coverage) (passed bool) {
	t.Helper()
	l := workload{world: w, goal: machineFaultIn(c), takesSnapshots: searched["effect SnapshotTaken"] > 0}
	err := l.play()
	if l.reached || machineFailure(err) != nil {
		text := inputScript(t.Context(), w.machine(), l.inputs, l.goal, c)
		if text == "" { // The bug depends on chance.
			text = singleNodeScript(l.inputs) + scriptEnd(machineBug{reason: describeFailure(l.run)}, c)
		}
		t.Errorf("%v after %d requests on a single node. This script shows the bug of the state machine:%s\n\n%s",
			cmp.Or[any](err, c), len(l.inputs), onNewLines(panicStack(l.run)), text)
		return false
	}
	if err == nil && searched[depthPrefix+situations[requestApplied].key] == 0 {
		err = l.run.machine.CheckAccepted()
	}
	if err != nil {
		t.Errorf("%v", err)
		return false
	}
	t.Logf("%d requests on a single node", len(l.inputs))
	if bugKindOf(l.run) != (bugKind{}) {
		t.Logf("note: their checks ended at a fault that the condition doesn't cover: %s", describeFailure(l.run))
	}
	return true
}

// machineFaultIn returns the goal that a single node's machine has a fault that the condition covers. The condition's other
// alternatives, such as "S1.commit > 100", are about the world's own cluster.
func machineFaultIn(c script.Condition) Goal {
	alternatives := condition.Condition(c).Alternatives()
	return func(r *Run) bool {
		return bugKindOf(r) != (bugKind{}) && slices.ContainsFunc(alternatives, func(a condition.Condition) bool {
			return a.Mentions("safe", "violated", "panic") && When(script.Condition(a))(r)
		})
	}
}

// workload is a run in which a single node gets the requests of a world, one after the other.
type workload struct {
	world          World
	goal           Goal
	takesSnapshots bool // the world's nodes do, so the machine must be able to

	run      *Run
	inputs   []machine.Input
	requests int
	sessions map[session.ID]bool
	reached  bool
}

// play sends requests until there were enough, the goal is reached or the node is down.
func (l *workload) play() error {
	first, err := l.firstEvents()
	if err != nil {
		return err
	}
	l.run, err = replay(core.BaseConfig(), l.world.machine(), []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}})
	if err != nil {
		return err
	}
	l.sessions = map[session.ID]bool{}
	for turn := range len(first) + workloadTurnsMax {
		if turn < len(first) {
			err = l.do(first[turn])
			l.requests = 0
		} else {
			err = l.do(l.next(turn))
		}
		hasFailed := err != nil || l.reached || !l.node().Up()
		if hasFailed || l.requests == workloadRequests {
			break
		}
	}
	return err
}

// firstEvents returns the election, the requests of World.Begin, on which the others may build, and the world's clients.
func (l *workload) firstEvents() ([]core.Event, error) {
	w := l.world
	config, setup := w.setup(workloadSeed)
	begun, err := replay(config, w.machine(), setup)
	if err != nil {
		return nil, err
	}
	events := []core.Event{core.Campaign{Node: 1}}
	clients := begun.Cluster.Clients()
	for _, input := range begun.machine.Inputs() {
		s, _ := session.Cut(input.Text)
		startsOver := slices.ContainsFunc(clients, func(c *core.Client) bool { return c.ID().String() == s.Client })
		if !input.Read && !startsOver {
			events = append(events, core.Propose{Node: 1, Request: input.Text})
		}
	}
	switch {
	case len(clients) > 0 && !w.machine().OnlyRequests():
		options := clients[0].Options()
		options.Operations = 0
		events = append(events, core.AddClients{Count: len(clients), Options: options})
	case len(w.Requests) == 0: // The search makes up key-value commands, too.
		events = append(events, core.AddClients{Count: 1, Options: core.BaseClient()})
	}
	return events, nil
}

// next returns the next request. If there are both World.Requests and clients, the clients get few turns, which don't count.
func (l *workload) next(turn int) core.Event {
	const clientOneIn = 5
	requests, clients := l.world.Requests, l.run.Cluster.Clients()
	isClientsTurn := len(clients) > 0 && turn%clientOneIn == 0
	if isClientsTurn || len(requests) == 0 {
		return core.ClientAct{Client: pick(uint64(turn), drawRequest, clients).ID()}
	}
	request := pick(uint64(turn), drawRequest, requests)
	if key, isRead := machine.KeyOfRead(request); isRead && l.run.machine.HasGet() && turn%2 == 0 {
		return core.Read{Node: 1, Key: key}
	}
	return l.run.machine.Adapt(core.Propose{Node: 1, Request: request}, workloadSeed, l.run.Cluster)
}

// do does an event, and all the node's work that follows from it.
func (l *workload) do(e core.Event) error {
	before := l.node().Asked()
	err := l.run.do(e)
	if asked := l.node().Asked(); asked != before {
		l.record(asked, e)
	}
	for err == nil && l.node().HasReady() {
		err = l.run.do(core.Ready{Node: 1})
	}
	if err != nil {
		return err
	}
	l.reached = l.goal(l.run)
	if !l.reached && l.takesSnapshots && l.run.machine.SnapshotFails() {
		return l.takeSnapshot()
	}
	return nil
}

func (l *workload) record(asked *core.Handle, e core.Event) {
	l.inputs = append(l.inputs, machine.Input{Text: asked.Request, Read: asked.Read()})
	s, _ := session.Cut(asked.Request)
	isRetry := s.Client != "" && l.sessions[s]
	l.sessions[s] = true
	isExtra := e.Kind() == core.KindClientAct && len(l.world.Requests) > 0
	if !asked.Read() && !isRetry && !isExtra {
		l.requests++
	}
}

// takeSnapshot lets the node meet a failure of Snapshot. The checker, which takes all other snapshots, leaves it to the engine to
// report one.
func (l *workload) takeSnapshot() error {
	err := l.run.do(core.TakeSnapshot{Node: 1})
	l.reached = l.goal(l.run)
	if !l.reached && machineFailure(err) == nil {
		return nil
	}
	l.inputs[len(l.inputs)-1].Snapshot = true
	return err
}

func (l *workload) node() *core.Node { return l.run.Cluster.Nodes()[0] }
