package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"glassraft/wasm/picture/panels"
)

// offeredTabs is JavaScript for the IDs of the panels that the tabs, the list More and a lesson's tools offer.
const offeredTabs = `[...document.querySelectorAll('.tab[data-act="tab"], .tabs option:enabled')]
	.map((tab) => tab.dataset.arg ?? tab.value)`

// openPanel is JavaScript for the element that holds the content of the open panel.
const openPanel = `[...document.querySelectorAll(".side > .scroll")].find((panel) => panel.checkVisibility())`

// checkPanelFits checks that the open panel can be read, ends above the bars, and leaves the picture its height.
func (p *page) checkPanelFits(tab string, pictureHeightMin float64) {
	p.t.Helper()
	require.Equal(p.t, tab, evaluate[string](p, "document.body.dataset.tab"))
	if tab == panels.TabSource {
		p.waitText("source-tab", "etcd/raft")
	}
	p.waitUntilStill()
	const panelHeightMin = 90
	assert.GreaterOrEqual(p.t, evaluate[int](p, openPanel+".clientHeight"), panelHeightMin, "the height of %s", tab)
	covered := evaluate[[]string](p, `[...document.querySelectorAll(".foot, .words-foot, .challenge-bar")]
		.filter((bar) => bar.checkVisibility())
		.filter((bar) => bar.getBoundingClientRect().top < `+openPanel+`.getBoundingClientRect().bottom - 1)
		.map((bar) => bar.className)`)
	assert.Empty(p.t, covered, "%s overlaps these bars", tab)
	assert.GreaterOrEqual(p.t, p.box(testID("stage")).Height, pictureHeightMin, "the picture beside %s", tab)
	assert.True(p.t, evaluate[bool](p, "document.documentElement.scrollWidth <= screen.width"), "%s widens the page", tab)
}

// tabs returns the IDs of the panels that the page offers.
func (p *page) tabs() []string {
	p.t.Helper()
	tabs := evaluate[[]string](p, offeredTabs)
	require.Contains(p.t, tabs, panels.TabInspector, "a tab of every mode")
	require.Contains(p.t, tabs, panels.TabWhy, "a tab of every mode")
	return tabs
}

func TestEveryPanelFitsAPhone(t *testing.T) {
	t.Parallel()
	for name, phone := range map[string]struct {
		width, height    int64
		pictureHeightMin float64
	}{
		"upright":  {390, 844, 200},
		"sideways": {844, 390, 150},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openPage(t, viewport(phone.width, phone.height, chromedp.EmulateMobile, chromedp.EmulateTouch))
			p.run("free play", func(t *testing.T, p *page) {
				p.callText("load", ledCluster)
				for _, tab := range p.tabs() {
					p.openTab(tab)
					p.checkPanelFits(tab, phone.pictureHeightMin)
				}
			})
			p.run("etcd logs", func(t *testing.T, p *page) {
				p.dropLogs("leader-killed/*.gz")
				p.waitText("report", "etcd-2")
				p.press("logs-closer")
				for _, tab := range p.tabs() {
					if tab != panels.TabReport { // The report is a page of its own.
						p.openTab(tab)
						p.checkPanelFits(tab, phone.pictureHeightMin)
					}
				}
			})
			p.run("a lesson", func(t *testing.T, p *page) {
				p.openLesson("log-repair.commit-what-matches")
				p.press("tools")
				for _, tab := range p.tabs() {
					p.press("look." + tab)
					p.checkPanelFits(tab, phone.pictureHeightMin)
				}
			})
			p.run("a challenge", func(t *testing.T, p *page) {
				evaluate[any](p, `location.hash = "challenge.just-enough-votes"`)
				p.waitText("challenge-tools", "Tools")
				if !p.exists("challenge-reference") { // The tools stay open after a lesson.
					p.press("challenge-tools")
				}
				p.press("challenge-reference")
				p.checkPanelFits(panels.TabReference, phone.pictureHeightMin)
				p.press("challenge-source")
				p.checkPanelFits(panels.TabSource, phone.pictureHeightMin)
			})
		})
	}
}
