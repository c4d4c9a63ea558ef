package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// clusterKey identifies a cluster. Member ids alone are not enough: etcd derives them from the peer URLs and the
// cluster token, so they can be the same in clusters that run side by side, and before and after a restore.
type clusterKey struct {
	root fact.ID // the union-find root of the members that mention each other
	twin string  // the server's name, if several servers use the same member id; see findTwins
	era  int     // how often the cluster has been bootstrapped again
}

// era is a period that begins when a cluster is restored, or wiped and bootstrapped again, with the same member ids.
type era struct {
	at record.Time
	id fact.ID // the cluster id; 0 if unknown
}

// grouping finds the cluster of each process and line.
type grouping struct {
	logs        *reading.Logs
	parent      map[fact.ID]fact.ID             // for union-find
	processKeys map[*reading.Process]clusterKey // the cluster of each process, with era left at 0
	twins       map[fact.ID]bool                // the member ids that several servers use
	firstSeen   map[fact.ID]record.Time         // when each cluster id first appears
	clusterIDs  map[*reading.Process]fact.ID    // a process that logs no cluster id inherits the previous one
	eras        map[clusterKey][]era            // sorted by time
}

// groupByCluster sorts the facts and processes into clusters.
func (s *survey) groupByCluster() {
	g := &grouping{logs: s.logs, parent: map[fact.ID]fact.ID{}}
	g.unionMembers()
	g.unionPeersOfUnknownWriters()
	g.findTwins()
	g.findProcessKeys()
	g.findEras()
	byKey := map[clusterKey]*Cluster{}
	var rest []*fact.Fact
	for f := range s.logs.Facts {
		key := g.keyOf(f)
		if key.root == 0 || f.Kind.IsSecondary() {
			rest = append(rest, f)
			continue
		}
		if byKey[key] == nil {
			byKey[key] = newCluster(s.logs)
			s.clusters = append(s.clusters, byKey[key])
		}
		addFact(byKey[key], f)
	}
	for _, f := range rest {
		if an := byKey[g.keyOf(f)]; an != nil {
			an.secondary = append(an.secondary, f)
		} else {
			s.orphans = append(s.orphans, f)
		}
	}
	for _, stream := range s.logs.Streams {
		for i := range stream.Processes {
			p := &stream.Processes[i]
			if an := byKey[g.inEra(g.processKeys[p], p.From, p)]; an != nil {
				addProcess(an, stream, p)
			}
		}
	}
}

// addProcess adds a process of one of the cluster's members, or of a writer without an id.
func addProcess(an *Cluster, stream *reading.Stream, p *reading.Process) {
	an.Sources[stream.File] = true
	if stream.Zoned && !an.Zoned {
		an.Zone, an.Zoned = stream.Zone, true
	}
	switch {
	case p.Member == 0: // The process belongs to no member, so sortFacts won't see its end.
		an.End = max(an.End, p.To)
	case !stream.Mixed:
		m := ensureMember(an, p.Member)
		m.Processes = append(m.Processes, *p)
	}
}

func (g *grouping) root(id fact.ID) fact.ID {
	if p, known := g.parent[id]; known && p != id {
		g.parent[id] = g.root(p)
		return g.parent[id]
	}
	return id
}

// unionMembers puts members that mention each other into the same union-find set.
func (g *grouping) unionMembers() {
	for f := range g.logs.Facts {
		anchor := cmp.Or(f.Member, f.Peer)
		if anchor == 0 || f.Kind.IsSecondary() {
			continue
		}
		for _, id := range mentionedBy(f) {
			if id != 0 {
				g.parent[g.root(anchor)] = g.root(id)
			}
		}
	}
}

// unionPeersOfUnknownWriters puts the peers of a member that never logs its own id into the same set, unless they are
// known to be in clusters with different ids.
func (g *grouping) unionPeersOfUnknownWriters() {
	clusterIDs := map[fact.ID]fact.ID{} // by root
	for f := range g.logs.Facts {
		if id := cmp.Or(f.Member, f.Peer); id != 0 && !f.Kind.IsSecondary() && !g.logs.Streams[f.Stream].Mixed {
			clusterIDs[g.root(id)] = cmp.Or(clusterIDs[g.root(id)], f.Cluster, g.logs.ProcessOf(f).Cluster)
		}
	}
	latest := map[*reading.Stream]fact.ID{} // the peer that each stream named last
	for f := range g.logs.Facts {
		s := g.logs.Streams[f.Stream]
		if f.Member != 0 || f.Peer == 0 || f.Kind.IsSecondary() || s.Mixed {
			continue
		}
		earlier, peer := g.root(cmp.Or(latest[s], f.Peer)), g.root(f.Peer)
		latest[s] = f.Peer
		id := cmp.Or(clusterIDs[earlier], clusterIDs[peer])
		if id == cmp.Or(clusterIDs[peer], id) {
			g.parent[peer], clusterIDs[earlier] = earlier, id
		}
	}
}

// findTwins finds twins: servers with different names that use the same member id, each as a single-member cluster.
// This happens after a restore without --initial-cluster. Twins win the same term or lead at the same time, which a
// member that was merely renamed never does.
func (g *grouping) findTwins() {
	winners, latest := map[memberTerm]string{}, map[fact.ID]*reading.Process{}
	g.twins = map[fact.ID]bool{}
	for f := range g.logs.Facts {
		if f.Kind != fact.BecameLeader || g.logs.Streams[f.Stream].Mixed {
			continue
		}
		p, key := g.logs.ProcessOf(f), memberTerm{f.Term, f.Member}
		if p.Name == "" {
			continue
		}
		other := cmp.Or(latest[f.Member], p)
		overlaps := other.Name != p.Name && other.From < p.To && p.From < other.To
		if overlaps || cmp.Or(winners[key], p.Name) != p.Name {
			g.twins[f.Member] = true
		}
		winners[key], latest[f.Member] = p.Name, p
	}
}

// findProcessKeys finds the cluster of each process. A process that mentions no member gets the cluster of the previous
// process in its stream, or else of the next.
func (g *grouping) findProcessKeys() {
	named := map[*reading.Process]fact.ID{}
	for f := range g.logs.Facts {
		if p := g.logs.ProcessOf(f); named[p] == 0 && !f.Kind.IsSecondary() {
			named[p] = cmp.Or(f.Member, f.Peer)
		}
	}
	joined := g.membersOfTwins()
	g.processKeys, g.clusterIDs = map[*reading.Process]clusterKey{}, map[*reading.Process]fact.ID{}
	for _, s := range g.logs.Streams {
		var key clusterKey
		var clusterID fact.ID
		name, assigned := "", 0
		for i := range s.Processes {
			p := &s.Processes[i]
			name, clusterID = cmp.Or(p.Name, name), cmp.Or(p.Cluster, clusterID)
			g.clusterIDs[p] = clusterID
			if id := cmp.Or(p.Member, named[p]); id != 0 {
				if key = (clusterKey{root: g.root(id), twin: joined[id]}); g.twins[id] {
					key.twin = name
				}
			}
			for ; key.root != 0 && assigned <= i; assigned++ {
				g.processKeys[&s.Processes[assigned]] = key
			}
		}
	}
}

// membersOfTwins maps each member that a twin added to its cluster to that twin's name.
func (g *grouping) membersOfTwins() map[fact.ID]string {
	names := map[fact.ID]string{}
	for f := range g.logs.Facts {
		if f.Kind == fact.AddedMember && g.twins[f.Member] {
			names[f.Peer] = g.logs.ProcessOf(f).Name
		}
	}
	return names
}

// findEras finds the times at which clusters were bootstrapped again with their old member ids.
func (g *grouping) findEras() {
	lines := map[clusterKey][]*fact.Fact{}
	g.firstSeen = map[fact.ID]record.Time{}
	for f := range g.logs.Facts {
		if f.At > 0 && (f.Kind == fact.Started || f.ShowsLeader()) {
			id := g.logs.ProcessOf(f).Cluster
			g.firstSeen[id] = min(cmp.Or(g.firstSeen[id], f.At), f.At)
			key := g.keyOf(f)
			lines[key] = append(lines[key], f)
		}
	}
	g.eras = map[clusterKey][]era{}
	for key, all := range lines {
		slices.SortStableFunc(all, func(a, b *fact.Fact) int { return cmp.Compare(a.At, b.At) })
		for _, starts := range rebootstraps(all) {
			if isRestoredIntoOldCluster(g.logs, starts, all) {
				continue
			}
			at := g.launchOf(starts[0])
			for _, start := range starts[1:] { // The first to set up raft need not be the first that was launched.
				at = min(at, g.launchOf(start))
			}
			g.eras[key] = append(g.eras[key], era{at, g.logs.ProcessOf(starts[len(starts)-1]).Cluster})
		}
	}
}

// launchOf returns when the process that logged a Started fact was launched.
func (g *grouping) launchOf(start *fact.Fact) record.Time {
	if g.logs.Streams[start.Stream].Mixed {
		return start.At
	}
	return g.logs.ProcessOf(start).From
}

// rebootstraps finds the times when a cluster was bootstrapped again, and returns the members' starts for each. These
// are either starts from a restored snapshot, or starts without data after which the terms begin again. lines are the
// cluster's facts about starts and leaders, sorted by time. A member's terms are compared only with its own earlier
// terms, because the clocks have not been aligned yet.
func rebootstraps(lines []*fact.Fact) (groups [][]*fact.Fact) {
	highest := map[fact.ID]uint64{} // each member's highest term in the current era
	var emptied []*fact.Fact        // the starts without data of members that had a term in this era
	var restored map[fact.ID]bool   // the members restored in this era; nil unless it began with a restore
	for _, f := range lines {
		isOwn := func(start *fact.Fact) bool { return start.Member == f.Member }
		switch before := highest[f.Member]; {
		case f.IsRestoredStart():
			if restored == nil || restored[f.Member] && before > 1 {
				groups, highest, emptied, restored = append(groups, nil), map[fact.ID]uint64{}, nil, map[fact.ID]bool{}
			}
			restored[f.Member], groups[len(groups)-1] = true, append(groups[len(groups)-1], f)
		case IsFirstStart(f) && before > 0:
			emptied = append(emptied, f)
		case f.Kind == fact.BecameLeader && f.Term <= before && slices.ContainsFunc(emptied, isOwn):
			groups, highest, emptied, restored = append(groups, emptied), map[fact.ID]uint64{f.Member: f.Term}, nil, nil
		case f.Term > before:
			highest[f.Member], emptied = f.Term, slices.DeleteFunc(emptied, isOwn)
		}
	}
	return groups
}

// isRestoredIntoOldCluster reports whether the starts only restored some members of a cluster that kept running, and so
// began no new era. The evidence is that a restored member follows the old cluster's leader. If no restored member ever
// leads, it is also enough that they crash (see dataLossCrash), or are outnumbered by members that stay up throughout.
func isRestoredIntoOldCluster(logs *reading.Logs, starts, lines []*fact.Fact) bool {
	restored, ranBefore, ranThrough := map[fact.ID]bool{}, map[fact.ID]bool{}, map[fact.ID]bool{}
	for _, f := range starts {
		restored[f.Member] = true
	}
	latest, followsOld := map[fact.ID]*reading.Process{}, false
	for _, f := range lines {
		p := logs.ProcessOf(f)
		latest[f.Member] = p
		switch {
		case f.At < starts[0].At:
			ranBefore[f.Member], ranThrough[f.Member] = true, p.To > starts[len(starts)-1].At
		case followsOld: // Once it has rejoined the old cluster, a restored member may lead like any other.
		case f.Kind == fact.BecameLeader && restored[f.Member] || f.ShowsLeader() && restored[f.Peer]:
			return false
		case f.ShowsLeader() && restored[f.Member] && ranThrough[f.Peer]:
			followsOld = true
		}
	}
	staying := 0
	for id, p := range latest {
		if !restored[id] && ranThrough[id] && p.ExitReason() == nil {
			staying++
		}
	}
	return !slices.ContainsFunc(starts, func(f *fact.Fact) bool {
		isOutnumbered := ranBefore[f.Member] && len(restored) < staying
		meetsOldCluster := followsOld || isOutnumbered || dataLossCrash(logs, f) != nil
		return !f.IsRestoredStart() || !meetsOldCluster
	})
}

// keyOf returns the key of the cluster that a line belongs to. The key's root is 0 if the cluster is unknown.
func (g *grouping) keyOf(f *fact.Fact) clusterKey {
	p := g.logs.ProcessOf(f)
	key, at := g.processKeys[p], f.At
	if id := cmp.Or(f.Member, f.Peer); id != 0 && g.root(id) != key.root {
		key = clusterKey{root: g.root(id)}
	}
	if p.HasStart && !g.logs.Streams[f.Stream].Mixed { // A process stays in the cluster in which it started.
		at = p.From
	}
	return g.inEra(key, at, p)
}

// inEra returns key with its era set to the one in effect at the given time. If the process has logged the id of an
// older cluster, it uses that cluster's era instead.
func (g *grouping) inEra(key clusterKey, at record.Time, p *reading.Process) clusterKey {
	eras := g.eras[key]
	key.era, _ = slices.BinarySearchFunc(eras, at+1, func(e era, at record.Time) int { return cmp.Compare(e.at, at) })
	id := g.clusterIDs[p]
	isOlder := func(e era) bool {
		return id != 0 && e.id != 0 && e.id != id && 0 < g.firstSeen[id] && g.firstSeen[id] < e.at
	}
	for key.era > 0 && isOlder(eras[key.era-1]) {
		key.era--
	}
	return key
}
