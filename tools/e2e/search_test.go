package e2e_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// waitForSearch waits for the end of a search, and returns what the page says about it.
func (p *page) waitForSearch() string {
	p.t.Helper()
	p.WaitUntil(p.t, query(testID("searching"))+" === null && ("+query(testID("banner-text"))+" !== null || "+query(testID("error"))+" !== null)")
	require.False(p.t, p.exists("error"), "the page shows an error")
	return p.text("banner-text")
}

// A teacher wants to see two leaders at once. The page stays usable while it searches.
func TestFindOnThePage(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.stepByEvents()
	p.callText("load", ledCluster)
	event := p.frame().Event

	p.menu("run-until")
	p.enter(field{"condition", "S1.term = 0"}) // true only in the past
	p.press("dialog-instead")
	p.WaitUntil(t, query(testID("error"))+" !== null || "+query(testID("searching")+" progress")+"?.value > 0")
	require.False(t, p.exists("error"), "the page shows an error")
	p.press("back")
	require.Equal(t, event-1, p.frame().Event)
	p.press("find-end")
	p.WaitUntil(t, query(testID("searching"))+" === null")
	p.press("next")

	p.menu("find")
	p.submit(field{"condition", "leaders = 2"})
	require.Contains(t, p.waitForSearch(), "Found: leaders = 2.")
	p.callText("do", "expect leaders = 2")
	require.Greater(t, p.frame().Event, event)
	_, saved := p.Download(t, func() { p.menu("save-script") })
	require.True(t, strings.HasSuffix(string(saved), "\nexpect leaders = 2\n"), "%s", saved)

	p.menu("way")
	require.Contains(t, p.waitForSearch(), "The same happens here after only")
	require.Less(t, p.frame().Event, event)
	p.callText("do", "expect leaders = 2")
	p.press("banner-return-to")
	require.False(t, p.exists("banner"))
}
