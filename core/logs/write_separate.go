package logs

import (
	"maps"
	"slices"

	"glassraft/core/internal/english"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
)

// addSeparateClusters adds a finding if servers with different names won the same term with the same id. That happens when
// each was restored or started as a cluster of one with the default peer URL, from which etcd derives the id.
func (w *reportWriter) addSeparateClusters() {
	type victory struct {
		member fact.ID
		term   uint64
	}
	winners := map[victory]map[string]*fact.Fact{} // the line of each winner, by its name
	var most map[string]*fact.Fact
	for _, f := range w.facts {
		if f.Kind != fact.BecameLeader {
			continue
		}
		s := w.reader.streams[f.Stream]
		name, key := s.processes[s.processAt(f.Line)].name, victory{f.Member, f.Term}
		if name == "" || s.mixed {
			continue
		}
		if winners[key] == nil {
			winners[key] = map[string]*fact.Fact{}
		}
		winners[key][name] = f
		if len(winners[key]) > len(most) {
			most = winners[key]
		}
	}
	if len(most) > 1 {
		w.findings = append(w.findings, w.separateClustersFinding(most))
	}
}

func (w *reportWriter) separateClustersFinding(winners map[string]*fact.Fact) *finding {
	var lines []*fact.Fact
	writers := map[writer]bool{}
	for _, name := range slices.Sorted(maps.Keys(winners)) {
		lines = append(lines, winners[name])
		if isName(name) && !w.options.Anonymous {
			writers[writer{name: name}] = true
		}
	}
	who, named := listWriters(writers)
	if named < len(winners) {
		who = english.CountInProse(len(winners), "server")
	}
	found := &finding{id: idSeparateClusters, rank: cause.Blocking, at: lines[0].At}
	found.summary = []Claim{
		w.claim(lines, "%s are separate clusters: each won term %d, with the same member id.", who, lines[0].Term),
		w.claim(nil, "The rest of this report cannot tell them apart, and takes them for one member."),
	}
	found.effect = found.summary
	found.advice = []Advice{{
		Text: "If they should be one cluster, stop the clients' writes and keep every data folder. " +
			"Each may have writes that the others lack, and etcd cannot merge them. " +
			"A restore without `--initial-cluster` has this result. `etcdctl member list` on each shows its members.",
		Link: etcdDocs + cause.RestoreCluster.Docs,
	}}
	return found
}
