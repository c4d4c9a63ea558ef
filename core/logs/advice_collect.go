package logs

import (
	"fmt"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/record"
)

// excerptMax is the longest time that logs without a start of etcd may cover and still count as an excerpt.
const excerptMax = 10 * record.Minute

// collectAdvice asks for the lines that are missing, if they could change the verdict.
func (w *adviser) collectAdvice() (step, bool) {
	others := w.membersWithoutLog()
	logsOf := fmt.Sprintf("the %s of %s", english.Choose(len(others), "log", "logs"), namesOf(others))
	unclear := func(g *leaderGap) bool { return g.hasUnknownStart() || g.missedBy != nil || g.cause == causeUnknown }
	isMoreThanExcerpt := w.showsStart() || len(w.gaps)+len(w.absences) > 0 || w.end-w.start > excerptMax
	var text string
	switch {
	case w.openGap() != nil && w.openGap().isOneSided():
		text = fmt.Sprintf("Add %s from the same minutes. That shows whether the cluster still had a leader.", logsOf)
	case len(others) > 0 && slices.ContainsFunc(w.failures(), unclear):
		text = fmt.Sprintf("Add %s from the same minutes. That shows why the cluster had no leader, and for how long.", logsOf)
	case slices.ContainsFunc(w.failures(), func(g *leaderGap) bool { return g.cause == causeUnknown }):
		text = "Add more of the lost leader's log. The lines at hand do not say why it was lost."
	case w.current(func(f *finding) bool {
		return f.main && (f.row != nil && f.rank == cause.Fatal || f.id == idAddedMember)
	}) != nil:
		return step{}, false
	case len(w.leaderships) > 0 && len(w.campaigns) == 0 && isMoreThanExcerpt:
		return step{}, false
	case len(others) > 0 && w.showsStart():
		text = fmt.Sprintf("Add %s. This report has only one side of the story.", logsOf)
	case w.showsStart() && len(w.findings) > 0:
		return step{}, false
	default:
		text = "Collect the whole log of each member. Begin a few minutes before the trouble."
	}
	return step{Text: text + " " + w.collectCommand(), general: text}, true
}

// collectCommand returns a sentence with the command that prints a member's log, for the tool that these lines came from.
func (w *adviser) collectCommand() string {
	const (
		journal = "`journalctl -u %s --since \"1 hour ago\"`"
		kubectl = "`kubectl logs -n NAMESPACE POD`"
		docker  = "`docker logs CONTAINER 2>&1`"
	)
	source := record.SourceUnknown
	for i, f := range w.reader.files {
		if source == record.SourceUnknown && (w.sources[i] || len(w.sources) == 0) {
			source = f.source
		}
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
	return fmt.Sprintf("Run "+journal+", "+kubectl+" (also with `--previous`) or "+docker+".", "etcd")
}
