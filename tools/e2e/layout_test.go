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

	p.run("the panel stays where it is while the run goes on", func(t *testing.T, p *page) {
		panel, picture := p.box(".side"), p.box(testID("stage"))
		for i := 0; i < 30 && !p.exists("suggestion.0"); i++ {
			p.press("next")
			require.Equal(t, panel, p.box(".side"))
			require.Equal(t, picture, p.box(testID("stage")))
		}
	})

	p.run("the inspector also takes the room of the card", func(t *testing.T, p *page) {
		small := p.box(".side")
		p.openTab("inspector")
		require.Less(t, p.box(".side").Y, small.Y-150)
		p.openTab("story")
		require.Equal(t, small, p.box(".side"))
	})
}

// On every screen and in every window, the words, the picture and the footer are in view, and none lies over another.
func TestSlowOneFrameFitsEveryWindow(t *testing.T) {
	t.Parallel()
	const faults = `(() => {
		const isBarInFooter = getComputedStyle(document.querySelector(".context")).height === "0px";
		const controls = isBarInFooter ? [".toolbar", ".to-story", "[data-entry=propose]", ".to-menu"] : [".context", ".foot"];
		const parts = [".words-column", ".stage", ".stops", ...controls].map((name) => [name, document.querySelector(name).getBoundingClientRect()])
			.filter(([, box]) => box.width > 0);
		const overlap = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
		const { scrollWidth, scrollHeight } = document.scrollingElement, stage = parts[1][1];
		if (innerWidth <= 480 && document.body.dataset.column && document.querySelector(".stage").dataset.table === "rows") {
			stage.height -= 30; // On a phone, the stops take turns with a count in the line below the rows.
		}
		return [
			...parts.flatMap(([name, box], i) => parts.slice(0, i).filter(([, other]) => overlap(box, other)).map(([other]) => name + " lies over " + other)),
			...parts.filter(([, box]) => box.right > innerWidth + 1 || box.bottom > innerHeight + 1).map(([name]) => name + " is outside"),
			...(scrollWidth > innerWidth || scrollHeight > innerHeight ? ["the page scrolls"] : []),
			...(stage.width * stage.height < 0.25 * innerWidth * innerHeight ? ["the picture is small"] : []),
			...[...document.querySelectorAll("button")].filter((b) => b.checkVisibility({ visibilityProperty: true }) && !b.closest(".say, .side") && overlap(b.getBoundingClientRect(), stage))
				// Nodes | Messages shares the row of the requests, and must cover nothing there.
				.filter((b) => !b.closest("[data-floats]") || [...document.querySelectorAll(".stage text")].some((e) => overlap(b.getBoundingClientRect(), e.getBoundingClientRect())))
				.map((b) => b.textContent + " lies on the picture"),
		];
	})()`
	for name, link := range map[string]string{"free play": "", "lesson": "#lesson.who-may-lead.4", "challenge": "#challenge.counting-copies"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := startPageAt(t, nil, link, reducedMotion)
			if link == "" {
				p.callText("load", ledCluster)
			}
			p.WaitUntil(t, query(testID("node.3"))+" !== null")
			for _, size := range [][2]int64{{360, 640}, {390, 844}, {844, 390}, {768, 1024}, {1024, 768}, {1280, 720}, {1920, 1080}} {
				p.Resize(t, size[0], size[1], false)
				p.waitForLayout()
				require.Empty(t, evaluate[[]string](p, faults), "%v", size)
			}
		})
	}
}

func TestSlowTheLabelOfTheFaultsIsNotCut(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	p.menu("hostility")
	p.press("level.cruel")
	p.submit(field{"for", "20"})
	const isCut = `[...document.querySelectorAll(".in-force strong")].map((e) => e.scrollWidth > e.clientWidth || e.scrollHeight > e.clientHeight + 2)`
	var cutAt []int64
	for width := int64(360); width <= 1440; width += 40 {
		p.Resize(t, width, 800, false)
		p.waitForLayout()
		if evaluate[[]bool](p, isCut)[0] {
			cutAt = append(cutAt, width)
		}
	}
	require.Empty(t, cutAt)
}

func TestSlowANodeAndALinkCanBeHandledOnASmallPhone(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(360, 640))
	p.callText("load", ledCluster+"cut 2 3\n")
	p.clickNode(1)
	for _, id := range []string{"propose", "heal", "menu.bar"} {
		require.LessOrEqual(t, evaluate[float64](p, query(testID(id))+".getBoundingClientRect().right"), 360.0, id)
	}
	p.menu("inspect")
	const brokenWords = `[...document.querySelectorAll(".peers :is(th, td)")].filter((cell) => {
		const range = document.createRange();
		range.selectNodeContents(cell);
		return !cell.textContent.includes(" ") && new Set([...range.getClientRects()].map((r) => r.top)).size > 1;
	}).map((cell) => cell.textContent)`
	evaluate[any](p, `document.querySelector(".peers").style.width = "150px"`)
	require.Empty(t, evaluate[[]string](p, brokenWords))
	p.menu("link")
	require.LessOrEqual(t, evaluate[float64](p, query(testID("dialog-submit"))+".getBoundingClientRect().bottom"), 640.0)
}

// At 400 % zoom, a window of 1280 px is 320 px wide. Nothing disappears, and the page scrolls in one direction only.
func TestSlowZoomedBrowser(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(320, 256))
	p.callText("load", ledCluster)
	for tab := range strings.FieldsSeq(tabsOfPhone) {
		p.openTab(tab)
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
