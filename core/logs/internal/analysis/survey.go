package analysis

import (
	"cmp"
	"slices"

	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/reading"
)

// survey sorts the lines of all logs into clusters.
type survey struct {
	logs     *reading.Logs
	clusters []*Cluster
	orphans  []*fact.Fact // the facts that belong to no known cluster

	ofEtcd           []bool                          // for each file, whether etcd wrote it
	possibleClusters func(reading.Origin) []*Cluster // see clustersByOrigin
}

// Analyse returns the clusters that are worth a report, sorted by GroupRank and then by time. logs.Finish must have
// been called.
func Analyse(logs *reading.Logs) (all []*Cluster) {
	s := &survey{logs: logs, ofEtcd: logs.FilesFromEtcd()}
	s.groupByCluster()
	s.selectGroups()
	for _, an := range s.clusters {
		inferEvents(an, s.orphans)
	}
	slices.SortStableFunc(s.clusters, func(a, b *Cluster) int {
		return cmp.Or(cmp.Compare(a.GroupRank, b.GroupRank), cmp.Compare(a.Start, b.Start))
	})
	s.ensureReport()
	s.findRelatives()
	s.possibleClusters = s.clustersByOrigin()
	s.findLifelines()
	s.findUnexplained()
	s.findSigns()
	for _, an := range s.clusters {
		if an.Neighbours = s.clusters; isReportable(an) {
			diagnose(an)
			all = append(all, an)
		}
	}
	return all
}

// ensureReport makes sure that there is a report if etcd wrote any line.
func (s *survey) ensureReport() {
	wrote := false
	for i, f := range s.logs.Files {
		wrote = wrote || f.FromEtcd || f.HasWarnings && s.ofEtcd[i]
	}
	if !wrote || slices.ContainsFunc(s.clusters, isReportable) {
		return
	}
	if len(s.clusters) == 0 {
		an := newCluster(s.logs)
		for _, stream := range s.logs.Streams {
			an.Start, an.End = cmp.Or(an.Start, stream.Processes[0].From), max(an.End, stream.Now)
			if stream.Zoned && !an.Zoned {
				an.Zone, an.Zoned = stream.Zone, true
			}
		}
		findMemberships(an)
		findQuorumMargins(an)
		s.clusters = []*Cluster{an}
	}
	s.clusters[0].isExcerpt = true
}

// clustersByOrigin returns a function that finds the clusters to which a line may belong: those with facts
// from the same stream, or else from the same rotated log, or else all clusters.
func (s *survey) clustersByOrigin() func(reading.Origin) []*Cluster {
	r := s.logs
	all := Filter(s.clusters, isReportable)
	ofStream, ofGroup := map[int][]*Cluster{}, map[string][]*Cluster{}
	with := func(clusters []*Cluster, an *Cluster) []*Cluster {
		if len(clusters) > 0 && clusters[len(clusters)-1] == an {
			return clusters
		}
		return append(clusters, an)
	}
	for _, an := range all {
		for _, f := range an.Facts {
			name := r.Files[r.Streams[f.Stream].File].Rotation
			ofStream[f.Stream], ofGroup[name] = with(ofStream[f.Stream], an), with(ofGroup[name], an)
		}
	}
	return func(from reading.Origin) []*Cluster {
		if clusters := ofStream[from.Stream]; clusters != nil {
			return clusters
		}
		if clusters := ofGroup[r.Files[from.File].Rotation]; clusters != nil {
			return clusters
		}
		return all
	}
}
