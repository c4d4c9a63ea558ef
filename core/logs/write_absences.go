package logs

import (
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// stopPhrase returns a verb phrase that says how a process ended, such as "was told to stop".
func (a *absence) stopPhrase() string {
	switch {
	case a.signal != nil:
		return "was told to stop"
	case a.fatal != nil:
		return "ended with an error"
	case a.removed:
		return "shut down after its removal"
	case a.timedOut && a.unseen:
		return "could not be reached"
	case a.timedOut:
		return "could no longer be reached"
	case a.unseen:
		return "refused connections"
	case a.isGraceful():
		return "shut down"
	case !a.isCrash():
		return "stopped"
	}
	return "stopped suddenly"
}

// isCrash reports whether the lines prove that the process ended without shutting down. A program with its own server may have
// announced its end in words that this package does not know.
func (a *absence) isCrash() bool { return a.sudden && !a.member.ownServer }

// explainStop explains how a process ended.
func (w *reportWriter) explainStop(a *absence, subject string) []Claim {
	switch {
	case a.fatal != nil:
		return []Claim{w.claim([]*fact.Fact{a.fatal}, "%s ended with an error: %s.", subject, w.options.quote(a.fatal.Text))}
	case a.signal != nil:
		return []Claim{w.claim([]*fact.Fact{a.signal}, "%s was told to stop at %s by the signal %s.", subject, w.formatTime(a.signal.At, a.signal.Coarse), w.options.quote(a.signal.Text))}
	case a.timedOut:
		return []Claim{w.claim([]*fact.Fact{a.disconnect}, "Connections to %s got no answer. These logs cannot tell whether it was cut off, frozen or switched off.", subject)}
	case a.unseen:
		return []Claim{w.claim([]*fact.Fact{a.fault}, "%s refused connections at %s, and no earlier line shows it running.", subject, w.formatTime(a.fault.At, a.fault.Coarse))}
	case a.removed:
		return []Claim{w.claim([]*fact.Fact{a.closing}, "%s shut down at %s, as a removed member does.", subject, w.formatTime(a.from, a.closing.Coarse))}
	case a.closing != nil:
		return []Claim{w.claim([]*fact.Fact{a.closing}, "%s shut down at %s; its log does not say why.", subject, w.formatTime(a.from, a.closing.Coarse))}
	}
	sign := "its log does not say how"
	switch {
	case a.isCrash():
		sign = "its log ends without a word"
	case a.beganEarlier():
		sign = "connections to it failed"
	case a.orderly:
		sign = "it closed its connections in good order"
	case a.disconnect != nil:
		sign = "its connections broke"
	}
	if a.hasUnknownStart() {
		return []Claim{w.claim([]*fact.Fact{a.last}, "%s %s between %s and %s: %s.", subject, a.stopPhrase(), w.formatTime(a.from, false), w.formatTime(a.to, false), sign)}
	}
	at := "at"
	if a.beganEarlier() {
		at = "before"
	}
	claims := []Claim{w.claim([]*fact.Fact{a.last, a.disconnect}, "%s %s %s %s: %s.", subject, a.stopPhrase(), at, w.formatTime(a.from, a.disconnect.Coarse), sign)}
	if a.hostWasUp() {
		claims = append(claims, w.claim([]*fact.Fact{a.fault}, "Its host still answered, but refused connections: the process was gone, not the network."))
	}
	return claims
}

// explainReturn says whether and when an absent member came back.
func (w *reportWriter) explainReturn(a *absence) []Claim {
	switch f := w.ownClusterStartDuring(a); {
	case f != nil:
		return []Claim{w.claim([]*fact.Fact{f}, "At %s, %s started with another cluster id. It had founded a cluster of its own, so for this one it stayed away.", w.formatTime(f.At, f.Coarse), a.member.name)}
	case slices.Contains(w.shutdown, a) || a.removed && !a.returned:
		return nil
	case !a.returned && a.unseen:
		return []Claim{w.claim(nil, "These logs show no connection to %s.", a.member.name)}
	case !a.returned:
		return []Claim{w.claim(nil, "%s does not come back in these logs.", a.member.name)}
	case a.endedEarlier:
		return []Claim{w.claim(nil, "%s was running again by %s.", a.member.name, w.formatTime(a.to, false))}
	case a.unseen:
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s was running from %s.", a.member.name, w.formatTime(a.to, false))}
	case a.timedOut:
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s could be reached again at %s.", a.member.name, w.formatTime(a.to, false))}
	}
	later := w.absencesStartingIn(a.to, w.end)
	if i := slices.IndexFunc(later, func(next *absence) bool { return next != a && next.member == a.member }); i >= 0 && later[i].failedStart && a.contact == nil {
		return []Claim{w.claim([]*fact.Fact{later[i].fatal}, "The next start of %s, at %s, failed.", a.member.name, w.formatTime(a.to, later[i].fatal.Coarse))}
	}
	away := formatDuration(a.to - a.from)
	switch {
	case a.to-a.from < record.Millisecond: // The log has only whole seconds, or no times.
		return []Claim{w.claim(nil, "%s started again at %s.", a.member.name, w.formatTime(a.to, true))}
	case a.hasUnknownStart():
		away = "up to " + away
	case a.beganEarlier():
		away = "at least " + away
	}
	f := w.rejoinFact(a)
	if f == nil || f == a.contact {
		return []Claim{w.claim([]*fact.Fact{f}, "%s was away for %s, until %s.", a.member.name, away, w.formatTime(a.to, false))}
	}
	return []Claim{w.claim([]*fact.Fact{f}, "%s was away for %s. It started again at %s and %s from %s.", a.member.name, away, w.formatTime(a.to, f.Coarse), w.rolePhrase(f), w.formatTime(f.At, f.Coarse))}
}

// rejoinFact returns the line that shows a member back in the cluster after an absence, or nil.
func (an *analysis) rejoinFact(a *absence) *fact.Fact {
	f := an.firstLeaderFact(a.member, a.to)
	if f == nil || slices.ContainsFunc(an.absencesStartingIn(a.to, f.At), func(next *absence) bool { return next != a && next.member == a.member }) {
		return a.contact
	}
	return f
}

// firstLeaderFact returns the first line after the given time in which a member becomes leader or learns of
// one, or nil.
func (an *analysis) firstLeaderFact(m *member, after record.Time) *fact.Fact {
	for _, f := range factsBetween(m.facts, after, an.end) {
		if f.Kind == fact.LearnedLeader || f.Kind == fact.BecameLeader || f.Kind == fact.ChangedLeader {
			return f
		}
	}
	return nil
}

// rolePhrase returns "led" or "followed NAME" for a fact that firstLeaderFact returned.
func (an *analysis) rolePhrase(f *fact.Fact) string {
	if f.Kind == fact.BecameLeader || f.Peer == f.Member {
		return "led"
	}
	return "followed " + an.byID[f.Peer].name
}
