package e2e_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSlowDesktopLayout(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))

	p.run("desktop fits the window", func(t *testing.T, p *page) {
		require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 1440)
		require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollHeight"), 900)
	})

	p.run("the panel can have the room of the logs", func(t *testing.T, p *page) {
		p.clickNode(2)
		small := p.box(".side")
		p.press("tall")
		require.Less(t, p.box(".side").Y, small.Y-200)
		p.press("tall")
		require.Equal(t, small, p.box(".side"))
	})
}

// In a low window, the panel below the logs has five lines, and some room even next to a banner or below many logs.
func TestSlowPanelBelowTheLogsHasRoom(t *testing.T) {
	t.Parallel()
	const line = 19 // pixels
	p := openPage(t, viewport(1280, 720))
	for _, row := range []struct {
		nodes  string
		banner bool
		lines  int
	}{{"5 voters=(1,2,3,4,5)", false, 5}, {"5 voters=(1,2,3,4,5)", true, 3}, {"9 voters=(1,2,3,4,5,6,7,8,9)", true, 2}} {
		p.callText("load", "glassraft 1\nadd-nodes "+row.nodes+"\n")
		if row.banner {
			p.reload()
			require.True(t, p.exists("banner"))
		}
		p.waitForLayout()
		panel, controls := p.box(testID("story")), p.box(".foot")
		require.GreaterOrEqual(t, panel.Height, float64(row.lines*line), "%+v", row)
		require.LessOrEqual(t, panel.Y+panel.Height, controls.Y+1, "%+v", row)
	}
}

// At 400 % zoom, a window of 1280 px is 320 px wide. Nothing disappears, and the page scrolls in one direction only.
func TestSlowZoomedBrowser(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(320, 256))
	p.callText("load", ledCluster)
	for tab := range strings.FieldsSeq(tabsOfPhone) {
		if p.attribute("tab."+tab, "aria-current") != "true" {
			p.press("tab." + tab)
		}
		require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 320, tab)
		require.True(t, p.visible(panelOf[tab]), tab)
	}
	for _, button := range []string{"play", "next", "back", "menu.Menu"} {
		require.True(t, p.visible(testID(button)), button)
	}
	p.press("next")
	p.menu("new")
	require.LessOrEqual(t, evaluate[int](p, "document.documentElement.scrollWidth"), 320)
	p.submit(field{"nodes", "3"})
	require.Len(t, p.frame().Nodes, 3)
}
