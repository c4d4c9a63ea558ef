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
		name, selector string
		wants          []string
	}{
		{"a leader", testID("node.1") + " .body", []string{"S1: leader in term 1", "vote", "Its disk", "configuration", "What it knows about the others", "Replicate", "match", "waiting"}},
		{"a follower", testID("node.2") + " .body", []string{"S2: follower in term 1", "leaderS1", "snapshotnone", "x"}},
		{"an entry", testID("log.index.2"), []string{"Index 2 on every node", "set x 1", "applied"}},
		{"a cell of the logs", testID("log.1.3"), []string{"Index 3 on every node", "set y 2", "not there"}},
		{"a message", testID("message") + " .hit", []string{"MsgApp from S1", "Entries:[1/3", "term", "sent"}},
	} {
		t.Run(row.name, func(t *testing.T) {
			p := p.in(t)
			p.click(row.selector)
			if !p.exists("inspector") { // A node leaves the story in view.
				p.openTab("inspector")
			}
			for _, want := range row.wants {
				require.Contains(t, p.text("inspector"), want)
			}
			p.key(kb.Escape)
		})
	}
	p.openTab("inspector")
	p.press("client.c1")
	require.Contains(t, p.text("inspector"), "Client c1")
	require.Contains(t, p.text("inspector"), "operation")
}
