package whatif_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/app/dispatch"
	"glassraft/wasm/compare"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

// isolated returns a page on which the user has just cut off S1, the leader.
func isolated(t *testing.T) *app.Model {
	m := pagetest.Leading(t)
	require.NoError(t, m.Do("partition 1"))
	return m
}

// ask fills in the dialog with pairs of field and text, and submits it.
func ask(t *testing.T, m *app.Model, pairs ...string) error {
	pagetest.Press(t, m, action.WhatIf)
	for pair := range slices.Chunk(pairs, 2) {
		pagetest.Send(t, m, app.Input{Field: pair[0], Text: pair[1]})
	}
	return m.Update(app.Submit{})
}

func options(m *app.Model) core.Options { return compare.OptionsOf(m.Session.History().Cluster()) }

func TestThePaletteFindsIt(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	pagetest.Press(t, m, action.OpenPalette)
	for _, word := range pagetest.Words("what compare replay prevote checkquorum timeout lease option") {
		pagetest.TypeQuery(t, m, word)
		require.True(t, slices.ContainsFunc(m.Dispatcher.Matches(), func(o dispatch.Match) bool { return o.Action.ID == action.WhatIf }), word)
	}
}

func show(t *testing.T, m *app.Model, p compare.Place) {
	pagetest.Act(t, m, action.ShowMoment, whatif.Arg(p))
}

var (
	ownRun         = compare.Place{Pair: compare.UsersRun}
	changedExample = compare.Place{Pair: compare.Example, Side: compare.Changed}
)

func TestAskingLeavesTheUsersRunAlone(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	h := m.Session.History()
	at, size, line := h.At(), h.Len(), slices.Clone(h.Line())
	require.Empty(t, m.WhatIf.RunName())
	require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true"))
	require.False(t, m.Dialogs.IsOpen())
	require.Equal(t, panels.TabWhatIf, m.Panels.Tab)
	require.Equal(t, []any{at, size, "Your own run"}, []any{h.At(), h.Len(), m.WhatIf.RunName()})

	for _, p := range []compare.Place{{Side: compare.Original}, changedExample, ownRun} {
		show(t, m, p)
	}
	require.Equal(t, []any{at, line}, []any{h.At(), h.Line()})
}

func TestOpeningASideIsNoActionInThePast(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true"))
	pagetest.Press(t, m, action.First)
	show(t, m, changedExample)
	require.Empty(t, m.Notices.Current.Text)
}

func TestAnEarlierQuestionChangesNoFigure(t *testing.T) {
	t.Parallel()
	start := func() *app.Model {
		m := pagetest.Leading(t)
		for _, line := range []string{"add-clients 2 operations=20", "partition 3", "run for 500ms", "heal"} {
			require.NoError(t, m.Do(line))
		}
		return m
	}
	first, second := start(), start()
	require.NoError(t, ask(t, second, setup.FieldPreVote, "true", setup.FieldTimeoutMax, "900"))
	show(t, second, compare.Place{Side: compare.Original})
	show(t, second, changedExample)
	for _, m := range []*app.Model{first, second} {
		require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true"))
	}
	require.Equal(t, first.WhatIf.Comparison().Rows, second.WhatIf.Comparison().Rows)
	require.Equal(t, "Your own run", second.WhatIf.RunName())
}

func TestThePanelMovesBetweenTheRuns(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true"))
	rows := m.WhatIf.Comparison().Rows
	show(t, m, rows[slices.IndexFunc(rows, func(r compare.Row) bool { return r.Name == "Time with two leaders" })].Cells[compare.Original].Place)
	require.Equal(t, "What if, example", m.WhatIf.RunName())
	require.True(t, m.Session.History().Cluster().Nodes()[0].IsLeader() && !options(m).CheckQuorum)

	now := m.Session.Frame.Now
	show(t, m, compare.Place{Pair: 7, Side: compare.Changed})
	require.Equal(t, "What if, repeat 7", m.WhatIf.RunName())
	require.True(t, options(m).CheckQuorum)
	require.InDelta(t, int64(now), int64(m.Session.Frame.Now), float64(50*core.Millisecond))

	for _, arg := range []string{"", "0:2:1", "0:0:-1", "1:1:999999", "99:0:0", "-2:0:0"} {
		require.Error(t, m.Update(app.Act{ID: action.ShowMoment, Arg: arg}), arg)
		require.Equal(t, "What if, repeat 7", m.WhatIf.RunName(), arg)
	}
	pagetest.NewCluster(t, m, 3)
	require.Nil(t, m.WhatIf.Comparison())
	require.Equal(t, panels.TabStory, m.Panels.Tab)
}

func TestAQuestionAboutAContinuedExampleSaysSo(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true"))
	show(t, m, changedExample)
	pagetest.Press(t, m, action.Last)
	require.NoError(t, m.Do("heal"))
	require.NoError(t, ask(t, m, setup.FieldPreVote, "true"))
	require.Contains(t, m.WhatIf.Note, "came from an earlier What if")
	require.Equal(t, "A run from an earlier What if", m.WhatIf.RunName())
	require.Equal(t, [2][]string{{"PreVote off"}, {"PreVote on"}}, m.WhatIf.Comparison().Options)
	show(t, m, changedExample)
	require.True(t, options(m).CheckQuorum && options(m).PreVote)
}

func TestAComparisonSurvivesAReloadALinkAndAFile(t *testing.T) {
	t.Parallel()
	for _, p := range []compare.Place{ownRun, changedExample} {
		x := pagetest.NewBrowser().Open(t, "", "")
		for _, line := range []string{"run for 600ms", "crash leader", "run for 100ms"} {
			require.NoError(t, x.Do(line))
		}
		x.Pass(5_000) // The run is saved before the question is asked.
		require.NoError(t, ask(t, x.Model, setup.FieldTimeoutMax, "900"))
		show(t, x.Model, p)
		want, name := x.WhatIf.Comparison(), x.WhatIf.RunName()

		fragment, err := x.Share.Fragment()
		require.NoError(t, err)
		fromFile := pagetest.Page(t, 3)
		pagetest.Send(t, fromFile, app.FileOpened{Name: "run.graft", Content: script.SaveOnBranch(x.Session.History())})
		for i, m := range []*app.Model{fromFile, pagetest.NewBrowser().Open(t, "", fragment).Model, x.Reload().Model} {
			require.Equal(t, []any{panels.TabWhatIf, name}, []any{m.Panels.Tab, m.WhatIf.RunName()}, i)
			require.Equal(t, []any{want.Headline, want.Rows}, []any{m.WhatIf.Comparison().Headline, m.WhatIf.Comparison().Rows}, i)
		}
	}
}

func TestARunFromLogsGetsTheSameAnswerAfterAReloadOrARewind(t *testing.T) {
	t.Parallel()
	for _, point := range []string{setup.Figure7, setup.Figure8} {
		start := func() *pagetest.Tab {
			x := pagetest.NewBrowser().Open(t, "", "")
			pagetest.Press(t, x.Model, action.NewCluster)
			pagetest.Send(t, x.Model, app.Input{Field: setup.FieldPoint, Text: point})
			pagetest.Send(t, x.Model, app.Submit{})
			for _, line := range []string{"run for 1s", "crash leader"} {
				require.NoError(t, x.Do(line))
			}
			x.Pass(5_000)
			return x
		}
		atOnce, rewound := start().Model, start().Model
		pagetest.Press(t, rewound, action.First)
		for _, m := range []*app.Model{atOnce, rewound, start().Reload().Model} {
			require.NoError(t, ask(t, m, setup.FieldTimeoutMax, "900"))
			require.Contains(t, m.WhatIf.Comparison().Method, "your run from 1000 ms", point)
			require.Equal(t, atOnce.WhatIf.Comparison().Rows, m.WhatIf.Comparison().Rows, point)
		}
	}
}

func TestStoppingTheComparisonOfAFileKeepsItsRun(t *testing.T) {
	t.Parallel()
	asked, m := isolated(t), pagetest.Page(t, 3)
	require.NoError(t, ask(t, asked, setup.FieldCheckQuorum, "true"))
	pending := m.Begin(app.FileOpened{Name: "run.graft", Content: script.Save(asked.Session.History())})
	require.False(t, pending.Run(func() bool { return m.Session.Progress != "" }))
	pending.Stop()
	require.Equal(t, asked.Session.History().Trace(), m.Session.History().Trace())
	require.Equal(t, panels.TabStory, m.Panels.Tab)
	pagetest.Act(t, m, action.ShowTab, panels.TabWhatIf)
	require.Equal(t, asked.WhatIf.Comparison().Headline, m.WhatIf.Comparison().Headline)
}

func TestTheTableCanBeCopied(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true"))
	m.Window.TakeRequests()
	pagetest.Press(t, m, action.CopyComparison)
	text := m.Window.TakeRequests()[0].(browser.Copy).Text
	require.Contains(t, text, m.WhatIf.Comparison().Headline+"\n")
	require.Contains(t, text, "\n\tYour options (CheckQuorum off)\tWhat if (CheckQuorum on)\n")
	require.Regexp(t, `\nTime with two leaders\tat least \d+ ms \(\d+ to \d+ ms\)\t.*\tshorter in 20 of 20\tThe total time`, text)
	pagetest.Send(t, m, app.Copied{Text: text, Done: true})
	require.Equal(t, "The table is on the clipboard.", m.Notices.Output)
}

func TestNodesWithDifferentOptionsAllGetTheChosenOnes(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Session.Load("glassraft 1\nadd-nodes 1 voters=(1,2,3) prevote=true\nadd-nodes 2 voters=(1,2,3)\nrun for 1s\n"))
	require.NoError(t, ask(t, m))
	require.Contains(t, m.WhatIf.Note, "options differ")
	require.Empty(t, m.WhatIf.Problem)
	require.Equal(t, []string{"PreVote on"}, m.WhatIf.Comparison().Options[compare.Changed])
}

func TestThereMustBeARunToAskAbout(t *testing.T) {
	t.Parallel()
	m := pagetest.Page(t, 3)
	require.ErrorContains(t, ask(t, m, setup.FieldPreVote, "true"), "Nothing has happened")
	require.False(t, m.WhatIf.HasQuestion())
}

func TestLeaseReadsBringCheckQuorum(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	require.NoError(t, ask(t, m, whatif.FieldLeaseReads, "true", whatif.FieldHeartbeat, "20"))
	require.Equal(t, []string{"CheckQuorum on", "lease reads on", "heartbeat every 20 ms"}, m.WhatIf.Comparison().Options[compare.Changed])
}

func TestTheDialogSaysWhatIsWrong(t *testing.T) {
	t.Parallel()
	for want, pairs := range map[string][]string{
		"already has these options":                   nil,
		"Heartbeat, in ms":                            {whatif.FieldHeartbeat, "often"},
		"at least one tick apart":                     {whatif.FieldHeartbeat, "0"},
		"longer than the 200 ms":                      {whatif.FieldHeartbeat, "200"},
		`write inflight instead of "MaxInflightMsgs"`: {setup.FieldMore, "MaxInflightMsgs=4"},
		"Choose from " + strings.Join(core.SwitchableOptionNames(), ", ") + ".": {setup.FieldMore, "colour=red"},
		"expected name=value":          {setup.FieldMore, "inflight"},
		"the same seed":                {setup.FieldMore, "seed=7"},
		"can’t change durable-machine": {setup.FieldMore, "durable-machine=true"},
	} {
		m := isolated(t)
		events := m.Session.History().Len()
		_ = ask(t, m, pairs...) // The dialog shows the error.
		require.True(t, m.WhatIf.IsOpen(), want)
		require.Contains(t, m.WhatIf.Problem.Text+m.Dialogs.Current.Error, want)
		require.Equal(t, events, m.Session.History().Len(), want)
	}
}

func TestALongComparisonShowsItsProgressAndCanBeStopped(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	events := m.Session.History().Len()
	pagetest.Press(t, m, action.WhatIf)
	pagetest.Send(t, m, app.Input{Field: setup.FieldPreVote, Text: "true"})
	pending := m.Begin(app.Submit{})
	require.False(t, pending.Run(func() bool { return strings.HasPrefix(m.Session.Progress, "Repeat") }))
	require.Equal(t, "Repeat 1 of 20.", pending.Progress())
	pending.Stop()
	require.False(t, m.WhatIf.HasQuestion())
	require.Empty(t, m.Session.Progress)
	require.Equal(t, events, m.Session.History().Len())
}

func TestTheChangedSideBecomesAScriptLikeAnyRun(t *testing.T) {
	t.Parallel()
	m := isolated(t)
	require.NoError(t, ask(t, m, setup.FieldCheckQuorum, "true", setup.FieldTimeoutMax, "400"))
	show(t, m, changedExample)
	pagetest.Press(t, m, action.Last)
	text, trace := m.Session.Script(), m.Session.History().Trace()
	require.Contains(t, text, "\nwith election-tick-top=400 checkquorum=true seed=")
	require.NoError(t, m.Session.Load(text))
	require.Equal(t, trace, m.Session.History().Trace())
}
