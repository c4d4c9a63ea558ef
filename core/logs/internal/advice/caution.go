package advice

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/fact"
	"glassraft/core/logs/internal/wording"
)

// compareMembers says how to check that the members have the same data. It compares their latest revisions, because
// comparing hashes at the lowest revision would miss a member that has stopped applying writes.
const compareMembers = " Once writes pause, `etcdctl endpoint hashkv -w json --cluster` must show the same revision and hash for every member. " +
	"Equal hashes don't prove that no write was lost."

// addCaution makes sure that the advice contains cause.Caution if a member is down or has started without data.
//
// If a member started without data, addCaution also adds a step that asks whether this was intended. That step goes
// before any step that starts a member, because the member being started may hold the only copy of the lost writes, and
// the leader could overwrite it. This doesn't apply to a one-member cluster, which has no such copy, or to a Replace
// repair while no intact member is down. There the question comes last, and may be left out if the advice is long.
func (w *adviser) addCaution() {
	kept := analysis.Filter(w.members(), func(m *analysis.Member) bool { return !isLost(m, w.plan.lost) })
	empty := analysis.Filter(kept, w.hasStartedEmpty)
	hasFailed := w.Cluster.FirstOngoing(func(f *analysis.Finding) bool { return f.Rank == cause.Fatal || f.ID == analysis.IDForcedRestart }) != nil
	start := slices.IndexFunc(w.steps, func(s Step) bool { return strings.Contains(s.Text, cause.Caution) })
	mayStart := (hasFailed || start >= 0) && w.plan.repair != Replace // That repair begins with its own check.
	isAlone := len(w.Cluster.Members) == 1 && len(w.Cluster.ProvenVoters()) == 1
	question := wording.NamesOf(empty) + " started with no data, so check that this was intended. Having no data is normal only for a new member or a new cluster. "
	switch n := len(w.steps); {
	case empty == nil:
	case !isAlone && (mayStart || slices.ContainsFunc(kept, w.isDown)):
		question += "If it was an accident, a member that is down " +
			"may have the only copy of some writes. In that case, skip the other steps, stop client writes, and " + w.startNothingClause()
		w.add(Step{Text: question + cause.Caution, general: cause.AsItIs})
		w.steps = slices.Insert(slices.Clone(w.steps[:n]), max(start, 0), w.steps[n:]...)
	case n < stepsMax || start < 0:
		w.add(Step{Text: question + "If it was an accident, stop client writes, because the data may be on a volume that is missing." + cause.Caution, general: cause.AsItIs})
	}
	isDown := hasFailed || slices.ContainsFunc(w.Cluster.Members, w.isDown) || slices.ContainsFunc(w.Cluster.Members, w.Cluster.EndsWithError)
	if isDown && !w.hasText(cause.Caution) {
		w.add(Step{Text: "Protect the data of any member that is down." + cause.Caution, general: cause.AsItIs})
	}
}

// hasStartedEmpty reports whether m had no data at its most recent start. An earlier start without data also counts, if
// a member that is still down has logged nothing since then.
func (w *adviser) hasStartedEmpty(m *analysis.Member) bool {
	return slices.ContainsFunc(m.Facts, func(f *fact.Fact) bool {
		isDownSince := func(other *analysis.Member) bool {
			return w.isDown(other) && (len(other.Facts) == 0 || other.Facts[len(other.Facts)-1].At < f.At)
		}
		return analysis.IsFirstStart(f) && (f == m.LastStart() || slices.ContainsFunc(w.Cluster.Members, isDownSince))
	})
}

func (w *adviser) isDown(m *analysis.Member) bool {
	return m.HasLog && !w.Cluster.IsRunning(m) || slices.Contains(w.Cluster.MissingMembers(), m)
}

// startNothingClause returns the end of a sentence that says what to do if a member has lost its data while another is
// down.
func (w *adviser) startNothingClause() string {
	return "don't start any member; instead, copy every data directory and follow " + w.recoveryProcedure() + "."
}

// addLastResort recommends recovery as a fallback if the cluster has no quorum or no leader, because logs cannot show
// whether the missing members can return.
func (w *adviser) addLastResort() {
	isPlanned := len(w.Cluster.Shutdown) > 0 && len(w.Cluster.Findings) == 0
	lacksFollowers := len(w.Cluster.Leaderships) > 0 && w.Cluster.HasTooFewFollowers()
	isStuck := w.Cluster.LacksMajority() || w.Cluster.EndsLeaderless() || lacksFollowers
	isSaid := w.hasText(recoveryManual) && !w.hasText(w.startNothingClause()) // That clause also cites the manual, but only for lost data.
	if isStuck && !isPlanned && !isSaid {
		text := "If you cannot get a quorum of members running with their data, copy every data directory. Then follow " + w.recoveryProcedure() + "."
		w.add(Step{Text: text, Link: recoveryLink})
	}
}

// hasText reports whether one of the steps so far contains the given text.
func (w *adviser) hasText(text string) bool {
	return slices.ContainsFunc(w.steps, func(s Step) bool { return strings.Contains(s.Text, text) })
}
