package e2e_test

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// The site's style sheet is smaller than its source, but the page looks the same with either. The smaller one has 0
// where the source has 0%, which means the same.
func TestSlowStyleSheetDoesWhatItsSourceDoes(t *testing.T) {
	t.Parallel()
	index, err := web.Files.ReadFile("src/style.css")
	require.NoError(t, err)
	var source []byte
	for _, imported := range regexp.MustCompile(`@import "\./(.*)"`).FindAllSubmatch(index, -1) {
		part, err := web.Files.ReadFile("src/" + string(imported[1]))
		require.NoError(t, err)
		source = append(source, part...)
	}
	p := openPage(t)
	p.callText("load", ledCluster)
	p.clickNode(1)
	type compared struct {
		Properties int
		Differing  []string
	}
	got := evaluate[compared](p, `(() => {
		const styles = () => [...document.querySelectorAll("*")].flatMap((element) => {
			const style = getComputedStyle(element);
			return [...style].filter((name) => !name.startsWith("--"))
				.map((name) => [element.tagName, element.className, name, style.getPropertyValue(name).replaceAll(/\b0%/g, "0px")].join(" "));
		});
		const site = styles();
		const sheet = new CSSStyleSheet();
		sheet.replaceSync(`+quoted(t, string(source))+`);
		document.styleSheets[0].disabled = true;
		document.adoptedStyleSheets = [sheet];
		const source = styles();
		return { Properties: source.length, Differing: source.filter((text, i) => text !== site[i]).slice(0, 20) };
	})()`)
	require.Greater(t, got.Properties, 50_000)
	require.Empty(t, got.Differing)
}

// The menu's settings for light, dark and high contrast change only how the page looks.
func TestThemeAndContrast(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	p.EmulateMedia(p.t, "prefers-color-scheme", "light")
	before := p.frameText()
	const brightness = `getComputedStyle(document.body).backgroundColor.match(/[\d.]+/g).slice(0, 3).map(Number).reduce((a, b) => a + b)`
	bright := func() float64 { return evaluate[float64](p, brightness) }
	require.Greater(t, bright(), 600.0)
	p.EmulateMedia(p.t, "prefers-color-scheme", "dark")
	require.Less(t, bright(), 150.0, "dark, as the system says")
	p.menu("theme")
	require.Greater(t, bright(), 600.0, "light, whatever the system says")
	p.menu("theme")
	require.Less(t, bright(), 150.0, "dark again")
	p.EmulateMedia(p.t, "prefers-color-scheme", "light")
	require.Greater(t, bright(), 600.0, "the page follows the system again")
	p.menu("theme")
	require.Less(t, bright(), 150.0, "dark, whatever the system says")
	p.menu("theme")
	require.Greater(t, bright(), 600.0)

	ink, ground := p.style("body", "color"), p.style("body", "background-color")
	p.menu("contrast")
	require.NotEqual(t, ink, p.style("body", "color"))
	require.NotEqual(t, ground, p.style("body", "background-color"))
	require.Equal(t, "rgb(0, 0, 0)", p.style("body", "color"))
	require.Equal(t, "rgb(255, 255, 255)", p.style("body", "background-color"))
	p.press("menu.Menu")
	require.Equal(t, "true", p.attribute("menu.Menu.contrast", "aria-pressed"))
	p.press("menu.Menu.contrast")
	require.Equal(t, ink, p.style("body", "color"))
	require.Equal(t, before, p.frameText())
}

// A browser drops a shadow without a warning if its variable has an invalid value.
func TestSlowShadowsAreDrawn(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.press("menu.Menu")
	for _, scheme := range []string{"light", "dark"} {
		p.EmulateMedia(t, "prefers-color-scheme", scheme)
		for _, selector := range []string{"main", "dialog", ".columns"} {
			require.NotEqual(t, "none", p.style(selector, "box-shadow"), "%s in %s", selector, scheme)
		}
	}
}
