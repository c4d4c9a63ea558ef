package words_test

import (
	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
)

// searches collects what the page says about a search, with the answers that workers would give.
func (g *gatherer) searches() {
	for _, found := range []string{"", "crash 2\n", "crash 2\nrestart 2\n"} {
		m := g.page()
		require.NoError(g.t, m.Do("run for 300ms"))
		g.act(m, action.Find, "leaders = 2")
		g.look(m)
		require.NoError(g.t, m.Update(app.SearchResult{Answer: "17 80"}))
		g.look(m)
		require.NoError(g.t, m.Update(app.SearchResult{Answer: found}))
		g.look(m)
	}
	m := g.page()
	require.NoError(g.t, m.Do("run for 300ms"))
	g.act(m, action.Find, "leaders = 2")
	_ = m.Update(app.SearchResult{}) // It returns the error that the page shows.
	g.look(m)
	for _, way := range []string{"add-nodes 3 voters=(1,2,3)\ncampaign 2\n", "add-nodes 3 voters=(1,2,3)\ncampaign 2\n"} {
		g.act(m, action.FindShortest, "")
		g.look(m)
		require.NoError(g.t, m.Update(app.SearchResult{Answer: way}))
		g.look(m)
	}
}
