package e2e_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
)

// pendingWrites is a script for three nodes with asynchronous storage writes. S1 leads, and two entries are in its log but
// not on its disk yet.
const pendingWrites = "glassraft 1\nconfig seed=1 async-storage-writes=true\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\n" +
	"propose 1 set x 5\npropose 1 set y 6\nprocess-ready 1\n"

func TestSlowDisks(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.stepByEvents()

	// After a restart, the log depends on how the node crashed.
	p.run("crash with writes under way", func(t *testing.T, p *page) {
		for _, row := range []struct {
			name string
			do   func(p *page)
			line string
			last core.Index // last index of S1's log after the restart; it was 3 before
		}{
			{"losing them", func(p *page) { p.press("crash") }, "crash 1", 1},
			{"tearing one", func(p *page) { p.menu("crash-torn") }, "crash 1 how=torn keep=1", 2},
			{"all done", func(p *page) { p.menu("crash-clean") }, "crash 1 how=clean", 3},
		} {
			t.Run(row.name, func(t *testing.T) {
				p := p.in(t)
				p.callText("load", pendingWrites)
				require.Contains(t, p.attribute("log.1.3", "class"), "unsaved")
				require.Equal(t, core.Index(3), p.leader().Log.Last().Index)
				p.clickNode(1)
				row.do(p)
				require.Contains(t, p.lastLine(), row.line)
				require.Contains(t, p.attribute("node.1", "class"), "down")
				p.press("restart")
				require.Equal(t, "restart 1", p.lastLine())
				require.Equal(t, row.last, p.frame().Nodes[0].Log.Last().Index)
				require.Equal(t, row.last == 3, p.exists("log.1.3"))
				require.Empty(t, p.frame().Violations)
			})
		}
	})

	// A node that has fallen behind gets a snapshot, because the leader no longer has the entries that it needs.
	p.run("snapshot is seen in the logs", func(t *testing.T, p *page) {
		p.callText("load", ledCluster)
		p.clickNode(3)
		p.press("crash")
		p.request("set y 2")
		p.press("propose")
		p.stepUntil(applied(3, 1))
		p.clickNode(1)
		p.press("snapshot")
		p.WaitUntil(t, "!"+query(testID("log.1.2"))) // The compaction follows after a moment.
		require.Contains(t, p.text("log.1.snapshot"), "Snapshot to index 3")
		require.True(t, p.exists("log.2.2"), "S2 still has its log")
		p.menu("restart-all")
		f := p.pressUntil(func(f frame) bool {
			for _, v := range f.Messages {
				if v.Snapshot {
					return true
				}
			}
			return false
		})
		require.Zero(t, f.Nodes[2].Log.Snapshot.ID.Index)
		require.True(t, evaluate[bool](p, `document.querySelector(".message.snapshot") !== null`), "a snapshot has its own shape")
		p.pressUntil(func(f frame) bool { return f.Nodes[2].Log.Snapshot.ID.Index == 3 })
		require.Contains(t, p.text("log.3.snapshot"), "Snapshot to index 3")
		require.Equal(t, "x=1, y=2", p.attribute("log.3.values", "aria-label"))
		p.press("view-messages")
		require.Contains(t, p.text("diagram"), "snapshot")
		p.press("view-nodes")
	})

	// Wiping a disk can make the cluster break a promise, and the page says so.
	p.run("violation is shown with its reason", func(t *testing.T, p *page) {
		p.callText("load", minorityBehind)
		require.Equal(t, core.Index(2), p.frame().Nodes[1].Commit)
		require.Equal(t, "badge", p.attribute("safety", "class"))
		good := p.style(testID("safety"), "color")
		p.clickNode(2)
		p.press("crash")
		require.Empty(t, p.frame().Violations, "a crash keeps the disk")
		p.menu("wipe")
		require.Len(t, p.frame().Violations, 1, "only S1 has the entry now")

		property, reason, _ := strings.Cut(p.frame().Violations[0], ": ")
		require.Equal(t, "badge bad", p.attribute("safety", "class"))
		require.Contains(t, p.text("safety"), "violated")
		require.NotEqual(t, good, p.style(testID("safety"), "color"))
		require.Equal(t, property+" is violated: "+reason, p.text("violation"))
		require.Regexp(t, `S\d`, p.text("violation"), "it names a node")
		require.Positive(t, p.count("strip.broken"), "the timeline is marked")

		p.press("safety")
		broken := evaluate[string](p, `document.querySelector(".safety .error").textContent + ": " + document.querySelector(".safety .error + dd").textContent`)
		require.Contains(t, broken, "✗")
		require.Contains(t, broken, "Broken at event ")
		require.Contains(t, p.text("dialog"), "✓", "others hold")
		p.press("dialog-close")
		p.press("back")
		require.Equal(t, "badge", p.attribute("safety", "class"), "before the event, every property held")
		require.False(t, p.exists("violation"))
		p.press("next")
		require.Equal(t, "badge bad", p.attribute("safety", "class"))
	})
}

// minorityBehind is a script in which S1 and S2 have committed an entry that S3 has never received. The test then wipes
// S2's disk.
const minorityBehind = threeNodes + "campaign 1\nstabilize log-level=none\npartition 1,2 | 3\npropose 1 set x 1\nstabilize log-level=none\n"
