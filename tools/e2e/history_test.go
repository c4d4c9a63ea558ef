package e2e_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// Porcupine's page shows the keys and values of a script, which may come from anyone.
func TestHistoryShowsValuesAsText(t *testing.T) {
	t.Parallel()
	first, second := strconv.Quote(`<img src=x onerror=document.title='changed'>`), strconv.Quote(`</script><b>&lt;   &`)
	const key = "<i>"
	p := openPage(t)
	p.callText("load", fmt.Sprintf("glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n"+
		"propose 1 set %[1]s %[2]s\nstabilize\npropose 1 set %[1]s %[3]s\nstabilize\n", key, first, second))
	_, text := p.saved("save-history")
	file := filepath.Join(t.TempDir(), "history.html")
	require.NoError(t, os.WriteFile(file, text, 0o644))

	tab := started.BlankAt(t, "file://"+filepath.ToSlash(file))
	tab.Resize(t, 1600, 800, false)
	tab.Navigate(t, tab.URL)
	tab.WaitUntil(t, `document.querySelector(".target-rect") !== null`)
	shown := func(expression string) string {
		return strings.ReplaceAll(e2e.Evaluate[string](t, tab, expression), "\u00a0", " ")
	}
	for i, want := range []struct{ value, states string }{
		{first, "New state:\n" + first + "\n"},
		{second, "Previous state:\n" + first + "\n\nNew state:\n" + second + "\n"},
	} {
		require.Equal(t, "by hand at S1: set "+key+" "+want.value+" -> ok", shown(fmt.Sprintf(`document.querySelectorAll(".history-text")[%d].textContent`, i)))
		at := e2e.Evaluate[spot](t, tab, fmt.Sprintf(`(() => {
			const b = document.querySelector('.target-rect[data-index="%d"]').getBoundingClientRect();
			return { X: b.x + b.width / 2, Y: b.y + b.height / 2 };
		})()`, i))
		hover := func() {
			tab.Mouse(t, input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseMoved, X: at.X, Y: at.Y})
		}
		click := func() { tab.Click(t, at.X, at.Y) }
		for _, do := range []func(){hover, click} {
			do()
			tab.WaitUntil(t, `document.querySelector(".tooltip").style.display === "block"`)
			require.Zero(t, e2e.Evaluate[int](t, tab, `document.querySelectorAll("img, b, i").length`))
			require.Contains(t, shown(`document.querySelector(".tooltip").innerText`), want.states)
		}
		click() // A second click clears the selection.
	}
	require.Equal(t, "Porcupine", shown("document.title"))
}
