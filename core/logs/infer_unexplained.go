package logs

import (
	"cmp"
	"maps"
	"slices"

	"glassraft/core/logs/internal/fact"
)

// unexplainedLines are the warnings that an analysis does not account for.
type unexplainedLines struct {
	byTemplate map[string]*templateCount
	dropped    int                  // the number of lines that were only counted, because their templates were evicted
	kinds      [fact.KindCount]bool // the kinds of facts that occur among the unexplained lines
}

// any reports whether there is at least one unexplained line.
func (u *unexplainedLines) any() bool { return len(u.byTemplate) > 0 || u.dropped > 0 }

// hasWarnings reports whether an unexplained line has a level that shows trouble.
func (u *unexplainedLines) hasWarnings() bool {
	return u.dropped > 0 || len(u.byTemplate) > 0 && u.sorted()[0].severity < severityUnknown
}

func (u *unexplainedLines) add(r *template, count int, places ...position) {
	t := u.byTemplate[r.key]
	if t == nil {
		if u.byTemplate == nil {
			u.byTemplate = map[string]*templateCount{}
		}
		t = &templateCount{template: template{r.key, r.severity, slices.Clone(r.message), slices.Clone(r.cause)}}
		u.byTemplate[r.key] = t
	}
	generalise(t.message, r.message)
	generalise(t.cause, r.cause)
	t.count += count
	t.positions = append(t.positions, places[:min(len(places), positionsMax-len(t.positions))]...)
}

// sorted returns the templates with their counts, the most important first.
func (u *unexplainedLines) sorted() []*templateCount {
	return slices.SortedFunc(maps.Values(u.byTemplate), (*templateCount).compare)
}

// findUnexplained adds each warning to the analyses that it may belong to, unless they account for it.
func (r *Reader) findUnexplained() {
	ofEtcd := r.filesFromEtcd()
	r.ensureReport(ofEtcd)
	candidates := r.analysesByOrigin()
	for _, s := range r.streams {
		for _, an := range candidates(origin{s.file, s.index}) {
			an.noteMixing(s) // Its warnings count here, even if it has no other facts.
		}
	}
	r.findLifelines(ofEtcd, candidates)
	for _, s := range r.analyses {
		s.unexplained.kinds = r.warnings.kinds
	}
	for _, key := range r.warnings.sorted() {
		t := r.warnings.counts[key]
		if !ofEtcd[key.file] && t.severity >= severityUnknown {
			continue // The file is not a log of etcd, and the report says so.
		}
		for _, s := range candidates(key.origin) {
			s.unexplained.add(&t.template, t.count, t.positions...)
		}
	}
	for from, count := range r.warnings.dropped {
		for _, s := range candidates(from) {
			if ofEtcd[from.file] {
				s.unexplained.dropped += count
			}
		}
	}
	r.findSigns(ofEtcd, candidates)
}

// filesFromEtcd returns for each file whether etcd wrote it or another part of the same rotated log.
func (r *Reader) filesFromEtcd() []bool {
	groups := map[string]bool{}
	hasLog := slices.ContainsFunc(r.files, func(f file) bool { return f.fromEtcd && f.hasRecords })
	for _, f := range r.files {
		if hasLog && !f.hasRecords && !f.hasErrors { // It may be a note that quotes the logs.
			continue
		}
		groups[rotationGroup(f.name)] = groups[rotationGroup(f.name)] || f.fromEtcd || f.facts > 0 ||
			f.hasPanic && len(r.files) == 1 // A panic need not say whose it is, and the user has given nothing else.
	}
	all := make([]bool, len(r.files))
	for i, f := range r.files {
		all[i] = groups[rotationGroup(f.name)]
	}
	return all
}

// ensureReport makes sure that there is a report if etcd wrote any line.
func (r *Reader) ensureReport(ofEtcd []bool) {
	wrote := false
	for i, f := range r.files {
		wrote = wrote || f.fromEtcd || f.hasWarnings && ofEtcd[i]
	}
	if !wrote || slices.ContainsFunc(r.analyses, (*analysis).isReportable) {
		return
	}
	if len(r.analyses) == 0 {
		s := r.newAnalysis()
		for _, stream := range r.streams {
			s.start, s.end = cmp.Or(s.start, stream.processes[0].from), max(s.end, stream.now)
			if stream.zoned && !s.zoned {
				s.zone, s.zoned = stream.zone, true
			}
		}
		s.findMemberships()
		s.findQuorumMargins()
		r.analyses = []*analysis{s}
	}
	r.analyses[0].isExcerpt = true
}

// analysesByOrigin returns a function that finds the analyses to which a line may belong: those with facts
// from the same stream, or else from the same rotated log, or else all analyses.
func (r *Reader) analysesByOrigin() func(origin) []*analysis {
	var all []*analysis
	ofStream, ofGroup := map[int][]*analysis{}, map[string][]*analysis{}
	groups := make([]string, len(r.files))
	for i, f := range r.files {
		groups[i] = rotationGroup(f.name)
	}
	with := func(analyses []*analysis, s *analysis) []*analysis {
		if len(analyses) > 0 && analyses[len(analyses)-1] == s {
			return analyses
		}
		return append(analyses, s)
	}
	for _, s := range r.analyses {
		if !s.isReportable() {
			continue
		}
		all = append(all, s)
		last := noStream
		for _, f := range s.facts {
			if f.Stream != last {
				name := groups[r.streams[f.Stream].file]
				last, ofStream[f.Stream], ofGroup[name] = f.Stream, with(ofStream[f.Stream], s), with(ofGroup[name], s)
			}
		}
	}
	return func(from origin) []*analysis {
		if analyses := ofStream[from.stream]; analyses != nil {
			return analyses
		}
		if analyses := ofGroup[groups[from.file]]; analyses != nil {
			return analyses
		}
		return all
	}
}
