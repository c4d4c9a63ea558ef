package e2e_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// tooSmall lists the visible buttons that are less than 44 px high or wide, with their sizes.
const tooSmall = `[...document.querySelectorAll("button, input")].map((b) => [b, b.getBoundingClientRect()])
	.filter(([, box]) => box.width > 0 && (box.height < 44 || box.width < 44))
	.map(([b, box]) => b.dataset.testid + " " + box.width + " x " + box.height)`

// smallControls is JavaScript for the visible buttons and fields that are less than 44 px high or wide.
const smallControls = `[...document.querySelectorAll("button, input, select")].map((b) => [b, b.getBoundingClientRect()])
	.filter(([b, box]) => box.width > 0 && (box.height < 44 || box.width < 44))
	.map(([b, box]) => b.dataset.testid + " " + box.width + " x " + box.height)`

// longWord has no point where a line can break.
const longWord = "abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz"

const tabsOfPhone = "why story next inspector"

// panelOf has the panel that each tab shows on a phone.
var panelOf = map[string]string{
	"story": `[data-testid="story"]`, "why": `[data-root="why"]`, "next": `[data-root="next"]`, "inspector": `[data-root="inspector"]`,
}

func openPhone(t *testing.T) *page {
	t.Helper()
	p := openPage(t, viewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
	p.callText("load", ledCluster)
	return p
}

func TestSlowPhoneShowsEverything(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(390, 844, chromedp.EmulateMobile, chromedp.EmulateTouch))
	moments := []func(){
		func() {},
		func() { p.stepUntil(func(f frame) bool { return len(f.Messages) > 3 }) },
		func() { p.stepUntil(hasLeader) },
		func() { p.clickNode(p.leader().ID) },
		func() { p.callText("do", "propose "+strconv.Itoa(int(p.leader().ID))+" set "+longWord+" "+longWord) },
		func() { p.key("?") },
	}
	for i, bring := range moments {
		bring()
		require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 390, "moment %d", i)
		require.Empty(t, evaluate[[]string](p, tooSmall), "moment %d", i)
	}
}

func TestPhoneTabs(t *testing.T) {
	t.Parallel()
	p := openPhone(t)

	p.run("the story opens over the sentence, and closes again", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		for _, isOpen := range []bool{false, true, false} {
			require.Equal(t, isOpen, p.visible(panelOf["story"]))
			require.Equal(t, !isOpen, p.visible(testID("why")))
			require.Equal(t, isOpen, p.visible(".tabs"))
			require.Equal(t, isOpen, p.visible(testID("by-events")))
			p.tap(testID("to-story"))
		}
	})

	// A tab shows one panel. The stage and the toolbar stay where they are.
	p.run("tabs", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		p.openTab("story")
		stage, toolbar := p.box(testID("stage")), p.box(".toolbar")
		require.True(t, p.visible(testID("stage")))
		for tab := range strings.FieldsSeq(tabsOfPhone) {
			t.Run(tab, func(t *testing.T) {
				p := p.in(t)
				p.openTab(tab)
				for other, panel := range panelOf {
					require.Equal(t, other == tab, p.visible(panel), other)
				}
				require.Equal(t, stage, p.box(testID("stage")))
				require.Equal(t, toolbar, p.box(".toolbar"))
				require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 390)
				require.Empty(t, evaluate[[]string](p, smallControls))
			})
		}
	})

	// Errors are visible on every tab.
	p.run("says what failed", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		for _, tab := range []string{"next", "inspector", "script", "why"} {
			p.openTab(tab)
			require.False(t, p.exists("error"), tab)
			p.paste("nonsense\n")
			p.waitText("error", "nonsense")
			require.True(t, p.visible(testID("error")), tab)
		}
	})

	// Phones have no Escape key, so a button ends presenting.
	p.run("ends presenting", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		p.menu("present")
		require.False(t, p.visible(`[data-root="menus"]`))
		p.tap(testID("present"))
		require.True(t, p.visible(`[data-root="menus"]`))
	})
}

// Everything that opens on a phone is large enough for a finger.
func TestSlowPhoneControlsAreLargeEnoughToTap(t *testing.T) {
	t.Parallel()
	p := openPhone(t)
	for _, row := range []struct {
		name  string
		open  func(*page)
		close string
	}{
		{"the menu", func(p *page) { p.tap(testID("menu.Menu")) }, testID("menu.Menu")},
		{"what is checked", func(p *page) { p.tap(p.reveal("safety")) }, testID("dialog-close")},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			row.open(p)
			require.Empty(t, evaluate[[]string](p, smallControls))
			require.GreaterOrEqual(t, p.box(testID("menu-list")+", "+testID("dialog")).X, 0.0, "its left edge is in the window")
			require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 390)
			p.tap(row.close)
			require.False(t, p.exists("dialog"))
			require.False(t, p.exists("menu-list"))
		})
	}
	p.tap(testID("lessons"))
	p.waitText("course-count", "All ")
	require.Empty(t, evaluate[[]string](p, smallControls), "the course page")
	require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 390)
	p.tap(testID("scripts"))
	p.waitText("dialog", "campaign")
	require.Empty(t, evaluate[[]string](p, smallControls), "the list of scripts")
	p.tap(testID("dialog-close"))
	p.tap(testID("free-play"))
	p.tap(testID("node.2") + " .body")
	require.Equal(t, "true", p.attribute("node.2", "aria-pressed"))
	p.tap(testID("crash"))
	require.Equal(t, "crash 2", p.lastLine())
	event := p.frame().Event
	p.stepByEvents()
	p.tap(testID("next"))
	require.Greater(t, p.frame().Event, event)
	p.openTab("next")
	choice := p.deliverable()
	if len(choice) > 0 {
		p.tap(fmt.Sprintf(`[data-act="choose"][data-arg="%s"]`, choice[0]))
		require.Equal(t, choice[0], p.lastLine())
	}
}

func TestTheSituationAndANoticeLeaveThePhonesBarInPlace(t *testing.T) {
	t.Parallel()
	p := openPhone(t)
	require.False(t, p.exists("notice"))
	places := func() []any {
		return []any{p.box(testID("stage")), p.box(testID("propose")), p.box(testID("menu.bar"))}
	}
	bar := places()
	for i := 0; i < 30 && !p.exists("suggestion.0"); i++ {
		p.press("next")
	}
	p.waitText("stop-headline", "agree")
	require.Equal(t, bar, places())
	p.callText("load", "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nclock 2 3%\ncut 1 2\n")
	p.press("next")
	p.waitText("stop-headline", "leads without S2")
	p.press("next")
	p.waitText("notice", "look further")
	require.Equal(t, bar, places())
	p.clickNode(2)
	require.Equal(t, bar, places(), "with a selection")
}

func TestALongSuggestionStaysInsideItsButton(t *testing.T) {
	t.Parallel()
	p := openPhone(t)
	p.callText("load", "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize\nadd-nodes 1\n"+
		"propose-conf-change 1 v4 r3 transition=explicit\nrun for 400ms\n")
	for i := 0; i < 30 && !p.exists("suggestion.1"); i++ {
		p.press("next")
	}
	p.waitText("suggestion.1", "Leave the joint configuration")
	button := query(testID("suggestion.1"))
	require.Zero(t, evaluate[int](p, button+".scrollWidth - "+button+".clientWidth"))
}

func TestAPhoneOffersTheSpeedAndTheWayOutOfStorage(t *testing.T) {
	t.Parallel()
	p := openPhone(t)
	p.tap(testID("menu.bar"))
	require.True(t, p.visible(testID("menu.bar.speed")))
	p.tap(testID("menu.bar.view.storage"))
	require.Equal(t, "true", p.attribute("view-storage", "aria-pressed"))
	require.True(t, p.visible(testID("view-nodes")))
	p.tap(testID("view-nodes"))
	require.Equal(t, "true", p.attribute("view-nodes", "aria-pressed"))
}
