package logs

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
)

// survey sorts the lines of all logs into clusters.
type survey struct {
	logs     *logSet
	clusters []*analysis
	orphans  []*fact.Fact // the facts that belong to no known cluster

	ofEtcd     []bool                   // for each file, whether etcd wrote it
	candidates func(origin) []*analysis // see clustersByOrigin
}

// analyseLogs returns the clusters in finished logs that are worth a report, sorted by time.
func analyseLogs(logs *logSet) (all []*diagnosis) {
	s := &survey{logs: logs, ofEtcd: logs.filesFromEtcd()}
	s.groupByCluster()
	s.selectGroups()
	for _, an := range s.clusters {
		an.analyse(s.orphans)
	}
	slices.SortStableFunc(s.clusters, func(a, b *analysis) int {
		return cmp.Or(cmp.Compare(a.groupRank, b.groupRank), cmp.Compare(a.start, b.start))
	})
	s.ensureReport()
	s.candidates = s.clustersByOrigin()
	s.findLifelines()
	s.findUnexplained()
	s.findSigns()
	for _, an := range s.clusters {
		if an.neighbours = s.clusters; an.isReportable() {
			all = append(all, diagnose(an))
		}
	}
	return all
}

// groupByCluster makes one analysis for each group of members that mention each other (union-find).
func (s *survey) groupByCluster() {
	r := s.logs
	parent := map[fact.ID]fact.ID{}
	var root func(id fact.ID) fact.ID
	root = func(id fact.ID) fact.ID {
		if p, known := parent[id]; known && p != id {
			parent[id] = root(p)
			return parent[id]
		}
		parent[id] = id
		return id
	}
	join := func(a, b fact.ID) {
		if a != 0 && b != 0 {
			parent[root(a)] = root(b)
		}
	}
	ofStream := make([]fact.ID, len(r.streams))
	for f := range r.facts {
		if f.Kind.IsSecondary() {
			continue
		}
		anchor := cmp.Or(f.Member, f.Peer)
		join(anchor, f.Peer)
		if f.Kind == fact.ChangedLeader {
			join(anchor, f.Other)
		}
		for _, id := range f.Voters {
			join(anchor, id)
		}
		for _, id := range f.Learners {
			join(anchor, id)
		}
		ofStream[f.Stream] = cmp.Or(ofStream[f.Stream], anchor)
	}
	byRoot := map[fact.ID]*analysis{}
	var secondary []*fact.Fact
	for f := range r.facts {
		id := cmp.Or(f.Member, f.Peer, ofStream[f.Stream])
		if id == 0 || f.Kind.IsSecondary() {
			secondary = append(secondary, f)
			continue
		}
		an := byRoot[root(id)]
		if an == nil {
			an = newAnalysis(r)
			byRoot[root(id)] = an
			s.clusters = append(s.clusters, an)
		}
		an.add(f)
	}
	for _, f := range secondary {
		if an := byRoot[root(cmp.Or(f.Member, f.Peer, ofStream[f.Stream]))]; an != nil {
			an.secondary = append(an.secondary, f)
		} else { // the line cannot be attributed to any cluster
			s.orphans = append(s.orphans, f)
		}
	}
	for _, stream := range r.streams {
		if an := byRoot[root(ofStream[stream.index])]; an != nil {
			an.sources[stream.file] = true
			if stream.processes[len(stream.processes)-1].member == 0 { // No member'an process tells when this log ends.
				an.end = max(an.end, stream.now)
			}
			if stream.zoned && !an.zoned {
				an.zone, an.zoned = stream.zone, true
			}
		}
		for _, proc := range stream.processes {
			if an := byRoot[root(proc.member)]; an != nil && proc.member != 0 && !stream.mixed {
				m := an.member(proc.member)
				m.processes = append(m.processes, proc)
			}
		}
	}
}

// ensureReport makes sure that there is a report if etcd wrote any line.
func (s *survey) ensureReport() {
	wrote := false
	for i, f := range s.logs.files {
		wrote = wrote || f.fromEtcd || f.hasWarnings && s.ofEtcd[i]
	}
	if !wrote || slices.ContainsFunc(s.clusters, (*analysis).isReportable) {
		return
	}
	if len(s.clusters) == 0 {
		an := newAnalysis(s.logs)
		for _, stream := range s.logs.streams {
			an.start, an.end = cmp.Or(an.start, stream.processes[0].from), max(an.end, stream.now)
			if stream.zoned && !an.zoned {
				an.zone, an.zoned = stream.zone, true
			}
		}
		membershipFinder{an}.findMemberships()
		an.findQuorumMargins()
		s.clusters = []*analysis{an}
	}
	s.clusters[0].isExcerpt = true
}

// clustersByOrigin returns a function that finds the clusters to which a line may belong: those with facts
// from the same stream, or else from the same rotated log, or else all clusters.
func (s *survey) clustersByOrigin() func(origin) []*analysis {
	r := s.logs
	var all []*analysis
	ofStream, ofGroup := map[int][]*analysis{}, map[string][]*analysis{}
	groups := make([]string, len(r.files))
	for i, f := range r.files {
		groups[i] = rotationGroup(f.name)
	}
	with := func(clusters []*analysis, an *analysis) []*analysis {
		if len(clusters) > 0 && clusters[len(clusters)-1] == an {
			return clusters
		}
		return append(clusters, an)
	}
	for _, an := range s.clusters {
		if !an.isReportable() {
			continue
		}
		all = append(all, an)
		last := noStream
		for _, f := range an.facts {
			if f.Stream != last {
				name := groups[r.streams[f.Stream].file]
				last, ofStream[f.Stream], ofGroup[name] = f.Stream, with(ofStream[f.Stream], an), with(ofGroup[name], an)
			}
		}
	}
	return func(from origin) []*analysis {
		if clusters := ofStream[from.stream]; clusters != nil {
			return clusters
		}
		if clusters := ofGroup[groups[from.file]]; clusters != nil {
			return clusters
		}
		return all
	}
}
