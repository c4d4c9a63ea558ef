package logs

import (
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// stopPhrases say how an absence came about.
var stopPhrases = [...]string{
	endUnknown:      "stopped",
	endSignal:       "was told to stop",
	endError:        "ended with an error",
	endFailedStart:  "ended with an error",
	endRemoval:      "shut down after its removal",
	endClosing:      "shut down",
	endOrderly:      "shut down",
	endSudden:       "stopped suddenly",
	endSilence:      "could no longer be reached",
	endNeverReached: "could not be reached",
	endNeverRan:     "refused connections",
}

func stopPhrase(a *absence) string { return stopPhrases[a.ending] }

// explainStop explains how a process ended.
func (w *reportWriter) explainStop(a *absence, subject string) []Claim {
	switch {
	case a.failed():
		return []Claim{w.claim([]*fact.Fact{a.exit}, "%s ended with an error: %s.", subject, w.quote(a.exit.Text))}
	case a.ending == endSignal:
		return []Claim{w.claim([]*fact.Fact{a.exit}, "%s was told to stop at %s by the signal %s.", subject, w.formatTime(a.exit.At, a.exit.Coarse), w.quote(a.exit.Text))}
	case a.timedOut():
		return []Claim{w.claim([]*fact.Fact{a.disconnect}, "Connections to %s got no answer. These logs cannot tell whether it was cut off, frozen or switched off.", subject)}
	case a.unseen():
		return []Claim{w.claim([]*fact.Fact{a.fault}, "%s refused connections at %s, and no earlier line shows it running.", subject, w.formatTime(a.fault.At, a.fault.Coarse))}
	case a.ending == endRemoval:
		return []Claim{w.claim([]*fact.Fact{a.exit}, "%s shut down at %s, as a removed member does.", subject, w.formatTime(a.from, a.exit.Coarse))}
	case a.ending == endClosing:
		return []Claim{w.claim([]*fact.Fact{a.exit}, "%s shut down at %s; its log does not say why.", subject, w.formatTime(a.from, a.exit.Coarse))}
	}
	sign := "its log does not say how"
	switch {
	case a.ending == endSudden:
		sign = "its log ends without a word"
	case a.beganEarlier():
		sign = "connections to it failed"
	case a.ending == endOrderly:
		sign = "it closed its connections in good order"
	case a.disconnect != nil:
		sign = "its connections broke"
	}
	if a.hasUnknownStart() {
		return []Claim{w.claim([]*fact.Fact{a.last}, "%s %s between %s and %s: %s.", subject, stopPhrase(a), w.formatTime(a.from, false), w.formatTime(a.to, false), sign)}
	}
	at := "at"
	if a.beganEarlier() {
		at = "before"
	}
	claims := []Claim{w.claim([]*fact.Fact{a.last, a.disconnect}, "%s %s %s %s: %s.", subject, stopPhrase(a), at, w.formatTime(a.from, a.disconnect.Coarse), sign)}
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
	case slices.Contains(w.shutdown, a) || a.ending == endRemoval && !a.returned:
		return nil
	case !a.returned && a.unseen():
		return []Claim{w.claim(nil, "These logs show no connection to %s.", a.member.name)}
	case !a.returned:
		return []Claim{w.claim(nil, "%s does not come back in these logs.", a.member.name)}
	case a.endedEarlier:
		return []Claim{w.claim(nil, "%s was running again by %s.", a.member.name, w.formatTime(a.to, false))}
	case a.unseen():
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s was running from %s.", a.member.name, w.formatTime(a.to, false))}
	case a.timedOut():
		return []Claim{w.claim([]*fact.Fact{a.contact}, "%s could be reached again at %s.", a.member.name, w.formatTime(a.to, false))}
	}
	later := w.absencesStartingIn(a.to, w.end)
	if i := slices.IndexFunc(later, func(next *absence) bool { return next != a && next.member == a.member }); i >= 0 && later[i].ending == endFailedStart && a.contact == nil {
		return []Claim{w.claim([]*fact.Fact{later[i].exit}, "The next start of %s, at %s, failed.", a.member.name, w.formatTime(a.to, later[i].exit.Coarse))}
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
