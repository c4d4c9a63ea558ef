package requests_test

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/recovery"
	"glassraft/core/schedule"
	"glassraft/core/script"
	"glassraft/core/story"
	"glassraft/core/view"
	"glassraft/fsm"
	"glassraft/tools/suite"
	"glassraft/wasm/app"
	"glassraft/wasm/picture/requests"
	"glassraft/wasm/picture/table"
)

var runs = flag.Uint64("runs", 12, "the number of random runs")

// request is what the clients and the state machines know of a write or a read. Each has a key of its own, and a write appends one
// letter to it, so the value shows how often it was executed.
type request struct {
	key, text string
	results   map[core.HandleID]core.Result
	written   bool   // some state machine has had the key
	denied    string // a claim that it will come to nothing, unless it is sent again
}

func (r *request) has(outcome core.Outcome) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(r.results)), func(x core.Result) bool { return x.Outcome == outcome })
}

func (r *request) wasTold(status fsm.Status) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(r.results)), func(x core.Result) bool { return x.Response.Status == status })
}

// audit plays a run on the page, and compares what the page says with the replies and the state machines.
type audit struct {
	*testing.T
	page     *app.Model
	random   *rand.Rand
	seen     map[string]int // how often each kind of claim was checked
	requests []*request
	byHandle map[core.HandleID]*request

	machine   *fsm.KV // applies the committed log
	committed map[core.LogID]bool
	idle      map[core.Index]bool // the writes that changed no value
}

var keyPattern = regexp.MustCompile(`k\d+`)

func (a *audit) requestIn(text string) *request {
	key := keyPattern.FindString(text)
	if i := slices.IndexFunc(a.requests, func(r *request) bool { return r.key == key }); i >= 0 {
		return a.requests[i]
	}
	return nil
}

func (a *audit) cluster() *core.Cluster { return a.page.Session.History().Cluster() }

func (a *audit) story() story.Story {
	h := a.page.Session.History()
	return h.Story(h.At())
}

func (a *audit) claim(kind string, holds bool, about any) {
	a.seen[kind]++
	if !holds {
		a.Fatalf("%s is false at event %d: %+v\n%v", kind, a.cluster().Events(), about, a.story())
	}
}

// do does an event if it is possible, and checks the page.
func (a *audit) do(e core.Event) {
	told := a.story().Len()
	if a.page.Atomically(func() error { return a.page.Session.Execute(script.Do{Event: e}) }) != nil {
		return
	}
	if r := a.requestIn(e.String()); r != nil {
		id := a.cluster().Nodes()[core.NodeOf(e)-1].Asked().ID
		a.byHandle[id], r.results[id], r.denied = r, core.Result{}, ""
	}
	for _, fx := range a.page.Session.History().Effects() {
		a.record(fx)
	}
	for s := a.story(); told < s.Len(); told++ {
		a.checkItem(s.Item(told))
	}
	a.checkChips()
	for i := range a.page.Session.Frame.Nodes {
		a.checkRow(&a.page.Session.Frame.Nodes[i])
	}
}

func (a *audit) record(fx core.Effect) {
	switch fx := fx.(type) {
	case core.RequestDone:
		if r := a.byHandle[fx.Handle]; r != nil {
			r.results[fx.Handle] = fx.Result
			isServedRead := r.text == "" && fx.Result.Outcome == core.Answered
			a.claim("no answer", !isServedRead || r.denied == "", r)
		}
	case core.Applied:
		e := view.EntryOf(fx.Entry)
		if r := a.requestIn(e.Text); r != nil && !a.committed[e.ID] {
			before, _ := a.machine.Get(r.key)
			_, err := a.machine.Apply(fx.Entry.GetIndex(), fx.Entry.GetData())
			require.NoError(a, err)
			after, _ := a.machine.Get(r.key)
			a.idle[e.ID.Index], r.written = before == after, after != ""
			a.claim("no effect", !r.written || r.denied == "", r)
		}
		a.committed[e.ID] = true
	}
}

var failure = regexp.MustCompile(`is lost|was lost|was overwritten|was refused|was dropped|was skipped|got no answer|failed`)

func (a *audit) checkItem(item story.Item) {
	r := a.requestIn(item.Text)
	if r == nil {
		return
	}
	says := func(words string) bool { return strings.Contains(item.Text+item.Cause, words) }
	if says("nobody was told") {
		a.claim("nobody was told", !r.wasTold(fsm.StatusOK), item)
	}
	switch {
	case says("another copy took effect"):
		a.claim("another copy took effect", r.written, item)
	case says("another copy is still"):
		a.claim("another copy is under way", !r.written, item)
	case says("One copy"), says("was appended again"):
	case failure.MatchString(item.Text):
		a.claim(failure.FindString(item.Text), !r.written && !r.wasTold(fsm.StatusOK), item)
		r.denied = item.Text
	case says("is done"), says("was answered"):
		a.claim("is done", r.written && r.wasTold(fsm.StatusOK), item)
	case says("was committed"), says("took effect"):
		a.claim("was committed", r.written, item)
	case says("returned"):
		a.claim("returned", r.has(core.Answered), item)
	case says("is in doubt"):
		a.claim("is in doubt", r.has(core.InDoubt) && !r.has(core.Pending) && !r.wasTold(fsm.StatusOK), item)
	case says("stuck at"), says("waiting at"):
		a.claim("is stuck or waiting", r.has(core.Pending) && !r.wasTold(fsm.StatusOK), item)
		for s := range a.page.Session.Checks().Requests() {
			if a.requestIn(s.Request) == r && s.Outcome == core.Pending {
				a.claim("the status agrees", s.Stuck == says("stuck at"), item)
			}
		}
	default:
		a.Fatalf("nothing checks %+v", item)
	}
}

func (a *audit) checkChips() {
	var shown, open int
	for _, chip := range requests.Chips(&a.page.Session, requests.FocusOf(&a.page.Session, &a.page.Cards)) {
		if chip.Change {
			continue
		}
		a.checkChip(chip)
		if chip.IsOpen() && !chip.Read {
			shown += chip.Count
		}
	}
	for _, r := range a.requests {
		if r.text != "" && r.has(core.Pending) && !r.has(core.Answered) {
			open++
		}
	}
	a.claim("every open write has a chip", shown >= open, open)
}

func (a *audit) checkChip(chip requests.Chip) {
	r := a.requestIn(chip.Request)
	word, _ := chip.Reply(20)
	holds := !r.wasTold(fsm.StatusOK)
	switch word {
	case "ok":
		holds = !holds && r.written
	case "not found":
		holds = r.wasTold(fsm.StatusNotFound)
	case "error":
		holds = r.wasTold(fsm.StatusError) || r.has(core.Refused) && !r.written
	case "no reply":
		holds = holds && (chip.Read || r.has(core.InDoubt) && !r.has(core.Pending))
		if chip.Read {
			r.denied = word
		}
	default:
		holds = holds && r.has(core.Pending)
	}
	a.claim(word, holds, chip)
}

func (a *audit) checkRow(n *view.Node) {
	for _, e := range n.Log.Entries {
		skipped := a.page.Session.Checks().Skipped(n, e.ID.Index)
		if isIdle := e.ID.Index <= n.Applied && a.idle[e.ID.Index]; skipped || isIdle {
			a.claim("skipped", skipped && isIdle, e)
		}
	}
	for _, e := range a.page.Table.RecentLoss(n.ID).Entries {
		isBack := table.TermAt(&n.Log, e.ID.Index) == e.ID.Term && e.ID.Index > n.Log.Compacted.Index
		if !isBack { // A committed entry can only be missing if the node doesn't know of its commit.
			a.claim("deleted", !a.committed[e.ID] || e.ID.Index > n.Commit, e)
		}
	}
}

// send sends a new write, with or without a session, or a read.
func (a *audit) send(to core.NodeID) {
	r := &request{key: fmt.Sprint("k", len(a.requests)), results: map[core.HandleID]core.Result{}}
	a.requests = append(a.requests, r)
	switch client := a.random.IntN(6); client {
	case 0:
		a.do(core.Read{Node: to, Key: r.key})
		return
	case 1:
		r.text = "append " + r.key + " x"
	default:
		r.text = fmt.Sprintf("@c%d/%d append %s x", client, len(a.requests), r.key)
	}
	a.do(core.Propose{Node: to, Request: r.text})
}

// move does something that a user might do.
func (a *audit) move() {
	nodes := a.cluster().Nodes()
	node := func() core.NodeID { return core.NodeID(1 + a.random.IntN(len(nodes))) }
	id := node()
	if leader, exists := a.page.Session.Frame.Leader(); exists && a.random.IntN(2) == 0 {
		id = leader.ID
	}
	switch choice := a.random.IntN(24); {
	case choice < 7 || len(a.requests) == 0:
		a.send(id)
	case choice < 12:
		if r := a.requests[max(len(a.requests)-1-a.random.IntN(3), 0)]; strings.HasPrefix(r.text, "@") {
			a.do(core.Propose{Node: id, Request: r.text})
		}
	case choice < 15:
		a.do(core.TakeSnapshot{Node: id})
		a.do(core.Compact{Node: id, Index: a.cluster().Nodes()[id-1].Compactable()})
	case choice < 17:
		a.do(core.Heal{})
		for _, n := range nodes {
			a.do(core.Restart{Node: n.ID()})
			a.do(core.Resume{Node: n.ID()})
		}
	default:
		change := core.ConfChange{Changes: fmt.Sprintf("%c%d", "vvlr"[a.random.IntN(4)], len(nodes))}
		a.do([]core.Event{
			core.Cut{From: id, To: node()},
			core.Cut{From: node(), To: id},
			core.Partition{Groups: [][]core.NodeID{{id}}},
			core.Crash{Node: id},
			core.Pause{Node: node()},
			core.Campaign{Node: id},
			core.ProposeConfChange{Node: id, Change: change},
		}[choice-17])
	}
}

// checkRecovery plays the recovery in the run itself, so that its state machines can be asked afterwards.
func (a *audit) checkRecovery() {
	h := a.page.Session.History()
	report, err := recovery.HealAndAsk(recorded{a}, h.Observer().(*check.Checker), recovery.All)
	require.NoError(a, err)
	if report.Outcome != recovery.Works {
		return
	}
	for _, w := range report.Writes {
		a.claim(fmt.Sprint("fate ", w.Fate), w.Fate != recovery.Open && a.requestIn(w.Request).written == (w.Fate == recovery.Committed), w)
	}
	for _, r := range a.requests {
		want, _ := a.machine.Get(r.key)
		got, _ := a.cluster().Nodes()[0].Get(r.key)
		require.Equal(a, want, got)
	}
}

// recorded is the audit's run without the page.
type recorded struct{ *audit }

func (r recorded) Cluster() *core.Cluster { return r.cluster() }

func (r recorded) Do(e core.Event) (core.Effects, error) {
	effects, err := r.page.Session.History().Do(e)
	for _, fx := range effects {
		r.record(fx)
	}
	return effects, err
}

func newAudit(t *testing.T, seed uint64, seen map[string]int) *audit {
	config := core.Defaults()
	config.Seed = seed
	config.Options.AsyncStorageWrites, config.Options.PreVote, config.Options.CheckQuorum = seed%2 == 0, seed%5 == 0, seed%7 < 2
	if seed%4 == 3 {
		config.Link.Duplicate, config.Link.Loss = 150, 50
	}
	page, err := app.New(config, 3+int(seed%3))
	require.NoError(t, err)
	page.Session.ByEvents = true // so that every event goes through the audit
	return &audit{
		T: t, page: page, random: rand.New(rand.NewPCG(seed, 0)), seen: seen, byHandle: map[core.HandleID]*request{},
		machine: fsm.NewKV(), committed: map[core.LogID]bool{}, idle: map[core.Index]bool{},
	}
}

func TestThePageAgreesWithTheClientsAndTheStateMachines(t *testing.T) {
	suite.FullOnly(t, "needs many runs to meet every claim")
	t.Parallel()
	seen := map[string]int{}
	for seed := range *runs {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			a := newAudit(t, seed, seen)
			for range 1200 {
				if e, ok := schedule.Next(a.cluster()); ok && a.random.IntN(12) > 0 {
					a.do(e)
				} else {
					a.move()
				}
			}
			a.checkRecovery()
		})
	}
	t.Log(seen)
	for _, kind := range []string{
		"ok", "error", "no reply", "stuck", "waits", "skipped", "deleted", "is done", "was overwritten", "was committed",
		"got no answer", "another copy took effect", "the status agrees", "waiting", "every open write has a chip", fmt.Sprint("fate ", recovery.Lost),
	} {
		require.Positive(t, seen[kind], "no run has the claim %q", kind)
	}
}
