package logs

import (
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
)

// stopPhrases say how a member stopped or became unreachable.
var stopPhrases = [...]string{
	analysis.EndUnknown:      "stopped",
	analysis.EndSignal:       "received a stop signal",
	analysis.EndError:        "exited with an error",
	analysis.EndFailedStart:  "exited with an error",
	analysis.EndRemoval:      "shut down after being removed",
	analysis.EndClosing:      "shut down",
	analysis.EndOrderly:      "shut down",
	analysis.EndSudden:       "stopped suddenly",
	analysis.EndSilence:      "could no longer be reached",
	analysis.EndNeverReached: "could not be reached",
	analysis.EndNeverRan:     "refused connections",
}

func stopPhrase(a *analysis.Absence) string { return stopPhrases[a.Ending] }

// explainStop explains how a process ended.
func (w *reportWriter) explainStop(a *analysis.Absence, subject string) []Claim {
	switch {
	case a.Failed():
		return []Claim{w.claim([]*fact.Fact{a.Exit}, "%s exited with an error: %s.", subject, w.Quote(a.Exit.Text))}
	case a.Ending == analysis.EndSignal:
		return []Claim{w.claim([]*fact.Fact{a.Exit}, "%s received a stop signal at %s: %s.", subject, w.FormatTime(a.Exit.At, a.Exit.Coarse), w.Quote(a.Exit.Text))}
	case a.TimedOut():
		return []Claim{w.claim([]*fact.Fact{a.Disconnect}, "Connections to %s got no response. These logs do not show whether it was cut off, frozen or powered off.", subject)}
	case a.Unseen():
		return []Claim{w.claim([]*fact.Fact{a.Fault}, "%s refused connections at %s, and no earlier line shows it running.", subject, w.FormatTime(a.Fault.At, a.Fault.Coarse))}
	case a.Ending == analysis.EndRemoval:
		return []Claim{w.claim([]*fact.Fact{a.Exit}, "%s shut down at %s, as a removed member does.", subject, w.FormatTime(a.From, a.Exit.Coarse))}
	case a.Ending == analysis.EndClosing:
		return []Claim{w.claim([]*fact.Fact{a.Exit}, "%s shut down at %s. Its log does not show why.", subject, w.FormatTime(a.From, a.Exit.Coarse))}
	}
	evidence := "its log does not show how it stopped"
	switch {
	case a.Ending == analysis.EndSudden:
		evidence = "its log ends with no shutdown message or fatal error"
	case a.BeganEarlier():
		evidence = "connections to it failed"
	case a.Ending == analysis.EndOrderly:
		evidence = "it closed its connections gracefully"
	case a.Disconnect != nil:
		evidence = "its connections broke"
	}
	if a.HasUnknownStart() {
		return []Claim{w.claim([]*fact.Fact{a.Last}, "%s %s between %s and %s: %s.", subject, stopPhrase(a), w.FormatTime(a.From, false), w.FormatTime(a.To, false), evidence)}
	}
	at := "at"
	if a.BeganEarlier() {
		at = "before"
	}
	claims := []Claim{w.claim([]*fact.Fact{a.Last, a.Disconnect}, "%s %s %s %s: %s.", subject, stopPhrase(a), at, w.FormatTime(a.From, a.Disconnect.Coarse), evidence)}
	if a.HostWasUp() {
		claims = append(claims, w.claim([]*fact.Fact{a.Fault}, "The host of %s was still reachable but refused connections, so the process was gone, rather than cut off by the network.", a.Member.Name))
	}
	return claims
}

// explainReturn says whether and when an absent member came back.
func (w *reportWriter) explainReturn(a *analysis.Absence) []Claim {
	switch f := w.Cluster.OwnClusterStartDuring(a); {
	case f != nil:
		return []Claim{w.claim([]*fact.Fact{f}, "At %s, %s started with a different cluster ID. It had bootstrapped a cluster of its own, so it was still missing from this cluster.", w.FormatTime(f.At, f.Coarse), a.Member.Name)}
	case slices.Contains(w.Cluster.Shutdown, a) || !a.Returned && (a.Ending == analysis.EndRemoval || a.Unseen()):
		return nil
	case !a.Returned:
		return []Claim{w.claim(nil, "These logs do not show %s coming back.", a.Member.Name)}
	case a.EndedEarlier:
		return []Claim{w.claim(nil, "%s was running again by %s.", a.Member.Name, w.FormatTime(a.To, false))}
	case a.Unseen():
		return []Claim{w.claim([]*fact.Fact{a.Contact}, "%s was running from %s onward.", a.Member.Name, w.FormatTime(a.To, false))}
	case a.TimedOut():
		return []Claim{w.claim([]*fact.Fact{a.Contact}, "%s could be reached again at %s.", a.Member.Name, w.FormatTime(a.To, false))}
	}
	later := w.Cluster.AbsencesStartingIn(a.To, w.Cluster.End)
	if i := slices.IndexFunc(later, func(next *analysis.Absence) bool { return next != a && next.Member == a.Member }); i >= 0 && later[i].Ending == analysis.EndFailedStart && a.Contact == nil {
		return []Claim{w.claim([]*fact.Fact{later[i].Exit}, "The next attempt to start %s, at %s, failed.", a.Member.Name, w.FormatTime(a.To, later[i].Exit.Coarse))}
	}
	away := wording.FormatDuration(a.To - a.From)
	switch {
	case a.To-a.From < record.Millisecond: // The log has only whole seconds, or no times.
		return []Claim{w.claim(nil, "%s restarted at %s.", a.Member.Name, w.FormatTime(a.To, true))}
	case a.HasUnknownStart():
		away = "up to " + away
	case a.BeganEarlier():
		away = "at least " + away
	}
	f := w.Cluster.RejoinFact(a)
	if f == nil || f == a.Contact {
		return []Claim{w.claim([]*fact.Fact{f}, "%s was down for %s, until %s.", a.Member.Name, away, w.FormatTime(a.To, false))}
	}
	return []Claim{w.claim([]*fact.Fact{f}, "%s was down for %s: it restarted at %s and %s from %s.", a.Member.Name, away, w.FormatTime(a.To, f.Coarse), w.RolePhrase(f), w.FormatTime(f.At, f.Coarse))}
}
