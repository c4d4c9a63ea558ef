package logs

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// addForcedRestart adds a finding for the last start with --force-new-cluster, or the last one that dropped members.
func (w *reportWriter) addForcedRestart() {
	var last *fact.Fact
	for _, f := range w.facts {
		if f.Kind == fact.ForcedRestart && f.Member != 0 {
			last = f
		}
	}
	if last == nil {
		return
	}
	start, result := last, "makes a member the only one of its cluster"
	for i, now := range slices.Backward(w.memberships) {
		if now.isForced() {
			start, result = now.proof, "dropped all other members"
			w.addMajorityLostBefore(start, w.memberships[i-1])
			break
		}
	}
	found := &finding{id: idForcedRestart, rank: cause.LostLeader, at: start.At}
	found.summary = []Claim{w.claim([]*fact.Fact{start}, "%s was started with `--force-new-cluster`%s, which %s.", w.byID[start.Member].name, w.span([]*fact.Fact{start}), result)}
	loss := w.risk(nil, "Committed writes may exist only on the dropped members, so keep their data folders.")
	found.summary = append(found.summary, loss)
	found.effect = found.summary
	m := w.byID[last.Member]
	found.advice = []Advice{keepDroppedMembers(w.byID[start.Member].name)}
	if n := len(m.processes); n == 0 || m.processes[n-1].from <= last.At {
		found.advice = append(found.advice, Advice{Text: fmt.Sprintf("Take `--force-new-cluster` out of the settings of %s. With it, every start drops all other members.", m.name), Link: etcdDocs + "op-guide/configuration/#unsafe-features"})
	}
	if now := w.membershipAt(w.end); now.isForced() {
		found.advice = append(found.advice, Advice{Text: "Add new members one at a time, as learners. Give each a new data folder.", Link: etcdDocs + "op-guide/runtime-configuration/#add-a-new-member-as-learner", Lesson: "lesson.add-a-node"})
	}
	w.findings = append(w.findings, found)
}

// keepDroppedMembers returns the advice about the members that were dropped when the named one forced a new cluster.
func keepDroppedMembers(name string) Advice {
	return Advice{
		Text: "Keep the dropped members stopped, and do not empty their data folders. " +
			"They cannot rejoin with that data, but these logs do not show whether " + name + " had all of it. " +
			"Check that no recent write is missing.",
		Link: etcdDocs + "op-guide/recovery/",
	}
}

// addMajorityLostBefore adds a finding if too many voters had gone while the member that then forced a new cluster still ran.
func (w *reportWriter) addMajorityLostBefore(start *fact.Fact, before membership) {
	absent := w.absentVoters(start.At - 1)
	ranUntil := start.At
	if p := w.byID[start.Member].processUntil(start.At); p != nil {
		if a := w.absenceAt(w.byID[start.Member], p.from-1); a != nil {
			ranUntil = a.from
		}
	}
	found := &finding{id: idNoMajority, rank: cause.NoMajority}
	var gone []*member
	var proofs []*fact.Fact
	for _, a := range absent {
		if a.member.id != start.Member && a.from < ranUntil-w.electionTimeout && !a.hasUnknownStart() {
			gone, proofs = append(gone, a.member), append(proofs, a.stopEvidence())
			found.absences = append(found.absences, a)
		}
	}
	if !w.knowsVoters || len(gone) == 0 || len(before.voters)-len(gone) >= before.quorum() {
		return
	}
	if g := w.gapAt(start.At); g != nil {
		for _, f := range w.findings {
			f.follows = f.follows || f.id == idLeaderStopped && f.at == g.from
		}
	}
	found.at = found.absences[0].from
	found.summary = []Claim{w.claim(proofs, "The cluster lost its majority with %s, so no write could succeed until a new cluster was forced.", namesOf(gone))}
	w.findings = append(w.findings, found)
}

// settleRefusedChanges ends the findings about refused changes of the membership if a later change has done away with the obstacle.
func (w *reportWriter) settleRefusedChanges() {
	for _, f := range w.findings {
		ofLearner := f.id == cause.LearnerNotReady || f.id == cause.TooManyLearners
		if !ofLearner && f.id != cause.ChangeRefused && f.id != cause.MemberExists {
			continue
		}
		refused := w.timeOf(f.lines[len(f.lines)-1])
		for i, now := range w.memberships[1:] {
			if refused == 0 || now.at <= refused || ofLearner && len(now.learners) >= len(w.memberships[i].learners) {
				continue
			}
			if !f.over {
				settled := w.claim([]*fact.Fact{now.proof}, "A later change succeeded, at %s.", w.formatTime(now.at, true))
				f.summary, f.aside = append(f.summary, settled), append(f.aside, settled)
			}
			f.over, f.advice = true, nil
			break
		}
	}
}
