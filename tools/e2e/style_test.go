package e2e_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/web"
)

// The site's style sheet is smaller than its source, but the page looks the same with either. The smaller one has 0
// where the source has 0%, which means the same.
func TestStyleSheetDoesWhatItsSourceDoes(t *testing.T) {
	t.Parallel()
	source, err := web.Files.ReadFile("src/style.css")
	require.NoError(t, err)
	p := openPage(t, func(p *page) { p.media("prefers-reduced-motion", "reduce") })
	p.callText("load", newLed)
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
