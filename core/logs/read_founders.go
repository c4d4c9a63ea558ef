package logs

import (
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/record"
)

// clusterTraces is what the processes with one cluster id show.
type clusterTraces struct {
	from      record.Time
	writers   map[fact.ID]bool
	mentioned map[fact.ID]bool   // the members that its lines name
	byName    map[string]fact.ID // the writers with known names
	byFile    map[int]fact.ID
	rejected  map[fact.ID]bool // the other clusters with which its members have exchanged requests
	agreed    bool             // one of its members has had a vote or a leader from another
}

// setAsideFounders finds the members that lost their data and founded a cluster of their own next to their old one. Such a member
// may keep its id and may elect itself, but for the old cluster it is away. So only its warnings count, as those of the old member.
func (r *logSet) setAsideFounders() {
	clusters, order := r.traceClusters()
	if len(order) < 2 || len(order) > tracedClustersMax {
		return
	}
	type founder struct {
		member fact.ID // its id in the old cluster; 0 if unknown
		old    *clusterTraces
	}
	founders := map[*process]founder{}
	for _, s := range r.streams {
		for i := range s.processes {
			p := &s.processes[i]
			for _, id := range order {
				own, old := clusters[p.cluster], clusters[id]
				if own == nil || own == old || s.mixed {
					continue
				}
				if member, is := old.lost(p, s.file, own, own.rejected[id] || old.rejected[p.cluster]); is {
					founders[p] = founder{member, old}
				}
			}
		}
	}
	r.ownClusterStarts = map[fact.ID][]*fact.Fact{}
	for f := range r.facts {
		by, is := founders[r.processOf(f)]
		if !is {
			continue
		}
		if f.Kind == fact.Launched && f.Cluster != 0 {
			r.ownClusterStarts[by.member] = append(r.ownClusterStarts[by.member], f)
		}
		if f.Member, f.Kind = by.member, fact.KnownSign; !by.old.mentioned[f.Peer] {
			f.Peer = 0
		}
	}
	for p := range founders {
		p.member = 0
	}
}

// tracedClustersMax bounds the work of setAsideFounders, which compares each process with each cluster.
const tracedClustersMax = 20

// lost reports whether a process in the cluster own belongs to a member that this cluster has lost, and returns the id that it had
// here, if that is known. rejects says that the two clusters have turned down each other's requests.
func (c *clusterTraces) lost(p *process, file int, own *clusterTraces, rejects bool) (member fact.ID, is bool) {
	if own.agreed || len(own.writers) > 1 || len(c.mentioned) < 2 {
		return 0, false
	}
	older := c.from < own.from
	switch member = c.byName[p.name]; {
	case c.mentioned[p.member]:
		member, is = p.member, true
	case rejects:
		is = true
	default:
		is = member != 0 && member == c.byFile[file] && older
	}
	return member, is && c.agreed
}

// traceClusters returns what the logs show about each cluster id, and the ids in the order of reading.
func (r *logSet) traceClusters() (clusters map[fact.ID]*clusterTraces, order []fact.ID) {
	clusters = map[fact.ID]*clusterTraces{}
	for _, s := range r.streams {
		for _, p := range s.processes {
			if p.cluster == 0 || p.member == 0 || s.mixed {
				continue
			}
			c := clusters[p.cluster]
			if c == nil {
				c = &clusterTraces{from: p.from, writers: map[fact.ID]bool{}, mentioned: map[fact.ID]bool{}, byName: map[string]fact.ID{}, byFile: map[int]fact.ID{}, rejected: map[fact.ID]bool{}}
				clusters[p.cluster], order = c, append(order, p.cluster)
			}
			c.from, c.writers[p.member], c.byFile[s.file] = min(c.from, p.from), true, p.member
			if p.name != "" {
				c.byName[p.name] = p.member
			}
		}
	}
	if len(order) < 2 {
		return nil, nil
	}
	for f := range r.facts {
		c := clusters[r.processOf(f).cluster]
		if c == nil {
			continue
		}
		c.mentioned[f.Member], c.mentioned[f.Peer], c.rejected[f.PeerCluster] = true, true, true
		for _, id := range f.Voters {
			c.mentioned[id] = true
		}
		delete(c.mentioned, 0)
		c.agreed = c.agreed || f.Peer != f.Member && f.IsAny(fact.GotVote, fact.Voted, fact.LearnedLeader)
	}
	return clusters, order
}
