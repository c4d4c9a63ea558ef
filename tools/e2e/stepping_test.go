package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
)

func TestSlowSteppingKeys(t *testing.T) {
	t.Parallel()
	p := openPage(t)

	p.run("the clicker goes by stops, and shift arrows by events", func(t *testing.T, p *page) {
		p.callText("load", threeNodes)
		p.blur()
		p.key(kb.PageDown)
		require.Contains(t, p.text("stop-headline"), "asks for votes")
		stop := p.traceHash()
		p.waitForDraw(func() { p.keys(kb.ArrowRight, chromedp.KeyModifiers(kb.ModifierShift)) })
		require.Contains(t, p.lastLine(), "deliver ")
		require.Equal(t, p.frame().Sentence, p.text("why"))
		p.key(kb.PageUp)
		require.Equal(t, stop, p.traceHash())
	})

	p.run("dot repeats the last action", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		p.press("by-events")
		p.blur()
		p.key(kb.ArrowRight)
		at := p.frame().Event
		p.key(".")
		require.Greater(t, p.frame().Event, at, "it repeats the last step")
		p.clickNode(2)
		p.press("crash")
		p.press("restart")
		p.press("campaign")
		require.Equal(t, "campaign 2", p.lastLine())
		p.blur()
		p.clickNode(3)
		p.blur()
		p.key(".")
		require.Equal(t, "campaign 3", p.lastLine(), "it repeats the last action, on the node that is selected now")
	})
}

func TestSlowRunUntilAndRunFor(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	for _, row := range []struct {
		name, id string
		fields   []field
		so       func(frame) bool
		wrong    string // the field with the error; "" if there is none
		error    string
	}{
		{"a condition that comes true", "run-until", []field{{"condition", "leader != none"}}, hasLeader, "", ""},
		{"a condition of nodes", "run-until", []field{{"condition", "every.commit >= 1"}, {"within", "5s"}}, func(f frame) bool { return f.Nodes[0].Commit == 1 && f.Nodes[1].Commit == 1 && f.Nodes[2].Commit == 1 }, "", ""},
		{"a condition that cannot be read", "run-until", []field{{"condition", "leeder = none"}}, nil, "condition", "leeder"},
		{"no condition", "run-until", []field{{"condition", ""}}, nil, "condition", ""},
		{"a time that cannot be read", "run-until", []field{{"within", "soon"}}, nil, "within", "soon"},
		{"a condition that does not come true", "run-until", []field{{"condition", "term = 99"}, {"within", "100ms"}}, nil, "condition", "didn’t become true"},
		{"some time", "run-for", []field{{"span", "250ms"}}, func(f frame) bool { return f.Now == 250*core.Millisecond }, "", ""},
		{"no time", "run-for", []field{{"span", "a while"}}, nil, "span", "a while"},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", threeNodes)
			before := p.traceHash()
			p.menu(row.id)
			p.submit(row.fields...)
			if row.wrong == "" {
				require.False(t, p.exists("dialog"))
				require.True(t, row.so(p.frame()))
				return
			}
			p.requireWrong(row.wrong, row.error)
			require.Equal(t, before, p.traceHash(), "a command that fails changes nothing")
			p.press("dialog-close")
			require.False(t, p.exists("dialog"))
		})
	}
}

// Screen readers speak the sentence for an event while the user steps, but not while the run plays.
func TestSlowWhyIsSpokenStepByStep(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t)
	p.stepByEvents()
	p.callText("load", threeNodes)
	said := p.text("why")
	p.press("next")
	p.waitText("speech", p.text("why"))
	require.NotEqual(t, said, p.text("why"))
	require.Equal(t, p.frame().Sentence, p.text("why"))
}

// Below the sentence, Why lists old and new values. Further down, raft's own log lines are folded away.
func TestSlowWhyTellsWhatChanged(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.stepByEvents()
	p.callText("load", threeNodes)
	p.callText("do", "campaign 1")
	require.Contains(t, p.text("why"), "S1")
	const changes = `[...document.querySelectorAll(".changes dt")].map((dt) => dt.textContent + ": " + dt.nextElementSibling.textContent)`
	p.press("tab.why")
	require.Contains(t, evaluate[[]string](p, changes), "S1 term: 0 → 1")
	const open = `document.querySelector("details.raw").open`
	require.False(t, evaluate[bool](p, open))
	p.clickOnly("details.raw summary")
	p.WaitUntil(t, open)
	require.Contains(t, p.text("raft-lines"), "became candidate at term 1")
	p.press("next")
	require.True(t, evaluate[bool](p, open), "it stays unfolded")
	require.Contains(t, p.text("raft-lines"), "MsgVote")
}
