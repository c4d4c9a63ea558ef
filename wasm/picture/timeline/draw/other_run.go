package draw

import (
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
// about the current branch, and a button that ends the teacher's digression, or else goes to the latest fork's branch.
func OtherRun(b *ui.Builder, m *app.Model) {
	if !m.Appearance.Presenting || m.Session.Traits().Guided {
		return
	}
	var own, name say.Text
	var to history.EventID
	forks := m.Timeline.RevealedForks()
	if back, hasWayBack := m.Timeline.WayBack(); hasWayBack {
		if i := slices.IndexFunc(forks, func(f timeline.Fork) bool { return f.End == back.End }); i >= 0 {
			own, _ = describeFork(m, &forks[i])
		}
		name, to = say.Text("other run: back to where you left it"), back.End // Its next action is still a secret.
	} else if len(forks) > 0 {
		f := &forks[len(forks)-1]
		own, name = describeFork(m, f)
		to = f.To
		if f.Event != nil && !m.Timeline.IsSeen(f.ID) {
			name = say.Text("other run")
		}
	} else {
		return
	}
	branch := strconv.Itoa(int(to))
	b.AddGroup("runs", [3]string{own, name, branch}, func() {
		runs := b.Add(ui.RootCluster, "runs", "span", "class", "other-run")
		b.Text(runs, "runs.own", "span", own, "data-testid", "this-run")
		b.Text(runs, "runs.other", "button", name, "type", "button",
			"data-act", string(action.GoToBranch), "data-arg", branch, "data-testid", "other-run")
	})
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
