package logs

import (
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/say"
)

// describeLostLeader describes the worst period without a leader, and counts the others.
func (w findingWriter) describeLostLeader(g *leaderGap) description {
	d := description{summary: w.summariseGap(g)}
	switch failures := w.failures(); {
	case len(failures) > 1:
		text := fmt.Sprintf("The cluster lost its leader %s%s.", formatOccurrences(len(failures)), w.totalLengthClause(failures))
		d.effect = []Claim{{Text: text}}
		if reason, n := commonReason(failures); n > 2 {
			text += fmt.Sprintf(" The most common reason, %s: %s.", formatOccurrences(n), reason)
		}
		d.summary = append(d.summary, Claim{Text: text})
	case g.after != nil && g.missedBy == nil && !w.followsAddition(g):
		d.effect = []Claim{w.claim(g.evidence, "%s.", say.Capitalise(w.gapEffect(g)))}
	}
	return d
}

// totalLengthClause says how long some gaps lasted altogether, as far as the logs prove it.
func (w findingWriter) totalLengthClause(gaps []*leaderGap) string {
	total, bound := record.Time(0), ""
	for _, g := range gaps {
		proven := w.isProven(g)
		if proven {
			total += g.length()
		}
		if !proven || g.beganEarlier || g.after == nil {
			bound = "at least "
		}
	}
	if total < record.Millisecond {
		return ""
	}
	return fmt.Sprintf(" and was without a working one for %s%s altogether", bound, formatDuration(total))
}

// gapReasons say in few words why a leader was lost. They name the leader, or the member with the higher term.
var gapReasons = map[gapCause]string{
	causeStopped:     "the process of %s ended",
	causeNoQuorum:    "%s could not reach a majority",
	causeHigherTerm:  "%s came back with a higher term",
	causeDisk:        "the disk of %s was slow",
	causePause:       "%s probably froze",
	causeUnreachable: "%s could not be reached",
}

// commonReason returns the most frequent cause of the gaps as a clause, and the number of gaps with that
// cause.
func commonReason(gaps []*leaderGap) (reason string, n int) {
	counts := map[string]int{}
	for _, g := range gaps {
		if gapReasons[g.cause] == "" {
			continue
		}
		culprit := g.before.leader
		if g.cause == causeHigherTerm {
			culprit = g.disruptor
		}
		text := fmt.Sprintf(gapReasons[g.cause], culprit.name)
		counts[text]++
		if counts[text] > n || counts[text] == n && text < reason {
			reason, n = text, counts[text]
		}
	}
	return reason, n
}

// summariseGap says why the cluster lost its leader, and for how long.
func (w findingWriter) summariseGap(g *leaderGap) []Claim {
	leader, effect, proofs := g.before.leader.name, w.gapEffect(g), g.evidence
	for _, a := range g.absences {
		proofs = append([]*fact.Fact{a.stopEvidence()}, proofs...)
	}
	var text string
	switch {
	case g.missedBy == g.before.leader:
		text = fmt.Sprintf("%s replaced %s as the leader, but these logs do not say why, or how long there was none", g.after.leader.name, leader)
	case g.missedBy != nil:
		text = fmt.Sprintf("The cluster lost its leader while %s was away, so these logs do not say why, or for how long", g.missedBy.name)
	case g.cause == causeDisk && g.after != nil && w.end > 0:
		text = fmt.Sprintf("A slow disk on %s left the cluster without a working leader for %s", leader, w.gapLength(g))
	case g.cause == causeUnknown && g.isOneSided():
		text = fmt.Sprintf("%s, %s; these logs do not say why", effect, leader)
	case g.cause == causeUnreachable && g.isOneSided():
		text = fmt.Sprintf("%s, %s, which could no longer be reached", effect, leader)
	case g.cause != causeUnknown:
		text = causeClause(g) + ", so " + effect
	case g.disruptor != nil:
		text = fmt.Sprintf("%s; probably the higher term of %s, which had been cut off, unseated %s", say.Capitalise(effect), g.disruptor.name, leader)
	default:
		text = fmt.Sprintf("%s; these logs do not say why %s was lost", say.Capitalise(effect), leader)
	}
	claims := []Claim{w.claim(proofs, "%s.", text)}
	var attempts []*fact.Fact
	for _, t := range g.failed {
		if t.candidate == g.disruptor && t.at > g.from {
			attempts = append(attempts, t.began)
		}
	}
	if g.likelyCause() == causeHigherTerm && len(attempts) > 1 {
		claims = append(claims, w.claim(attempts, "%s could not win, and its attempts kept the others from electing a leader.", g.disruptor.name))
	}
	return claims
}

// gapEffect returns a clause that says what a gap meant for the cluster.
func (w *reportWriter) gapEffect(g *leaderGap) string {
	from := w.formatTime(g.from, true)
	switch {
	case g.isOneSided():
		return namesOf(slices.DeleteFunc(slices.Clone(w.members), func(m *member) bool { return !m.hasLog })) + " lost contact with the leader"
	case w.end == 0:
		return "the cluster lost its leader"
	case g.after == nil && g.hasUnknownStart():
		return "the cluster lost its leader some time after " + from
	case g.after == nil && g.cause == causeNoQuorum && w.endsLeaderless():
		return fmt.Sprintf("no write could succeed from %s on", from)
	case g.after == nil:
		return fmt.Sprintf("the cluster lost its leader at %s", from)
	case g.cause == causeNoQuorum:
		return "no write could succeed for " + w.gapLength(g)
	}
	return fmt.Sprintf("the cluster had no %s for %s", missingNoun(g), w.gapLength(g))
}

// causeClause returns the beginning of a sentence that says why the leader was lost. The cause must be known.
func causeClause(g *leaderGap) string {
	leader := g.before.leader.name
	switch g.cause {
	case causeStopped:
		return fmt.Sprintf("The leader, %s, %s", leader, stopPhrase(g.absences[0]))
	case causeNoQuorum:
		last := len(g.decisive) - 1
		if last < 0 {
			return fmt.Sprintf("The leader, %s, could not reach a majority", leader)
		}
		text := g.decisive[last].member.name + " " + stopPhrase(g.decisive[last])
		if last == 0 {
			return text
		}
		var down []string
		state := "down"
		for _, a := range g.decisive[:last] {
			down = append(down, a.member.name)
			if a.timedOut() {
				state = "out of reach"
			}
		}
		return fmt.Sprintf("%s while %s %s %s", text, say.List(down), english.Choose(last, "was", "were"), state)
	case causeHigherTerm:
		return fmt.Sprintf("%s came back with a higher term and unseated %s", g.disruptor.name, leader)
	case causeDisk:
		return fmt.Sprintf("A write to the disk of the leader, %s, took %s", leader, formatDuration(g.stall))
	case causePause:
		return fmt.Sprintf("The leader, %s, probably froze for %s", leader, formatDuration(g.stall))
	}
	return fmt.Sprintf("The leader, %s, could no longer be reached", leader)
}

// describeDowntime describes the members that stopped or could not be reached.
func (w findingWriter) describeDowntime(down *downtime) description {
	a := down.worst
	text := a.member.name + " " + stopPhrase(a)
	if w.neverJoined(a) {
		text = a.member.name + " was added and never answered"
	} else if w.end > 0 && !a.hasUnknownStart() && (!a.beganEarlier() || a.timedOut()) {
		text += " at " + w.formatTime(a.from, true)
	}
	if down.keptLeader {
		text += ", but the cluster kept its leader"
	}
	d := summaryOnly(w.claim([]*fact.Fact{a.stopEvidence()}, "%s.", text))
	if down.count > 1 {
		d.summary = append(d.summary, w.claim(nil, "The logs show %d such absences in all.", down.count))
	}
	return d
}

// describeIsolation describes a member that had no leader while the others may have had one.
func (w findingWriter) describeIsolation(l *leaderlessPeriod) description {
	const text = "%s lost contact with the leader for %s, so its clients could not write."
	return summaryOnly(w.claim([]*fact.Fact{l.lostLine}, text, l.member.name, formatDuration(w.isolationEnd(l)-l.from)))
}
