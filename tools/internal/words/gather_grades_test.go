package words_test

import (
	"encoding/json"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/grade/table"
)

// grades collects what the page says around a table of results. The rows stay in English, like the CSV.
func (g *gatherer) grades() {
	m := g.page()
	g.act(m, action.GradeResults, "")
	g.look(m)
	require.NoError(g.t, m.Update(app.Grading{}))
	g.look(m)
	for _, t := range []table.Table{{}, {Unknown: 1, Rows: []table.Row{{}}}, {Unknown: 2, Rows: []table.Row{{Solved: true, Checked: true}}}} {
		answer, err := json.Marshal(table.Answer{Table: t})
		require.NoError(g.t, err)
		require.NoError(g.t, m.Update(app.Graded{Answer: answer}))
		g.look(m)
	}
}
