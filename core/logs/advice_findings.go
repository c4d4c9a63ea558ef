package logs

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/cause"
)

// remedy returns the steps for one finding.
func (w *adviser) remedy(f *finding) []step {
	switch details := f.details.(type) {
	case *knownCause:
		return w.causeRemedy(f, details)
	case fullDatabase:
		all := []step{{Text: "Check whether the alarm NOSPACE is on. `etcdctl alarm list` shows it. Writes fail until there is room and somebody runs `etcdctl alarm disarm`.", Link: etcdDocs + "op-guide/maintenance/#space-quota"}}
		for _, s := range cause.Find(f.id).Remedy {
			if !f.over {
				all = append(all, step{Text: s.Text, Link: etcdDocs + s.Docs})
			}
		}
		return all
	case *restartLoop:
		return loopRemedy(details)
	case *addition:
		return w.additionRemedy(f, details)
	case *campaign:
		return w.campaignRemedy(details)
	case ignoredCandidate:
		return []step{{Text: fmt.Sprintf("Check the connection from the leader to %s. Its requests arrive, but no heartbeats reach it. Its own log may say why.", f.members[0].name), Lesson: "lesson.prevote", general: cause.AsItIs}}
	case *leaderGap:
		return w.preventionAdvice(details)
	case *leaderlessPeriod:
		return []step{findCut}
	case *forcedCluster:
		return w.forcedRemedy(details)
	}
	switch f.id {
	case idFatalError:
		const rest = " issues for that error. The lines just before it often say more. Copy the data folder before you change anything in it."
		return []step{{Text: "Search etcd's" + rest, general: "Search the program's" + rest}}
	case idMemberFrozen:
		return []step{findFreeze(namesOf(w.writersOf(f.lines)))}
	case idSeparateClusters:
		return []step{{
			Text: "If they should be one cluster, stop the clients' writes and keep every data folder. " +
				"Each may have writes that the others lack, and etcd cannot merge them. " +
				"A restore without `--initial-cluster` has this result. `etcdctl member list` on each shows its members.",
			Link: etcdDocs + cause.RestoreCluster.Docs,
		}}
	case idTermsSkipped:
		all := []step{{Text: "Find out what kept the members apart before these lines.", general: cause.AsItIs}}
		if !w.preVote {
			all = append(all, usePreVote)
		}
		return all
	}
	return nil
}

// causeRemedy returns the steps for a row of the table of causes.
func (w *adviser) causeRemedy(f *finding, known *knownCause) (all []step) {
	remedy := f.row.Remedy
	mayRecur := known.ownRank >= cause.Degraded && !f.row.Destroys() && f.row.Peers == 0 && known.settled == nil
	switch {
	case known.cleared != nil:
		remedy = known.cleared.Cause().Remedy
	case known.isStale:
		remedy = []cause.Step{cause.CheckAlarm}
	case f.over && !mayRecur:
		return nil
	case known.isStranger && f.id == cause.ClusterIDMismatch:
		remedy = []cause.Step{cause.StopStranger}
	}
	fill := w.placeholders(f.lines)
	for _, s := range remedy {
		if w.rulesOut(s, f) {
			continue
		}
		next := step{Text: fill(s.Text), general: fill(s.General), replacesData: s.Destroys && f.id != cause.DatabaseFull}
		if s.Docs != "" {
			next.Link = etcdDocs + s.Docs
		}
		all = append(all, next)
	}
	return all
}

// rulesOut reports whether the logs show that a step is the wrong one of two ways to repair a member: the only member cannot be
// replaced, and a cluster that works without it needs no restore.
func (w *adviser) rulesOut(s cause.Step, f *finding) bool {
	switch r := w.final; s {
	case cause.ReplaceMember:
		return len(w.members) == 1 && len(w.leaderships) > 0 && len(w.membershipAt(w.end).voters) == 1
	case cause.RestoreCluster:
		anotherLeads := r != nil && r.leader.hasLog && len(f.members) > 0 && !slices.Contains(f.members, r.leader)
		return f.rank == cause.Fatal && anotherLeads && w.spareVotersAt(w.end) >= 0
	}
	return false
}

func loopRemedy(loop *restartLoop) []step {
	switch last := loop.last(); {
	case last.failed():
		return nil
	case last.exit != nil:
		return []step{
			findSender("Find out who sent the stop signal."),
			{Text: "Check the cgroup driver if Kubernetes reports \"SandboxChanged\". The kubelet and the container runtime must use the same one.", general: cause.AsItIs},
		}
	}
	const memory = "Look for a lack of memory. The kernel's log (`dmesg`) then says \"Out of memory\""
	return []step{{
		Text:    memory + ", and `kubectl describe pod` says \"OOMKilled\". If neither does, check that the log includes etcd's standard error.",
		general: memory + ".",
	}}
}

var addLearner = step{
	Text:   "Add the next member as a learner. With `etcdctl member add NAME --peer-urls URL --learner`, it has no vote until you promote it.",
	Link:   etcdDocs + "op-guide/runtime-configuration/#add-a-new-member-as-learner",
	Lesson: "lesson.add-a-node",
}

func (w *adviser) additionRemedy(f *finding, a *addition) []step {
	if f.over {
		return []step{addLearner}
	}
	added := f.members[0]
	start := step{
		Text:    fmt.Sprintf("Start %s %s. It needs `--initial-cluster-state=existing`; if it runs already, that address is wrong or blocked. Without a majority, it cannot even be removed.", added.name, w.addedAt(added)),
		Link:    etcdDocs + "op-guide/runtime-configuration/#add-a-new-member",
		general: fmt.Sprintf("Start %s %s. If it runs already, that address is wrong or blocked.", added.name, w.addedAt(added)),
	}
	if a.voters > 2 {
		return []step{start, {Text: "Bring back any other voter that is down. The cluster can then remove the new member.", general: "Bring back any other voter that is down."}, addLearner}
	}
	return []step{start, forceCluster(w.byID[a.loss.Member].name), addLearner}
}

// addedAt says where the others expect a new member.
func (w *adviser) addedAt(m *member) string {
	if address := w.addressOf(m); address != "" {
		return "at " + address
	}
	return "at the peer address that it was added with"
}

// silenceRemedies say what to do about peers that did not vote. {peer} stands for them, and {member} for the candidate.
var silenceRemedies = map[silenceReason]step{
	silenceRefused: {
		Text:    "Start {peer}. Nothing listens at the peer address that {member} uses, so if etcd runs there, compare that address with its `--listen-peer-urls`.",
		Link:    etcdDocs + "op-guide/clustering/",
		general: "Start {peer}. Nothing listens at the peer address that {member} uses.",
	},
	silenceTimedOut: {
		Text:    "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port, which is 2380 by default.",
		Link:    etcdDocs + "op-guide/clustering/",
		general: "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port.",
	},
	silenceIgnored: {
		Text:    "Check the connection from the leader to {member}. Its requests reach {peer}, but no heartbeats reach it.",
		Lesson:  "lesson.prevote",
		general: cause.AsItIs,
	},
	silenceRejected: {
		Text:    "Look at the log of {peer}. A member rejects a candidate such as {member} if it has a leader or newer entries, or has voted for another.",
		general: cause.AsItIs,
	},
	silenceUnknown: {
		Text:    "Check that etcd runs on {peer}. If it does, test the peer port from the host of {member}.",
		general: cause.CheckMembers,
	},
}

func (w *adviser) campaignRemedy(c *campaign) (all []step) {
	peers, reasons := c.peersBy()
	if len(reasons) == 0 {
		return []step{{Text: "Check that the other members run and can be reached. More than half of the voters must.", general: cause.CheckMembers}}
	}
	if c.ended {
		return nil
	}
	for _, reason := range reasons {
		if s, exists := silenceRemedies[reason]; exists {
			fill := strings.NewReplacer("{peer}", w.listPeers(peers[reason]), "{member}", c.member.name).Replace
			s.Text, s.general = fill(s.Text), fill(s.general)
			all = append(all, s)
		}
	}
	mayBeGone := slices.ContainsFunc(reasons, func(r silenceReason) bool { return r.isAbsence() || r == silenceUnknown })
	lacksMajority := w.gapAt(c.to) == w.openGap() && w.workingLeadership() == nil && !w.has((*finding).isObstacle)
	switch {
	case !mayBeGone || !lacksMajority || slices.ContainsFunc(c.member.facts, isFirstStart):
		return all
	case len(c.asked) == 1 && len(w.members) == 2 && len(c.attempts) > 1:
		return append(all, forceCluster(c.member.name))
	}
	return append(all, restoreCluster)
}

func (w *adviser) forcedRemedy(forced *forcedCluster) []step {
	all := []step{{
		Text: "Keep the dropped members stopped, and do not empty their data folders. " +
			"They cannot rejoin with that data, but these logs do not show whether " + w.byID[forced.start.Member].name + " had all of it. " +
			"Check that no recent write is missing.",
		Link: etcdDocs + "op-guide/recovery/",
	}}
	if m := forced.keepsFlag; m != nil {
		all = append(all, step{
			Text: fmt.Sprintf("Take `--force-new-cluster` out of the settings of %s. With it, every start drops all other members.", m.name),
			Link: etcdDocs + "op-guide/configuration/#unsafe-features",
		})
	}
	if w.membershipAt(w.end).isForced() {
		all = append(all, step{Text: "Add new members one at a time, as learners. Give each a new data folder.", Link: addLearner.Link, Lesson: addLearner.Lesson})
	}
	return all
}
