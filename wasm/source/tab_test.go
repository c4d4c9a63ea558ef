package main

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/history"
	"glassraft/wasm/app/reference"
	"glassraft/wasm/app/source"
	"glassraft/wasm/source/mirror"
	"glassraft/wasm/source/panel"
	"glassraft/web"
)

// connected is a tab with the page's side of it.
type connected struct {
	tab    tab
	sender mirror.Sender
}

// show does what the page does at an event, and returns the last answer. link is like the argument of action.ShowSourceAt.
func (c *connected) show(t *testing.T, h *history.History, id history.EventID, link string) (last answer) {
	t.Helper()
	c.sender.Command.Name, c.sender.Command.Argument, _ = strings.Cut(link, " ")
	view := mirror.View{Event: id, End: h.End(id), Fingerprint: h.Fingerprint(id)}
	for u, ok := c.sender.Next(h, view); ok; u, ok = c.sender.Next(h, view) {
		var err error
		last, err = c.tab.update(u)
		require.NoError(t, err)
		require.True(t, json.Valid(last.Patch))
		require.True(t, last.Event == 0 || u.Behind == 0)
	}
	return last
}

// text returns all that the tab says.
func (c *connected) text() string {
	var text strings.Builder
	for _, e := range c.tab.shown.All() {
		text.WriteString(e.Text + "\n")
	}
	return text.String()
}

const voteAtS2 = "glassraft 1\nadd-nodes 3 voters=(1,2,3)\ncampaign 1\nprocess-ready 1\ndeliver-msgs 2\n"

// A tag that patch.js refuses, or a key that a reset of the page removes, would stop the tab.
func TestTabDrawsWhatThePageAccepts(t *testing.T) {
	script, err := web.Files.ReadFile("src/patch.js")
	require.NoError(t, err)
	_, tags, _ := strings.Cut(string(script), "const tags = new Set((")
	tags, _, _ = strings.Cut(tags, ")")
	allowed := strings.Fields(strings.ReplaceAll(tags, `"`, " "))

	var c connected
	h := play(t, voteAtS2+"stabilize\npropose 1 set x 1\nstabilize\n")
	check := func() {
		for _, e := range c.tab.shown.All() {
			require.Contains(t, allowed, e.Tag, e.Key)
			require.True(t, strings.HasPrefix(e.Key, panel.Root+"."), e.Key)
		}
	}
	for _, id := range h.Line() {
		require.Equal(t, h.Depth(id), c.show(t, h, id, "").Event)
		check()
	}
	for _, command := range []string{"licence", "browse"} {
		c.tab.do(mirror.Command{Name: command})
		check()
	}
	require.Equal(t, "[]", string(c.tab.do(mirror.Command{Name: "unknown"}).Patch))
}

func TestLinksOfThePageLeadToTheirLines(t *testing.T) {
	var c connected
	h := play(t, voteAtS2+"process-ready 2\n")
	ready, vote := h.At(), h.Parent(h.At())
	for _, section := range reference.Sections() {
		for _, it := range section.Items {
			if it.IsRule() {
				c.show(t, h, vote, source.AtRule+it.ID)
				require.Contains(t, c.text(), it.Text, it.ID)
			}
		}
	}

	c.show(t, h, vote, source.AtDecided+"higher-term")
	require.Contains(t, c.text(), "Adopt a higher term")
	c.show(t, h, vote, source.AtDecided)
	decision := c.text()
	require.NotContains(t, decision, "Adopt a higher term")
	c.show(t, h, vote, source.AtDecided+"commit")
	require.Equal(t, decision, c.text(), "a rule that didn't run decided nothing")

	c.show(t, h, ready, "browse")
	require.NotContains(t, c.text(), "As text")
	c.show(t, h, ready, source.AtReady)
	require.Contains(t, c.text(), "As text")
}
