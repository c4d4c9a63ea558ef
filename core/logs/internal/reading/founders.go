package reading

import (
	"cmp"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// clusterEvidence summarises the logs of all processes that have the same cluster id.
type clusterEvidence struct {
	from, to      record.Time
	writers       map[fact.ID]bool
	mentioned     map[fact.ID]bool   // the members that its lines name
	byName        map[string]fact.ID // the writers with known names
	byFile        map[int]fact.ID
	rejected      map[fact.ID]bool    // the ids of other clusters, from errors about mismatched cluster ids
	answeredAs    map[fact.ID]fact.ID // for each such cluster, our member at whose address it answered
	restored      bool                // one of its members has started from a restored snapshot, and so has not lost its data
	hasCooperated bool                // its members have exchanged a vote, or one has learned of a leader other than itself
}

// setAsideSplitOffs finds members that lost their data and bootstrapped a new cluster alongside their old one. Such a
// member may keep its id and elect itself, but for the old cluster it is absent. So its facts get the secondary kind
// KnownSign: they still count as warnings and signs, but no longer as events such as elections. They are attributed to
// the member's old id. The lines in which it starts are saved in OwnClusterStarts.
func (r *Logs) setAsideSplitOffs() {
	clusters, order := r.collectClusterEvidence()
	if len(order) == 0 {
		return
	}
	type splitOff struct {
		member fact.ID // its id in the old cluster; 0 if unknown
		old    *clusterEvidence
	}
	splitOffs := map[*Process]splitOff{}
	for _, s := range r.Streams {
		for i := range s.Processes {
			p := &s.Processes[i]
			for _, id := range order {
				own, old := clusters[p.Cluster], clusters[id]
				if own == nil || own == old || s.Mixed {
					continue
				}
				if member, is := old.hasLost(p, s.File, own, own.rejected[id] || old.rejected[p.Cluster]); is {
					splitOffs[p] = splitOff{member, old}
				}
			}
		}
	}
	r.OwnClusterStarts = map[fact.ID][]*fact.Fact{}
	for f := range r.Facts {
		by, is := splitOffs[r.ProcessOf(f)]
		if !is {
			continue
		}
		if f.Kind == fact.Launched && f.Cluster != 0 {
			r.OwnClusterStarts[by.member] = append(r.OwnClusterStarts[by.member], f)
		}
		if f.Member, f.Kind = by.member, fact.KnownSign; !by.old.mentioned[f.Peer] {
			f.Peer = 0
		}
	}
	for p := range splitOffs {
		p.Member = 0
	}
}

// comparedClustersMax bounds the work of setAsideSplitOffs, which compares each process with each cluster.
const comparedClustersMax = 20

// hasLost reports whether p, which now runs in the cluster own, is a member that has split off from c. It also returns
// the member's id in c, if known. rejects says whether the two clusters have rejected each other's requests.
func (c *clusterEvidence) hasLost(p *Process, file int, own *clusterEvidence, rejects bool) (member fact.ID, is bool) {
	stillRuns := rejects || c.to > own.from // If not, the new cluster has replaced c.
	isAlone := !own.hasCooperated && len(own.writers) == 1
	if !stillRuns || !isAlone || own.restored || len(c.mentioned) < 2 {
		return 0, false
	}
	older := c.from < own.from
	switch member = c.byName[p.Name]; {
	case c.mentioned[p.Member]:
		member, is = p.Member, true
	case rejects:
		member, is = cmp.Or(member, c.answeredAs[p.Cluster]), true
	default:
		is = member != 0 && member == c.byFile[file] && older
	}
	return member, is && c.hasCooperated
}

// collectClusterEvidence returns the evidence for each cluster id, and the ids in the order in which they were read. It
// returns nil if there are fewer than two clusters, or more than comparedClustersMax.
func (r *Logs) collectClusterEvidence() (clusters map[fact.ID]*clusterEvidence, order []fact.ID) {
	clusters = map[fact.ID]*clusterEvidence{}
	for _, s := range r.Streams {
		for _, p := range s.Processes {
			if p.Cluster == 0 || p.Member == 0 || s.Mixed {
				continue
			}
			c := clusters[p.Cluster]
			if c == nil {
				c = &clusterEvidence{from: p.From, writers: map[fact.ID]bool{}, mentioned: map[fact.ID]bool{}, byName: map[string]fact.ID{}, byFile: map[int]fact.ID{}, rejected: map[fact.ID]bool{}, answeredAs: map[fact.ID]fact.ID{}}
				clusters[p.Cluster], order = c, append(order, p.Cluster)
			}
			c.to, c.restored = max(c.to, p.To), c.restored || p.restored
			c.from, c.writers[p.Member], c.byFile[s.File] = min(c.from, p.From), true, p.Member
			if p.Name != "" {
				c.byName[p.Name] = p.Member
			}
		}
	}
	if len(order) < 2 || len(order) > comparedClustersMax {
		return nil, nil
	}
	for f := range r.Facts {
		c := clusters[r.ProcessOf(f).Cluster]
		if c == nil {
			continue
		}
		c.mentioned[f.Member], c.mentioned[f.Peer], c.rejected[f.PeerCluster] = true, true, true
		c.answeredAs[f.PeerCluster] = cmp.Or(f.Peer, c.answeredAs[f.PeerCluster])
		for _, id := range f.Voters {
			c.mentioned[id] = true
		}
		delete(c.mentioned, 0)
		c.hasCooperated = c.hasCooperated || f.Peer != f.Member && f.IsAny(fact.GotVote, fact.Voted, fact.LearnedLeader)
	}
	for _, s := range r.Streams {
		for _, p := range s.Processes {
			for _, c := range clusters {
				if p.Cluster == 0 && c.mentioned[p.Member] { // Its log begins after the line with the cluster's id.
					c.to = max(c.to, p.To)
				}
			}
		}
	}
	return clusters, order
}
