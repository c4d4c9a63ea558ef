package recovery

import (
	"cmp"
	"errors"
	"fmt"

	"glassraft/core"
	"glassraft/core/check"
	"glassraft/core/internal/english"
	"glassraft/core/internal/membership"
	"glassraft/core/internal/nodeset"
	"glassraft/core/internal/past"
	"glassraft/core/say"
	"glassraft/core/schedule"
)

// patience says how many of the longest election timeouts a phase waits for each requirement, until the cluster is slow and until it
// is stuck.
type patience struct{ slow, stuck int }

var (
	fullWait  = patience{40, 400} // Elections are random, and one in a thousand takes 12 timeouts.
	shortWait = patience{40, 40}
)

// eventsPerHeartbeatMax ends a wait in which messages go back and forth without end. An idle node causes about five events for each heartbeat.
const eventsPerHeartbeatMax = 35

// phase is one quiet phase.
type phase struct {
	run      Run
	healing  Healing
	patience patience
	isKV     bool // the state machines take the requests of fsm.KV

	past       past.Past
	began      core.Time
	timeout    core.Time   // the longest election timeout
	heartbeats int         // the most heartbeats that a node sends in that time
	healthy    nodeset.Set // the nodes that may run
	retired    nodeset.Set // those of them that were stopped because they are no members

	firstReads []*core.Handle // the reads that the latest leader got when it was elected
	verdict    Verdict
	err        error
}

// lack is a requirement that a node misses at the moment. The zero value means that none is missed.
type lack struct {
	Requirement
	node     core.NodeID
	describe func() string // says what is missing
}

func (l lack) isZero() bool { return l.describe == nil }

func lacks(r Requirement, node core.NodeID, template say.Text, values ...any) lack {
	return lack{r, node, func() string { return say.Fill(template, values...) }}
}

func newPhase(r Run, checker *check.Checker, healing Healing, wait patience) *phase {
	c := r.Cluster()
	p := &phase{run: r, healing: healing, patience: wait, isKV: checker.JudgesAnswers(), past: pastOf(checker), began: c.Now()}
	for _, n := range c.Nodes() {
		p.timeout = max(p.timeout, core.Time(n.Options().ElectionTickTop+1)*c.Config().TickInterval)
	}
	p.heartbeats = heartbeatsPerTimeout(c)
	p.healthy, p.verdict.Healing = nodeset.UpTo(len(c.Nodes())), healing
	return p
}

func (p *phase) play() (Verdict, error) {
	p.heal()
	if p.comeToRest() {
		p.probe()
	}
	return p.verdict, p.err
}

// isOver reports whether the phase has its verdict.
func (p *phase) isOver() bool { return p.verdict.Outcome >= NotPromised }

func (p *phase) giveUp(reason string) {
	p.verdict = Verdict{Outcome: NotPromised, Reason: reason, Healing: p.healing}
}

func (p *phase) nodes() []*core.Node { return p.run.Cluster().Nodes() }

func (p *phase) node(id core.NodeID) *core.Node { return p.nodes()[id-1] }

func (p *phase) now() core.Time { return p.run.Cluster().Now() }

// draw returns a pseudo-random number that depends only on the run's seed and a purpose.
func (p *phase) draw(purpose uint64) uint64 {
	const stream = 7000
	return core.Draw(p.run.Cluster().Config().Seed, stream, purpose, 0)
}

// do does an event, unless the phase is over.
func (p *phase) do(e core.Event) core.Effects {
	if p.isOver() {
		return nil
	}
	effects, err := p.run.Do(e)
	if err != nil {
		p.giveUp(cannotGoOn)
		if !errors.Is(err, core.ErrConfig) { // The library refuses to restart from this disk.
			p.err = err
		}
		return nil
	}
	p.past.Observe(p.run.Cluster(), effects)
	if p.past.Panicked {
		p.giveUp(hasPanicked)
	}
	return effects
}

// step does the next event that happens by itself, and what an operator or a client would do in return.
func (p *phase) step() {
	e, ok := schedule.Options{NoClients: true}.Next(p.run.Cluster())
	if !ok {
		e = core.Wait{Until: p.now() + p.timeout}
	}
	var elected core.NodeID
	for _, fx := range p.do(e) {
		if fx, is := fx.(core.StateChanged); is && fx.After.Role == core.Leader && fx.Before.Role != core.Leader {
			elected = fx.Node
		}
	}
	if elected != 0 { // The library has to hold this read back until the leader has committed an entry.
		p.firstReads = p.ask(core.Read{Node: elected, Key: probeKey}, elected)
	}
	p.retire()
}

// ask sends a request to a node, and returns its handle, or nothing if the phase is over.
func (p *phase) ask(request core.Event, id core.NodeID) []*core.Handle {
	p.do(request)
	if p.isOver() {
		return nil
	}
	return []*core.Handle{p.node(id).Asked()}
}

// retire stops each removed node once all members know of its removal, as an operator would, and starts it if it is added again. The
// library leaves that to the program (dissertation §4.2.3).
func (p *phase) retire() {
	members := membersOf(p.past.Newest)
	if p.healthy&^members == p.retired {
		return
	}
	for id := range (p.retired & members).All() {
		p.retired = p.retired.Without(id)
		p.do(core.Restart{Node: id})
	}
	for id := range (p.healthy & members).All() {
		if !p.node(id).Membership().Equal(p.past.Newest) {
			return
		}
	}
	for id := range (p.healthy &^ members &^ p.retired).All() {
		p.retired = p.retired.With(id)
		p.do(core.Crash{Node: id})
	}
}

func membersOf(m core.Membership) nodeset.Set {
	return membership.VotersOf(m).All() | nodeset.Of(m.Learners...)
}

// await lets time pass until nothing is missing. If that takes too long, it gives the verdict and returns false.
func (p *phase) await(missing func() lack) bool {
	start, events := p.now(), p.run.Cluster().Events()
	wait := func(timeouts int) lack {
		eventsMax := events + timeouts*p.heartbeats*eventsPerHeartbeatMax*len(p.nodes())
		for {
			l := missing()
			isLate := p.now()-start >= core.Time(timeouts)*p.timeout || p.run.Cluster().Events() > eventsMax
			if l.isZero() || p.isOver() || isLate {
				return l
			}
			p.step()
		}
	}
	l := wait(p.patience.slow)
	if l.isZero() || p.isOver() {
		return !p.isOver()
	}
	late := p.judge(l)
	isDeadEnd := late.Fault != "" && late.Fault != aheadInTerms // That one ends by chance.
	if late.Outcome == Stuck && !isDeadEnd && p.patience.stuck > p.patience.slow {
		l = wait(p.patience.stuck)
		switch {
		case p.isOver():
			return false
		case l.isZero():
			late.Outcome, late.Fault = Slow, ""
		case p.hasNoMajority() || l.Requirement != late.Unmet:
			late = p.judge(l)
		default:
			late.Fault = cmp.Or(late.Fault, p.faultBehind(l))
		}
	}
	p.verdict = late
	return !p.isOver()
}

// judge returns the verdict about a requirement that is still missed.
func (p *phase) judge(l lack) Verdict {
	if p.hasNoMajority() {
		return Verdict{Outcome: NotPromised, Reason: lacksMajority, Healing: p.healing}
	}
	span := formatSpan(p.now() - p.began)
	// Translators: {lack} is a clause such as "S3 still lacks entry 4".
	reason := say.Fill("{lack} after {span} without faults", l.describe(), span)
	if down := nodeset.UpTo(len(p.nodes())) &^ p.healthy; down != 0 {
		reason = say.Fill("{lack} after {span} without faults, with only {nodes} down", l.describe(), span, english.ListValues(down.IDs()))
	}
	return Verdict{Outcome: Stuck, Reason: reason, Healing: p.healing, Unmet: l.Requirement, Fault: p.faultBehind(l)}
}

func formatSpan(t core.Time) string {
	const second = 1000 * core.Millisecond
	if t < 2*second {
		return fmt.Sprintf("%d ms", t/core.Millisecond)
	}
	return fmt.Sprintf("%d s", t/second)
}
