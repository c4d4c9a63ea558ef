package find

import (
	"fmt"

	"github.com/anishathalye/porcupine"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/internal/machine"
	"glassraft/core/schedule"
	"glassraft/fsm"
)

// World configures random runs: their cluster, their workload and their faults. A run's seed determines all
// random choices in its cluster, and selects one value from each list below. Runs with different mixes of
// faults find more than runs that all have the same mix (swarm testing).
type World struct {
	Config core.Config // Config.Seed is ignored unless Begin is set
	// Begin holds the first events of every run, to search from a given state. Clients and Options then have no effect.
	// If it is empty, runs start with a new cluster, as given by Nodes and Clients.
	Begin []core.Event

	Nodes   int // the number of nodes, which are all voters; see also Vary
	Clients int
	Client  core.ClientOptions

	// Weather lists levels of fault injection, such as crashes and network failures. An empty list means schedule.Calm.
	Weather []schedule.Hostility
	// Surprises lists rates of random faults. A surprise is any event that is possible at that moment, such as a
	// membership change or a crash in the middle of a write. With 20, one event in twenty is a surprise; 0 or an empty
	// list means none. With asynchronous storage writes and no Begin, some runs with surprises also have slow state
	// machines.
	Surprises []uint64
	// Steady prevents random membership changes.
	Steady bool
	// CompactAfter lists values for schedule.Options.CompactAfter.
	CompactAfter []core.Index

	Events int // the number of events in each run, after those of Begin

	// Options lists sets of node options. Each run uses one set for all its nodes; if the list is empty, it
	// uses Config.Options.
	Options []core.Options

	// Requests are proposed to the nodes at random, in about one event in twenty. Your own state machine may need them,
	// because the simulated clients send only the commands of fsm.KV. With Vary, a network duplicate of a request
	// without a session is dropped, because it would take effect twice even in a correct system.
	Requests []string
	// Machine returns a new, empty state machine. If it is nil, Config.Machine selects a built-in one.
	Machine func() fsm.StateMachine
	// State describes the replicated state of a state machine that Machine returned. It must return the same string for
	// two machines if and only if they are in the same state. Note that fmt prints a map in the order of its keys, but
	// prints a nested pointer as an address.
	//
	// If State is nil, a search compares snapshots instead. They may differ for harmless reasons, so a difference is no
	// violation. Never and NeverAgain then fail and ask for State, and Result.Gaps reports it. There is one exception: if
	// the snapshots consistently show that Restore keeps deleted data, the run violates Snapshot Restore, even if no
	// answer is wrong. If your machine keeps that data on purpose, set State.
	State func(fsm.StateMachine) string
	// Model specifies the correct answers of the state machine. It is ignored if its Init is nil. An input is a string:
	// a request without its session, or "get KEY" for a ReadIndex read. An output is always an fsm.Response. If both
	// Model and Requests are set, the machines get no other requests, and Clients has no effect.
	//
	// The model is stepped through the requests in log order, and a read must match the state at some moment between
	// its call and its return. No other orders are tried. The model's Partition and DescribeState are used if you
	// set them.
	//
	// Without Retries, the machine may either skip or execute a request whose sequence number it has seen. A *fsm.KV is
	// checked against its built-in model too.
	//
	// Result.Gaps counts the runs in which the model was skipped, wholly or in part. Never and NeverAgain fail if no run
	// could be judged. The model is skipped in these cases:
	//
	//   - Machine is not set. State and Retries need it too.
	//   - A ReadIndex read can't be checked, because the machine has no Get method or Requests lacks "get KEY". If both
	//     are missing, the reads are skipped without a gap.
	//   - The log has a request that is not in Requests, or so many repeated requests that the answers no longer show
	//     which of them took effect. The model is then skipped for the rest of the run.
	Model porcupine.Model
	// Retries sends Requests in sessions, such as "@u1/3 request" (see fsm.Sessions), and sends some of them again. A
	// retry must get the same answer as the first attempt, and is not passed to Model. Nor may it take effect: after the
	// next new request, the answers and State must equal those of a machine that got no retries. So State may include
	// the applied index, but not a count of the retries. As with Model, the machines get no other requests.
	Retries bool

	// SkipKnownFaults makes a search ignore failures that are caused by known bugs in etcd/raft
	// (docs/library-faults.md). Such a failure ends its run without reaching a goal, and is counted in
	// Result.KnownFaults.
	//
	// If you choose the cluster yourself, only the known liveness bugs are skipped. You do so by setting Begin or
	// Options, changing Config.Options, naming an option in Fixed, or setting Nodes to 2. The search then doesn't turn
	// on PreVote or AsyncStorageWrites, which have known bugs, unless SeekKnownFaults is set. Result.ClusterVerdict names
	// the liveness bugs that it skipped.
	SkipKnownFaults bool
	// SeekKnownFaults steers half to three quarters of the runs towards one of the known bugs, which are otherwise
	// rare. No other faults are injected while a run is being steered. Liveness bugs are sought only with Vary. If a
	// goal depends on the recovery check, a run that is steered to a liveness bug ends there.
	SeekKnownFaults bool

	// Vary lets the search pick different settings for each run: three to five nodes, some of them learners, and
	// options such as PreVote and AsyncStorageWrites. Most runs then inject faults at critical moments, instead of
	// using Weather and Surprises. A run can last up to twice as long as Events if its coverage is still growing.
	// Settings that you have changed from Usual are not varied, nor is anything that Begin or Options sets.
	//
	// The first 15 runs keep the world's nodes and options, because they give the shortest scripts. With a break, the
	// first 2,000 do, and they use Weather and Surprises. If any node has lease-based reads, which depend on time, all
	// runs use Weather and Surprises. If the drivers have a break or switch off a rule, Vary doesn't turn on
	// AsyncStorageWrites or DurableMachine. It doesn't turn on DurableMachine if Machine is set, either.
	Vary bool
	// Fixed names settings that Vary must leave alone even though they have the same value as in Usual: "nodes",
	// "clients", "events", "weather", "surprises", "compact-after", or a name from the config line of a script, such as
	// "prevote".
	Fixed []string
	// VaryVersion makes Vary generate the runs of an earlier release, so that a search saved by that release can be
	// resumed. 0 means the latest version. Version 1 doesn't delay a message or a write across several elections, and
	// doesn't steer runs towards the known liveness bugs.
	VaryVersion int

	initial *Run // the run after the events of Begin, which each run clones; nil until withInitialRun
}

// Usual returns the default world: two clients, all kinds of faults, nodes and options that vary from run to run, and
// single-step checks. A later release may change it.
func Usual() World {
	config := core.Defaults()
	config.CheckSteps = true
	return World{
		Config:       config,
		Nodes:        3,
		Clients:      2,
		Client:       core.DefaultClient(),
		Weather:      []schedule.Hostility{schedule.Calm, schedule.Lossy, schedule.Rough, schedule.Cruel},
		Surprises:    []uint64{0, 100, 20, 5},
		CompactAfter: []core.Index{0, 3, 12},
		Events:       500,

		SkipKnownFaults: true,
		Vary:            true,
	}
}

// After returns a copy of the world whose runs continue from the current position of a history. If the
// history has no clients and the world has no Requests, it adds a few default requests. Single steps are
// checked if the world or the history checks them.
func (w World) After(h *history.History) World {
	c, checkSteps := h.Cluster(), w.Config.CheckSteps
	w.Config, w.Begin, w.Nodes, w.initial = h.Config(), h.Events(), len(c.Nodes()), nil
	w.Config.CheckSteps = w.Config.CheckSteps || checkSteps
	if len(c.Clients()) == 0 && len(w.Requests) == 0 {
		w.Requests = []string{"set x 1", "set x 2", "append x a"}
	}
	return w
}

// String returns everything that the runs depend on, apart from the state machine.
func (w World) String() string {
	if len(w.Begin) == 0 {
		w.Config.Seed = 0
	}
	text := fmt.Sprintf("begin=%q nodes=%d clients=%d%v", w.Begin, w.Nodes, w.Clients, w.Client)
	text += fmt.Sprintf(" weather=%v surprises=%v steady=%v compact-after=%v", w.Weather, w.Surprises, w.Steady, w.CompactAfter)
	text += fmt.Sprintf(" events=%d options=%v requests=%q%v", w.Events, w.Options, w.Requests, w.Config)
	if w.skipsKnownFaults() {
		text += " skip-known-faults"
	}
	if w.SeekKnownFaults {
		text += " seek-known-faults"
	}
	return text + w.varyText()
}

// These numbers keep the draws of a run independent of each other.
const (
	drawWeather uint64 = iota + 1000
	drawSurprises
	drawCompactAfter
	drawFaultDuration
	drawSingleBrokenNode
	drawOptions
	drawRequest
	drawInjectNow
	drawFault
	drawSlowApply
	drawVariedOption
	drawLayout
	drawAimed
	drawDirector
	drawKnownFault
	drawHolding
)

// pick returns a pseudo-random item of a list, or the zero value if the list is empty. stream is one of the
// draw constants.
func pick[T any](seed, stream uint64, list []T) (item T) {
	if len(list) > 0 {
		item = list[core.Draw(seed, stream, 0, 0)%uint64(len(list))]
	}
	return item
}

// machine returns the description of the user's state machine, or nil if there is none.
func (w World) machine() *machine.Spec {
	if w.Machine == nil {
		return nil
	}
	return &machine.Spec{
		Create:   w.Machine,
		Checked:  true,
		State:    w.State,
		Model:    w.Model,
		Retries:  w.Retries,
		Requests: w.Requests,
	}
}
