package draw

import (
	"strconv"

	"glassraft/core"
	"glassraft/core/say"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/picture/timeline"
	"glassraft/wasm/ui"
)

// OtherRun describes the latest fork in presentation mode, which hides the strip and its forks. It draws a line of text
// about the current branch, and a button that goes to the other branch.
func OtherRun(b *ui.Builder, m *app.Model) {
	if !m.Appearance.Presenting || m.Session.Traits().Guided {
		return
	}
	forks := m.Timeline.Forks()
	if len(forks) == 0 {
		return
	}
	f := &forks[len(forks)-1]
	name, branch := forkOutcome(m, f), strconv.Itoa(int(f.To))
	own := describeCurrentBranch(m, f)
	b.AddGroup("runs", [3]string{own, name, branch}, func() {
		runs := b.Add(ui.RootCluster, "runs", "span", "class", "other-run")
		b.Text(runs, "runs.own", "span", own, "data-testid", "this-run")
		b.Text(runs, "runs.other", "button", name, "type", "button",
			"data-act", string(action.GoToBranch), "data-arg", branch, "data-testid", "other-run")
	})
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
