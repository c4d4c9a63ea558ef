package e2e_test

import (
	"archive/zip"
	"bytes"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser"
)

// upstreamScript returns the path of one of etcd/raft's own scripts.
func upstreamScript(t *testing.T, name string) string {
	t.Helper()
	dir, err := exec.CommandContext(t.Context(), "go", "list", "-m", "-f", "{{.Dir}}", "go.etcd.io/raft/v3").Output()
	require.NoError(t, err)
	return filepath.Join(strings.TrimSpace(string(dir)), "testdata", name)
}

// requirePlays checks that the script panel plays a script to its end with the output that the script expects.
func (p *page) requirePlays(text string) {
	p.t.Helper()
	p.waitText("script-place", "command ")
	require.True(p.t, p.visible(`[data-root="script"]`))
	p.press("script-next")
	require.True(p.t, p.exists("script-current"), "the current line is marked")
	require.Contains(p.t, text, strings.TrimSpace(evaluate[string](p, query(testID("script-current")+" code")+".textContent")))
	p.press("script-run")
	require.False(p.t, p.exists("script-differing"), "all output is as expected")
	place := strings.Fields(p.text("script-place"))
	require.Equal(p.t, place[3], place[1], "the script is at its end")
}

// A file can be chosen again once the page shows something else.
func TestUpstreamScriptIsChosen(t *testing.T) {
	t.Parallel()
	path := upstreamScript(t, "campaign.txt")
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	p := openPage(t)
	for range 2 {
		p.callText("load", ledCluster)
		p.ChooseFile(t, path, func() { p.keys("o") })
		p.requirePlays(string(text))
	}
}

func TestSlowUpstreamScriptIsDropped(t *testing.T) {
	t.Parallel()
	path := upstreamScript(t, "campaign.txt")
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	p := openPage(t)
	evaluate[any](p, `(() => {
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([`+quoted(t, string(text))+`], "campaign.txt", { type: "text/plain" }));
		const stage = `+query(testID("stage"))+`;
		for (const kind of ["dragenter", "dragover", "drop"]) {
			stage.dispatchEvent(new DragEvent(kind, { dataTransfer, bubbles: true, cancelable: true }));
		}
	})()`)
	p.requirePlays(string(text))
	require.Len(t, p.frame().Nodes, 3)
}

func TestSlowUpstreamScriptIsPasted(t *testing.T) {
	t.Parallel()
	text, err := os.ReadFile(upstreamScript(t, "prevote.txt"))
	require.NoError(t, err)
	p := openPage(t)
	p.blur()
	p.paste(string(text))
	p.requirePlays(string(text))
}

func TestSlowAPastedScriptMayQuoteALog(t *testing.T) {
	t.Parallel()
	const text = `# From the lecture at 10:15:30
# {"level":"info","logger":"raft","msg":"1 became leader at term 2"}
glassraft 1
add-nodes 2 voters=(1,2)
campaign 1
stabilize
`
	p := openPage(t)
	p.paste(text)
	p.WaitUntil(t, query(testID("script-place")+", "+testID("report")+", "+testID("error"))+" !== null")
	require.True(t, p.exists("script-place"))
	p.requirePlays(text)
}

// dropZip drops an archive with the files that match a pattern.
func (p *page) dropZip(pattern string) {
	p.t.Helper()
	var content bytes.Buffer
	archive := zip.NewWriter(&content)
	names, err := filepath.Glob(pattern)
	require.NoError(p.t, err)
	require.NotEmpty(p.t, names)
	for _, name := range names {
		data, err := os.ReadFile(name)
		require.NoError(p.t, err)
		member, err := archive.Create(filepath.Base(name))
		require.NoError(p.t, err)
		_, err = member.Write(data)
		require.NoError(p.t, err)
	}
	require.NoError(p.t, archive.Close())
	path := filepath.Join(p.t.TempDir(), "files.zip")
	require.NoError(p.t, os.WriteFile(path, content.Bytes(), 0o600))
	script, err := browser.DropScript(path)
	require.NoError(p.t, err)
	evaluate[any](p, script)
}

func TestSlowTheWorkerLooksIntoArchives(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.dropZip("../../core/logs/testdata/leader-killed/*.gz")
	p.waitText("report", "etcd-2")
	p.dropZip("../../wasm/grade/testdata/version1/result*.txt")
	p.waitText("grades-status", "2 not counted")
}

// Pasted text that is not a run gets an error in one sentence, and the current run stays.
func TestSlowNonsenseIsPasted(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster)
	before := p.traceHash()
	p.waitForDraw(func() { p.paste("<img src=x onerror=alert(1)> is no script") })
	require.NotEmpty(t, p.text("error"))
	require.Equal(t, before, p.traceHash())
}

func TestSlowADraggedFileHasAPlaceToDrop(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	drag := func(event, item string) bool {
		evaluate[any](p, `(() => {
			const dataTransfer = new DataTransfer();
			dataTransfer.items.add(`+item+`);
			document.body.dispatchEvent(new DragEvent("`+event+`", { dataTransfer, bubbles: true, cancelable: true }));
		})()`)
		return p.visible(testID("drop-zone"))
	}
	const file = `new File(["glassraft 1\nadd-nodes 2"], "a.txt")`
	require.False(t, drag("dragover", `"words", "text/plain"`))
	require.True(t, drag("dragover", file))
	require.False(t, drag("dragleave", file))
	require.True(t, drag("dragover", file))
	require.False(t, drag("drop", file))
}
