package advice

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
)

// causeRemedy returns the harmless steps for a row of the table of causes.
func (w *adviser) causeRemedy(f *analysis.Finding, known *analysis.KnownCause) (all []Step) {
	remedy := f.Row.Remedy
	isAboutPeer := f.Row.Peers != 0 || f.ID == cause.RemovedPeerCalls
	isPassing := isAboutPeer || f.Row.Passes || known.Settled != nil
	switch mayRecur := known.OwnRank >= cause.Degraded && !isPassing; {
	case known.Cleared != nil:
		remedy = known.Cleared.Cause().Remedy
	case known.IsStale:
		remedy = []cause.Step{cause.CheckAlarm}
	case f.Over && !mayRecur:
		return nil
	case known.IsStranger && f.ID == cause.ClusterIDMismatch:
		remedy = []cause.Step{cause.StopStranger}
	case known.Founder != nil && w.plan.finding == f:
		return nil
	default:
		all = w.insteadOfRepair(f, f.Row.Repair)
	}
	fill := w.Placeholders(f.Lines)
	var own []Step
	for _, s := range remedy {
		own = append(own, fromTable(s, fill))
	}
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

// insteadOfRepair returns what to do about a finding that may need a repair, if the gate does not allow that.
func (w *adviser) insteadOfRepair(f *analysis.Finding, repair cause.Repair) []Step {
	isRepaired := w.plan.finding == f || slices.ContainsFunc(w.plan.lost, func(c analysis.Casualty) bool { return slices.Contains(f.Lines, c.Line) })
	last := f.Lines[len(f.Lines)-1]
	name := w.Object(last)
	switch {
	case repair == 0 || repair == cause.AddAgain || isRepaired:
		return nil
	case repair == cause.MakeRoom || repair == cause.ReplaceDiffering:
		step := fromTable(cause.CheckAlarm, w.Placeholders(f.Lines))
		step.general = "Follow the program's own procedure for this alarm, and back up its data first. Writes fail until the alarm is cleared."
		return []Step{step}
	case !w.IsEtcd():
		return []Step{{general: "Make a backup first. Copy each data folder, and then follow the program's own procedure for replacing a member. " +
			"Start no member with an emptied or older data folder under its old identity."}}
	case w.IsMixed():
		return nil
	case needsPatch(last, w.Logs.ProcessOf(last).Settings.Release):
		dir := w.word(w.Logs.ProcessOf(last).Settings.DataDir, "FOLDER")
		return []Step{{
			Text: fmt.Sprintf("Start %s with the latest patch release of 3.5. From 3.5.7 on, etcd cuts off a torn last record by itself, and no acknowledged write is lost. "+
				"Copy the data folder first: `cp -a %s %[2]s.copy-%s`. Only if it still fails, run this report on the new log, which then says how to replace or restore it.", name, dir, w.stamp()),
			Link: "https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md",
		}}
	case repair == cause.ReplaceIfAgain:
		return []Step{{Text: fmt.Sprintf("Start %s once more. One such crash doesn't prove that its data is damaged; `dmesg` may show a fault of the memory or disk. "+
			"If it fails in the same way, run this report on the log of both starts.", name)}}
	case gate{w.Diagnosis}.showsNoMajority():
		return []Step{{Text: fmt.Sprintf("Leave the data folder of %s as it is for now. Once the others have a leader, they can supply its data. "+
			"`%s -w table` shows that. Then run this report again.", name, w.askAny("endpoint status"))}}
	}
	return []Step{{Text: fmt.Sprintf("Check whether %s still fails. These logs don't show that, so change no data folder yet. "+
		"`%s -w table` shows who runs. If it does not, run this report on its latest log.", name, w.askAny("endpoint status"))}}
}
