package find

import (
	"cmp"
	"maps"
	"slices"

	"glassraft/core"
	"glassraft/core/challenge"
	"glassraft/core/internal/raftstate"
	"glassraft/core/script"
)

// solver decides which states of a challenge count as equal. Merging two states that differ could hide a solution, so it
// keeps them apart when in doubt.
type solver struct {
	start   *moveRun
	workers int
	// neverMerges is true if the challenge depends on something that Cluster.Digest ignores: timers, counters, disk
	// backups, or links that lose or duplicate messages at random. Then no two states count as equal.
	neverMerges bool
	// inFlightMatters is true if a move delivers messages that the player did not choose, or a goal depends on the
	// messages in flight. Then their order matters, and dropping a message differs from never delivering it.
	inFlightMatters bool
}

// newSolver returns the solver of a challenge, and the state at its start.
func newSolver(c *challenge.Challenge) (*solver, *moveState, error) {
	run, err := newRun(c.Config(), nil)
	if err != nil {
		return nil, nil, err
	}
	s := &solver{start: &moveRun{run: hashedRun{Run: run, seenFacts: map[uint64]struct{}{}, ignoresEventCounts: true}}}
	first, err := c.Start(s.start)
	if err != nil {
		return nil, nil, err
	}
	moves := c.AllowedActions()
	s.neverMerges = !s.start.isCoveredByDigest() || !areCoveredByDigest(moves, s.start)
	s.inFlightMatters = slices.ContainsFunc(moves, deliversUnchosen)
	for _, goal := range c.Goals {
		s.neverMerges = s.neverMerges || goal.Condition.Mentions("time", "events", "split-votes", "mistakes", "applied-in-doubt")
		s.inFlightMatters = s.inFlightMatters || goal.Condition.Mentions("in-flight", "events")
		if goal.Condition.AboutRecovery() { // The recovery check runs timers and delivers the remaining messages.
			s.neverMerges, s.inFlightMatters = true, true
		}
	}
	return s, &moveState{attempt: first, digest: s.digest(s.start, first)}, nil
}

// digestedKinds are the events whose outcome depends only on what Cluster.Digest covers. A challenge that allows any
// other kind, including one that is added later, is searched without merging states. That is slower, but misses
// nothing.
var digestedKinds = []core.EventKind{
	core.KindAddNodes, core.KindAddClients, core.KindSetTimeout, core.KindSetClock, core.KindSetDisk,
	core.KindCampaign, core.KindPropose, core.KindRead, core.KindProposeConfChange, core.KindTransferLeader,
	core.KindForgetLeader, core.KindReportUnreachable, core.KindReportSnapshot,
	core.KindDeliver, core.KindDrop, core.KindDuplicate, core.KindCut, core.KindPartition, core.KindHeal,
	core.KindReady, core.KindAppendThread, core.KindApplyThread,
	core.KindTakeSnapshot, core.KindSendSnapshot, core.KindCompact,
	core.KindCrash, core.KindRestart, core.KindPowerCut, core.KindPause, core.KindResume,
	core.KindWipeDisk, core.KindRestoreDisk, core.KindForceNewCluster,
}

// isCoveredByDigest reports whether the start of a challenge has neither random links nor CheckQuorum, which looks at timers.
func (r *moveRun) isCoveredByDigest() bool {
	setsRandomLink := func(e core.Event) bool {
		set, is := e.(core.SetLink)
		return is && isRandom(set.Link)
	}
	checksQuorum := func(n *core.Node) bool { return n.Options().CheckQuorum }
	hasRandomLinks := isRandom(r.Cluster().Config().Link) || slices.ContainsFunc(r.events, setsRandomLink)
	return !hasRandomLinks && !slices.ContainsFunc(r.Cluster().Nodes(), checksQuorum)
}

// areCoveredByDigest reports whether the outcomes of the allowed moves depend only on what Cluster.Digest covers.
func areCoveredByDigest(moves []script.Action, start *moveRun) bool {
	isTransfer := func(e core.Event) bool { return e.Kind() == core.KindTransferLeader }
	config := start.Cluster().Config()
	heartbeats, transfers := false, slices.ContainsFunc(start.events, isTransfer)
	for _, move := range moves {
		switch move := move.(type) {
		case script.Do:
			if !slices.Contains(digestedKinds, move.Event.Kind()) || turnsOnCheckQuorum(move.Event, config) {
				return false
			}
			transfers = transfers || isTransfer(move.Event)
		case script.TickTimeout:
			if move.Election {
				return false
			}
			heartbeats = true
		case script.Stabilize:
		default:
			return false
		}
	}
	// A leader's heartbeats also advance its election timer, which ends a transfer of leadership.
	return !(heartbeats && transfers)
}

func turnsOnCheckQuorum(e core.Event, config core.Config) bool {
	switch e := e.(type) {
	case core.AddNodes:
		return cmp.Or(e.Options, &config.Options).CheckQuorum
	case core.Restart:
		return e.Options.Of(core.Options{}).CheckQuorum
	}
	return false
}

// deliversUnchosen reports whether a move may deliver messages that the player did not choose.
func deliversUnchosen(move script.Action) bool {
	switch move.(type) {
	case script.Do, script.TickTimeout:
		return false
	}
	return true
}

func isRandom(l core.Link) bool { return l.Loss > 0 || l.Duplicate > 0 }

// digest returns a hash of everything that decides which moves are possible and which goals they meet: the nodes, the
// messages in flight, the requests, the goals and the uses of limited moves. With neverMerges, it hashes the sequence
// of moves instead.
func (s *solver) digest(r *moveRun, a *challenge.Attempt) uint64 {
	if s.neverMerges {
		return uint64(raftstate.Hash(0).AddValue(a.Texts()))
	}
	h := r.digest().AddValue(a.Uses())
	for _, g := range a.Goals {
		h = h.AddBool(g.Decided)
	}
	for _, n := range r.Cluster().Nodes() {
		h = h.AddValue(n.DownReason())
	}
	if s.inFlightMatters {
		for _, m := range r.Cluster().InFlight() {
			h = h.AddValue(m.Raft)
		}
	}
	return uint64(h)
}

// moveRun is a challenge.Run that records its events.
type moveRun struct {
	run      hashedRun
	events   []core.Event   // the events since the run was cloned
	requests raftstate.Hash // a hash of the requests and their results in order, on which linearizability depends
	// skipsChecker is true if further events bypass the checker, and the digest covers only the cluster. That is faster
	// and merges more states, but is correct only if the goals depend on nothing but the cluster's current state.
	skipsChecker bool
}

// digest returns a hash of the cluster and, unless skipsChecker is set, of the run's history.
func (r *moveRun) digest() raftstate.Hash {
	if r.skipsChecker {
		return raftstate.Hash(r.Cluster().Digest())
	}
	h := r.requests.AddUint(r.run.digest())
	for _, n := range r.Cluster().Nodes() {
		for handle := range n.Waiting() {
			h = h.AddValue(handle)
		}
	}
	return h
}

func (r *moveRun) clone() *moveRun {
	if r.skipsChecker {
		run := &Run{Cluster: cloneCluster(r.Cluster()), Checker: r.run.Checker}
		return &moveRun{run: hashedRun{Run: run}, skipsChecker: true}
	}
	copied := &moveRun{run: r.run, requests: r.requests}
	copied.run.Run, copied.run.seenFacts = r.run.clone(), maps.Clone(r.run.seenFacts)
	return copied
}

// advanceTo does the events from the start of the challenge to a state.
func (r *moveRun) advanceTo(state *moveState) {
	if state.before == nil {
		return
	}
	r.advanceTo(state.before)
	r.redo(state.events...)
}

// redo does events that are known to be possible.
func (r *moveRun) redo(events ...core.Event) {
	for _, e := range events {
		if _, err := r.Do(e); err != nil {
			panic("invariant: a run can be done again: " + err.Error())
		}
	}
}

func (r *moveRun) Cluster() *core.Cluster { return r.run.Cluster }

func (r *moveRun) Observer() core.Observer { return r.run.Checker }

func (r *moveRun) Do(e core.Event) (core.Effects, error) {
	if r.skipsChecker {
		effects, err := r.Cluster().Do(e)
		if err == nil {
			r.events = append(r.events, e)
		}
		return effects, err
	}
	if err := r.run.do(e); err != nil {
		return nil, err
	}
	r.events = append(r.events, e)
	switch e.(type) {
	case core.Propose, core.Read, core.ProposeConfChange:
		r.requests = r.requests.AddValue(e.String())
	}
	for _, fx := range r.run.Effects {
		switch fx := fx.(type) {
		case core.RequestDone:
			r.requests = r.requests.AddValue(fx.Handle).AddValue(fx.Result.Outcome).AddValue(fx.Result.Response)
		case core.EntriesAppended:
			// The checker compares an entry with every entry ever written at its index, including overwritten ones.
			for _, entry := range fx.Entries {
				content := raftstate.Hash(0).AddUint(entry.GetTerm()).AddBytes(entry.GetData())
				r.run.addFact(tagWritten, entry.GetIndex(), uint64(content))
			}
		}
	}
	return r.run.Effects, nil
}
