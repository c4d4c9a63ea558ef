package whatif_test

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
	"glassraft/core/history"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/link"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/dialogs/share"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

// openRepeat compares a crash of the leader in a cluster of four nodes, and opens side B of the first repeat.
func openRepeat(t *testing.T, x *pagetest.Tab) {
	fill(t, x.Model, whatif.FieldOutage, "leader-crash", setup.FieldNodes, "4")
	x.Send(app.Submit{})
	playRepeats(t, x.Model, 1)
	x.Act(action.ShowMoment, firstDot(x.Model))
}

// inRepeat returns a tab that shows a repeat, and the user's own run.
func inRepeat(t *testing.T) (*pagetest.Tab, *history.History) {
	x := pagetest.NewBrowser().Open(t, "", "")
	require.NoError(t, x.Do("run for 600ms"))
	own := x.Session.History()
	openRepeat(t, x)
	return x, own
}

// linked returns the run behind an address.
func linked(t *testing.T, address string) *history.History {
	_, fragment, _ := strings.Cut(address, "#")
	fragment, _, _ = strings.Cut(fragment, `"`) // It may be inside an iframe's tag.
	saved, err := link.Unwrap(fragment)
	require.NoError(t, err)
	h, err := script.LoadShort(saved, nil, nil)
	require.NoError(t, err)
	return h
}

func loaded(t *testing.T, saved []byte) *history.History {
	h, err := script.Load(saved, nil)
	require.NoError(t, err)
	return h
}

// played returns the run of a script, which must pass.
func played(t *testing.T, text string) *history.History {
	f, err := script.Parse(text)
	require.NoError(t, err)
	runner, err := script.NewRunner(f)
	require.NoError(t, err)
	runner.Mute()
	require.Empty(t, runner.Run().Differences)
	return runner.History()
}

// outputActions returns the actions of the Export menu and of package share, and the others that pass the run on.
func outputActions(m *app.Model) []action.ID {
	ids := []action.ID{action.RunToScript, action.RunToLesson, action.FindShortest}
	for _, a := range slices.Concat(m.Share.LinkActions(), m.Share.FileActions()) {
		ids = append(ids, a.ID)
	}
	export := slices.IndexFunc(action.PaletteGroups, func(g action.Group) bool { return g.Has(action.ExportTrace) })
	for _, entry := range action.PaletteGroups[export].Entries {
		ids = append(ids, entry.ID)
	}
	slices.Sort(ids)
	return slices.DeleteFunc(slices.Compact(ids), func(id action.ID) bool {
		return id == action.SaveLesson || id == action.SaveSharedLesson // A repeat has no lesson.
	})
}

func TestEveryOutputHasTheOpenRepeat(t *testing.T) {
	t.Parallel()
	for _, id := range outputActions(after(t)) {
		t.Run(string(id), func(t *testing.T) {
			t.Parallel()
			x, _ := inRepeat(t)
			repeat := x.Session.History()
			isRepeat := func(h *history.History) { require.Equal(t, string(repeat.Trace()), string(h.Trace())) }
			arg := map[action.ID]string{action.ShareAs: share.WayQRCode, action.CopyLink: share.ValueEmbed, action.SaveFigure: "run"}[id]
			switch id {
			case action.ShareAs, action.CopyLink:
				x.Act(action.Share)
			case action.SaveFigure:
				x.Act(action.ToggleDiagram)
			}
			pagetest.Act(t, x.Model, id, arg)

			outputs := 0
			for _, request := range x.Window.TakeRequests() {
				outputs++
				switch r := request.(type) {
				case browser.Copy:
					isRepeat(linked(t, r.Text))
				case browser.DrawQRCode:
					isRepeat(linked(t, r.Text))
				case browser.Export:
					isRepeat(loaded(t, r.Saved))
					require.Contains(t, r.Name, "4-nodes")
				case browser.StartSearch:
					_, saved, _ := bytes.Cut(r.Tasks[0], []byte("\n"))
					isRepeat(loaded(t, saved))
				case browser.SavePicture: // The browser copies what is drawn.
					require.Same(t, repeat, x.Session.History())
				case browser.Download:
					switch r.Type {
					case "image/svg+xml":
						require.Contains(t, string(r.Bytes), ">S4<", "the user's run has three nodes")
					case "text/x-go":
						isRepeat(played(t, strings.Split(string(r.Bytes), "`")[1]))
					case "text/plain":
						isRepeat(played(t, string(r.Bytes)))
						require.Contains(t, r.Name, "4-nodes")
					default:
						isRepeat(loaded(t, r.Bytes))
						require.Contains(t, r.Name, "4-nodes")
					}
				default:
					outputs--
				}
			}
			switch {
			case x.Editor.Open:
				require.Equal(t, repeat.Config(), played(t, x.Editor.Text).Config())
			case id == action.ShareAs && outputs == 0: // The link is too long for a QR code, and the dialog says so.
				isRepeat(linked(t, x.Dialogs.Current.Values[share.ValueLink]))
			default:
				require.NotZero(t, outputs)
			}
		})
	}
}

func TestTheJavaScriptAPIHasTheOpenRepeat(t *testing.T) {
	t.Parallel()
	x, _ := inRepeat(t)
	want := string(x.Session.History().Trace())
	require.Equal(t, want, x.Trace())
	require.Equal(t, want, string(played(t, x.Session.Script()).Trace()))
}

func TestARepeatsLinkAndFileHaveTheQuestion(t *testing.T) {
	t.Parallel()
	x, _ := inRepeat(t)
	fragment, err := x.Share.Fragment()
	require.NoError(t, err)
	x.Act(action.SaveRun)
	fromFile := pagetest.Page(t, 3)
	pagetest.Send(t, fromFile, app.FileOpened{Name: "run.graft", Content: x.Files[0].Bytes})
	for _, m := range []*app.Model{pagetest.NewBrowser().Open(t, "", fragment).Model, fromFile} {
		require.Equal(t, panels.TabWhatIf, m.Panels.Tab)
		require.Len(t, m.Session.Frame.Nodes, 4)
		require.Equal(t, x.WhatIf.Question.Changes(), m.WhatIf.Question.Changes())
		require.False(t, m.WhatIf.HasMovedOn())
	}
}

func TestAutosaveKeepsTheUsersRunWhileARepeatIsOpen(t *testing.T) {
	t.Parallel()
	x := pagetest.NewBrowser().Open(t, "", "")
	require.NoError(t, x.Do("hostility rough for=60s"))
	require.NoError(t, x.Do("run for 600ms"))
	want := x.Trace()
	openRepeat(t, x)
	x.Act(action.ExportTrace)
	require.NoError(t, x.Forward(x.Session.Total()))
	x.Pass(5_000)

	require.Len(t, x.Browser.Runs, 1)
	x.Crash()
	again := x.Browser.Open(t, x.Run, x.Fragment)
	require.True(t, again.Session.HasRandomFaults())
	require.Equal(t, want, again.Trace())
	require.True(t, again.WhatIf.HasQuestion())
}

func TestARepeatsFileDoesNotStandInForARunThatTheStorageHasRefused(t *testing.T) {
	t.Parallel()
	x, own := inRepeat(t)
	x.Browser.Room = 1
	x.Pass(5_000)
	x.Act(action.SaveRun)
	require.Len(t, loaded(t, x.Files[0].Bytes).Cluster().Nodes(), 4)
	require.True(t, x.ClosingLosesWork())

	rescue := x.Notices.Warning.Buttons[0].Act
	x.Act(rescue.ID, rescue.Arg)
	require.Equal(t, own.Trace(), loaded(t, x.Files[1].Bytes).Trace())
	require.Same(t, own, x.Session.History(), "the file has the run on screen")
	require.False(t, x.ClosingLosesWork())
}

func TestASearchEndsWhenAnotherRunIsShown(t *testing.T) {
	t.Parallel()
	x, _ := inRepeat(t)
	for _, moment := range []string{"", firstDot(x.Model)} {
		x.Act(action.FindShortest)
		require.True(t, x.Search.Running())
		x.Act(action.ShowMoment, moment)
		require.False(t, x.Search.Running())
	}
}

func TestARepeatsStoryDoesNotBlameTheUser(t *testing.T) {
	t.Parallel()
	x, _ := inRepeat(t)
	story := x.Session.Story()
	require.Greater(t, story.Len(), 3)
	for i := range story.Len() {
		require.NotContains(t, story.Item(i).Text, "You ")
	}
}

func TestTheSummaryOfAClusterAtRestOutlastsAComparison(t *testing.T) {
	t.Parallel()
	m := after(t)
	for range 20 {
		if m.Session.Situation() == nil {
			pagetest.Press(t, m, action.Next)
			pagetest.Settle(t, m)
		}
	}
	summary := m.Session.Situation()
	require.NotNil(t, summary)

	fill(t, m, setup.FieldPreVote, "true")
	pagetest.Send(t, m, app.Submit{})
	require.Same(t, summary, m.Session.Situation())
	playRepeats(t, m, 1)
	pagetest.Act(t, m, action.ShowMoment, firstDot(m))
	require.Nil(t, m.Session.Situation())
	pagetest.Act(t, m, action.ShowMoment, whatif.Arg(compare.Moment{}))
	require.Same(t, summary, m.Session.Situation())
}
