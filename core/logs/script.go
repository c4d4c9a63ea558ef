package logs

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// ErrNoElection is returned if the logs do not show who won a term.
var ErrNoElection = errors.New("no won election")

// Script returns a script that brings about an election of the logs again, with the real
// library: the same members time out, vote and win in the same order. Term 0 stands for the
// election after the longest time without a leader. The script's comments name the times of
// the logs.
func (r *Reader) Script(term uint64, o Options) (string, error) {
	var known []string
	var of *story
	var longest *gap
	for _, s := range r.stories() {
		for _, reign := range s.reigns {
			if !reign.before {
				known = append(known, fmt.Sprint(reign.term))
			}
		}
		g := s.gapBefore(term)
		if g != nil && term > 0 {
			return s.script(g, o), nil
		}
		if g != nil && (longest == nil || longest.before == nil && g.before != nil || g.length() > longest.length()) {
			of, longest = s, g
		}
	}
	if longest != nil {
		return of.script(longest, o), nil
	}
	if len(known) == 0 {
		return "", ErrNoElection
	}
	return "", fmt.Errorf("%w in term %d (the logs have terms %s)", ErrNoElection, term, strings.Join(firstAndLast(known), ", "))
}

// gapBefore returns the gap that the winner of a term ended. Before the first leader there is
// one without a cause.
func (s *story) gapBefore(term uint64) *gap {
	var longest *gap
	for _, g := range s.gaps {
		if g.after == nil {
			continue
		}
		if g.after.term == term {
			return g
		}
		if longest == nil || g.length() > longest.length() {
			longest = g
		}
	}
	if term == 0 && longest != nil {
		return longest
	}
	for _, r := range s.reigns {
		if !r.before && (r.term == term || term == 0) {
			return &gap{after: r, from: r.from, to: r.from}
		}
	}
	return nil
}

// Settings of the simulated cluster.
const (
	soonTicks = 200    // the timeout of the member that stands next; it exceeds the others' lease
	lateTicks = 60_000 // that of all others
	aloneTerm = 4      // the term that a member reaches while it is cut off
	triesMax  = 5      // lost elections in a row that a script repeats
)

// play writes a script.
type play struct {
	*story
	strings.Builder
	nodes []*member // S1 is the first
	down  map[*member]bool
	term  int // the highest term in the simulated cluster
}

func (s *story) script(g *gap, o Options) string {
	defer s.rename(o)()
	p := &play{story: s, down: map[*member]bool{}, nodes: s.cast(g)}
	likely := *g
	likely.cause, g = g.likely(), &likely
	p.header(g)
	if g.before == nil {
		p.stands(g.after.leader)
	} else {
		p.line("campaign %d", p.number(g.before.leader))
		p.line("run until every.leader = %s and every.log = every.log", p.node(g.before.leader))
		p.term = 1
		p.line("say %s leads. Terms count from 1 here.", p.who(g.before.leader))
		p.cause(g)
	}
	p.attempts(g)
	p.victory(g)
	p.comeback(g)
	p.remedy(g)
	return p.String()
}

// cast returns the members that a script needs: first those that the election is about, then
// the other voters, as many as a simulated cluster can have.
func (s *story) cast(g *gap) []*member {
	needed := []*member{g.after.leader}
	if g.before != nil {
		needed = append(needed, g.before.leader)
	}
	if g.by != nil {
		needed = append(needed, g.by)
	}
	for _, id := range s.makeupAt(g.from).voters {
		needed = append(needed, s.member(id))
	}
	var nodes []*member
	for _, m := range needed {
		if !slices.Contains(nodes, m) && len(nodes) < core.NodesMax {
			nodes = append(nodes, m)
		}
	}
	slices.SortFunc(nodes, func(a, b *member) int { return cmp.Compare(slices.Index(s.members, a), slices.Index(s.members, b)) })
	return nodes
}

func (p *play) line(format string, args ...any) { fmt.Fprintf(p, format+"\n", args...) }

func (p *play) number(m *member) int  { return slices.Index(p.nodes, m) + 1 }
func (p *play) node(m *member) string { return fmt.Sprintf("S%d", p.number(m)) }

// who names a node for the reader, who knows the members of the logs.
func (p *play) who(m *member) string {
	if m.name == p.node(m) {
		return m.name
	}
	return fmt.Sprintf("%s (%s)", p.node(m), m.name)
}

// say writes a text for the reader, with the time of the logs.
func (p *play) say(at record.Time, coarse bool, format string, args ...any) {
	p.line("\n# %s in the logs", p.clock(at, coarse))
	p.line("say "+format, args...)
}

func (p *play) header(g *gap) {
	p.line("glassraft 1")
	p.line("config prevote=%t checkquorum=true", p.asksFirst())
	p.line("title %s wins, as %s won term %d", p.node(g.after.leader), g.after.leader.name, g.after.term)
	var names, numbers []string
	for _, m := range p.nodes {
		names, numbers = append(names, fmt.Sprintf("%s is %s", p.node(m), m.name)), append(numbers, fmt.Sprint(p.number(m)))
	}
	p.line("\n# Made from logs of etcd. %s.", list(names))
	p.line("# The election timeout is %s there and 150 ms here. Terms count from 1 here.", length(p.patience))
	p.line("log-level none")
	p.line("add-nodes %d voters=(%s)", len(p.nodes), strings.Join(numbers, ","))
}

// cause makes the cluster lose its leader as in the logs.
func (p *play) cause(g *gap) {
	leader, who := p.node(g.before.leader), p.who(g.before.leader)
	n := p.number(g.before.leader)
	switch g.cause {
	case causeHandover:
		p.say(g.from, g.coarse, "%s hands over to %s.", who, p.who(g.after.leader))
		p.line("transfer-leadership from=%d to=%d", n, p.number(g.after.leader))
	case causeNoQuorum:
		p.say(g.from, g.coarse, "%s loses its majority.", who)
		for _, a := range g.absent {
			p.crash(a.who)
		}
		if len(g.absent) == 0 {
			p.cut(g.before.leader)
		}
		p.line("run until %s.role != leader within 5s", leader)
		p.backForElection(g)
	case causeUnseated:
		by := p.node(g.by)
		p.say(g.from, g.coarse, "%s has been cut off. It has stood for election again and again, while the others wrote.", p.who(g.by))
		p.cut(g.by)
		p.line("propose %d set x 1", n)
		p.term = aloneTerm
		p.line("run until %s.term = %d within 10s", by, p.term)
		p.line("set-randomized-election-timeout %d timeout=%d", p.number(g.by), lateTicks)
		p.line("say %s comes back with a higher term than the leader's.", by)
		p.line("heal")
		p.line("run until %s.role != leader within 5s", leader)
	case causeDisk:
		p.say(g.from, g.coarse, "The disk of %s does not finish a write.", who)
		p.line("disk %d hang", n)
		p.line("propose %d set x 1", n)
		p.down[g.before.leader] = true
	case causePause:
		p.say(g.from, g.coarse, "%s freezes.", who)
		p.line("pause %d", n)
		p.down[g.before.leader] = true
	case causeStopped:
		p.say(g.from, g.coarse, "%s stops.", who)
		p.crash(g.before.leader)
	default:
		p.say(g.from, g.coarse, "%s can no longer be reached.", who)
		p.cut(g.before.leader)
		p.down[g.before.leader] = true
	}
}

func (p *play) crash(m *member) {
	if i := p.number(m); i > 0 && !p.down[m] {
		p.line("crash %d", i)
		p.down[m] = true
	}
}

// cut cuts a node off from all others.
func (p *play) cut(m *member) { p.line("partition %d", p.number(m)) }

// backForElection starts the members that were back before the next leader was elected.
func (p *play) backForElection(g *gap) {
	if len(g.absent) == 0 {
		p.line("heal")
	}
	for _, a := range g.absent {
		if a.back && a.to <= g.to && p.down[a.who] {
			p.say(a.to, false, "%s is back.", p.who(a.who))
			p.line("restart %d", p.number(a.who))
			delete(p.down, a.who)
		}
	}
}

// stands makes a member time out next.
func (p *play) stands(m *member) {
	for _, other := range p.nodes {
		if !p.down[other] {
			ticks := lateTicks
			if other == m {
				ticks = soonTicks
			}
			p.line("set-randomized-election-timeout %d timeout=%d", p.number(other), ticks)
		}
	}
}

// attempts repeats the elections that nobody won. Only a member that was cut off has a log that
// is too short to win here, too.
func (p *play) attempts(g *gap) {
	var tries []*try
	if g.cause != causeUnseated {
		if n := len(g.tries); n > 0 {
			p.line("\n# The logs also have %s that nobody won.", count(n, "election"))
		}
		return
	}
	for _, t := range g.tries {
		if t.at >= g.from && t.by == g.by && len(t.refusal) > 0 {
			tries = append(tries, t)
		}
	}
	for i, t := range tries {
		if i == triesMax {
			p.line("\n# The logs have %d more such elections.", len(tries)-i)
			break
		}
		by := p.node(t.by)
		p.say(t.at, t.began.Coarse, "%s stands for election and loses.", p.who(t.by))
		p.stands(t.by)
		p.term++
		p.line("run until %s.term = %d and %[1]s.role = follower within 5s", by, p.term)
		p.line("expect leader = none")
	}
}

// victory elects the next leader.
func (p *play) victory(g *gap) {
	winner := p.node(g.after.leader)
	if g.cause != causeHandover {
		p.say(g.to, g.after.began.Coarse, "%s stands for election.", p.who(g.after.leader))
		if g.before != nil {
			p.stands(g.after.leader)
		}
	}
	p.line("run until leader = %s within 5s", winner)
	if t := p.tryOf(g.after); t != nil {
		voters := t.supporters()
		slices.SortFunc(voters, func(a, b vote) int { return cmp.Compare(p.number(a.by), p.number(b.by)) })
		for _, v := range voters {
			if p.number(v.by) > 0 && !p.down[v.by] && v.proof.Kind != fact.None {
				p.line("run until %s.vote = %s within 1s", p.node(v.by), winner)
			}
		}
	}
	p.line("expect leader = %s and safe", winner)
}

// comeback lets the old leader return.
func (p *play) comeback(g *gap) {
	if g.before == nil || !p.down[g.before.leader] {
		return
	}
	old := g.before.leader
	n := p.number(old)
	switch {
	case g.cause == causeDisk:
		p.line("\nsay The disk of %s works again.\ndisk %d 100%%", p.who(old), n)
	case g.cause == causePause:
		p.line("\nsay %s goes on, and hears that it no longer leads.\nresume %d", p.who(old), n)
	case g.cause == causeStopped && !g.absent[0].back:
		return
	case g.cause == causeStopped:
		p.say(g.absent[0].to, false, "%s starts again.", p.who(old))
		p.line("restart %d", n)
	default:
		p.line("\nsay %s can be reached again.\nheal", p.who(old))
	}
	p.line("run until %s.leader = %s within 5s", p.node(old), p.node(g.after.leader))
}

// remedy says what would have helped, if the cluster did not have it already.
func (p *play) remedy(g *gap) {
	more := len(p.nodes) + 2
	switch {
	case g.cause == causeUnseated && !p.asksFirst():
		p.line("\nsay Now change prevote=false to prevote=true above. While %s is cut off, its term no longer rises, and the script stops where it waits for that: the trouble does not begin.", p.who(g.by))
	case g.cause == causeNoQuorum && len(g.absent) > 0 && len(g.absent) <= (more-1)/2 && more <= core.NodesMax:
		var numbers []string
		for i := range more {
			numbers = append(numbers, fmt.Sprint(i+1))
		}
		p.line("\nsay Now try it with %s voters: add-nodes %d voters=(%s). %s then keeps its majority, and the script stops where it waits for the loss.", spell(more), more, strings.Join(numbers, ","), p.who(g.before.leader))
	case g.cause == causeDisk:
		p.line("\nsay Only a faster disk prevents this. No setting of Raft does.")
	}
}
