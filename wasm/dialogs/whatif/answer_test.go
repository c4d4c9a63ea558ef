package whatif_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/compare"
	"glassraft/core/script"
	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/panels"
)

// asking returns a tab that has begun to compare a crash of the leader with a longer timeout.
func asking(t *testing.T) *pagetest.Tab {
	x := pagetest.NewBrowser().Open(t, "", "")
	for _, line := range []string{"run for 600ms", "crash leader", "run for 100ms"} {
		require.NoError(t, x.Do(line))
	}
	x.Pass(5_000) // The run is saved before the question is asked.
	fill(t, x.Model, setup.FieldTimeoutMin, "900")
	x.Send(app.Submit{})
	return x
}

// playRepeats lets the comparison work in short slices until it has shown a number of repeats.
func playRepeats(t *testing.T, m *app.Model, count int) {
	for m.WhatIf.Comparison() == nil || len(m.WhatIf.Comparison().Repeats) < count {
		require.True(t, m.Moving())
		pagetest.Send(t, m, app.Animate{ElapsedMs: 16, SliceEnded: func() bool { return true }})
	}
}

func firstDot(m *app.Model) string {
	return whatif.Arg(m.WhatIf.Comparison().Outage().Points[compare.B][0].Moment)
}

func TestDotsAppearAsTheRepeatsFinish(t *testing.T) {
	t.Parallel()
	m := asking(t).Model
	playRepeats(t, m, 2)
	require.Len(t, m.WhatIf.Comparison().Outage().Points[compare.B], 2)
	require.False(t, m.WhatIf.IsAnswered())

	pagetest.Press(t, m, action.RunComparison)
	require.False(t, m.Moving(), "the button stops the comparison")
	require.Nil(t, m.WhatIf.Comparison())
	require.True(t, m.WhatIf.HasQuestion())
}

func TestARepeatOpensJustBeforeItsOutageAndLeavesTheRunAlone(t *testing.T) {
	t.Parallel()
	m := asking(t).Model
	own := m.Session.History()
	at, size := own.At(), own.Len()
	playRepeats(t, m, 1)
	pagetest.Act(t, m, action.ShowMoment, firstDot(m))
	repeat := m.Session.History()
	require.Equal(t, 900, repeat.Config().Options.ElectionTick)
	require.Equal(t, core.KindCrash, repeat.Event(repeat.At()+1).Kind())
	require.True(t, m.WhatIf.IsBeforeOutage())

	require.NoError(t, m.Forward(repeat.Len()))
	pagetest.Act(t, m, action.ShowMoment, whatif.Arg(compare.Moment{}))
	require.Same(t, own, m.Session.History())
	require.Equal(t, []any{at, size}, []any{own.At(), own.Len()})
}

func TestARepeatInWhichTheUserActsBecomesASavedRun(t *testing.T) {
	t.Parallel()
	x := asking(t)
	playRepeats(t, x.Model, 1)
	x.Act(action.ShowMoment, firstDot(x.Model))
	require.NoError(t, x.Do("pause 2"))
	x.Pass(5_000)
	_, isRepeat := x.WhatIf.Opened()
	require.False(t, isRepeat)
	require.Len(t, x.Autosave.Runs(), 2)

	trace := x.Session.History().Trace()
	require.Equal(t, trace, x.Reload().Session.History().Trace())
}

func TestOnlyTheUsersActionsTurnARepeatIntoARun(t *testing.T) {
	t.Parallel()
	const lossy = "glassraft 1\n" + pagetest.Three + "add-clients 1\nhostility lossy for=60s keep-links=true\nrun for 1s\n"
	for commands, isKept := range map[string]bool{
		"run for 100ms":                  false, // This removes the message faults, because the script is over.
		"tick 2":                         true,
		"hostility cruel; run for 100ms": true,
	} {
		m := after(t)
		fill(t, m, whatif.FieldScriptA, lossy, setup.FieldPreVote, "true")
		pagetest.Send(t, m, app.Submit{})
		playRepeats(t, m, 1)
		pagetest.Act(t, m, action.ShowMoment, whatif.Arg(compare.Moment{Repeat: 1}))
		for line := range strings.SplitSeq(commands, "; ") {
			require.NoError(t, m.Do(line))
		}
		require.NoError(t, m.WhatIf.Update())
		_, isRepeat := m.WhatIf.Opened()
		require.Equal(t, isKept, !isRepeat, commands)
	}
}

func TestALinkAFileAndAReloadBringBackTheQuestionWithoutComparing(t *testing.T) {
	t.Parallel()
	x := asking(t)
	events := x.Session.History().Len()
	pagetest.Settle(t, x.Model)
	want := x.WhatIf.Comparison().Headline()
	x.Act(action.ShowMoment, firstDot(x.Model))
	x.Act(action.ShowMoment, "")

	fragment, err := x.Share.Fragment()
	require.NoError(t, err)
	fromFile := pagetest.Page(t, 3)
	pagetest.Send(t, fromFile, app.FileOpened{Name: "run.graft", Content: script.SaveOnBranch(x.Session.History())})
	for i, m := range []*app.Model{fromFile, pagetest.NewBrowser().Open(t, "", fragment).Model, x.Reload().Model} {
		require.Equal(t, []any{panels.TabWhatIf, events, false}, []any{m.Panels.Tab, m.Session.History().Len(), m.WhatIf.IsComparing()}, i)
		require.Equal(t, x.WhatIf.Question.Scripts[compare.B].String(), m.WhatIf.Question.Scripts[compare.B].String(), i)
	}
	pagetest.Press(t, fromFile, action.RunComparison)
	pagetest.Settle(t, fromFile)
	require.Equal(t, want, fromFile.WhatIf.Comparison().Headline())
}

func TestAnAnswerKnowsWhenTheRunHasMovedOn(t *testing.T) {
	t.Parallel()
	m := asking(t).Model
	pagetest.Press(t, m, action.First)
	require.False(t, m.WhatIf.HasMovedOn(), "looking back changes nothing")
	pagetest.Press(t, m, action.Last)
	require.NoError(t, m.Do("run for 500ms"))
	require.True(t, m.WhatIf.HasMovedOn())
}

func TestTheAnswerCanBeCopied(t *testing.T) {
	t.Parallel()
	m := asking(t).Model
	pagetest.Settle(t, m)
	m.Window.TakeRequests()
	pagetest.Press(t, m, action.CopyComparison)
	text := m.Window.TakeRequests()[0].(browser.Copy).Text
	require.Contains(t, text, m.WhatIf.Comparison().Headline()+"\n")
	require.Regexp(t, `\nTime without a working leader\t\d+ ms\t.* higher\n`, text)
	require.Contains(t, text, "election-tick=900")
	pagetest.Send(t, m, app.Copied{Text: text, Done: true})
	require.Equal(t, "The table is on the clipboard.", m.Notices.Output)
}
