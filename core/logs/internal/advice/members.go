package advice

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say"
	"glassraft/core/say/english"
)

// findSignalSender returns the advice to trace a stop signal, with the given first sentence.
func findSignalSender(instruction string) Step {
	return Step{Text: instruction + " Under Kubernetes, `kubectl describe pod` shows whether a liveness probe failed. Under systemd, `journalctl -u etcd` shows a timeout or a stop request.", general: instruction}
}

// stopAdvice says how to find out why members stopped, if the logs don't show the reason.
func (w *adviser) stopAdvice() []Step {
	var stopped []*analysis.Member
	for _, a := range w.Cluster.Absences {
		hasReason := w.Cluster.IsPlanned(a) || w.Cluster.IsStopExplained(a.Member) || w.Cluster.OwnClusterStartDuring(a) != nil
		hasReason = hasReason || w.Cluster.HasOngoing(func(f *analysis.Finding) bool { return f.ID == analysis.IDAddedMember && f.Members[0] == a.Member })
		if a.IsUnaccounted() && !hasReason && !slices.Contains(stopped, a.Member) {
			stopped = append(stopped, a.Member)
		}
	}
	var all []Step
	if slices.ContainsFunc(w.Cluster.LastAbsences(), func(a *analysis.Absence) bool {
		return a.Ending == analysis.EndSignal && !a.Returned && !w.Cluster.IsStopExplained(a.Member)
	}) {
		instruction := "Find out who sent the stop signal."
		if len(w.Cluster.Shutdown) > 0 {
			instruction = "If the stop was not planned, find out who sent the signal."
		}
		all = append(all, findSignalSender(instruction))
	}
	if len(stopped) == 0 {
		return all
	}
	return append(all, Step{Text: fmt.Sprintf("Find out why %s stopped. See `journalctl -u etcd`, the kernel log (`dmesg`, \"Out of memory\") or, under Kubernetes, `kubectl describe pod` (\"Last State\").", wording.NamesOf(stopped)), general: fmt.Sprintf("Find out why %s stopped. See the last lines of its log, and the kernel log (`dmesg`, \"Out of memory\").", wording.NamesOf(stopped))})
}

// startAdded returns the step for a member that was added and has never answered.
func (w *adviser) startAdded(m *analysis.Member) Step {
	at := "the peer address that it was added with"
	if address := w.AddressOf(m); address != "" {
		at = address
	}
	start, doubt := fmt.Sprintf("Start %s at %s. ", m.Name, at), "If it is already running, that address is wrong or blocked."+cause.Caution
	flags := fmt.Sprintf("It needs `--initial-cluster-state=existing`, `--initial-advertise-peer-urls %s`, and all members in `--initial-cluster`. ", w.memberServer(m).peerURLs)
	return Step{Text: start + flags + doubt, Link: etcdDocs + "op-guide/runtime-configuration/#add-a-new-member", Lesson: "lesson.add-a-node", general: start + doubt}
}

// missingMemberAdvice returns advice on the members that are missing when the logs end, unless a finding has a remedy for them.
func (w *adviser) missingMemberAdvice() (all []Step) {
	hasRemedy := func(f *analysis.Finding) bool {
		return f.Main && (f.ID == analysis.IDAddedMember || f.IsObstacle() && f.Rank != cause.Client)
	}
	if w.Cluster.HasOngoing(hasRemedy) && w.plan.repair != Replace {
		return nil
	}
	var missing []*analysis.Member
	hasCampaignAdvice := w.Cluster.HasOngoing(func(f *analysis.Finding) bool { return f.Main && f.IsCampaign() })
	for _, a := range w.Cluster.LastAbsences() {
		needsOwnStep := !hasCampaignAdvice || a.Last != nil && !a.TimedOut()
		canStart := !w.Cluster.CannotRun(a.Member) && !isLost(a.Member, w.plan.lost)
		if w.Cluster.NeverJoined(a) && !w.mayLackRestore([]*analysis.Member{a.Member}) {
			all = append(all, w.startAdded(a.Member))
		} else if needsOwnStep && canStart && slices.Contains(w.Cluster.MissingMembers(), a.Member) {
			missing = append(missing, a.Member)
		}
	}
	if len(missing) == 0 {
		return all
	}
	return append(all, w.bringBack(missing))
}

// bringBack returns the step for members that are down, but whose data is not known to be lost.
func (w *adviser) bringBack(missing []*analysis.Member) Step {
	voters, spare := len(w.Cluster.MembershipAt(w.Cluster.End).Voters), w.Cluster.SpareVotersAt(w.Cluster.End)
	text := fmt.Sprintf("Bring back %s.", wording.NamesOf(missing))
	caution := " But first find out whether another member has come back without its data or with older data. If so, " + w.startNothingClause() + cause.Caution
	switch {
	case w.mayLackRestore(missing):
		return w.checkRestore(missing)
	case voters == 1 && spare < 0:
		return Step{Text: fmt.Sprintf("Start %s again. It is the only voter.", wording.NamesOf(missing)) + cause.Caution, general: cause.AsItIs}
	case voters == 0 || spare >= 0:
		text += caution
		more := " If a member fails to start, create a new report from its log. If its disk is gone, etcd's guide explains how to replace the member."
		return Step{Text: text + more, Link: etcdDocs + "op-guide/runtime-configuration/#replace-a-failed-machine", Lesson: "lesson.add-a-node", general: text}
	case -spare < len(missing):
		text += " " + say.Capitalise(english.CountInProse(-spare, "member")) + english.Choose(-spare, " is", " are") + " enough to restore quorum."
	default:
		text += " Until you do, the cluster has no quorum."
	}
	text += caution
	return Step{Text: text + " If a member fails to start, create a new report from its log.", Link: recoveryLink, general: text}
}
