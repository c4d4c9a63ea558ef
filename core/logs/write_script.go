package logs

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"glassraft/core"
	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// ErrNoElection is returned if the logs do not show who won a term.
var ErrNoElection = errors.New("no successful election")

// Script returns a Glassraft script that replays the election for the given term in the simulator. The same member
// wins as in the logs, but the timeouts and votes that lead up to it may differ. Term 0 selects the election that ended
// the longest period without a leader. The script's comments give the time of each step in the logs.
func (r *Reader) Script(term uint64, o Options) (string, error) {
	var known []string
	var clusterOfLongest *analysis.Cluster
	var longest *analysis.LeaderGap
	for _, cluster := range r.analyse() {
		elected := analysis.Filter(cluster.Leaderships, func(l *analysis.Leadership) bool { return !l.PredatesLogs })
		known = append(known, analysis.Map(elected, func(l *analysis.Leadership) string { return fmt.Sprint(l.Term) })...)
		g := gapEndedByTerm(cluster, term)
		if g != nil && term > 0 {
			return writeScript(cluster, g, o), nil
		}
		if g != nil && (longest == nil || g.Length() > longest.Length()) {
			clusterOfLongest, longest = cluster, g
		}
	}
	if longest != nil {
		return writeScript(clusterOfLongest, longest, o), nil
	}
	if len(known) == 0 {
		return "", ErrNoElection
	}
	return "", fmt.Errorf("%w in term %d (the logs have terms %s)", ErrNoElection, term, strings.Join(wording.ElideTerms(known), ", "))
}

// gapEndedByTerm returns the gap that ended with the election for a term, or the longest gap if term is 0. For
// the first leader it returns an empty gap without a previous leader. It returns nil if the logs show no
// such election.
func gapEndedByTerm(cluster *analysis.Cluster, term uint64) *analysis.LeaderGap {
	ended := analysis.Filter(cluster.Gaps, func(g *analysis.LeaderGap) bool { return g.After != nil })
	if g := analysis.First(ended, func(g *analysis.LeaderGap) bool { return g.After.Term == term }); g != nil {
		return g
	}
	if term == 0 && len(ended) > 0 {
		return slices.MaxFunc(ended, func(a, b *analysis.LeaderGap) int { return cmp.Compare(a.Length(), b.Length()) })
	}
	for _, r := range cluster.Leaderships {
		if !r.PredatesLogs && (r.Term == term || term == 0) {
			return &analysis.LeaderGap{After: r, From: r.From, To: r.From}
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
	*wording.Voice
	strings.Builder
	nodes []*analysis.Member // the member that each simulated node stands for, starting with S1
	down  map[*analysis.Member]bool
	term  int // the highest term in the simulated cluster
}

func writeScript(cluster *analysis.Cluster, g *analysis.LeaderGap, o Options) string {
	v, done := wording.NewVoice(cluster, o.Anonymous)
	defer done()
	p := &scriptWriter{Voice: v, down: map[*analysis.Member]bool{}, nodes: scriptMembers(cluster, g)}
	likely := *g
	likely.Cause, g = g.LikelyCause(), &likely
	p.writeHeader(g)
	if g.Before == nil {
		p.writeTimeouts(g.After.Leader)
	} else {
		p.line("campaign %d", p.number(g.Before.Leader))
		p.line("run until every.leader = %s and every.log = every.log", p.node(g.Before.Leader))
		p.term = 1
		p.line("say %s is the leader. In this simulation, terms start at 1.", p.label(g.Before.Leader))
		p.writeLeaderLoss(g)
	}
	p.writeFailedElections(g)
	if g.Before != nil && g.Before.Leader == g.After.Leader { // it has to be back before it can win again
		p.writeOldLeaderReturn(g)
	}
	p.writeElection(g)
	if p.writeOldLeaderReturn(g) {
		p.line("run until %s.leader = %s within 5s", p.node(g.Before.Leader), p.node(g.After.Leader))
	}
	p.writeSuggestion(g)
	return p.String()
}

// scriptMembers returns the members to simulate: the new leader, the old leader, the member that deposed it, and as
// many other voters as fit into a simulated cluster.
func scriptMembers(cluster *analysis.Cluster, g *analysis.LeaderGap) []*analysis.Member {
	needed := []*analysis.Member{g.After.Leader}
	if g.Before != nil {
		needed = append(needed, g.Before.Leader)
	}
	if g.Disruptor != nil {
		needed = append(needed, g.Disruptor)
	}
	for _, id := range cluster.MembershipAt(g.From).Voters {
		needed = append(needed, cluster.ByID[id])
	}
	var nodes []*analysis.Member
	for _, m := range needed {
		if !slices.Contains(nodes, m) && len(nodes) < core.NodesMax {
			nodes = append(nodes, m)
		}
	}
	slices.SortFunc(nodes, func(a, b *analysis.Member) int {
		return cmp.Compare(slices.Index(cluster.Members, a), slices.Index(cluster.Members, b))
	})
	return nodes
}

func (sw *scriptWriter) line(format string, args ...any) { fmt.Fprintf(sw, format+"\n", args...) }

func (sw *scriptWriter) number(m *analysis.Member) int  { return slices.Index(sw.nodes, m) + 1 }
func (sw *scriptWriter) node(m *analysis.Member) string { return fmt.Sprintf("S%d", sw.number(m)) }

// label returns a node's name with the member's name in the logs: "S1 (etcd-1)".
func (sw *scriptWriter) label(m *analysis.Member) string {
	if m.Name == sw.node(m) {
		return m.Name
	}
	return fmt.Sprintf("%s (%s)", sw.node(m), m.Name)
}

// say writes a say command, preceded by a comment with the corresponding time in the logs.
func (sw *scriptWriter) say(at record.Time, coarse bool, format string, args ...any) {
	sw.line("\n# %s in the logs", sw.FormatTime(at, coarse))
	sw.line("say "+format, args...)
}

func (sw *scriptWriter) writeHeader(g *analysis.LeaderGap) {
	sw.line("glassraft 1")
	sw.line("config prevote=%t checkquorum=true", sw.Cluster.PreVote)
	sw.line("title %s wins, as %s won the election for term %d", sw.node(g.After.Leader), g.After.Leader.Name, g.After.Term)
	var names, numbers []string
	for _, m := range sw.nodes {
		names, numbers = append(names, fmt.Sprintf("%s is %s", sw.node(m), m.Name)), append(numbers, fmt.Sprint(sw.number(m)))
	}
	program, verb := analysis.Programs[sw.Cluster.Group().Program].Name, "is"
	if sw.Cluster.AssumesElectionTimeout() {
		verb = "is assumed to be"
	}
	sw.line("\n# Generated from the logs of %s. %s.", program, say.List(names))
	sw.line("# The election timeout %s %s in the real cluster, and is 150 ms here. Terms start at 1 here.", verb, wording.FormatDuration(sw.Cluster.ElectionTimeout))
	sw.line("log-level none")
	sw.line("add-nodes %d voters=(%s)", len(sw.nodes), strings.Join(numbers, ","))
}

// writeLeaderLoss makes the cluster lose its leader as in the logs.
func (sw *scriptWriter) writeLeaderLoss(g *analysis.LeaderGap) {
	leader, who := sw.node(g.Before.Leader), sw.label(g.Before.Leader)
	n := sw.number(g.Before.Leader)
	switch g.Cause {
	case analysis.CauseTransfer:
		sw.say(g.From, g.Coarse, "%s transfers leadership to %s.", who, sw.label(g.After.Leader))
		sw.line("transfer-leadership from=%d to=%d", n, sw.number(g.After.Leader))
	case analysis.CauseNoQuorum:
		sw.say(g.From, g.Coarse, "%s loses its quorum.", who)
		for _, a := range g.Absences {
			sw.crash(a.Member)
		}
		if len(g.Absences) == 0 {
			sw.isolate(g.Before.Leader)
		}
		sw.line("run until %s.role != leader within 5s", leader)
		sw.writeRestarts(g)
	case analysis.CauseHigherTerm:
		by := sw.node(g.Disruptor)
		sw.say(g.From, g.Coarse, "%s has been cut off. It has started one election after another, while the other members accepted writes.", sw.label(g.Disruptor))
		sw.isolate(g.Disruptor)
		sw.line("propose %d set x 1", n)
		sw.term = isolatedTerm
		sw.line("run until %s.term = %d within 10s", by, sw.term)
		sw.line("set-randomized-election-timeout %d timeout=%d", sw.number(g.Disruptor), longTimeoutTicks)
		sw.line("say %s comes back with a higher term than the leader's.", by)
		sw.line("heal")
		sw.line("run until %s.role != leader within 5s", leader)
	case analysis.CauseDisk:
		sw.say(g.From, g.Coarse, "A disk write on %s hangs.", who)
		sw.line("disk %d hang", n)
		sw.line("propose %d set x 1", n)
		sw.down[g.Before.Leader] = true
	case analysis.CausePause:
		sw.say(g.From, g.Coarse, "%s freezes.", who)
		sw.line("pause %d", n)
		sw.down[g.Before.Leader] = true
	case analysis.CauseStopped:
		sw.say(g.From, g.Coarse, "%s stops.", who)
		sw.crash(g.Before.Leader)
	default:
		sw.say(g.From, g.Coarse, "%s can no longer be reached.", who)
		sw.isolate(g.Before.Leader)
		sw.down[g.Before.Leader] = true
	}
}

func (sw *scriptWriter) crash(m *analysis.Member) {
	if i := sw.number(m); i > 0 && !sw.down[m] {
		sw.line("crash %d", i)
		sw.down[m] = true
	}
}

func (sw *scriptWriter) isolate(m *analysis.Member) { sw.line("partition %d", sw.number(m)) }

// writeRestarts restarts the members that were back before the next leader was elected.
func (sw *scriptWriter) writeRestarts(g *analysis.LeaderGap) {
	if len(g.Absences) == 0 {
		sw.line("heal")
	}
	for _, a := range g.Absences {
		if a.Returned && a.To <= g.To && sw.down[a.Member] {
			sw.say(a.To, false, "%s is back.", sw.label(a.Member))
			sw.line("restart %d", sw.number(a.Member))
			delete(sw.down, a.Member)
		}
	}
}

// writeTimeouts sets the election timeouts so that m times out next, or nobody if m is nil.
func (sw *scriptWriter) writeTimeouts(m *analysis.Member) {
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
func (sw *scriptWriter) writeFailedElections(g *analysis.LeaderGap) {
	if g.Cause != analysis.CauseHigherTerm {
		if n := len(g.Failed); n > 0 {
			sw.line("\n# The logs also have %s that nobody won.", english.CountInProse(n, "election"))
		}
		return
	}
	candidacies := analysis.Filter(g.Failed, func(t *analysis.Candidacy) bool {
		return t.At >= g.From && t.Candidate == g.Disruptor && len(t.Refusals) > 0
	})
	for i, t := range candidacies {
		if i == failedElectionsMax {
			sw.line("\n# The logs have %s.", english.Count(len(candidacies)-i, "more such election"))
			break
		}
		by := sw.node(t.Candidate)
		sw.say(t.At, t.Began.Coarse, "%s starts an election and loses.", sw.label(t.Candidate))
		sw.writeTimeouts(t.Candidate)
		sw.term++
		sw.line("run until %s.term = %d and %[1]s.role = follower within 5s", by, sw.term)
		sw.line("expect leader = none")
	}
}

// writeElection writes the commands that elect the next leader.
func (sw *scriptWriter) writeElection(g *analysis.LeaderGap) {
	winner := sw.node(g.After.Leader)
	if g.Cause != analysis.CauseTransfer {
		sw.say(g.To, g.After.Began.Coarse, "%s starts an election.", sw.label(g.After.Leader))
		if g.Before != nil {
			sw.writeTimeouts(g.After.Leader)
		}
	}
	sw.line("run until leader = %s within 5s", winner)
	if t := sw.Cluster.WinningCandidacy(g.After); t != nil {
		voters := t.Supporters()
		slices.SortFunc(voters, func(a, b analysis.Vote) int { return cmp.Compare(sw.number(a.Voter), sw.number(b.Voter)) })
		// A winner that has not heard of the disruptor's high term wins in that term or an earlier one. The disruptor
		// has already voted for itself in that term, so the script must not wait for its vote.
		unaware := g.Cause == analysis.CauseHigherTerm && sw.term == isolatedTerm && g.After.Leader != g.Before.Leader
		for _, v := range voters {
			if unaware && v.Voter == g.Disruptor {
				continue
			}
			if sw.number(v.Voter) > 0 && !sw.down[v.Voter] && v.Proof.Kind != fact.None {
				sw.line("run until %s.vote = %s within 1s", sw.node(v.Voter), winner)
			}
		}
	}
	sw.line("expect leader = %s and safe", winner)
}

// writeOldLeaderReturn writes the commands that bring the old leader back, and reports whether there
// are any.
func (sw *scriptWriter) writeOldLeaderReturn(g *analysis.LeaderGap) bool {
	if g.Before == nil || !sw.down[g.Before.Leader] {
		return false
	}
	old := g.Before.Leader
	n := sw.number(old)
	switch {
	case g.Cause == analysis.CauseDisk:
		sw.line("\nsay The disk on %s works again.\ndisk %d 100%%", sw.label(old), n)
	case g.Cause == analysis.CausePause:
		sw.line("\nsay %s resumes, and learns that it is no longer the leader.\nresume %d", sw.label(old), n)
	case g.Cause == analysis.CauseStopped && !g.Absences[0].Returned && old != g.After.Leader:
		return false
	case g.Cause == analysis.CauseStopped:
		sw.say(g.Absences[0].To, false, "%s restarts.", sw.label(old))
		sw.line("restart %d", n)
	default:
		if old == g.After.Leader {
			sw.writeTimeouts(nil)
			sw.line("run until %s.role != leader within 5s", sw.node(old))
		}
		sw.line("\nsay %s can be reached again.\nheal", sw.label(old))
	}
	delete(sw.down, old)
	return true
}

// writeSuggestion ends the script with a caption that suggests a change that would have prevented the gap. It writes
// nothing if it knows no such change, or if the real cluster already has it.
func (sw *scriptWriter) writeSuggestion(g *analysis.LeaderGap) {
	more := len(sw.nodes) + 2
	switch {
	case g.Cause == analysis.CauseHigherTerm && !sw.Cluster.PreVote:
		sw.line("\nsay Now change prevote=false to prevote=true above. While %s is cut off, its term no longer increases, so the problem never starts. The script then stops at the line that waits for the higher term.", sw.label(g.Disruptor))
	case g.Cause == analysis.CauseNoQuorum && len(g.Absences) > 0 && len(g.Absences) <= (more-1)/2 && more <= core.NodesMax:
		var numbers []string
		for i := range more {
			numbers = append(numbers, fmt.Sprint(i+1))
		}
		sw.line("\nsay Now try it with %s voters: add-nodes %d voters=(%s). %s then keeps its quorum, and the script stops at the line that waits for it to step down.", wording.SpellNumber(more), more, strings.Join(numbers, ","), sw.label(g.Before.Leader))
	case g.Cause == analysis.CauseDisk:
		sw.line("\nsay Only a faster disk prevents this. No Raft setting does.")
	}
}
