package draw

import (
	"cmp"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/core/say/english"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
)

// OtherRun describes a fork in presentation mode, which hides the strip unless it has a lane. It draws a line of text
// about the current branch, and a button that goes to the other branch.
func OtherRun(b *ui.Builder, m *app.Model) {
	if !m.Appearance.Presenting || m.Session.Traits().Guided {
		return
	}
	forks := m.Timeline.Forks()
	if len(forks) == 0 {
		return
	}
	f := wayBack(forks, m.Session.History().Line())
	own, name := describeFork(m, f)
	branch := strconv.Itoa(int(f.To))
	b.AddGroup("runs", [3]string{own, name, branch}, func() {
		runs := b.Add(ui.RootCluster, "runs", "span", "class", "other-run")
		b.Text(runs, "runs.own", "span", own, "data-testid", "this-run")
		b.Text(runs, "runs.other", "button", name, "type", "button",
			"data-act", string(action.GoToBranch), "data-arg", branch, "data-testid", "other-run")
	})
}

// wayBack returns the latest fork to a branch that is older than the current one, or else the latest of all. Of several
// at one event it returns the oldest, so that the demonstration wins over the earlier questions about it.
func wayBack(forks []timeline.Fork, line []history.EventID) *timeline.Fork {
	older := slices.DeleteFunc(slices.Clone(forks), func(f timeline.Fork) bool { return f.To > line[f.Index] })
	if len(older) > 0 {
		forks = older
	}
	return new(slices.MaxFunc(forks, func(a, b timeline.Fork) int { return cmp.Or(a.Index-b.Index, cmp.Compare(b.To, a.To)) }))
}

// describeFork names the action with which the current branch begins, and that of the other branch. own is "" until the
// run has passed the fork.
func describeFork(m *app.Model, f *timeline.Fork) (own, other say.Text) {
	current, hasBegun := m.Timeline.CurrentBranch(f, m.Session.Frame.Event)
	if !hasBegun {
		return "", forkName(f)
	}
	own, other = branchName(current), branchName(f.Branch)
	if own == other && current.Event != nil {
		own, other = detailedBranchName(current), detailedBranchName(f.Branch)
	}
	parted := m.Session.History().Time(m.Session.History().Parent(f.To))
	return say.Fill("same until {time} ms; this run: {item}", int(parted/core.Millisecond), own), say.Fill("other run: {name}", other)
}

// detailedBranchName returns the command and the time of branch.Event.
func detailedBranchName(branch timeline.Branch) say.Text {
	command := say.Verbatim(english.Clip(branch.Event.String(), branchNameLengthMax))
	return say.Fill("{command} at {time} ms", command, int(branch.Time/core.Millisecond))
}
