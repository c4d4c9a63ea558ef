package e2e_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"glassraft/tools/e2e"
)

// checked is the result of glassraft.check.
type checked struct {
	Text        string
	Differences []struct {
		Line  int
		Error string
	}
}

// TestUpstreamScriptsInTheBrowser plays all of etcd/raft's interaction scripts in the page. The output must be the one
// in the script, byte for byte.
func TestUpstreamScriptsInTheBrowser(t *testing.T) {
	t.Parallel()
	dir, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "go.etcd.io/raft/v3").Output()
	require.NoError(t, err)
	files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "testdata", "*.txt"))
	require.NoError(t, err)
	require.Len(t, files, 28)
	p := openPage(t)
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		argument, err := json.Marshal(string(text))
		require.NoError(t, err)
		got := evaluate[checked](p, "glassraft.check("+string(argument)+")")
		require.Equal(t, string(text), got.Text, filepath.Base(file))
		require.Empty(t, got.Differences, filepath.Base(file))
	}
}

// glassraft.check runs a script without changing the page's run, and says where the output differs. glassraft.do
// accepts commands that cause many events, and glassraft.script returns the run.
func TestSlowScriptsOfThePage(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	before := evaluate[string](p, "glassraft.traceHash()")
	got := evaluate[checked](p, `glassraft.check("glassraft 1\nadd-nodes 1 voters=(1)\n----\nstale\n\nexpect leader = S1\n")`)
	require.Len(t, got.Differences, 2)
	require.Equal(t, 2, got.Differences[0].Line)
	require.Empty(t, got.Differences[0].Error)
	require.Equal(t, "expectation does not hold: leader is none, not S1", got.Differences[1].Error)
	require.Equal(t, before, evaluate[string](p, "glassraft.traceHash()"), "the page's run is unchanged")

	type run struct {
		Before, After, Script, Hash, Again string
		Refused                            string
	}
	r := evaluate[run](p, `(() => {
		glassraft.load("glassraft 1\nconfig seed=5\nadd-nodes 3 voters=(1,2,3)\nrun until leader != none\nexpect leaders = 1\n");
		const before = glassraft.traceHash();
		glassraft.do("propose " + glassraft.frame().nodes.find((n) => n.role === "leader").id + " set x 5");
		glassraft.do("stabilize");
		glassraft.do("run until every.value(x) = 5 within 1s");
		let refused = "";
		const after = glassraft.traceHash();
		try { glassraft.do("run until term = 99 within 100ms"); } catch (e) { refused = e.message; }
		const script = glassraft.script(), hash = glassraft.traceHash();
		glassraft.load(script);
		return { Before: before, After: after, Script: script, Hash: hash, Again: glassraft.traceHash(), Refused: refused };
	})()`)
	require.NotEqual(t, r.Before, r.After)
	require.Contains(t, r.Refused, "do: the condition is still false after 100ms: ")
	require.Equal(t, r.After, r.Hash, "a command that fails changes nothing")
	require.Equal(t, r.Hash, r.Again)
	require.NotContains(t, r.Script, "stabilize")
}

// etcd/raft's own scripts come from the site.
func TestSlowAScriptOfTheSite(t *testing.T) {
	t.Parallel()
	const script = "log-level none\n----\nok\n\nadd-nodes 3 voters=(1,2,3) index=2\n----\nok\n\ncampaign 1\n----\nok\n\nstabilize\n----\nok\n"
	answer := func(text string) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, text) }
	}
	p := startPageAt(t, e2e.Overrides{
		"/scripts/index.json":   answer(`[{"name":"campaign","file":"scripts/campaign.txt","title":"<b>An</b> election"}]`),
		"/scripts/campaign.txt": answer(script),
	}, "")
	p.call("pause()")
	p.menu("scripts")
	p.waitText("site-script", "<b>An</b> election")
	p.press("site-script")
	p.waitText("script-place", "command 2 of 4")
	p.waitText("run", "campaign")
	p.press("script-run")
	p.waitText("script-place", "command 4 of 4")
	require.True(t, hasLeader(p.frame()))
	require.False(t, p.exists("script-differing"))
	p.keys(kb.ArrowUp, chromedp.KeyModifiers(kb.ModifierShift))
	p.waitText("script-place", "command 3 of 4")
}

func TestSlowAListOfScriptsThatIsNotThere(t *testing.T) {
	t.Parallel()
	p := &page{open(t, e2e.Overrides{"/scripts/index.json": http.NotFound}), t} // not openPage, because the browser logs the 404 as an error
	p.WaitReady(t)
	p.call("pause()")
	p.menu("scripts")
	p.waitText("library-error", "the server answered 404")
}

// The editor completes words, names the line that it can't read, and keeps the focus in the text field.
func TestAScriptIsWritten(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	p.openTab("script")
	p.press("script-new")
	const input = `[data-testid="script-input"]`
	p.WaitUntil(t, "document.activeElement === "+query(input))
	p.waitForDraw(func() { p.keys("add-nodes 3 voters=(1,2,3)\ncamx\nhea") }) // Wait for the whole text: parts of it have other errors and completions.
	p.waitText("script-error", `line 5: unknown command "camx"`)
	p.press("script-word")
	p.WaitUntil(t, query(input)+`.value.endsWith("camx\nheal ")`)
	require.True(t, evaluate[bool](p, "document.activeElement === "+query(input)))
	p.press("script-load")
	require.True(t, p.exists("script-input"), "a script with errors stays in the editor")
	p.focus(input)
	for range len("camx\nheal ") {
		p.keys(kb.Backspace)
	}
	p.waitForDraw(func() { p.keys("campaign 1") })
	p.waitText("script-error", "No errors.")
	p.press("script-load")
	p.waitText("script-place", "command 1 of 2")
	p.press("line-5")
	p.waitText("script-place", "command 2 of 2")
	require.Equal(t, "campaign 1", p.lastLine())
}

// In a long script, the current line is in view, and the page itself does not scroll.
func TestSlowTheCurrentLineIsInSight(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	var script strings.Builder
	script.WriteString("glassraft 1\nadd-nodes 1 voters=(1)\n")
	for range 1000 {
		script.WriteString("tick 1\n")
	}
	p.waitForDraw(func() { p.paste(script.String()) })
	p.waitText("script-place", "command 1 of 1001")
	for _, line := range []int{50, 90, 102} {
		p.press(fmt.Sprintf("line-%d", line))
		p.waitText("script-place", fmt.Sprintf("command %d of 1001", line-1))
		require.True(t, evaluate[bool](p, `(() => {
			const line = `+query(testID("script-current"))+`.getBoundingClientRect(), frame = document.querySelector('[data-root="script"]').getBoundingClientRect();
			const bar = document.querySelector('[data-root="script"] .bar').getBoundingClientRect();
			return line.top >= bar.bottom && line.bottom <= frame.bottom && scrollY === 0;
		})()`), "line %d", line)
	}
	p.press("script-run")
	p.waitText("script-place", "command 1001 of 1001")
	p.press("script-above")
	p.press("script-restart")
	p.waitText("script-place", "command 1 of 1001")
}

// After a script has been loaded, the big Play button plays it.
func TestSlowPlayDoesTheScript(t *testing.T) {
	t.Parallel()
	p := openAnimatedPage(t, viewport(1440, 900), frameClock(50))
	newScriptInput(p)
	p.keys("add-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\n")
	p.press("script-load")
	p.waitText("script-place", "of 3")
	p.press("play")
	p.waitText("script-place", "command 3 of 3")
	require.Equal(t, "candidate", p.frame().Nodes[0].Role)
}
