package find

import (
	"fmt"
	"slices"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/machine"
	"glassraft/core/internal/session"
	"glassraft/core/say/english"
	"glassraft/core/script"
)

// The runs of a search spend their events on faults, and apply only a handful of requests each. A bug in a state
// machine may need hundreds, so Never also sends the world's requests to a single node, without faults. It first sends
// the "mix", in which requests are chosen uniformly, and then the uneven sequences of machine_sequence.go.

const (
	mixRequests  = 500 // not counting retries and ReadIndex reads
	workloadSeed = 1
)

// exerciseMachine plays the mix, and then one uneven sequence for each run of the search, but at least sequencesMin. It
// returns an error with a script if the state machine has a bug.
func (w World) exerciseMachine(t T, c script.Condition, searched Result) (snapshotsDiffer bool, err error) {
	t.Helper()
	orPanic, _ := OrPanic(c)
	mix := workload{world: w, goal: machineBugGoal(orPanic), takesSnapshots: searched.Coverage[effectKey(core.SnapshotTaken{})] > 0}
	if err := mix.check(t, c); err != nil {
		return false, err
	}
	t.Logf("%s on a single node", english.Count(len(mix.inputs), "request"))
	for _, rejection := range mix.run.machine.AlwaysRejected() {
		t.Logf("note: the state machine always rejected %v", rejection)
	}
	checker, err := mix.checkSequences(t, c, max(searched.Runs, sequencesMin))
	if err != nil {
		return false, err
	}
	if checker.Gaps().Uncompared && searched.Coverage[machineUncompared] == 0 {
		t.Logf("note: on a single node, %s", machineGaps(Coverage{machineUncompared: 1})[0].Reason)
	}
	return checker.SnapshotsDiffer(), nil
}

// machineBugGoal returns a goal that holds if the single node's state machine has a bug that makes the condition true.
// It considers only the condition's "or" branches that mention safety or panics. The others, such as "S1.commit > 100"
// or a test of value(KEY), are meant for the world's own cluster.
func machineBugGoal(c script.Condition) Goal {
	alternatives := c.Alternatives()
	return func(r *Run) bool {
		return bugKindOf(r) != (bugKind{}) && slices.ContainsFunc(alternatives, func(a script.Condition) bool {
			return a.Mentions("safe", "violated", "panic") && When(a)(r)
		})
	}
}

// workload is a run in which a single node gets the requests of a world, one after the other.
type workload struct {
	world          World
	sequence       []core.Event // the events of an uneven sequence; nil for the mix
	goal           Goal
	takesSnapshots bool // the search's runs took snapshots, so Snapshot must not fail

	setupEvents  []core.Event // the result of firstEvents
	run          *Run
	inputs       []machine.Input
	requests     int       // the number of requests so far that count towards mixRequests
	lastRequests [3]string // each session's latest request, with World.Retries
	reached      bool      // the run has reached goal
}

// check plays the workload, and returns an error with a script if the machine has a bug.
func (l *workload) check(t T, c script.Condition) error {
	t.Helper()
	switch err := l.play(); {
	case l.reached || machineFailure(err) != nil:
		if l.reached && !When(c)(l.run) { // A panic in Snapshot is no violation.
			c, _ = OrPanic(c)
		}
		text := shrinkInputs(t.Context(), l.world.machine(), l.inputs, l.goal, c)
		if text == "" { // The bug depends on chance.
			text = singleNodeScript(l.inputs) + scriptEnd(machineBug{reason: describeFailure(l.run)}, c)
		}
		found := c.String()
		if err != nil {
			found = err.Error()
		}
		return fmt.Errorf("%s after %s on a single node. This script shows the bug of the state machine:%s\n\n%s",
			found, english.Count(len(l.inputs), "request"), onNewLines(panicStack(l.run)), text)
	case err != nil:
		return err
	case bugKindOf(l.run) != bugKind{} && slices.ContainsFunc(c.Properties(), isMachineProperty):
		return fmt.Errorf("%v was not checked to the end on a single node, because of another bug; find it with \"not safe\": %s", c, describeFailure(l.run))
	case bugKindOf(l.run) != bugKind{}:
		t.Logf("note: the checks on a single node ended at a fault that the condition doesn't cover: %s", describeFailure(l.run))
	case l.sequence == nil && l.run.machine.CheckAccepted() != nil:
		return fmt.Errorf("nothing was tested: %w; list valid requests in World.Requests", l.run.machine.CheckAccepted())
	case c.AboutSafety() && l.run.machine.Gaps().Unjudged:
		return fmt.Errorf("on a single node, %w", l.run.machine.CheckJudged())
	}
	return nil
}

// isMachineProperty reports whether the checks of a user's state machine look for violations of a property.
func isMachineProperty(p check.Property) bool {
	return slices.Contains([]check.Property{check.Linearizability, check.ExactlyOnce, check.Determinism, check.SnapshotRestore}, p)
}

// play sends requests until enough have been sent, the goal is reached or the node is down.
func (l *workload) play() error {
	first, err := l.firstEvents()
	if err != nil {
		return err
	}
	l.run, err = replay(core.BaseConfig(), l.world.machine(), []core.Event{core.AddNodes{Count: 1, Voters: []core.NodeID{1}}})
	if err != nil {
		return err
	}
	const turnsPerRequestMax = 5 // ends a workload that hardly ever writes
	l.setupEvents = first
	planned, turns := first, len(first)+mixRequests*turnsPerRequestMax
	if l.sequence != nil {
		planned, turns = l.sequence, len(l.sequence)
	}
	for turn := range turns {
		if turn < len(planned) {
			err = l.do(planned[turn])
		} else {
			err = l.do(l.next(turn))
		}
		hasFailed := err != nil || l.reached || !l.node().Up()
		if hasFailed || l.requests == mixRequests {
			break
		}
	}
	return err
}

// firstEvents returns the events that precede the workload. They elect the node, propose the requests of World.Begin,
// on which later requests may depend, and add the world's clients. The clients' own requests in Begin are omitted,
// because the new clients reuse their sequence numbers.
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
		isFromClient := slices.ContainsFunc(clients, func(c *core.Client) bool { return c.ID().String() == s.Client })
		if !input.Read && !isFromClient {
			events = append(events, core.Propose{Node: 1, Request: input.Text})
		}
	}
	switch {
	case len(clients) > 0 && !w.machine().OnlyRequests():
		options := clients[0].Options()
		options.Operations = 0
		events = append(events, core.AddClients{Count: len(clients), Options: options})
	case len(w.Requests) == 0: // Without Requests, use key-value commands, as the search does.
		events = append(events, core.AddClients{Count: 1, Options: core.BaseClient()})
	}
	return events, nil
}

// next returns the next event of the mix. If there are both World.Requests and clients, the clients get one turn in
// five, and their requests don't count towards mixRequests.
func (l *workload) next(turn int) core.Event {
	const clientOneIn = 5
	requests, clients := l.world.Requests, l.run.Cluster.Clients()
	isClientsTurn := len(clients) > 0 && turn%clientOneIn == 0
	if isClientsTurn || len(requests) == 0 {
		return core.ClientAct{Client: pick(uint64(turn), drawRequest, clients).ID()}
	}
	return l.eventFor(turn, pick(uint64(turn), drawRequest, requests))
}

// eventFor returns the event that sends a request. On some turns, it sends a "get" as a ReadIndex read, or retries an
// earlier request instead.
func (l *workload) eventFor(turn int, request string) core.Event {
	if key, isRead := machine.KeyOfRead(request); isRead && l.run.machine.HasGet() && turn%2 == 0 {
		return core.Read{Node: 1, Key: key}
	}
	if l.world.Retries {
		const retryOneIn = 10
		client := turn % len(l.lastRequests)
		if turn%retryOneIn == 0 && l.lastRequests[client] != "" {
			return core.Propose{Node: 1, Request: l.lastRequests[client]}
		}
		previous, _ := session.Cut(l.lastRequests[client])
		request = session.ID{Client: fmt.Sprint("u", client+1), Sequence: previous.Sequence + 1}.Request(request)
		l.lastRequests[client] = request
	}
	l.requests++
	return core.Propose{Node: 1, Request: request}
}

// do does an event, and all the node's work that follows from it.
func (l *workload) do(e core.Event) error {
	before := l.node().Asked()
	err := l.run.do(e)
	if asked := l.node().Asked(); asked != before {
		l.inputs = append(l.inputs, machine.Input{Text: asked.Request, Read: asked.Read()})
		isClientsWrite := e.Kind() == core.KindClientAct && !asked.Read()
		if isClientsWrite && len(l.world.Requests) == 0 {
			l.requests++
		}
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

// takeSnapshot makes the node call Snapshot, so that the cluster reports the method's failure. The node takes no other
// snapshots in a workload: machine.Checker tests them on its own instances of the state machine.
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
