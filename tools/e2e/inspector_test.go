package e2e_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// A click on anything shows all its details in the inspector.
func TestInspector(t *testing.T) {
	t.Parallel()
	p := openPage(t)
	p.callText("load", ledCluster+"add-clients 1 operations=3\npropose 1 set y 2\nprocess-ready 1\n")
	for _, row := range []struct {
		name, select_ string
		wants         []string
	}{
		{"a leader", testID("node.1") + " .body", []string{"S1: leader in term 1", "vote", "on disk", "configuration", "What it knows about the others", "Replicate", "match", "waiting"}},
		{"a follower", testID("node.2") + " .body", []string{"S2: follower in term 1", "leaderS1", "snapshotnone", "x"}},
		{"an entry", testID("log.index.2"), []string{"Index 2 on every node", "set x 1", "applied"}},
		{"a cell of the logs", testID("log.1.3"), []string{"Index 3 on every node", "set y 2", "not there"}},
		{"a message", testID("message") + " .hit", []string{"MsgApp from S1", "Entries:[1/3", "term", "sent"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.click(row.select_)
			for _, want := range row.wants {
				require.Contains(t, p.text("inspector"), want)
			}
			p.key(kb.Escape)
		})
	}
	p.press("tab.inspector")
	p.press("client.c1")
	require.Contains(t, p.text("inspector"), "Client c1")
	require.Contains(t, p.text("inspector"), "operation")
}

// If a leader sends nothing more to a peer, the inspector says why, and what the leader is waiting for. Once that has
// arrived, the note disappears.
func TestInspectorSaysWhatAPausedPeerWaitsFor(t *testing.T) {
	t.Parallel()
	p := openPage(t, viewport(1440, 900))
	for name, row := range map[string]struct{ script, want, release string }{
		"nobody answers": {
			threeNodes + "crash 3\ncampaign 1\nstabilize log-level=none\n",
			"S3Probe, nothing more is sent until it responds to the last message, or to a heartbeat", "restart 3",
		},
		"too much is under way": {
			"glassraft 1\nconfig seed=1 inflight=1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nstabilize log-level=none\npropose 1 set x 1\nprocess-ready 1\n",
			"S3Replicate, nothing more is sent until one of 1 messages is acknowledged", "run for 1ms",
		},
		"a snapshot": {
			ledCluster + "crash 3\npropose 1 set x 2\nstabilize log-level=none\nsnapshot 1\ncompact 1 3\nrestart 3\nrun until in-flight(MsgSnap) = 1 log-level=none\n",
			"S3Snapshot, nothing more is sent until the snapshot has arrived or failed", "run for 1ms",
		},
	} {
		t.Run(name, func(t *testing.T) {
			p := p.in(t)
			p.callText("load", row.script)
			p.clickNode(1)
			require.Contains(t, p.text("inspector"), row.want)
			p.callText("do", row.release)
			p.waitForDraw(func() { p.callText("do", "run for 300ms") })
			require.Contains(t, p.text("inspector"), "S3Replicate")
			require.NotContains(t, p.text("inspector"), "nothing more is sent")
		})
	}
}
