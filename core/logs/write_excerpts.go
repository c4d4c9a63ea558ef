package logs

import (
	"slices"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/say"
)

// describeExcerpt is the fallback summary for logs that show neither a leader nor a known problem. It lists the few
// events that they do show.
func (w *reportWriter) describeExcerpt() Claim {
	var shown []string
	var proofs []*fact.Fact
	for _, f := range slices.Concat(w.Cluster.Facts, w.Cluster.Unattributed) {
		what := ""
		switch name := w.Object(f); f.Kind {
		case fact.Launched, fact.ForcedRestart, fact.Started, fact.Named:
			what = name + " starting"
		case fact.Published:
			what = name + " joining its cluster"
		case fact.Signal:
			what = name + " receiving a stop signal"
		case fact.StartedElection, fact.BecameCandidate, fact.BecamePreCandidate, fact.AskedForVote:
			what = name + " starting an election"
		case fact.Voted, fact.RefusedVote, fact.IgnoredVoteRequest:
			what = name + " being asked for its vote"
		case fact.BecameFollower:
			what = name + " as a follower"
		case fact.AddedMember, fact.RemovedMember, fact.PromotedMember, fact.SwitchedConfig:
			what = "the cluster's membership"
		case fact.PeerActive, fact.Connected:
			what = name + " connecting to a peer"
		case fact.SnapshotSent, fact.RestoredSnapshot:
			what = "a snapshot for a member that is behind"
		}
		if what != "" && !slices.Contains(shown, what) {
			if shown, proofs = append(shown, what), append(proofs, f); len(shown) == listedEventsMax {
				break
			}
		}
	}
	if len(shown) == 0 {
		return w.claim(nil, "This excerpt shows no known problem, but it is too short to tell whether the cluster is working.")
	}
	return w.claim(proofs, "This excerpt shows %s, but not whether the cluster is working.", say.List(shown))
}

// listedEventsMax limits the events that one sentence of the summary lists.
const listedEventsMax = 4

// missingParts returns the sentences for Report.Unknown that apply if the logs show no leader.
func (w *reportWriter) missingParts() (all []string) {
	if len(w.Cluster.Leaderships) == 0 && w.Cluster.FirstOngoing(func(f *analysis.Finding) bool { return f.ID == analysis.IDNoMajority }) == nil {
		all = append(all, "Whether the cluster has a leader. None of the log lines names a leader.")
	}
	if len(w.Cluster.Leaderships) == 0 && !w.Cluster.ShowsStart() && w.HasEtcdServer() {
		all = append(all, "What happened earlier. The excerpt has no startup lines, which would show "+w.ProgramName()+"'s version and settings.")
	}
	return all
}
