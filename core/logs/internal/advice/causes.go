package advice

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
)

// causeRemedy returns the harmless steps for a finding that comes from a row in the table of causes.
func (w *adviser) causeRemedy(f *analysis.Finding, known *analysis.KnownCause) (all []Step) {
	remedy := f.Row.Remedy
	isAboutPeer := f.Row.Peers != 0 || f.ID == cause.RemovedPeerCalls
	isTransient := isAboutPeer || f.Row.EndsWithLeader || known.Settled != nil
	switch mayRecur := known.OwnRank >= cause.Degraded && !isTransient; {
	case known.Cleared != nil:
		remedy = known.Cleared.Cause().Remedy
	case known.IsStale && f.Row.MayNeed == cause.ReplaceDiffering:
		return []Step{w.compareHashes()}
	case known.IsStale:
		remedy = []cause.Step{cause.CheckAlarm}
	case f.Over && !mayRecur:
		return nil
	case known.IsStranger && f.ID == cause.ClusterIDMismatch:
		remedy = []cause.Step{cause.StopStranger}
	case known.Moved != nil:
		remedy = []cause.Step{cause.UpdatePeerURL}
	case f.ID == cause.ClusterIDMismatch && slices.ContainsFunc(w.plan.lost, w.hadOwnCluster):
		return nil
	case f.Row.MayNeed == cause.ReplaceIfKnown && len(f.Members) == 1 && isLost(f.Members[0], w.plan.lost):
		return nil
	case slices.ContainsFunc(w.Cluster.LastAbsences(), func(a *analysis.Absence) bool { return a.Member == known.Founder && w.Cluster.NeverJoined(a) }):
		return []Step{fromTable(cause.JoinInstead, strings.NewReplacer("{member}", known.Founder.Name).Replace)}
	default:
		all = w.insteadOfRepair(f, f.Row.MayNeed)
	}
	fill := w.Placeholders(f.Lines)
	own := analysis.Map(remedy, func(s cause.Step) Step { return fromTable(s, fill) })
	return append(own, all...)
}

// fromTable returns a step of the table of causes, with its placeholders filled in.
func fromTable(s cause.Step, fill func(string) string) Step {
	step := Step{Text: fill(s.Text), general: fill(s.General)}
	if s.Docs != "" {
		step.Link = etcdDocs + s.Docs
	}
	return step
}

// insteadOfRepair returns harmless steps for a finding that may need a repair, if the plan doesn't include that repair.
func (w *adviser) insteadOfRepair(f *analysis.Finding, need cause.Need) []Step {
	isAboutLost := slices.ContainsFunc(w.plan.lost, func(c analysis.Casualty) bool {
		return slices.Contains(f.Lines, c.Line) || slices.Contains(f.Members, c.Member)
	})
	last := f.Lines[len(f.Lines)-1]
	name := w.Object(last)
	switch {
	case need == cause.ReplaceDiffering && w.plan.condition != IfHashDiffers:
		return []Step{w.compareHashes()}
	case need == cause.MakeRoom && w.plan.repair != Compact:
		step := fromTable(cause.CheckAlarm, w.Placeholders(f.Lines))
		step.Text += " If the current keys alone fill the database, raise `--quota-backend-bytes` first."
		step.general = followAlarmProcedure
		return []Step{step}
	case !need.IsAboutOwnData() || isAboutLost:
		return nil
	case !w.IsEtcd():
		return []Step{{general: "Make a backup first. Copy each data directory, and then follow the program's own procedure for replacing a member. " +
			"Don't start any member under its old identity with an empty or outdated data directory."}}
	case w.Cluster.IsMixed():
		return nil
	case isFixedByPatchRelease(last, w.Cluster.Logs.ProcessOf(last).Settings.Release):
		s := w.newServer(name, "", nil, w.Cluster.Logs.ProcessOf(last).Settings)
		note := ""
		if isManaged(w.Cluster) || !w.Cluster.ShowsSettings() {
			note = " If a distribution such as k3s bundles this etcd, upgrade the distribution."
		}
		return []Step{{
			Text: fmt.Sprintf("Start %s with the latest patch version of 3.5.%s Since 3.5.7, etcd automatically truncates a partly written last WAL record. "+
				"Copy the data directory first: `%s`. If the member still fails to start, create a report from its new log. That report will say whether to replace the member.", name, note, w.copyData(s)),
			Link: "https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md",
		}}
	case need == cause.ReplaceIfAgain:
		return []Step{{Text: fmt.Sprintf("Start %s once more. A single crash of this kind doesn't prove that its data is damaged; `dmesg` may show a memory or disk error. "+
			"If the member fails in the same way again, create a new report from a log that covers both attempts.", name) + cause.Caution}}
	case w.Cluster.RemovedAt(w.Cluster.WriterOf(last)) > 0:
		return []Step{{Text: fmt.Sprintf("Give %s a new, empty data directory. It is still starting with the data of a member that has been removed. "+
			"Keep the old directory, and start the member only after `etcdctl member add`.", name)}}
	}
	return []Step{{Text: fmt.Sprintf("Check whether %s still fails. These logs don't show whether it does, so don't change any data directory yet. "+
		"%s shows which members are running. If %[1]s is still down, create a new report from the complete logs of all members.", name, w.statusCommand(w.members()))}}
}

const followAlarmProcedure = "Follow the program's own procedure for this alarm, and back up its data first. Writes fail until the alarm is cleared."

// compareHashes returns the step for a CORRUPT alarm when the plan allows no repair for it.
func (w *adviser) compareHashes() Step {
	return Step{
		Text: "Compare the members' data before you clear the alarm. `etcdctl alarm list` shows whether the alarm is still active." + compareMembers +
			" Run `etcdctl alarm disarm` only if the members agree.",
		Link:    etcdDocs + "op-guide/data_corruption/",
		general: followAlarmProcedure,
	}
}
