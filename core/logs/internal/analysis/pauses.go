package analysis

import (
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// findPauses finds the moments at which members probably woke from a pause. Their deadlines have all passed, so the connections to
// all peers time out together, although nothing is wrong with the peers and new connections work at once.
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

func isTimeout(f *fact.Fact) bool { return f.IsBreak() && f.Fault == fact.FaultTimeout && f.Peer != 0 }

// mayHaveWoken reports whether a member may have woken from a pause just before the logs end: its connection to the leader has timed
// out, or a peer that it had not missed has given up on an old connection and made a new one.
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
