package advice

import (
	"fmt"
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// remedy returns the steps for one finding.
func (w *adviser) remedy(f *analysis.Finding) []Step {
	switch details := f.Details.(type) {
	case *analysis.KnownCause:
		return w.causeRemedy(f, details)
	case analysis.FullDatabase:
		return w.insteadOfRepair(f, cause.MakeRoom)
	case *analysis.RestartLoop:
		return loopRemedy(details)
	case *analysis.Addition:
		return w.additionRemedy(f, details)
	case *analysis.Campaign:
		if others := w.Cluster.MembersWithoutLog(); w.mayLackRestore(others) {
			return []Step{w.checkRestore(others)}
		}
		return w.campaignRemedy(details)
	case analysis.IgnoredCandidate:
		return []Step{{Text: fmt.Sprintf("Check the connection from the leader to %s. Vote requests from %[1]s arrive, but no heartbeats reach it. Its own log may show why.", f.Members[0].Name), Lesson: "lesson.prevote", general: cause.AsItIs}}
	case *analysis.LeaderGap:
		return w.preventionAdvice(details)
	case *analysis.LeaderlessPeriod:
		return []Step{findPartition}
	case *analysis.Rollback:
		return w.rollbackRemedy(f, details)
	case *analysis.ForcedCluster:
		return w.forcedRemedy(details)
	}
	switch f.ID {
	case analysis.IDDefragmentation:
		return []Step{{Text: "Defragment one member at a time, when the load is low. A member cannot read or write its database until it has finished, so send clients to the other members. " +
			"If it is the leader, first run `etcdctl --endpoints LEADER_URL move-leader ID`.", Link: etcdDocs + "op-guide/maintenance/#defragmentation"}}
	case analysis.IDFatalError:
		const rest = " issue tracker for that error. The log lines just before the error often give more detail. Copy the data directory before you change anything in it."
		return []Step{{Text: "Search etcd's" + rest, general: "Search the program's" + rest}}
	case analysis.IDMemberFrozen:
		return []Step{findFreeze(wording.NamesOf(w.Cluster.WritersOf(f.Lines)))}
	case analysis.IDRestored:
		command, _ := w.etcdctl(w.members()...)
		return []Step{{
			Text: fmt.Sprintf("Check that all members are in this cluster. `%s` lists them. Keep the old data directories until you know that no write is missing."+compareMembers+" "+
				"If a member's data differs, or writes keep failing, follow %s.", command+" member list", w.recoveryProcedure()),
			Link: recoveryLink,
		}}
	case analysis.IDTermsSkipped:
		all := []Step{{Text: "Find out what separated the members before these logs begin.", general: cause.AsItIs}}
		if len(w.Cluster.Leaderships) == 0 {
			all[0] = Step{
				Text:    "Check that the other members are running, and start any that aren't. Then " + w.statusCommand(w.members()) + " should show a leader." + cause.Caution,
				general: cause.CheckMembers,
			}
		}
		if !w.Cluster.PreVote {
			all = append(all, usePreVote)
		}
		return all
	}
	return nil
}

func loopRemedy(loop *analysis.RestartLoop) []Step {
	switch last := loop.Last(); {
	case last.Failed():
		return nil
	case last.Exit != nil:
		return []Step{
			findSignalSender("Find out who sent the stop signal."),
			{Text: "Check the cgroup driver if Kubernetes reports \"SandboxChanged\". The kubelet and the container runtime must use the same driver.", general: cause.AsItIs},
		}
	}
	const memory = "Check whether the process ran out of memory. If it did, the kernel log (`dmesg`) says \"Out of memory\""
	return []Step{{
		Text:    memory + ", and `kubectl describe pod` says \"OOMKilled\". If you find neither message, check that the log includes etcd's standard error.",
		general: memory + ".",
	}}
}

func (w *adviser) additionRemedy(f *analysis.Finding, a *analysis.Addition) []Step {
	if f.Over {
		return nil
	}
	all := []Step{w.startAdded(f.Members[0])}
	if a.Voters > 2 {
		all = append(all, Step{Text: "Bring back any other voter that is down. The cluster then has a quorum without the new member." + cause.Caution, general: cause.AsItIs})
	} else if w.plan.repair != Force {
		all[0].Text += " If you cannot run a member at that address, copy the data directory, and follow " + w.recoveryProcedure() + "."
	}
	return all
}

// rollbackRemedy returns the harmless steps for a rollback that puts no write at risk.
func (w *adviser) rollbackRemedy(f *analysis.Finding, r *analysis.Rollback) []Step {
	switch {
	case r.Outcome == analysis.WritesGone:
		return []Step{{
			Text: "If the rollback was not intended, stop client writes and copy every data directory. " +
				"Then check `--data-dir` and its volume: the newer data may just be somewhere else.",
			Link: etcdDocs + "op-guide/configuration/#member",
		}}
	case !f.Over && slices.ContainsFunc(f.Lines, (*fact.Fact).IsRestoredStart):
		return []Step{{Text: "Don't restore the other members while they have a leader. Restoring them from a snapshot would lose every write made since that snapshot was taken."}}
	case w.plan.repair != 0 || w.Cluster.IsStopExplained(f.Members[0]):
		return nil
	}
	return []Step{{Text: "Find out how the data was lost. Check `--data-dir` and its volume. " + w.statusCommand(w.members()) + " shows whether all members have caught up."}}
}

// forcedRemedy returns the steps after --force-new-cluster, if the logs don't show that the dropped members continued
// on their own.
func (w *adviser) forcedRemedy(forced *analysis.ForcedCluster) []Step {
	all := []Step{{
		Text: "Keep the dropped members stopped, and do not empty their data directories. Check that no recent write is missing on " +
			w.Cluster.ByID[forced.Start.Member].Name + ". If a write is missing, follow " + w.recoveryProcedure() + ".",
		Link: recoveryLink,
	}}
	if m := forced.KeepsFlag; m != nil {
		all = append(all, Step{
			Text: fmt.Sprintf("Remove `--force-new-cluster` from the configuration of %s. While the flag is set, every restart drops all other members.", m.Name),
			Link: etcdDocs + "op-guide/configuration/#unsafe-features",
		})
	}
	if w.Cluster.MembershipAt(w.Cluster.End).IsForced() {
		all = append(all, Step{Text: "Add new members one at a time, as learners. Give each member a new data directory.", Link: addLearner.Link, Lesson: addLearner.Lesson})
	}
	return all
}

// silenceRemedies say what to do about peers that did not vote for a candidate. {peer} is replaced with those peers,
// and {member} with the candidate.
var silenceRemedies = map[analysis.SilenceReason]Step{
	analysis.SilenceRefused: {
		Text:    "Start {peer}. Nothing is listening at the peer address that {member} connects to. If etcd is already running there, compare that address with its `--listen-peer-urls`." + cause.Caution,
		Link:    etcdDocs + "op-guide/clustering/",
		general: "Start {peer}. Nothing is listening at the peer address that {member} connects to." + cause.Caution,
	},
	analysis.SilenceTimedOut: {
		Text:    "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port, which is 2380 by default.",
		Link:    etcdDocs + "op-guide/clustering/",
		general: "Check the network from {member} to {peer}. A host may be down, or a firewall may block the peer port.",
	},
	analysis.SilenceIgnored: {
		Text:    "Check the connection from the leader to {member}. Vote requests from {member} reach {peer}, but no heartbeats reach {member}.",
		Lesson:  "lesson.prevote",
		general: cause.AsItIs,
	},
	analysis.SilenceRejected: {
		Text:    "Look at the log of {peer}. A member rejects a candidate such as {member} if that member already has a leader, has newer Raft entries, or has voted for another candidate.",
		general: cause.AsItIs,
	},
	analysis.SilenceUnknown: {
		Text:    "Check that etcd is running on {peer}. If it is, test the peer port from the host of {member}." + cause.Caution,
		general: cause.CheckMembers,
	},
}

func (w *adviser) campaignRemedy(c *analysis.Campaign) (all []Step) {
	peers, reasons := c.PeersByReason()
	if len(reasons) == 0 {
		return []Step{{Text: "Check that the other members are running and reachable. A quorum needs more than half of the voters." + cause.Caution, general: cause.CheckMembers}}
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
	return all
}
