package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
	"glassraft/core/logs/internal/record"
)

// clusterKey identifies a cluster. Ids alone don't: etcd derives them from the peer URLs and the token, so they can be the same in
// clusters that run side by side, and before and after a restore.
type clusterKey struct {
	root fact.ID // stands for all members that mention each other
	twin string  // the server's name, if several servers run with its id
	era  int     // how often the cluster has been founded again
}

// era is a new beginning of a cluster.
type era struct {
	at record.Time
	id fact.ID // of the cluster; 0 if unknown
}

// grouping finds the cluster of each process and line.
type grouping struct {
	logs        *reading.Logs
	parent      map[fact.ID]fact.ID             // for union-find
	processKeys map[*reading.Process]clusterKey // without the era
	twins       map[fact.ID]bool                // the ids that several servers run with
	firstSeen   map[fact.ID]record.Time         // when each cluster id first appears
	clusterIDs  map[*reading.Process]fact.ID    // a process that logs none has that of the one before it
	eras        map[clusterKey][]era            // when each cluster was founded again
}

// groupByCluster sorts the facts and processes into clusters.
func (s *survey) groupByCluster() {
	g := &grouping{logs: s.logs, parent: map[fact.ID]fact.ID{}}
	g.unionMembers()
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
	case p.Member == 0: // No member's process tells when this part of the log ends.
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

// unionMembers joins the members that mention each other.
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

// findTwins finds the ids with which servers of different names have won the same term, or have led at the same time. Each server is
// a cluster of one then, as after a restore without --initial-cluster. A member that was only renamed does neither.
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

// findProcessKeys finds the cluster of each process. One that names no member goes with the process before it, or else with the next.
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

// membersOfTwins returns the name of the twin that has added each member.
func (g *grouping) membersOfTwins() map[fact.ID]string {
	names := map[fact.ID]string{}
	for f := range g.logs.Facts {
		if f.Kind == fact.AddedMember && g.twins[f.Member] {
			names[f.Peer] = g.logs.ProcessOf(f).Name
		}
	}
	return names
}

// findEras finds the times at which clusters were founded again with their old ids.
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

// launchOf returns when the process of a line about raft's start began.
func (g *grouping) launchOf(start *fact.Fact) record.Time {
	if g.logs.Streams[start.Stream].Mixed {
		return start.At
	}
	return g.logs.ProcessOf(start).From
}

// rebootstraps returns the groups of starts with which a cluster was founded again, among the sorted lines about its starts and leaders:
// those of a restore, and those without data after which the terms begin again. It compares only the terms of one member's own
// lines, because the clocks have not been aligned yet.
func rebootstraps(lines []*fact.Fact) (groups [][]*fact.Fact) {
	highest := map[fact.ID]uint64{} // each member's highest term in the current era
	var emptied []*fact.Fact        // the starts without data of members that have had such a term
	var restored map[fact.ID]bool   // the members that have been restored for the era; nil if it did not begin with a restore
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

// isRestoredIntoOldCluster reports whether a group of starts founds no cluster, because it is only the restore of a few members of one
// that goes on: they follow its leader, or they never lead and crash at its call, or more members run through the restore and stay up.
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
		case followsOld: // It may lead later, as any member of the old cluster.
		case f.Kind == fact.BecameLeader && restored[f.Member] || f.ShowsLeader() && restored[f.Peer]:
			return false
		case f.ShowsLeader() && restored[f.Member] && ranThrough[f.Peer]:
			followsOld = true
		}
	}
	staying := 0
	for id, p := range latest {
		if !restored[id] && ranThrough[id] && p.LastWords() == nil {
			staying++
		}
	}
	return !slices.ContainsFunc(starts, func(f *fact.Fact) bool {
		isOutnumbered := ranBefore[f.Member] && len(restored) < staying
		meetsOldCluster := followsOld || isOutnumbered || dataLossCrash(logs, f) != nil
		return !f.IsRestoredStart() || !meetsOldCluster
	})
}

// keyOf returns the cluster of a line. Its root is 0 if that is unknown.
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

// inEra returns a key with the last era that has begun at a time, unless the process has logged the id of an older cluster.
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
