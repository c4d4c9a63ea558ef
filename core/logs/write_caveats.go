package logs

import (
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// writeHarmless lists the lines that look alarming but are not.
func (w *reportWriter) writeHarmless() {
	add := func(c Claim) { w.out.Harmless = append(w.out.Harmless, c) }
	requests, slowest, maxDelay := 0, record.Time(0), record.Time(0)
	var late, staleVotes []*fact.Fact
	isEvidence := map[*fact.Fact]bool{}
	for _, g := range w.Cluster.Gaps {
		for _, f := range g.Evidence {
			isEvidence[f] = true
		}
	}
	for _, f := range w.Cluster.Facts {
		switch {
		case f.Kind == fact.SlowRequest:
			requests, slowest = requests+int(f.Count), max(slowest, f.Took)
		case f.Kind == fact.LateHeartbeat:
			late, maxDelay = append(late, f), max(maxDelay, f.Took)
		case f.Kind == fact.IgnoredVoteRequest && !isEvidence[f], f.Kind == fact.RefusedVote && w.isLateVoteRejection(f):
			staleVotes = append(staleVotes, f)
		}
	}
	isAllExplained := !w.Cluster.Unexplained.Any() && len(w.Cluster.Signs) == 0
	if requests > 0 && slowest < record.Second && isAllExplained {
		add(w.claim(nil, "\"Took too long\" was logged %s, and the slowest of these requests took %s. %s logs every request that takes more than 100 ms.", wording.FormatOccurrences(requests), wording.FormatDuration(slowest), w.ProgramName()))
	}
	if len(late) > 0 && maxDelay < w.Cluster.ElectionTimeout/2 && isAllExplained {
		add(w.claim(late, "\"Failed to send out heartbeat on time\": the heartbeats were at most %s late, which is far less than an election timeout. This warning blames a slow disk regardless of the real cause.", wording.FormatDuration(maxDelay)))
	}
	if len(staleVotes) > 0 && len(w.Cluster.Leaderships) > 0 {
		add(w.claim(staleVotes, "\"Ignored MsgVote\" or \"rejected MsgVote\" (or MsgPreVote) after an election: a member that has a leader does not vote for another candidate. Old vote requests can arrive late, and in a burst."))
	}
	for _, f := range w.Cluster.Facts {
		if f.Kind == fact.Started && len(w.Cluster.Leaderships) > 0 && f.At > w.Cluster.Leaderships[0].From+record.Second {
			add(w.claim([]*fact.Fact{f}, "After starting at %s, %s logs old terms and membership changes again, with new timestamps. It is replaying them from its disk or from the leader.", w.FormatTime(f.At, f.Coarse), w.Cluster.ByID[f.Member].Name))
			break
		}
	}
}

// isLateVoteRejection reports whether a refusal answers the request of a candidate that has already won.
func (w *reportWriter) isLateVoteRejection(f *fact.Fact) bool {
	r := w.Cluster.LeaderAt(f.At - record.Millisecond)
	return r != nil && r.Term >= f.Term && f.At > r.From
}

// writeUnknowns lists what the logs cannot show, so that readers don't mistake silence for health.
func (w *reportWriter) writeUnknowns() {
	add := func(format string, args ...any) {
		c := w.claim(nil, format, args...)
		if len(w.out.Unknown) < incidentsMax && !slices.ContainsFunc(w.out.Unknown, func(o Claim) bool { return o.Text == c.Text }) {
			w.out.Unknown = append(w.out.Unknown, c)
		}
	}
	for _, missing := range w.missingParts() {
		add("%s", missing)
	}
	if w.IsEtcd() && w.Cluster.WorkingLeadership() != nil {
		add("Whether writes succeed. A frozen member, an active alarm or a full database may leave no trace in the logs. Check with `etcdctl alarm list` and `etcdctl endpoint status --cluster`.")
	}
	var questions []string
	who := map[string][]string{} // the members that each open question is about
	for _, a := range w.Cluster.Absences {
		d := openQuestion(a)
		if w.Cluster.CannotRun(a.Member) && a.Last != nil && a.IsUnaccounted() && a.Ending != analysis.EndSudden {
			continue
		}
		if who[d] == nil {
			questions = append(questions, d)
		}
		if !slices.Contains(who[d], a.Member.Name) {
			who[d] = append(who[d], a.Member.Name)
		}
	}
	for _, d := range questions {
		if d != "" {
			add(d, say.List(who[d]))
		}
	}
	for _, g := range w.Cluster.Gaps {
		switch g.Cause {
		case analysis.CauseNoQuorum:
			if len(g.Absences) == 0 && !g.Planned {
				add("Whether the members that %s could not reach were down or cut off.", g.Before.Leader.Name)
			}
		case analysis.CauseDisk:
			add("What made the disk slow. Disk writes that take less than a second are not logged, although they can do almost as much harm.")
		case analysis.CausePause:
			add("What froze the process. Possible causes include a signal, a paused virtual machine and swapping.")
		}
	}
	if w.IsEtcd() && slices.ContainsFunc(w.Cluster.Leaderless, w.Cluster.IsIsolation) {
		add("Exactly when a member was cut off. The member notices one election timeout later, and since etcd 3.5 the other members may log nothing at all.")
	}
	if len(w.Cluster.Outages) > 0 {
		add("How many requests failed in total. %s logs only some of the requests that waited a long time.", w.ProgramName())
	}
	if withoutLog := w.Cluster.MembersWithoutLog(); len(withoutLog) > 0 {
		add("What %s saw, because %s missing.", wording.NamesOf(withoutLog), english.Choose(len(withoutLog), "its log is", "their logs are"))
	}
}

// openQuestion returns a format string that says what the logs leave unknown about a stopped process, with
// %s for the member's name. It returns "" if there is nothing to say.
func openQuestion(a *analysis.Absence) string {
	switch {
	case a.Failed() || a.TimedOut() || a.Ending == analysis.EndRemoval:
		return ""
	case a.Unseen():
		return "Whether %s had run at the registered peer address earlier."
	case a.Ending == analysis.EndSignal:
		return "Who or what sent the stop signal to %s, and why."
	case a.Ending != analysis.EndSudden:
		return "Whether %s stopped on purpose, and why."
	case a.HostWasUp():
		return "Why %s stopped. The process may have been killed, run out of memory, or exited with an error that was logged elsewhere."
	}
	return "Why %s stopped. The process may have been killed, run out of memory, or exited with an error that was logged elsewhere, or the host may have lost power."
}
