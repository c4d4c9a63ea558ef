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
	// Begin holds the first events of every run, to search from a given state. Clients and Options then
	// have no effect. If it is empty, runs start with Nodes new nodes and Clients clients.
	Begin []core.Event

	Nodes   int // the number of nodes, which are all voters; see also Vary
	Clients int
	Client  core.ClientOptions

	// Weather lists the levels of fault injection; empty means calm.
	Weather []schedule.Hostility
	// Surprises lists rates of random faults. A surprise is any event that is possible at that moment, such as a
	// membership change or a crash in the middle of a write. With 20, one event in twenty is a surprise; 0 or an empty
	// list means none. With asynchronous storage writes and no Begin, some runs with surprises also have slow state
	// machines.
	Surprises []uint64
	// Steady leaves out surprises that change the membership.
	Steady bool
	// CompactAfter lists values for schedule.Options.CompactAfter.
	CompactAfter []core.Index

	Events int // the number of events in each run, after those of Begin

	// Options lists sets of node options. Each run uses one set for all its nodes; if the list is empty, it
	// uses Config.Options.
	Options []core.Options

	// Requests are proposed to the nodes, one in about twenty events. A state machine of your own
	// may need some, because clients send only the commands of fsm.KV.
	Requests []string
	// Machine returns a new, empty state machine. If it is nil, Config.Machine selects a built-in one.
	Machine func() fsm.StateMachine
	// State describes the replicated state of one of these machines. Two machines must get the same text if, and only
	// if, they are in the same state. If it is nil, a search compares snapshots, but those may differ for harmless
	// reasons: Result.Gaps then says that it couldn't compare the states.
	State func(fsm.StateMachine) string
	// Model specifies the answers of these machines, unless its Init is nil. An input is a string: a request without
	// its session, or "get KEY" for a read through ReadIndex. An output is always an fsm.Response. If there are
	// Requests, the machines get no others, and Clients has no effect.
	Model porcupine.Model
	// Retries sends Requests in sessions, such as "@u1/3 request" (see fsm.Sessions), and sends some of them again.
	// A retry must get the first answer, and Model doesn't see it. As with Model, the machines get no other requests.
	Retries bool

	// SkipKnownFaults makes a search pass over the library's known faults (docs/library-faults.md): a run
	// that fails because of one ends there, reaches no goal with that event, and counts in Result.KnownFaults.
	// It covers only the faults that cost progress if you choose the cluster: with Begin, Options, other Config.Options than the default ones,
	// an option in Fixed, or two Nodes. The search then doesn't turn on PreVote or AsyncStorageWrites,
	// which have known faults, unless SeekKnownFaults is set.
	SkipKnownFaults bool
	// SeekKnownFaults steers most runs towards one of the known faults, which are rare otherwise. Such a run has no other
	// faults until it gets there. Without Vary, it leaves out those that cost progress. If a goal asks about
	// recovery, a run that is steered to such a fault ends there.
	SeekKnownFaults bool

	// Vary lets the search choose for each run what you have not: three to five nodes, some of them learners,
	// and options such as PreVote and AsyncStorageWrites. Most runs then aim their faults at the moments that
	// matter, in place of Weather and Surprises, and a run goes on for up to twice its Events while it reaches new
	// situations. Whatever differs from Usual stays as it is, and so does everything that Begin or Options set.
	Vary bool
	// Fixed names settings that stay as they are although they have their usual value: "nodes", "clients",
	// "events", "weather", "surprises", "compact-after", or a name from the config line of a script, such as
	// "prevote".
	Fixed []string
	// VaryVersion selects the runs of an earlier release, so that a search that it saved can continue; 0 means the latest. Version 1
	// holds no message or write across terms, and steers towards no fault that costs progress.
	VaryVersion int

	initial *Run // the run after the events of Begin, which each run clones; nil until withInitialRun
}

// Usual returns the default world: two clients, all kinds of faults, nodes and options that vary from run to
// run, and checks of single steps. A later release may change it.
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
