package e2e_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/view"
)

// openElection opens a page with a candidate's four vote requests in flight.
func openElection(t *testing.T) *page {
	t.Helper()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", "glassraft 1\nconfig seed=1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 1\nprocess-ready 1\n")
	require.Len(t, p.frame().Messages, 4)
	return p
}

// messageShape returns a selector for the part of a message on the stage that can be clicked.
func messageShape(v view.Message) string {
	return fmt.Sprintf(`[data-act="select-message"][data-arg="%s"] .hit`, v.Name)
}

func TestSlowMessagesOfTheStageCanBeSelectedAndChanged(t *testing.T) {
	t.Parallel()
	p := openElection(t)
	for _, row := range []struct {
		button string
		which  int // At first, a duplicate covers its original, so the last row takes another message.
		more   int
	}{{"drop", 1, -1}, {"duplicate", 1, 1}, {"deliver", 0, -1}} {
		messages := p.frame().Messages
		message := messages[row.which]
		require.False(t, p.exists(row.button), "no message is selected")
		p.click(messageShape(message))
		require.Contains(t, p.text("inspector"), message.Name)
		require.Equal(t, "true", evaluate[string](p, query(`[data-arg="`+message.Name+`"]`)+`.getAttribute("aria-pressed")`))
		p.press(row.button)
		require.Equal(t, row.button+" "+message.Name, p.lastLine())
		require.Len(t, p.frame().Messages, len(messages)+row.more)
		require.Equal(t, len(messages)+row.more, evaluate[int](p, `document.querySelectorAll('[data-testid="message"]').length`))
		if row.more > 0 {
			p.key(kb.Escape) // The message still exists, and is selected.
		}
	}
}

func TestSlowStageWithNothingThere(t *testing.T) {
	t.Parallel()
	p := openElection(t)
	before := p.frameText()
	p.clickOnly(testID("stage")) // Its middle is empty.
	p.clickOnly("header")
	require.Equal(t, before, p.frameText())
}

// On the stage, a heartbeat has no label until it gets the focus.
func TestSlowFocusShowsWhatAMessageSays(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.callText("load", threeNodes+"campaign 1\nstabilize log-level=none\ntick-heartbeat 1\nprocess-ready 1\n")
	p.waitForLayout()
	const shown = `[...document.querySelectorAll(".message .label")].filter((l) => getComputedStyle(l).display !== "none").map((l) => l.textContent)`
	require.Empty(t, evaluate[[]string](p, shown), "heartbeats have no label")
	p.blur()
	p.tabTo("message")
	require.Equal(t, []string{"heartbeat"}, evaluate[[]string](p, shown))
}

// deliverable returns the deliveries in the list of next events.
func (p *page) deliverable() []string {
	p.t.Helper()
	return evaluate[[]string](p, `[...document.querySelectorAll('[data-testid="choice"]')].map((b) => b.dataset.arg).filter((a) => a.startsWith("deliver"))`)
}

func (p *page) message(id string) (view.Message, bool) {
	p.t.Helper()
	for _, v := range p.frame().Messages {
		if v.Name == id {
			return v, true
		}
	}
	return view.Message{}, false
}

func TestSlowMessagesInFlight(t *testing.T) {
	t.Parallel()
	p := openPage(t)

	p.run("second of three messages", func(t *testing.T, p *page) {
		p.callText("load", votesInFlight)
		p.openTab("next")
		offered := p.deliverable()
		require.Len(t, offered, 3)
		p.click(`[data-act="choose"][data-arg="` + offered[1] + `"]`)
		require.Equal(t, offered[1], p.lastLine())
		require.Equal(t, []string{offered[0], offered[2]}, p.deliverable())
		second := p.frame().Nodes[2]
		require.Equal(t, core.NodeID(1), second.Vote, "S3 has voted, before S2")
		require.Zero(t, p.frame().Nodes[1].Vote)
	})

	// A click on a message offers everything that can happen to it.
	p.run("actions on one message", func(t *testing.T, p *page) {
		for _, row := range []struct {
			button string
			left   int // of three
			then   func(t *testing.T, p *page, id string)
		}{
			{"deliver", 2, func(t *testing.T, p *page, _ string) { require.Equal(t, core.NodeID(1), p.frame().Nodes[2].Vote) }},
			{"drop", 2, func(t *testing.T, p *page, _ string) {
				p.call("step(40)")
				require.Zero(t, p.frame().Nodes[2].Vote, "it never arrived")
			}},
			{"duplicate", 4, nil},
			{"hold", 3, func(t *testing.T, p *page, id string) {
				require.Contains(t, evaluate[string](p, query(`[data-act="select-message"][data-arg="`+id+`"]`)+".getAttribute('class')"), "held")
				p.call("step(100)")
				v, there := p.message(id)
				require.True(t, there && v.Held, "a held message does not arrive")
				require.False(t, p.exists("hold"))
				p.press("release")
				require.Equal(t, "release "+id, p.lastLine())
				p.stepUntil(func(frame) bool { _, there := p.message(id); return !there })
			}},
		} {
			t.Run(row.button, func(t *testing.T) {
				p := p.in(t)
				p.callText("load", votesInFlight)
				id := p.frame().Messages[1].Name
				p.click(`[data-act="select-message"][data-arg="` + id + `"] .hit`)
				require.Contains(t, p.text("inspector"), id)
				p.press(row.button)
				require.Equal(t, row.button+" "+id, p.lastLine())
				require.Len(t, p.frame().Messages, row.left)
				if row.then != nil {
					row.then(t, p, id)
				}
			})
		}
	})
}
