package e2e_test

import (
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// shownView returns JavaScript for the view that a window's switch shows as chosen. It is undefined if the switch is hidden.
func shownView(window string) string {
	return `[...` + window + `.document.querySelectorAll('[data-act="view"][aria-pressed="true"]')].find((e) => e.checkVisibility())?.dataset.arg`
}

func TestSlowTheViewStaysWithTheRun(t *testing.T) {
	t.Parallel()
	for view, ending := range map[string]string{"nodes": "", "storage": ".storage", "messages": ".messages"} {
		t.Run(view, func(t *testing.T) {
			t.Parallel()
			code := ""
			post := func(w http.ResponseWriter, _ *http.Request) {
				_, _ = w.Write([]byte(`<!doctype html><title>A post</title><link rel="icon" href="data:,">` + code))
			}
			p := startPageAt(t, e2e.Overrides{"/post.html": post}, "#play", reducedMotion, viewport(1280, 720), clipboard)
			p.callText("load", ledCluster)
			was, entries := p.position(), evaluate[int](p, "history.length")
			requireSame := func(p *page, window string) {
				t.Helper()
				p.WaitUntil(t, window+"?.glassraft?.traceHash !== undefined")
				evaluate[any](p, window+".glassraft.ready")
				p.waitForLayout()
				require.Equal(t, []string{view, was.hash}, evaluate[[]string](p, "["+shownView(window)+` ?? "", `+window+".glassraft.traceHash()]"))
			}
			p.press("view-messages")
			p.clickOnly(testID("view-" + view))
			p.WaitUntil(t, shownView("window")+" === "+quoted(t, view))
			require.Equal(t, entries, evaluate[int](p, "history.length"))
			p.reload()
			requireSame(p, "window")

			p.openFromPath("a-write")
			p.reload()
			evaluate[any](p, "history.go(-2)")
			p.waitForRun(was, "#play")
			requireSame(p, "window")

			_, fragment, _ := strings.Cut(p.shareLink(), "#")
			require.Regexp(t, `^run4\.\d+\.[\w-]+`+regexp.QuoteMeta(ending)+`$`, fragment)
			requireSame(startPageAt(t, nil, "#"+fragment, reducedMotion, viewport(1280, 720)), "window")

			p.press("share-way-embed")
			code = evaluate[string](p, query(testID("share-embed"))+".value")
			p.Navigate(t, p.URL+"post.html")
			requireSame(p, "frames[0]")
			p.Navigate(t, p.URL)
			p.WaitReady(t)

			player := fmt.Sprintf(`<div style="width: 760px; height: 560px"><glassraft-player link="#%s"></glassraft-player></div>`, fragment)
			host := openWeeks(t, player, "")
			host.inFrame(0, "g.version")
			requireSame(host, "inner(0)")
		})
	}
}

func TestSlowASmallFrameShowsNodesInsteadOfStorage(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1280, 900), clipboard)
	p.callText("load", "glassraft 1\nadd-nodes 7 voters=(1,2,3,4,5,6,7)\n")
	p.press("view-storage")
	_, fragment, _ := strings.Cut(p.shareLink(), "#")
	require.True(t, strings.HasSuffix(fragment, ".storage"))
	q := startPageAt(t, nil, "embed.html#"+fragment, reducedMotion, viewport(760, 510))
	q.WaitUntil(t, query(testID("view-storage"))+`.ariaDisabled === "true"`)
	require.Equal(t, "true", q.attribute("view-nodes", "aria-pressed"))
	require.Equal(t, p.traceHash(), q.traceHash())
}
