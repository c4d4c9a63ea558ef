package advice

import (
	"slices"
	"strings"

	"glassraft/core/logs/internal/analysis"
	"glassraft/core/logs/internal/cause"
	"glassraft/core/logs/internal/wording"
)

// compareMembers says how to check that the members agree. Hashes at the lowest revision would miss a member that has stopped short.
const compareMembers = " Once the writes pause, `etcdctl endpoint hashkv -w json --cluster` must show one revision and one hash."

// addCaution adds cause.Caution if a member is down or has started empty, unless a step has it already.
func (w *adviser) addCaution() {
	empty := analysis.Filter(w.members(), func(m *analysis.Member) bool { return m.LastStart() != nil && analysis.IsFirstStart(m.LastStart()) })
	hasStopped := func(m *analysis.Member) bool {
		return m.HasLog && !w.Cluster.IsRunning(m) || w.Cluster.EndsWithError(m)
	}
	if empty != nil && (len(w.steps) < stepsMax || !w.says(cause.Caution)) {
		const text = " to start empty. If not, stop the clients' writes: the data may be on a volume that is missing."
		w.add(Step{Text: "Check that you meant " + wording.NamesOf(empty) + text + cause.Caution, general: cause.AsItIs})
	}
	isDown := len(w.Cluster.MissingMembers()) > 0 || slices.ContainsFunc(w.Cluster.Members, hasStopped) ||
		w.Cluster.Current(func(f *analysis.Finding) bool { return f.Rank == cause.Fatal || f.ID == analysis.IDForcedRestart }) != nil
	if isDown && !w.says(cause.Caution) {
		w.add(Step{Text: "Take care with the data of a member that is down." + cause.Caution, general: cause.AsItIs})
	}
}

// addLastResort points to the manual if the cluster has no majority. Logs cannot show whether the missing members can return.
func (w *adviser) addLastResort() {
	isPlanned := len(w.Cluster.Shutdown) > 0 && len(w.Cluster.Findings) == 0
	lacksFollowers := len(w.Cluster.Leaderships) > 0 && w.Cluster.HasTooFewFollowers()
	if (w.Cluster.LacksMajority() || w.Cluster.EndsLeaderless() || lacksFollowers) && !isPlanned && !w.says(manual) {
		text := "If no majority can run again with its data, copy every data folder. Then follow " + w.recovery() + "."
		w.add(Step{Text: text, Link: recoveryLink})
	}
}

// says reports whether one of the steps so far has a text.
func (w *adviser) says(text string) bool {
	return slices.ContainsFunc(w.steps, func(s Step) bool { return strings.Contains(s.Text, text) })
}
