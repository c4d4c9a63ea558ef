package e2e_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// The embed code leaves room for the five nodes of the default cluster, however wide the page around it is.
func TestEmbeddedMessagesShowsFiveNodes(t *testing.T) {
	t.Parallel()
	code := ""
	post := func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		_, _ = w.Write([]byte(`<!doctype html><link rel="icon" href="data:,"><body style="margin: 0">` + code))
	}
	p := startPageAt(t, e2e.Overrides{"/post.html": post}, "#play", reducedMotion, clipboard)
	p.callText("load", "glassraft 1\nadd-nodes 5 voters=(1,2,3,4,5)\ncampaign 2\nstabilize\n")
	p.press("view-messages")
	p.openShare()
	p.press("share-way-embed")
	code = evaluate[string](p, query(testID("share-embed"))+".value")
	require.Contains(t, code, `height="640"`, "frames of this height are already on other people's pages")

	reader := &page{p.NewSibling(t), t}
	reader.Navigate(t, p.URL+"post.html")
	for _, width := range []int64{320, 390, 600, 660, 700, 860, 920, 940, 1400} {
		reader.Resize(t, width, 900, false)
		reader.WaitUntil(t, fmt.Sprintf(`(() => {
			const diagram = frames[0]?.document.querySelector('[data-testid="diagram"]');
			return frames[0]?.innerWidth === %d && diagram?.childElementCount > 0 &&
				Math.abs(diagram.viewBox.baseVal.width - diagram.clientWidth) < 1;
		})()`, width))
		names := evaluate[int](reader, `frames[0].document.querySelectorAll('[data-testid^="diagram.node."]').length`)
		require.Equal(t, 5, names, "in a page that is %d pixels wide", width)
	}
}
