package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

func TestSlowForcedColoursShowWhatIsChosen(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	p.EmulateMedia(t, "forced-colors", "active")
	p.run("only the open tab is underlined", func(t *testing.T, p *page) {
		canvas := p.style("body", "background-color")
		require.Equal(t, canvas, p.style(`.tab[aria-current="false"]`, "border-bottom-color"))
		require.NotEqual(t, canvas, p.style(`.tab[aria-current="true"]`, "border-bottom-color"))
	})
	p.run("an arrow is not a square", func(t *testing.T, p *page) {
		require.Equal(t, "rgba(0, 0, 0, 0)", evaluate[string](p, `getComputedStyle(`+query(".choice-of")+`, "::after").borderLeftColor`))
	})
	p.run("a switch in the menu", func(t *testing.T, p *page) {
		p.menu("contrast")
		p.press("menu.Menu")
		defer p.press("menu.Menu")
		require.Equal(t, "solid", p.style(testID("menu.Menu.contrast"), "outline-style"))
		require.Equal(t, "none", p.style(`.columns button:not([aria-pressed="true"], :focus)`, "outline-style"))
	})
	p.run("the open chapter of the course", func(t *testing.T, p *page) {
		const open = `.course h3 > [aria-expanded="true"]`
		p.press("lessons")
		defer p.key(kb.Escape)
		p.WaitUntil(t, query(open)+" !== null")
		require.Equal(t, "solid", p.style(open, "outline-style"))
	})
	p.run("a row in the command palette", func(t *testing.T, p *page) {
		p.waitForDraw(func() { p.SendKeys(t, "k", kb.ModifierCtrl) })
		p.keys("crash")
		require.Equal(t, "solid", p.style(".match.chosen", "outline-style"))
		require.Equal(t, "none", p.style(".match:not(.chosen)", "outline-style"))
	})
}
