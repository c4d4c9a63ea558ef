package logs

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/say"
)

// addCostlyAddition adds a finding if a new voter cost the majority.
func (w *reportWriter) addCostlyAddition() {
	a := w.addition
	if a == nil {
		return
	}
	added, leader, lines := w.byID[a.added.Peer], w.byID[a.loss.Member], []*fact.Fact{a.added, a.loss}
	found := &finding{id: idAddedMember, rank: cause.NoMajority, at: a.added.At, members: []*member{added}, over: a.repaired != nil}
	w.findings = append(w.findings, found)
	learner := Advice{Text: "Add the next member as a learner. With `etcdctl member add NAME --peer-urls URL --learner`, it has no vote until you promote it.", Link: etcdDocs + "op-guide/runtime-configuration/#add-a-new-member-as-learner", Lesson: "lesson.add-a-node"}
	if found.over {
		found.summary = []Claim{w.claim(lines, "Adding %s as a voter before it ran cost the cluster its majority for %s.", added.name, formatDuration(a.repaired.from-a.added.At))}
		found.advice = []Advice{learner}
		return
	}
	found.summary = []Claim{w.claim(lines, "Adding %s as a voter cost the cluster its majority, because the new member never answered.", added.name)}
	found.advice = []Advice{{Text: fmt.Sprintf("Start %s %s. It needs `--initial-cluster-state=existing`; if it runs already, that address is wrong or blocked. Without a majority, it cannot even be removed.", added.name, w.addedAt(added)), Link: etcdDocs + "op-guide/runtime-configuration/#add-a-new-member", general: fmt.Sprintf("Start %s %s. If it runs already, that address is wrong or blocked.", added.name, w.addedAt(added))}}
	if a.voters > 2 {
		found.advice = append(found.advice, Advice{Text: "Bring back any other voter that is down. The cluster can then remove the new member.", general: "Bring back any other voter that is down."})
	} else {
		found.advice = append(found.advice, forceCluster(leader.name))
	}
	found.advice = append(found.advice, learner)
}

// addedAt says where the others expect a new member.
func (w *reportWriter) addedAt(m *member) string {
	if address := w.addressOf(m); address != "" {
		return "at " + address
	}
	return "at the peer address that it was added with"
}

// addCampaigns adds a finding for each campaign in vain. If a known cause keeps the members apart, that says what came of it.
func (w *reportWriter) addCampaigns() {
	if len(w.campaigns) == 0 {
		return
	}
	obstacle := w.current(func(f *finding) bool { return f.row != nil && f.row.Peers == cause.Obstructed })
	var blocked []string
	var proofs []*fact.Fact
	told := map[fact.ID]periods{}
	for _, c := range w.campaigns {
		g := w.gapAt(c.attempts[len(c.attempts)-1].At)
		isolated := slices.ContainsFunc(w.leaderless, func(l *leaderlessPeriod) bool {
			return l.member == c.member && l.from <= c.to && l.to >= c.from && w.isIsolation(l)
		})
		if c.ended && (g != nil || isolated) {
			continue // The incident of the lost leader tells of it.
		}
		silences := w.silences(c)
		found := w.campaignFinding(c, silences)
		told[c.member.id] = append(told[c.member.id], period{c.from - w.gracePeriod(), c.to + w.gracePeriod()}).merged()
		otherReason := func(s silence) bool { return reasonOf(s).isAbsence() }
		if r := w.leaderAt(c.to); g == nil && r != nil && r.leader != c.member && r != w.leaderAfter(c) && (r.leader.hasLog || r.from > c.from) && (c.ended || w.finalLeadership() != nil) {
			found.id, found.rank = idMemberCutOff, cause.Degraded
		}
		switch {
		case c.ended:
		case obstacle != nil && !slices.ContainsFunc(silences, otherReason):
			found.follows, blocked, proofs = true, append(blocked, c.member.name), append(proofs, c.attempts[0])
		case w.addition != nil && w.addition.repaired == nil, g != nil && len(g.decisive) > 0, w.cannotRun(c.member):
			found.follows = true
		}
		w.findings = append(w.findings, found)
	}
	for _, f := range w.findings {
		if f.row != nil && f.row.Peers == cause.Silent && !slices.ContainsFunc(f.lines, func(l *fact.Fact) bool { return l.Peer == 0 || !told[l.Member].contain(w.timeOf(l)) }) {
			f.follows, f.incident = true, Incident{} // The incidents of the campaigns name these peers.
		}
	}
	if len(blocked) > 0 {
		verdict, link := &obstacle.summary[0], "; "+say.List(blocked)
		if obstacle.row.IsAboutWriter() && len(blocked) == len(obstacle.members) && !slices.ContainsFunc(obstacle.members, func(m *member) bool { return !slices.Contains(blocked, m.name) }) {
			link = ", and so"
		}
		verdict.Text = obstacle.clause + link + " got no majority."
		verdict.Lines = append(verdict.Lines, w.claim(proofs, "").Lines...)
	}
}

// addIgnoredCandidates adds a finding if a member without a log keeps asking for votes, while the one that it asks has a leader.
func (w *reportWriter) addIgnoredCandidates() {
	asked := map[fact.ID][]*fact.Fact{}
	for _, f := range w.facts {
		if f.Kind == fact.IgnoredVoteRequest && f.Member != 0 && !w.byID[f.Peer].hasLog {
			asked[f.Peer] = append(asked[f.Peer], f)
		}
	}
	for _, m := range w.members {
		lines := asked[m.id]
		if len(lines) < 3 || len(w.findings) > 0 {
			continue
		}
		first, last := lines[0], lines[len(lines)-1]
		if last.At-first.At < 3*w.electionTimeout { // Old requests can arrive late, and all at once.
			continue
		}
		w.findings = append(w.findings, &finding{
			id: idMemberCutOff, rank: cause.Degraded, at: first.At, over: w.end-last.At > campaignPauseMax, members: []*member{m},
			summary: []Claim{w.claim(lines, "%s heard from no leader and kept asking for votes%s, although %s had one.", m.name, w.span(lines), w.byID[first.Member].name)},
			advice:  []Advice{{Text: fmt.Sprintf("Check the connection from the leader to %s. Its requests arrive, but no heartbeats reach it. Its own log may say why.", m.name), Lesson: "lesson.prevote", general: cause.AsItIs}},
		})
	}
}

// skippedTermsMin is how far a candidate's term must be above that of its last entry to show more than a few split votes.
const skippedTermsMin = 10

// addSkippedTerms adds a finding if an election shows that many others failed before the logs begin. Each leader appends an entry, so
// the candidate has followed none in the terms after that of its last entry.
func (w *reportWriter) addSkippedTerms() {
	i := slices.IndexFunc(w.facts, func(f *fact.Fact) bool { return f.Kind == fact.AskedForVote })
	if i < 0 || len(w.findings) > 0 {
		return
	}
	f := w.facts[i]
	if f.Last.Term == 0 || f.Term < f.Last.Term+skippedTermsMin {
		return
	}
	found := &finding{id: idTermsSkipped, rank: cause.Symptom, at: f.At}
	found.summary = []Claim{w.guess([]*fact.Fact{f}, "%s stood for election %d terms after its last entry, so probably a member had been cut off, or the majority had been missing.", w.byID[f.Member].name, f.Term-f.Last.Term)}
	found.advice = []Advice{{Text: "Find out what kept the members apart before these lines.", general: cause.AsItIs}}
	if !w.preVote {
		found.advice = append(found.advice, usePreVote)
	}
	w.findings = append(w.findings, found)
}

func (w *reportWriter) campaignFinding(c *campaign, silences []silence) *finding {
	name, often := c.member.name, formatOccurrences(len(c.attempts))
	found := &finding{id: idNoMajority, rank: cause.NoMajority, at: c.from, over: c.ended, members: []*member{c.member}}
	tried := "It stood for election %s%s."
	if !slices.ContainsFunc(factsBetween(c.member.facts, c.from, c.attempts[len(c.attempts)-1].At), func(f *fact.Fact) bool { return f.Kind == fact.BecameCandidate }) && w.preVote {
		tried = "It asked %s%s whether it could win an election (pre-vote)."
	}
	found.incident = Incident{When: w.when(c.attempts[0]), Title: name + " campaigned in vain", Claims: []Claim{w.claim(c.attempts, tried, often, w.span(c.attempts))}}
	var reasons []silenceReason
	who := map[silenceReason][]silence{}
	proofs := []*fact.Fact{c.attempts[0]}
	for _, s := range silences {
		reason := reasonOf(s)
		found.incident.Claims = append(found.incident.Claims, w.explainSilence(c, s, reason))
		if who[reason] = append(who[reason], s); len(who[reason]) == 1 && reason != silenceVoted {
			reasons = append(reasons, reason)
		}
		proofs = append(proofs, s.line)
	}
	slices.Sort(reasons)
	var clauses []string
	for _, reason := range reasons {
		var names []string
		for _, s := range who[reason] {
			names = append(names, cmp.Or(w.memberName(s.peer), "a peer"))
		}
		clauses = append(clauses, say.List(names)+" "+silenceTexts[reason].did)
		if advice := silenceTexts[reason].advice; advice.Text != "" && !c.ended {
			fill := strings.NewReplacer("{peer}", say.List(names), "{member}", name).Replace
			advice.Text, advice.general = fill(advice.Text), fill(advice.general)
			found.advice = append(found.advice, advice)
		}
	}
	result := fmt.Sprintf("got no majority in %d attempts to be elected", len(c.attempts))
	if len(c.attempts) == 1 {
		result = "got no majority when it stood for election"
	}
	if c.ended {
		result = "got no majority for " + formatDuration(c.to-c.from)
	}
	if found.summary = []Claim{w.claim(proofs, "%s, so %s %s.", strings.Join(clauses, ", and "), name, result)}; len(clauses) == 0 {
		found.summary = []Claim{w.claim(proofs, "%s %s; the lines do not say why.", name, result)}
		found.advice = []Advice{{Text: "Check that the other members run and can be reached. More than half of the voters must.", general: cause.CheckMembers}}
	}
	if c.found != nil {
		found.incident.Claims = append(found.incident.Claims, w.claim([]*fact.Fact{c.found}, "It had a leader at %s.", w.when(c.found)))
	}
	if !c.ended && slices.ContainsFunc(reasons, func(r silenceReason) bool { return r.isAbsence() || r == silenceUnknown }) &&
		!slices.ContainsFunc(c.member.facts, isFirstStart) && w.gapAt(c.to) == w.openGap() && w.workingLeadership() == nil &&
		w.current(func(f *finding) bool { return f.row != nil && f.row.Peers == cause.Obstructed }) == nil {
		last := restoreCluster
		if len(c.asked) == 1 && len(w.members) == 2 && len(c.attempts) > 1 {
			last = forceCluster(name)
		}
		found.advice = append(found.advice, last)
	}
	return found
}

// silenceReason is why a candidate did not get a peer's vote, as far as raft's lines and the kind of a network error say it. Rows of
// the table of causes say more.
type silenceReason uint8

const (
	silenceStopped silenceReason = iota
	silenceRefused
	silenceTimedOut
	silenceObstacle // a row of the table of causes says why
	silenceIgnored
	silenceRejected
	silenceUnknown
	silenceVoted
)

// isAbsence reports whether the peer had stopped or was out of reach.
func (r silenceReason) isAbsence() bool {
	return r == silenceStopped || r == silenceRefused || r == silenceTimedOut
}

// silenceTexts has what the peers did, and what to do about it. In the advice, {peer} stands for them and {member} for the candidate.
var silenceTexts = [...]struct {
	did    string
	advice Advice
}{
	silenceStopped:  {"had stopped", Advice{}},
	silenceRefused:  {"refused connections", Advice{Text: "Start {peer}. Nothing listens at the peer address that {member} uses, so if etcd runs there, compare that address with its `--listen-peer-urls`.", Link: etcdDocs + "op-guide/clustering/", general: "Start {peer}. Nothing listens at the peer address that {member} uses."}},
	silenceTimedOut: {"could not be reached", Advice{Text: "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port, which is 2380 by default.", Link: etcdDocs + "op-guide/clustering/", general: "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port."}},
	silenceObstacle: {"could not be contacted", Advice{}},
	silenceIgnored:  {"had a leader and ignored the requests for votes", Advice{Text: "Check the connection from the leader to {member}. Its requests reach {peer}, but no heartbeats reach it.", Lesson: "lesson.prevote", general: cause.AsItIs}},
	silenceRejected: {"rejected the requests for votes", Advice{Text: "Look at the log of {peer}. A member rejects a candidate such as {member} if it has a leader or newer entries, or has voted for another.", general: cause.AsItIs}},
	silenceUnknown:  {"did not answer", Advice{Text: "Check that etcd runs on {peer}. If it does, test the peer port from the host of {member}.", general: cause.CheckMembers}},
	silenceVoted:    {"voted for it", Advice{}},
}

func reasonOf(s silence) silenceReason {
	f := cmp.Or(s.line, &fact.Fact{})
	switch {
	case f.Kind == fact.GotVote:
		return silenceVoted
	case f.Kind == fact.IgnoredVoteRequest:
		return silenceIgnored
	case f.Kind == fact.GotRefusal || f.Kind == fact.RefusedVote:
		return silenceRejected
	case namesObstacle(f):
		return silenceObstacle
	case s.absence != nil && (s.absence.last != nil || s.absence.orderly) && !s.absence.timedOut:
		return silenceStopped
	case f.Fault == fact.FaultRefused:
		return silenceRefused
	case f.Fault == fact.FaultTimeout:
		return silenceTimedOut
	}
	return silenceUnknown
}

// explainSilence says why a candidate did not get the vote of one peer.
func (w *reportWriter) explainSilence(c *campaign, s silence, reason silenceReason) Claim {
	lines, peer := []*fact.Fact{s.line}, cmp.Or(w.memberName(s.peer), "A peer")
	if address := w.addressOf(w.byID[s.peer]); address != "" {
		peer += " at " + address
	}
	text := peer + " " + silenceTexts[reason].did
	switch reason {
	case silenceObstacle:
		return w.claim(lines, "No vote came from %s. %s.", peer, w.placeholders(lines)(s.line.Cause().Clause(w.isEtcd())))
	case silenceStopped:
		lines = append(lines, s.absence.stopEvidence())
	case silenceRejected:
		text += w.refusalReason(&candidacy{candidate: c.member, term: s.line.Term}, vote{w.byID[s.peer], s.line})
	case silenceUnknown:
		text += "; the log doesn't say why"
	}
	return w.claim(lines, "%s.", text)
}
