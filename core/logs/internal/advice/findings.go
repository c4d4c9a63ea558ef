package advice

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/wording"
)

// remedy returns the steps for one finding.
func (w *adviser) remedy(f *analysis.Finding) []Step {
	switch details := f.Details.(type) {
	case *analysis.KnownCause:
		return w.causeRemedy(f, details)
	case analysis.FullDatabase:
		all := []Step{{Text: "Check whether the alarm NOSPACE is on. `etcdctl alarm list` shows it. Writes fail until there is room and somebody runs `etcdctl alarm disarm`.", Link: etcdDocs + "op-guide/maintenance/#space-quota"}}
		for _, s := range cause.Find(f.ID).Remedy {
			if !f.Over {
				all = append(all, Step{Text: s.Text, Link: etcdDocs + s.Docs})
			}
		}
		return all
	case *analysis.RestartLoop:
		return loopRemedy(details)
	case *analysis.Addition:
		return w.additionRemedy(f, details)
	case *analysis.Campaign:
		return w.campaignRemedy(details)
	case analysis.IgnoredCandidate:
		return []Step{{Text: fmt.Sprintf("Check the connection from the leader to %s. Its requests arrive, but no heartbeats reach it. Its own log may say why.", f.Members[0].Name), Lesson: "lesson.prevote", general: cause.AsItIs}}
	case *analysis.LeaderGap:
		return w.preventionAdvice(details)
	case *analysis.LeaderlessPeriod:
		return []Step{findCut}
	case *analysis.ForcedCluster:
		return w.forcedRemedy(details)
	}
	switch f.ID {
	case analysis.IDFatalError:
		const rest = " issues for that error. The lines just before it often say more. Copy the data folder before you change anything in it."
		return []Step{{Text: "Search etcd's" + rest, general: "Search the program's" + rest}}
	case analysis.IDMemberFrozen:
		return []Step{findFreeze(wording.NamesOf(w.WritersOf(f.Lines)))}
	case analysis.IDSeparateClusters:
		return []Step{{
			Text: "If they should be one cluster, stop the clients' writes and keep every data folder. " +
				"Each may have writes that the others lack, and etcd cannot merge them. " +
				"A restore without `--initial-cluster` has this result. `etcdctl member list` on each shows its members.",
			Link: etcdDocs + cause.RestoreCluster.Docs,
		}}
	case analysis.IDTermsSkipped:
		all := []Step{{Text: "Find out what kept the members apart before these lines.", general: cause.AsItIs}}
		if !w.PreVote {
			all = append(all, usePreVote)
		}
		return all
	}
	return nil
}

// causeRemedy returns the steps for a row of the table of causes.
func (w *adviser) causeRemedy(f *analysis.Finding, known *analysis.KnownCause) (all []Step) {
	remedy := f.Row.Remedy
	mayRecur := known.OwnRank >= cause.Degraded && !f.Row.Destroys() && f.Row.Peers == 0 && known.Settled == nil
	switch {
	case known.Cleared != nil:
		remedy = known.Cleared.Cause().Remedy
	case known.IsStale:
		remedy = []cause.Step{cause.CheckAlarm}
	case f.Over && !mayRecur:
		return nil
	case known.IsStranger && f.ID == cause.ClusterIDMismatch:
		remedy = []cause.Step{cause.StopStranger}
	}
	fill := w.Placeholders(f.Lines)
	for _, s := range remedy {
		if w.rulesOut(s, f) {
			continue
		}
		next := Step{Text: fill(s.Text), general: fill(s.General), replacesData: s.Destroys && f.ID != cause.DatabaseFull}
		if s.Docs != "" {
			next.Link = etcdDocs + s.Docs
		}
		all = append(all, next)
	}
	return all
}

// rulesOut reports whether the logs show that a step is the wrong one of two ways to repair a member: the only member cannot be
// replaced, and a cluster that works without it needs no restore.
func (w *adviser) rulesOut(s cause.Step, f *analysis.Finding) bool {
	switch r := w.Final; s {
	case cause.ReplaceMember:
		return len(w.Members) == 1 && len(w.Leaderships) > 0 && len(w.MembershipAt(w.End).Voters) == 1
	case cause.RestoreCluster:
		anotherLeads := r != nil && r.Leader.HasLog && len(f.Members) > 0 && !slices.Contains(f.Members, r.Leader)
		return f.Rank == cause.Fatal && anotherLeads && w.SpareVotersAt(w.End) >= 0
	}
	return false
}

func loopRemedy(loop *analysis.RestartLoop) []Step {
	switch last := loop.Last(); {
	case last.Failed():
		return nil
	case last.Exit != nil:
		return []Step{
			findSender("Find out who sent the stop signal."),
			{Text: "Check the cgroup driver if Kubernetes reports \"SandboxChanged\". The kubelet and the container runtime must use the same one.", general: cause.AsItIs},
		}
	}
	const memory = "Look for a lack of memory. The kernel's log (`dmesg`) then says \"Out of memory\""
	return []Step{{
		Text:    memory + ", and `kubectl describe pod` says \"OOMKilled\". If neither does, check that the log includes etcd's standard error.",
		general: memory + ".",
	}}
}

var addLearner = Step{
	Text:   "Add the next member as a learner. With `etcdctl member add NAME --peer-urls URL --learner`, it has no vote until you promote it.",
	Link:   etcdDocs + "op-guide/runtime-configuration/#add-a-new-member-as-learner",
	Lesson: "lesson.add-a-node",
}

func (w *adviser) additionRemedy(f *analysis.Finding, a *analysis.Addition) []Step {
	if f.Over {
		return []Step{addLearner}
	}
	added := f.Members[0]
	start := Step{
		Text:    fmt.Sprintf("Start %s %s. It needs `--initial-cluster-state=existing`; if it runs already, that address is wrong or blocked. Without a majority, it cannot even be removed.", added.Name, w.addedAt(added)),
		Link:    etcdDocs + "op-guide/runtime-configuration/#add-a-new-member",
		general: fmt.Sprintf("Start %s %s. If it runs already, that address is wrong or blocked.", added.Name, w.addedAt(added)),
	}
	if a.Voters > 2 {
		return []Step{start, {Text: "Bring back any other voter that is down. The cluster can then remove the new member.", general: "Bring back any other voter that is down."}, addLearner}
	}
	return []Step{start, forceCluster(w.ByID[a.Loss.Member].Name), addLearner}
}

// addedAt says where the others expect a new member.
func (w *adviser) addedAt(m *analysis.Member) string {
	if address := w.AddressOf(m); address != "" {
		return "at " + address
	}
	return "at the peer address that it was added with"
}

// silenceRemedies say what to do about peers that did not vote. {peer} stands for them, and {member} for the candidate.
var silenceRemedies = map[analysis.SilenceReason]Step{
	analysis.SilenceRefused: {
		Text:    "Start {peer}. Nothing listens at the peer address that {member} uses, so if etcd runs there, compare that address with its `--listen-peer-urls`.",
		Link:    etcdDocs + "op-guide/clustering/",
		general: "Start {peer}. Nothing listens at the peer address that {member} uses.",
	},
	analysis.SilenceTimedOut: {
		Text:    "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port, which is 2380 by default.",
		Link:    etcdDocs + "op-guide/clustering/",
		general: "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port.",
	},
	analysis.SilenceIgnored: {
		Text:    "Check the connection from the leader to {member}. Its requests reach {peer}, but no heartbeats reach it.",
		Lesson:  "lesson.prevote",
		general: cause.AsItIs,
	},
	analysis.SilenceRejected: {
		Text:    "Look at the log of {peer}. A member rejects a candidate such as {member} if it has a leader or newer entries, or has voted for another.",
		general: cause.AsItIs,
	},
	analysis.SilenceUnknown: {
		Text:    "Check that etcd runs on {peer}. If it does, test the peer port from the host of {member}.",
		general: cause.CheckMembers,
	},
}

func (w *adviser) campaignRemedy(c *analysis.Campaign) (all []Step) {
	peers, reasons := c.PeersBy()
	if len(reasons) == 0 {
		return []Step{{Text: "Check that the other members run and can be reached. More than half of the voters must.", general: cause.CheckMembers}}
	}
	if c.Ended {
		return nil
	}
	for _, reason := range reasons {
		if s, exists := silenceRemedies[reason]; exists {
			fill := strings.NewReplacer("{peer}", w.ListPeers(peers[reason]), "{member}", c.Member.Name).Replace
			s.Text, s.general = fill(s.Text), fill(s.general)
			all = append(all, s)
		}
	}
	mayBeGone := slices.ContainsFunc(reasons, func(r analysis.SilenceReason) bool { return r.IsAbsence() || r == analysis.SilenceUnknown })
	lacksMajority := w.GapAt(c.To) == w.OpenGap() && w.WorkingLeadership() == nil && !w.Has((*analysis.Finding).IsObstacle)
	switch {
	case !mayBeGone || !lacksMajority || slices.ContainsFunc(c.Member.Facts, analysis.IsFirstStart):
		return all
	case len(c.Asked) == 1 && len(w.Members) == 2 && len(c.Attempts) > 1:
		return append(all, forceCluster(c.Member.Name))
	}
	return append(all, restoreCluster)
}

func (w *adviser) forcedRemedy(forced *analysis.ForcedCluster) []Step {
	all := []Step{{
		Text: "Keep the dropped members stopped, and do not empty their data folders. " +
			"They cannot rejoin with that data, but these logs do not show whether " + w.ByID[forced.Start.Member].Name + " had all of it. " +
			"Check that no recent write is missing.",
		Link: etcdDocs + "op-guide/recovery/",
	}}
	if m := forced.KeepsFlag; m != nil {
		all = append(all, Step{
			Text: fmt.Sprintf("Take `--force-new-cluster` out of the settings of %s. With it, every start drops all other members.", m.Name),
			Link: etcdDocs + "op-guide/configuration/#unsafe-features",
		})
	}
	if w.MembershipAt(w.End).IsForced() {
		all = append(all, Step{Text: "Add new members one at a time, as learners. Give each a new data folder.", Link: addLearner.Link, Lesson: addLearner.Lesson})
	}
	return all
}
