package check_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/coretest"
	"glassraft/core/schedule"
	"glassraft/fsm"
	"glassraft/tools/suite"
)

// The checker finds the first wrong answer of a run in the same event as porcupine, which sees only what the clients
// saw. They may disagree only if one of them gives up.
func TestRandomRunsAgreeWithPorcupine(t *testing.T) {
	t.Parallel()
	seen := map[string]int{}
	for seed := range suite.Sizes[uint64](45, 300, 3000) {
		r := playRandomRun(t, seed)
		found := r.checker.WrongAnswers()
		after := r.log.verdict(len(r.Events))
		if len(found) > 0 {
			require.NotEqual(t, porcupine.Illegal, r.log.verdict(len(r.Events)-1), "seed %d: the checker was late", seed)
		}
		switch {
		case len(found) == 0:
			require.NotEqual(t, porcupine.Illegal, after, "seed %d: the checker missed a wrong answer", seed)
			seen["holds, "+string(after)]++
		case strings.Contains(found[0].Reason, "gave up"):
			seen["gave up, "+string(after)]++
		default:
			require.NotEqual(t, porcupine.Ok, after, "seed %d: %s", seed, found[0].Reason)
			seen["violated, "+string(after)]++
		}
		if r.C.Config().Options.Without == 0 && !r.hasManualWrites {
			require.True(t, r.checker.FitsLog(), "seed %d: correct Raft needs no search", seed)
		}
	}
	t.Log(seen)
	require.Greater(t, seen["holds, Ok"], 10)
	require.Greater(t, seen["violated, Illegal"], 5)
}

// randomRun is a run of five nodes with clients, faults and manual requests.
type randomRun struct {
	*coretest.World
	random          *rand.Rand
	checker         *check.Checker
	log             clientLog
	hasManualWrites bool // These have no session, so they take effect twice if the network duplicates them.
}

// playRandomRun plays a run, and stops early at the first violation of linearizability. In two of three runs, some of
// Raft's rules are off.
func playRandomRun(t *testing.T, seed uint64) *randomRun {
	const eventsMax = 2500
	random := rand.New(rand.NewPCG(seed, 0))
	config, rules := core.Defaults(), core.AllRules()
	config.Seed = seed
	config.Options.Without = []core.Rules{
		0,
		core.RulesOf(core.RuleReadMajority),
		core.RulesOf(core.RuleMajorityVote, rules[random.IntN(len(rules))]),
	}[seed%3]
	r := &randomRun{World: coretest.New(t, config), random: random, checker: check.New(), hasManualWrites: random.IntN(2) == 0}
	r.Observe = func(e core.Event, fx core.Effects) {
		r.checker.Observe(r.C, e, fx)
		r.log.observe(r.C, e, fx)
	}
	r.AddVoters(5)
	clients := core.DefaultClient()
	clients.Keys, clients.Attempts, clients.Numbers = 1+random.IntN(2), 1+random.IntN(3), random.IntN(3) == 0
	r.Do(core.AddClients{Count: []int{1, 2, 3, 5, 8, 20}[random.IntN(6)], Options: clients})
	weather := schedule.Weather{Hostility: schedule.Hostility(random.IntN(4)), Seed: seed, Until: math.MaxInt32}
	if config.Options.Without.Has(core.RuleReadMajority) {
		weather.Hostility %= schedule.Rough // Rough weather would heal the partitions that cause stale reads.
	}
	for len(r.Events) < eventsMax && len(r.checker.WrongAnswers()) == 0 {
		if random.IntN(25) == 0 {
			_, _ = r.Try(r.randomAction()) // A node that is down refuses it.
			continue
		}
		e, _ := schedule.Options{Weather: weather}.Next(r.C)
		r.Do(e)
	}
	return r
}

// randomAction returns a manual request or, rarely, a partition that cuts off the leaders.
func (r *randomRun) randomAction() core.Event {
	node, leaders := core.NodeID(1+r.random.IntN(5)), r.Leaders()
	switch choice := r.random.IntN(12); {
	case choice == 0 && len(leaders) > 0:
		return core.Partition{Groups: [][]core.NodeID{leaders}}
	case choice < 4 && r.hasManualWrites:
		verbs := fsm.Verbs()
		command := fsm.Command{Verb: verbs[r.random.IntN(len(verbs))], Key: "a", Old: "1", Value: fmt.Sprint(choice)}
		return core.Propose{Node: node, Request: command.String()}
	}
	return core.Read{Node: node, Key: []string{"a", "x"}[r.random.IntN(2)]}
}

// clientLog records the requests of a run and their results, independently of the checker.
type clientLog struct {
	requests []*loggedRequest
	clock    int64
}

type loggedRequest struct {
	id             any // a core.HandleID or a clientOperation
	command        fsm.Command
	call, returned int64
	sentIn, doneIn int // events; doneIn is 0 while the request is pending
	result         core.Result
}

type clientOperation struct {
	client core.ClientID
	number uint32
}

func (l *clientLog) observe(c *core.Cluster, e core.Event, effects core.Effects) {
	switch e := e.(type) {
	case core.Propose:
		l.begin(c, c.Nodes()[e.Node-1].Asked().ID, e.Request, false)
	case core.Read:
		l.begin(c, c.Nodes()[e.Node-1].Asked().ID, e.Key, true)
	}
	for _, fx := range effects {
		switch fx := fx.(type) {
		case core.ClientSent:
			if fx.Attempt == 1 {
				l.begin(c, clientOperation{fx.Client, fx.Op}, fx.Request, fx.Read)
			}
		case core.ClientDone:
			l.end(c, clientOperation{fx.Client, fx.Op}, fx.Result)
		case core.RequestDone:
			l.end(c, fx.Handle, fx.Result)
		}
	}
}

func (l *clientLog) begin(c *core.Cluster, id any, text string, isRead bool) {
	command := fsm.Command{Verb: fsm.Get, Key: text}
	if !isRead {
		request, _ := fsm.ParseRequest([]byte(text))
		command, _ = fsm.ParseCommand(request.Command)
	}
	l.clock++
	l.requests = append(l.requests, &loggedRequest{id: id, command: command, call: l.clock, sentIn: c.Events()})
}

func (l *clientLog) end(c *core.Cluster, id any, result core.Result) {
	if i := slices.IndexFunc(l.requests, func(r *loggedRequest) bool { return r.id == id && r.doneIn == 0 }); i >= 0 {
		l.clock++
		l.requests[i].returned, l.requests[i].doneIn, l.requests[i].result = l.clock, c.Events(), result
	}
}

// verdict returns porcupine's verdict on the history up to and including an event.
func (l *clientLog) verdict(event int) porcupine.CheckResult {
	byKey := map[string][]porcupine.Operation{}
	for _, r := range l.requests {
		o := porcupine.Operation{Input: r.command, Call: r.call, Return: math.MaxInt64}
		isDone := r.doneIn != 0 && r.doneIn <= event
		switch {
		case isDone && r.result.Outcome == core.Answered:
			o.Output, o.Return = r.result.Response, r.returned
		case isDone && r.result.Outcome == core.Refused, r.sentIn > event, r.command.Verb == fsm.Get:
			continue
		}
		byKey[r.command.Key] = append(byKey[r.command.Key], o)
	}
	verdict := porcupine.Ok
	for _, operations := range byKey {
		switch checkNaively(operations) {
		case porcupine.Illegal:
			return porcupine.Illegal
		case porcupine.Unknown:
			verdict = porcupine.Unknown
		}
	}
	return verdict
}

// checkNaively checks the operations on one key. Each step of the model builds a new machine. The limit counts steps and
// not time, so that the test is repeatable.
func checkNaively(operations []porcupine.Operation) porcupine.CheckResult {
	stepsLeft := 10_000
	model := porcupine.Model{
		Init: func() any { return fsm.Value{} },
		Step: func(state, input, output any) (bool, any) {
			stepsLeft--
			if stepsLeft < 0 {
				return false, state
			}
			kv, value, command := fsm.NewKV(), state.(fsm.Value), input.(fsm.Command)
			if value.Found {
				_, _ = kv.Apply(1, []byte(fsm.Command{Verb: fsm.Set, Key: command.Key, Value: value.Text}.String()))
			}
			response, _ := kv.Apply(2, []byte(command.String()))
			value.Text, value.Found = kv.Get(command.Key)
			return output == nil || output == response, value
		},
	}
	switch {
	case porcupine.CheckOperations(model, operations):
		return porcupine.Ok
	case stepsLeft < 0:
		return porcupine.Unknown
	}
	return porcupine.Illegal
}
