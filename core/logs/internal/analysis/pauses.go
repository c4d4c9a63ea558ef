package analysis

import (
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// findPauses finds the moments at which members probably resumed after being frozen. All of a member's network
// deadlines have passed by then, so its connections to all peers time out together, and new connections work at once.
func findPauses(an *Cluster) {
	checked := map[fact.ID]record.Time{}
	for _, f := range an.Facts {
		if !isTimeout(f) || f.Member == 0 || f.At <= checked[f.Member] {
			continue
		}
		checked[f.Member] = f.At + reconnectMax
		lost, back := map[fact.ID]bool{}, map[fact.ID]bool{}
		for _, next := range FactsBetween(an.ByID[f.Member].Facts, f.At, f.At+reconnectMax) {
			switch {
			case isTimeout(next):
				lost[next.Peer] = true
			case lost[next.Peer] && (next.Kind == fact.Connected || next.Kind == fact.PeerActive):
				back[next.Peer] = true
			}
		}
		if len(back) >= max(2, len(an.MembershipAt(f.At).Voters)-1) {
			an.pauses = append(an.pauses, f)
		}
	}
}

func isTimeout(f *fact.Fact) bool {
	return f.IsConnectionLoss() && f.Fault == fact.FaultTimeout && f.Peer != 0
}

// mayHaveWoken reports whether a member may have resumed after a pause just before the logs end. Either its connection
// to the leader has just timed out, or it has just got a new connection to a peer that it considered connected all
// along.
func mayHaveWoken(an *Cluster, m, leader *Member) bool {
	recent := an.End - an.silenceMax()
	missesLeader := func(f *fact.Fact) bool { return f.Member == 0 && isTimeout(f) && f.Peer == leader.ID }
	if an.IsMixed() && slices.ContainsFunc(FactsBetween(an.Facts, recent, an.End), missesLeader) {
		return true // Any member may have written that line.
	}
	steady, renewed := map[fact.ID]bool{}, map[fact.ID]bool{}
	for _, f := range m.Facts {
		switch {
		case isTimeout(f) && f.Peer == leader.ID && f.At > recent:
			return true
		case f.Kind == fact.PeerActive || isConnectionLoss(f):
			steady[f.Peer] = f.Kind == fact.PeerActive && f.At < recent-an.ElectionTimeout
		case f.Kind == fact.Connected && f.At > recent:
			renewed[f.Peer] = true
		}
	}
	for peer := range renewed {
		if steady[peer] {
			return true
		}
	}
	return false
}
