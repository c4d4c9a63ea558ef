package advice

import (
	"fmt"
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

const recoveryLink = etcdDocs + "op-guide/recovery/"

const recoveryManual = "\"Recovering a cluster\" in Glassraft's manual (`docs/recovery.md`)"

// recoveryProcedure names the procedure for a cluster that no safe repair can help.
func (w *adviser) recoveryProcedure() string {
	if !w.IsEtcd() {
		return "the program's own recovery procedure"
	}
	if d, is := distributions[w.Cluster.Distribution()]; is {
		return recoveryManual + " to choose which data to keep, and then follow " + d.recovery.Text
	}
	return recoveryManual
}

// recoverySteps returns the steps for a cluster in which any data directory may hold the only copy of a write. They
// replace all remedies and repairs, and leave it to the reader to choose which data to keep.
func (w *adviser) recoverySteps() []Step {
	servers, states := w.surveyData()
	copying := Step{Text: "Copy every data directory. Stop all members first, gracefully rather than with `kill -9`. Check that each volume is mounted."}
	choice := Step{
		Text: "Decide which data to keep. Logs cannot show which data is the newest, and it may not be the data with the highest revision. " +
			"The newest data may be in any copy of a data directory, or in a backup. Within a copy, it may be only in the database file (`snap/db`) or only in the WAL. " +
			"Follow " + w.recoveryProcedure() + "." + w.distributionNote(),
		Link: recoveryLink,
	}
	if d, is := distributions[w.Cluster.Distribution()]; is {
		copying.Text, choice.Link = copying.Text+" "+d.copyData, d.recovery.Link
	} else {
		for _, s := range servers {
			copying.Text += fmt.Sprintf(" On %s, run `%s`.", s.label, w.copyData(s))
		}
	}
	if w.Cluster.ProvenVoters() == nil {
		copying.Text += " Do the same for any member that these logs don't name."
	}
	const stop = "Stop client writes, and don't start any member. Make sure that your service manager doesn't start a member either: " +
		"a leader that lacks a write can overwrite the only copy of that write."
	return []Step{{Text: stop + states}, copying, choice}
}

// surveyData returns every server that may have data of the cluster, and sentences about what has happened to that data.
func (w *adviser) surveyData() (servers []server, text string) {
	states := map[string]string{} // by label
	add := func(s server, state string) {
		hasSameFolder := func(other server) bool {
			return s.name != unknownName && other.name == s.name && other.dataDir == s.dataDir
		}
		if states[s.label] == "" && !slices.ContainsFunc(servers, hasSameFolder) {
			servers, states[s.label] = append(servers, s), state
		}
	}
	for i, s := range w.lostServers() {
		add(s, lostDataState(w.plan.lost[i].Line))
	}
	clusters := slices.DeleteFunc(slices.Clone(w.Cluster.Neighbours), func(cluster *analysis.Cluster) bool {
		isRelated := cluster.Successor == w.Cluster || slices.Contains(splitOf(w.Cluster), cluster)
		return cluster != w.Cluster && (!isRelated || w.Anonymous) // Anonymous names such as S1 mean different members in each cluster.
	})
	for _, cluster := range slices.Backward(clusters) {
		for _, m := range cluster.Members {
			hasLogElsewhere := func(other *analysis.Cluster) bool { return other.ByID[m.ID] != nil && other.ByID[m.ID].HasLog }
			isUnseen := cluster == w.Cluster && !cluster.WasRemoved(m) && !slices.ContainsFunc(clusters, hasLogElsewhere)
			if m.HasLog || isUnseen {
				add(w.memberServer(m), usableDataState(cluster, m))
			}
		}
	}
	slices.SortFunc(servers, func(a, b server) int { return analysis.CompareNames(a.label, b.label) })
	for _, s := range servers {
		alike := slices.DeleteFunc(slices.Clone(servers), func(other server) bool { return states[other.label] != states[s.label] })
		if alike[0] == s {
			text += " " + fmt.Sprintf(states[s.label], labelsOf(alike))
		}
	}
	return servers, text
}

// What can have happened to a server's data. Each sentence fits one server or several.
const (
	stateRolledBack      = "The data of %s was emptied or replaced, but the old data may just be somewhere other than where `--data-dir` points."
	stateSeparateCluster = "The data of %s comes from a restore or a new cluster, and may have writes that no other member has."
)

// lostDataState returns a format string that says what happened to a lost server's data, given the line that shows the
// loss.
func lostDataState(line *fact.Fact) string {
	switch {
	case line.Kind == fact.Started && !line.IsRestoredStart():
		return stateRolledBack
	case !line.EndsProcess():
		return stateSeparateCluster
	case line.Cause().ProvesPeer, line.Cause().MayNeed == cause.ReplaceIfKnown:
		return stateRolledBack
	case line.Cause().MayNeed == cause.ReplaceLog:
		return "The WAL of %s is damaged or incomplete, but the database file may be intact."
	}
	return "The database file of %s is damaged, missing or outdated, but that file or the WAL may still contain every write."
}

// usableDataState is like lostDataState, for a member that is not lost.
func usableDataState(cluster *analysis.Cluster, m *analysis.Member) string {
	hasMissedWrites := slices.ContainsFunc(cluster.LastAbsences(), func(a *analysis.Absence) bool {
		later := a.From + cluster.ElectionTimeout
		return a.Member == m && !a.HasUnknownStart() && later < cluster.End && cluster.SpareVotersAt(later) >= 0 && !a.Returned
	})
	isFresh := func(f *fact.Fact) bool {
		return f.IsRestoredStart() || analysis.IsFirstStart(f) && slices.Contains(cluster.Causes, analysis.IDNewCluster)
	}
	switch {
	case !m.HasLog: // The cases below need its own lines.
	case cluster.WasRemoved(m):
		return "The cluster has dropped %s, whose data may contain writes that the cluster lacks."
	case slices.ContainsFunc(m.Facts, isFresh) && !slices.Contains(cluster.Causes, analysis.IDRestored):
		return stateSeparateCluster
	case hasMissedWrites && !hasForcedOutMajority(cluster) && !slices.Contains(cluster.Causes, analysis.IDRolledBack):
		return "The other members continued without %s, so the most recent writes may exist only on those other members."
	}
	return "These logs cannot show whether the data of %s is intact."
}

// splitOf returns the split that the cluster is part of, or nil.
func splitOf(cluster *analysis.Cluster) analysis.Split {
	for _, f := range cluster.Findings {
		if split, is := f.Details.(analysis.Split); is {
			return split
		}
	}
	return nil
}

// leaderSteps returns the steps for a plan with needsLeader: stop the lost servers, and let the intact members elect a
// leader. If the intact members are a majority, at least one of them has each committed write, so the leader that they
// elect has it too.
func (w *adviser) leaderSteps() []Step {
	intact := membersBesides(w.Cluster, w.plan.lost)
	text := "Make sure that the other members are running."
	if down := analysis.Filter(w.intactMembers(), w.isDown); len(down) > 0 && !isLost(nil, w.plan.lost) { // A lost server with an unknown ID could be one of the members that are down.
		text = fmt.Sprintf("Start %s.", wording.NamesOf(down))
	}
	return []Step{{
		Text: fmt.Sprintf("Stop %s, and leave the data untouched. A member that has lost data must not vote, "+
			"because it could elect a leader that lacks acknowledged writes.", labelsOf(w.lostServers())),
	}, {
		Text: text + cause.Caution + " If " + w.statusCommand(intact) + " then shows a leader, create a new report from the latest logs of all members. " +
			"If too few members can run with intact data, copy every data directory, and follow " + w.recoveryProcedure() + ".",
		Link: recoveryLink,
	}}
}

// mayLackRestore reports whether the cluster was restored from a snapshot with several voters, and one of the given
// members has no log, and so may not have been restored.
func (w *adviser) mayLackRestore(members []*analysis.Member) bool {
	isMultiVoterRestore := func(f *fact.Fact) bool { return f.IsRestoredStart() && len(w.Cluster.MembershipAt(f.At).Voters) > 1 }
	hasNoLog := func(m *analysis.Member) bool { return !m.HasLog }
	return slices.ContainsFunc(w.Cluster.Facts, isMultiVoterRestore) && slices.ContainsFunc(members, hasNoLog)
}

// checkRestore returns the step for members that may not have been restored yet. The logs don't show whether these
// members still have a leader in the old cluster.
func (w *adviser) checkRestore(members []*analysis.Member) Step {
	return Step{
		Text: "Before you continue the restore, look for a leader among " + wording.NamesOf(members) + ". " +
			"Run `etcdctl endpoint status -w table` on each member. It is read-only, and shows which member is the leader. " +
			"If a member that you would restore has a leader, stop here: restoring it from a snapshot would lose every write made since that snapshot was taken. " +
			"Otherwise, don't start any member with its data from before the restore; instead, copy every data directory, and follow " + w.recoveryProcedure() + ".",
		Link: recoveryLink,
	}
}
