package e2e_test

import (
	"net/url"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/tools/internal/browser"
)

// dropLogs drops all logs of a cluster on the page at once.
func (p *page) dropLogs(pattern string) {
	p.t.Helper()
	script, err := browser.DropScript(filepath.Join("../../core/logs/testdata", pattern))
	require.NoError(p.t, err)
	evaluate[any](p, script)
}

// An engineer on call drops the logs, reads what happened, and steps through it. No data leaves the page.
func TestLogsAreDropped(t *testing.T) {
	t.Parallel()
	p := openPage(t, func(p *page) { p.Preload(t, violations) })
	run := p.traceHash()
	addresses := p.WatchRequests(t)
	p.dropLogs("leader-killed/*.gz")
	p.WaitUntil(t, query(testID("report"))+" !== null || "+query(testID("error"))+" !== null")
	require.False(t, p.exists("error"), "the page shows an error")
	require.Contains(t, p.text("report"), "etcd-2")
	require.Contains(t, p.text("chart"), "leads term 3")
	require.Equal(t, "The logs end.", p.text("why"))

	p.press("passage") // the verdict
	require.True(t, p.exists("quotes"))
	require.Equal(t, "etcd-2 stops.", p.text("why"))
	require.Equal(t, "16:06:15.340", strings.TrimSpace(p.text("time")))

	p.press("next")
	require.NotEqual(t, "etcd-2 stops.", p.text("why"))
	p.press("back")
	require.Equal(t, "etcd-2 stops.", p.text("why"))

	p.press("logs-closer")
	require.False(t, p.exists("report"))
	require.Equal(t, "etcd-2 stops.", p.text("why"))
	p.press("tab.report")
	require.True(t, p.exists("report"))

	own, err := url.Parse(p.URL)
	require.NoError(t, err)
	for _, address := range addresses() {
		asked, err := url.Parse(address)
		require.NoError(t, err)
		if asked.Scheme == "data" { // Firefox loads a font of its own this way, without the network.
			continue
		}
		require.Equal(t, own.Host, asked.Host, "%s", address)
		require.Regexp(t, `/(worker\.[0-9a-f]+\.wasm(\.gz)?|worker/task\.[0-9a-f]+\.js)$`, asked.Path, "only the program that reads logs is loaded")
		require.Empty(t, asked.RawQuery)
	}
	require.True(t, slices.ContainsFunc(addresses(), func(address string) bool { return strings.Contains(address, "/worker.") }))
	require.Empty(t, evaluate[[]string](p, "violations"))

	p.press("logs-close")
	require.Equal(t, run, p.traceHash())
	p.requireHealthy()
}

// If a report is open, logs of another incident get their own report next to it, which is shown first.
func TestSlowLogsOfAnotherIncidentAreAdded(t *testing.T) {
	t.Parallel()
	for name, size := range map[string][2]int64{"desktop": {1280, 800}, "low window": {780, 437}, "phone": {390, 844}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openPage(t, viewport(size[0], size[1]))
			p.dropLogs("slow-disk/*.gz")
			p.WaitUntil(t, query(testID("report"))+" !== null || "+query(testID("error"))+" !== null")
			require.Contains(t, p.text("evidence"), "16:08:24.065")
			require.LessOrEqual(t, evaluate[int64](p, "document.documentElement.scrollWidth"), size[0], "the page must not scroll sideways")
			top := query(testID("logs-copy")) + ".getBoundingClientRect().top"
			evaluate[any](p, query(testID("evidence"))+".lastElementChild.scrollIntoView()")
			require.Negative(t, evaluate[float64](p, top))
			p.dropLogs("cut-off-no-prevote/*.gz")
			p.WaitUntil(t, query(testID("notice"))+"?.textContent.includes('16:06')")
			require.Contains(t, p.text("report"), "higher term")
			begins := evaluate[float64](p, top)
			require.True(t, begins > 0 && begins < float64(size[1]), "the top of a new report must be in view, not at %v", begins)
		})
	}
}

// Logs that are dropped while others are still being read belong to the same report.
func TestSlowLogsAreDroppedOneAfterTheOther(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	for _, member := range []string{"etcd-1", "etcd-2", "etcd-3"} {
		p.dropLogs("leader-killed/" + member + ".log.gz")
	}
	p.WaitUntil(t, query(testID("report"))+" !== null || "+query(testID("error"))+" !== null")
	require.Contains(t, p.text("report"), "3 logs")
	p.requireHealthy()
}

// The script of an election opens as a lesson, and the page offers a way back to the report.
func TestSlowElectionOfLogsIsPlayedAgain(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.dropLogs("cut-off-no-prevote-3.6/*.gz")
	p.WaitUntil(t, query(testID("report"))+" !== null || "+query(testID("error"))+" !== null")
	p.press("logs-play")
	p.press("lesson-next")
	require.Equal(t, "S1", p.frame().Nodes[0].Name)
	require.False(t, p.exists("report"))
	p.press("banner-logs-again")
	require.True(t, p.exists("report"))
}

// For other files, the page says in one sentence what is wrong, and keeps working.
func TestSlowLogsWithoutRaft(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.paste("10:15:00 nginx: started\n10:15:01 nginx: stopped\n")
	p.WaitUntil(t, query(testID("error"))+" !== null")
	require.Contains(t, p.text("error"), "These logs can't be explained: found no etcd log lines about Raft")
	p.press("next")
}
