package logs

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// ErrNoElection is returned if the logs do not show who won a term.
var ErrNoElection = errors.New("no won election")

// Script returns a script that reproduces an election of the logs with the real library: the same members
// time out, vote and win in the same order. Term 0 selects the election that ended the longest period
// without a leader. The script's comments give the time of each step in the logs.
func (r *Reader) Script(term uint64, o Options) (string, error) {
	var known []string
	var of *diagnosis
	var longest *leaderGap
	for _, s := range r.analyse() {
		for _, led := range s.leaderships {
			if !led.predatesLogs {
				known = append(known, fmt.Sprint(led.term))
			}
		}
		g := gapEndedByTerm(s, term)
		if g != nil && term > 0 {
			return writeScript(s, g, o), nil
		}
		if g != nil && (longest == nil || g.length() > longest.length()) {
			of, longest = s, g
		}
	}
	if longest != nil {
		return writeScript(of, longest, o), nil
	}
	if len(known) == 0 {
		return "", ErrNoElection
	}
	return "", fmt.Errorf("%w in term %d (the logs have terms %s)", ErrNoElection, term, strings.Join(elideTerms(known), ", "))
}

// gapEndedByTerm returns the gap that ended with the election for a term, or the longest gap if term is 0. For
// the first leader it returns an empty gap without a previous leader. It returns nil if the logs show no
// such election.
func gapEndedByTerm(an *diagnosis, term uint64) *leaderGap {
	var longest *leaderGap
	for _, g := range an.gaps {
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
	for _, r := range an.leaderships {
		if !r.predatesLogs && (r.term == term || term == 0) {
			return &leaderGap{after: r, from: r.from, to: r.from}
		}
	}
	return nil
}

// Settings of the simulated cluster.
const (
	shortTimeoutTicks  = 200    // the election timeout of the next candidate; longer than the other nodes' leader lease
	longTimeoutTicks   = 60_000 // the election timeout of all other nodes
	isolatedTerm       = 4      // the term that a member reaches while it is cut off
	failedElectionsMax = 5      // the maximum number of failed elections that a script reproduces
)

// scriptWriter writes the script that reproduces an election.
type scriptWriter struct {
	*voice
	strings.Builder
	nodes []*member // the member that each simulated node stands for, starting with S1
	down  map[*member]bool
	term  int // the highest term in the simulated cluster
}

func writeScript(d *diagnosis, g *leaderGap, o Options) string {
	v, done := newVoice(d, o.Anonymous)
	defer done()
	p := &scriptWriter{voice: v, down: map[*member]bool{}, nodes: scriptMembers(d, g)}
	likely := *g
	likely.cause, g = g.likelyCause(), &likely
	p.writeHeader(g)
	if g.before == nil {
		p.writeTimeouts(g.after.leader)
	} else {
		p.line("campaign %d", p.number(g.before.leader))
		p.line("run until every.leader = %s and every.log = every.log", p.node(g.before.leader))
		p.term = 1
		p.line("say %s leads. Terms count from 1 here.", p.label(g.before.leader))
		p.writeLeaderLoss(g)
	}
	p.writeFailedElections(g)
	if g.before != nil && g.before.leader == g.after.leader { // it has to be back before it can win again
		p.writeOldLeaderReturn(g)
	}
	p.writeElection(g)
	if p.writeOldLeaderReturn(g) {
		p.line("run until %s.leader = %s within 5s", p.node(g.before.leader), p.node(g.after.leader))
	}
	p.writeRemedy(g)
	return p.String()
}

// scriptMembers returns the members that a script needs: those that the election is about, and as many
// other voters as a simulated cluster can have.
func scriptMembers(an *diagnosis, g *leaderGap) []*member {
	needed := []*member{g.after.leader}
	if g.before != nil {
		needed = append(needed, g.before.leader)
	}
	if g.disruptor != nil {
		needed = append(needed, g.disruptor)
	}
	for _, id := range an.membershipAt(g.from).voters {
		needed = append(needed, an.byID[id])
	}
	var nodes []*member
	for _, m := range needed {
		if !slices.Contains(nodes, m) && len(nodes) < core.NodesMax {
			nodes = append(nodes, m)
		}
	}
	slices.SortFunc(nodes, func(a, b *member) int { return cmp.Compare(slices.Index(an.members, a), slices.Index(an.members, b)) })
	return nodes
}

func (sw *scriptWriter) line(format string, args ...any) { fmt.Fprintf(sw, format+"\n", args...) }

func (sw *scriptWriter) number(m *member) int  { return slices.Index(sw.nodes, m) + 1 }
func (sw *scriptWriter) node(m *member) string { return fmt.Sprintf("S%d", sw.number(m)) }

// label returns a node's name with the member's name in the logs: "S1 (etcd-1)".
func (sw *scriptWriter) label(m *member) string {
	if m.name == sw.node(m) {
		return m.name
	}
	return fmt.Sprintf("%s (%s)", sw.node(m), m.name)
}

// say writes a say command, preceded by a comment with the corresponding time in the logs.
func (sw *scriptWriter) say(at record.Time, coarse bool, format string, args ...any) {
	sw.line("\n# %s in the logs", sw.formatTime(at, coarse))
	sw.line("say "+format, args...)
}

func (sw *scriptWriter) writeHeader(g *leaderGap) {
	sw.line("glassraft 1")
	sw.line("config prevote=%t checkquorum=true", sw.preVote)
	sw.line("title %s wins, as %s won term %d", sw.node(g.after.leader), g.after.leader.name, g.after.term)
	var names, numbers []string
	for _, m := range sw.nodes {
		names, numbers = append(names, fmt.Sprintf("%s is %s", sw.node(m), m.name)), append(numbers, fmt.Sprint(sw.number(m)))
	}
	program, verb := programs[sw.group().program].name, "is"
	if sw.assumesElectionTimeout() {
		verb = "is assumed to be"
	}
	sw.line("\n# Made from logs of %s. %s.", program, say.List(names))
	sw.line("# The election timeout %s %s there and 150 ms here. Terms count from 1 here.", verb, formatDuration(sw.electionTimeout))
	sw.line("log-level none")
	sw.line("add-nodes %d voters=(%s)", len(sw.nodes), strings.Join(numbers, ","))
}

// writeLeaderLoss makes the cluster lose its leader as in the logs.
func (sw *scriptWriter) writeLeaderLoss(g *leaderGap) {
	leader, who := sw.node(g.before.leader), sw.label(g.before.leader)
	n := sw.number(g.before.leader)
	switch g.cause {
	case causeTransfer:
		sw.say(g.from, g.coarse, "%s hands over to %s.", who, sw.label(g.after.leader))
		sw.line("transfer-leadership from=%d to=%d", n, sw.number(g.after.leader))
	case causeNoQuorum:
		sw.say(g.from, g.coarse, "%s loses its majority.", who)
		for _, a := range g.absences {
			sw.crash(a.member)
		}
		if len(g.absences) == 0 {
			sw.isolate(g.before.leader)
		}
		sw.line("run until %s.role != leader within 5s", leader)
		sw.writeRestarts(g)
	case causeHigherTerm:
		by := sw.node(g.disruptor)
		sw.say(g.from, g.coarse, "%s has been cut off. It has stood for election again and again, while the others wrote.", sw.label(g.disruptor))
		sw.isolate(g.disruptor)
		sw.line("propose %d set x 1", n)
		sw.term = isolatedTerm
		sw.line("run until %s.term = %d within 10s", by, sw.term)
		sw.line("set-randomized-election-timeout %d timeout=%d", sw.number(g.disruptor), longTimeoutTicks)
		sw.line("say %s comes back with a higher term than the leader's.", by)
		sw.line("heal")
		sw.line("run until %s.role != leader within 5s", leader)
	case causeDisk:
		sw.say(g.from, g.coarse, "The disk of %s does not finish a write.", who)
		sw.line("disk %d hang", n)
		sw.line("propose %d set x 1", n)
		sw.down[g.before.leader] = true
	case causePause:
		sw.say(g.from, g.coarse, "%s freezes.", who)
		sw.line("pause %d", n)
		sw.down[g.before.leader] = true
	case causeStopped:
		sw.say(g.from, g.coarse, "%s stops.", who)
		sw.crash(g.before.leader)
	default:
		sw.say(g.from, g.coarse, "%s can no longer be reached.", who)
		sw.isolate(g.before.leader)
		sw.down[g.before.leader] = true
	}
}

func (sw *scriptWriter) crash(m *member) {
	if i := sw.number(m); i > 0 && !sw.down[m] {
		sw.line("crash %d", i)
		sw.down[m] = true
	}
}

func (sw *scriptWriter) isolate(m *member) { sw.line("partition %d", sw.number(m)) }

// writeRestarts restarts the members that were back before the next leader was elected.
func (sw *scriptWriter) writeRestarts(g *leaderGap) {
	if len(g.absences) == 0 {
		sw.line("heal")
	}
	for _, a := range g.absences {
		if a.returned && a.to <= g.to && sw.down[a.member] {
			sw.say(a.to, false, "%s is back.", sw.label(a.member))
			sw.line("restart %d", sw.number(a.member))
			delete(sw.down, a.member)
		}
	}
}

// writeTimeouts sets the election timeouts so that m times out next, or nobody if m is nil.
func (sw *scriptWriter) writeTimeouts(m *member) {
	for _, other := range sw.nodes {
		if !sw.down[other] {
			ticks := longTimeoutTicks
			if other == m {
				ticks = shortTimeoutTicks
			}
			sw.line("set-randomized-election-timeout %d timeout=%d", sw.number(other), ticks)
		}
	}
}

// writeFailedElections replays the elections that a member lost after it had been cut off. It loses them in the
// simulation too, because its log is behind. For other failed elections, it only writes a comment into the script.
func (sw *scriptWriter) writeFailedElections(g *leaderGap) {
	var candidacies []*candidacy
	if g.cause != causeHigherTerm {
		if n := len(g.failed); n > 0 {
			sw.line("\n# The logs also have %s that nobody won.", english.CountInProse(n, "election"))
		}
		return
	}
	for _, t := range g.failed {
		if t.at >= g.from && t.candidate == g.disruptor && len(t.refusals) > 0 {
			candidacies = append(candidacies, t)
		}
	}
	for i, t := range candidacies {
		if i == failedElectionsMax {
			sw.line("\n# The logs have %s.", english.Count(len(candidacies)-i, "more such election"))
			break
		}
		by := sw.node(t.candidate)
		sw.say(t.at, t.began.Coarse, "%s stands for election and loses.", sw.label(t.candidate))
		sw.writeTimeouts(t.candidate)
		sw.term++
		sw.line("run until %s.term = %d and %[1]s.role = follower within 5s", by, sw.term)
		sw.line("expect leader = none")
	}
}

// writeElection writes the commands that elect the next leader.
func (sw *scriptWriter) writeElection(g *leaderGap) {
	winner := sw.node(g.after.leader)
	if g.cause != causeTransfer {
		sw.say(g.to, g.after.began.Coarse, "%s stands for election.", sw.label(g.after.leader))
		if g.before != nil {
			sw.writeTimeouts(g.after.leader)
		}
	}
	sw.line("run until leader = %s within 5s", winner)
	if t := sw.winningCandidacy(g.after); t != nil {
		voters := t.supporters()
		slices.SortFunc(voters, func(a, b vote) int { return cmp.Compare(sw.number(a.voter), sw.number(b.voter)) })
		// A winner that has not heard of the disruptor's term wins no later than in that term, in which the
		// disruptor has voted for itself.
		unaware := g.cause == causeHigherTerm && sw.term == isolatedTerm && g.after.leader != g.before.leader
		for _, v := range voters {
			if unaware && v.voter == g.disruptor {
				continue
			}
			if sw.number(v.voter) > 0 && !sw.down[v.voter] && v.proof.Kind != fact.None {
				sw.line("run until %s.vote = %s within 1s", sw.node(v.voter), winner)
			}
		}
	}
	sw.line("expect leader = %s and safe", winner)
}

// writeOldLeaderReturn writes the commands that bring the old leader back, and reports whether there
// are any.
func (sw *scriptWriter) writeOldLeaderReturn(g *leaderGap) bool {
	if g.before == nil || !sw.down[g.before.leader] {
		return false
	}
	old := g.before.leader
	n := sw.number(old)
	switch {
	case g.cause == causeDisk:
		sw.line("\nsay The disk of %s works again.\ndisk %d 100%%", sw.label(old), n)
	case g.cause == causePause:
		sw.line("\nsay %s goes on, and hears that it no longer leads.\nresume %d", sw.label(old), n)
	case g.cause == causeStopped && !g.absences[0].returned && old != g.after.leader:
		return false
	case g.cause == causeStopped:
		sw.say(g.absences[0].to, false, "%s starts again.", sw.label(old))
		sw.line("restart %d", n)
	default:
		if old == g.after.leader {
			sw.writeTimeouts(nil)
			sw.line("run until %s.role != leader within 5s", sw.node(old))
		}
		sw.line("\nsay %s can be reached again.\nheal", sw.label(old))
	}
	delete(sw.down, old)
	return true
}

// writeRemedy suggests a change that would have helped, unless the cluster has it already.
func (sw *scriptWriter) writeRemedy(g *leaderGap) {
	more := len(sw.nodes) + 2
	switch {
	case g.cause == causeHigherTerm && !sw.preVote:
		sw.line("\nsay Now change prevote=false to prevote=true above. While %s is cut off, its term no longer rises, and the script stops where it waits for that: the trouble does not begin.", sw.label(g.disruptor))
	case g.cause == causeNoQuorum && len(g.absences) > 0 && len(g.absences) <= (more-1)/2 && more <= core.NodesMax:
		var numbers []string
		for i := range more {
			numbers = append(numbers, fmt.Sprint(i+1))
		}
		sw.line("\nsay Now try it with %s voters: add-nodes %d voters=(%s). %s then keeps its majority, and the script stops where it waits for the loss.", spellNumber(more), more, strings.Join(numbers, ","), sw.label(g.before.leader))
	case g.cause == causeDisk:
		sw.line("\nsay Only a faster disk prevents this. No setting of Raft does.")
	}
}
