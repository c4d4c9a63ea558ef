package draw

import (
	"cmp"
	"slices"
	"strconv"

	"glassraft/core"
	"glassraft/core/history"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
)

// OtherRun describes a fork in presentation mode, which hides the strip and its forks. It draws a line of text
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
	name, branch := forkOutcome(m, f), strconv.Itoa(int(f.To))
	own := describeCurrentBranch(m, f)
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

// describeCurrentBranch describes the current branch's first story item after a fork. It returns "" until the run has
// reached that item.
func describeCurrentBranch(m *app.Model, f *timeline.Fork) say.Text {
	s := m.Session.Story()
	first := s.CountUpTo(f.Index)
	if first >= s.CountUpTo(m.Session.Frame.Event) {
		return ""
	}
	parted := m.Session.History().Time(m.Session.History().Parent(f.To))
	return say.Fill("same until {time} ms; this run: {item}", int(parted/core.Millisecond), s.Story.Item(first).Text)
}
