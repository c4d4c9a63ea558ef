package advice

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
	"glassraft/core/logs/internal/wording"
	"glassraft/core/say/english"
)

// excerptMax is the longest period that logs can cover and still count as a short excerpt, if they show no etcd
// startup.
const excerptMax = 10 * record.Minute

// collectAdvice asks for more logs, if they could change the verdict.
func (w *adviser) collectAdvice() []Step {
	switch text := w.missingLines(); {
	case w.Cluster.IsMixed():
	case text != "":
		return []Step{{Text: text + " " + w.collectCommand(), general: text}}
	case !w.IsEtcd() && len(w.steps) > 0 && len(w.Cluster.MembersWithoutLog()) > 0:
		return []Step{{general: "Add the logs of the other members for the same time period."}}
	}
	return nil
}

// examineAdvice recommends a diagnostic tool, if the logs show a problem but not its cause.
func (w *adviser) examineAdvice() []Step {
	if len(w.Cluster.Findings) == 0 || !w.Cluster.Findings[0].Vague && w.Cluster.Findings[0].Rank != cause.Symptom {
		return nil
	}
	return []Step{{
		Text: "Examine the running cluster. These logs don't show the root cause. The etcd-diagnosis tool checks the members' status, disks and network in one run.",
		Link: "https://github.com/ahrtr/etcd-diagnosis",
	}}
}

// missingLines returns an instruction that says which further logs to collect, or "" if none are needed.
func (w *adviser) missingLines() string {
	others := w.Cluster.MembersWithoutLog()
	logsOf := fmt.Sprintf("the %s of %s", english.Choose(len(others), "log", "logs"), wording.NamesOf(others))
	unclear := func(g *analysis.LeaderGap) bool {
		return g.HasUnknownStart() || g.MissedBy != nil || g.Cause == analysis.CauseUnknown
	}
	isMoreThanExcerpt := w.Cluster.ShowsStart() || len(w.Cluster.Gaps)+len(w.Cluster.Absences) > 0 || w.Cluster.End-w.Cluster.Start > excerptMax
	var text string
	switch {
	case w.Cluster.OpenGap() != nil && w.Cluster.OpenGap().IsOneSided():
		text = fmt.Sprintf("Add %s for the same time period. That will show whether the cluster still had a leader.", logsOf)
	case len(others) > 0 && slices.ContainsFunc(w.Cluster.UnplannedGaps(), unclear):
		text = fmt.Sprintf("Add %s for the same time period. That will show why the cluster had no leader, and for how long.", logsOf)
	case slices.ContainsFunc(w.Cluster.UnplannedGaps(), func(g *analysis.LeaderGap) bool { return g.Cause == analysis.CauseUnknown }):
		text = "Add more of the former leader's log. The lines provided do not show why it lost its leadership."
	case w.Cluster.FirstOngoing(func(f *analysis.Finding) bool {
		return f.Main && (f.Row != nil && f.Rank == cause.Fatal || f.ID == analysis.IDAddedMember)
	}) != nil:
		return ""
	case len(w.Cluster.Leaderships) > 0 && len(w.Cluster.Campaigns) == 0 && isMoreThanExcerpt:
		return ""
	case len(others) > 0 && w.Cluster.ShowsStart():
		text = fmt.Sprintf("Add %s. This report has only one side of the story.", logsOf)
	case w.Cluster.ShowsStart() && len(w.Cluster.Findings) > 0:
		return ""
	default:
		text = "Collect the complete log of each member. Begin a few minutes before the problem started."
	}
	return text
}

// collectCommand returns a sentence with the command that prints a member's log, for the tool that these lines came from.
func (w *adviser) collectCommand() string {
	const (
		journal = "`journalctl -u %s --since \"1 hour ago\"`"
		kubectl = "`kubectl logs -n NAMESPACE POD`"
		docker  = "`docker logs CONTAINER 2>&1`"
	)
	source := record.SourceUnknown
	for i, f := range w.Cluster.Logs.Files {
		if source == record.SourceUnknown && (w.Cluster.Sources[i] || len(w.Cluster.Sources) == 0) {
			source = f.Source
		}
	}
	switch w.Cluster.Distribution() {
	case record.RKE2:
		return "Run " + kubectl + " for each etcd pod, or read the logs in `/var/log/pods` on each server."
	case record.Talos:
		return "Run `talosctl -n NODE logs etcd` for each node."
	case record.K0s:
		return fmt.Sprintf("Run "+journal+" on each controller.", "k0scontroller")
	}
	switch source {
	case record.SourceJournal:
		return fmt.Sprintf("Run "+journal+" on each host.", "etcd")
	case record.SourceK3s:
		return fmt.Sprintf("Run "+journal+" on each server.", "k3s")
	case record.SourceKubernetes:
		return "Run " + kubectl + " for each pod, and again with `--previous` if it has restarted."
	case record.SourceDocker:
		return "Run " + docker + " for each container."
	}
	return fmt.Sprintf("Run "+journal+", "+kubectl+" (with and without `--previous`) or "+docker+".", "etcd")
}

var separateLogs = Step{
	Text: "Provide a separate log file for each member, instead of the mixed file. A single file also works if each line " +
		"begins with the name of its pod or host, as with `kubectl logs --prefix`. Until then, don't change any member's data directory. " +
		"If the file is already one host's log, compare the member IDs that the hosts log at startup. A host that logs another member's ID has a copy of " +
		"that member's data directory. Keep that host stopped until it has its own directory back, or has been added as a new member.",
	general: cause.AsItIs,
}
