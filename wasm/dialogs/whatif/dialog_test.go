package whatif_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/app/action"
	"glassraft/wasm/app/browser"
	"glassraft/wasm/dialogs/setup"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
)

func TestTheDialogKeepsEditedScriptsWhenItOpensAgain(t *testing.T) {
	t.Parallel()
	for _, leave := range []app.Msg{app.Submit{}, app.Act{ID: action.CloseDialog}} {
		m := after(t)
		fill(t, m, whatif.FieldOutage, "leader-crash")
		a := m.WhatIf.Values[whatif.FieldScriptA]
		b := strings.Replace(a, "crash $leader", "pause $leader", 1)
		pagetest.Send(t, m, app.Input{Field: whatif.FieldScriptB, Text: b})
		pagetest.Send(t, m, leave)
		require.NoError(t, m.Do("add-nodes 1"))
		fill(t, m)
		values := m.WhatIf.Values
		require.Equal(t, []string{a, b, whatif.Edited}, []string{values[whatif.FieldScriptA], values[whatif.FieldScriptB], values[whatif.FieldOutage]})
	}
}

func TestTheClientsTimeoutIsAFieldForBothSides(t *testing.T) {
	t.Parallel()
	for _, outage := range whatif.Outages {
		m := after(t)
		fill(t, m, whatif.FieldOutage, outage.Name)
		require.Equal(t, "500", m.WhatIf.Values[whatif.FieldClientTimeout])
		pagetest.Send(t, m, app.Input{Field: whatif.FieldClientTimeout, Text: "7000"})
		pagetest.Send(t, m, app.Input{Field: setup.FieldPreVote, Text: "true"})
		pagetest.Send(t, m, app.Submit{})
		for _, f := range m.WhatIf.Question.Scripts {
			require.Contains(t, f.String(), "timeout-us=7000000", outage.Name)
		}
		require.Equal(t, "with PreVote", m.WhatIf.Question.Changes())
	}
}

func TestATypedScriptSetsTheClientsTimeout(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\n" + pagetest.Three + "add-clients 2 timeout-us=900000\n"
	m := after(t)
	fill(t, m, whatif.FieldClientTimeout, "7000", whatif.FieldScriptA, text)
	require.Equal(t, "900", m.WhatIf.Values[whatif.FieldClientTimeout])
	require.Contains(t, m.WhatIf.Values[whatif.FieldScriptB], "timeout-us=900000")
}

func TestTheDialogRefusesAClientTimeoutThatCannotApply(t *testing.T) {
	t.Parallel()
	for want, fields := range map[string][]string{
		"Clients’ timeout, in ms": {whatif.FieldClientTimeout, "soon"},
		"at least 1 ms":           {whatif.FieldClientTimeout, "0"},
		"has no clients":          {whatif.FieldScriptA, "glassraft 1\n" + pagetest.Three, whatif.FieldClientTimeout, "700"},
	} {
		m := after(t)
		fill(t, m, append(fields, setup.FieldPreVote, "true")...)
		pagetest.Send(t, m, app.Submit{})
		require.Contains(t, m.WhatIf.Problem.Text, want)
		require.Equal(t, whatif.FieldClientTimeout, m.WhatIf.Problem.Field)
	}
}

func TestACopiedAnswerHasTheClientsTimeoutAndTheSettingsOfSideA(t *testing.T) {
	t.Parallel()
	m := asking(t).Model
	pagetest.Settle(t, m)
	m.Window.TakeRequests()
	pagetest.Press(t, m, action.CopyComparison)
	text := m.Window.TakeRequests()[0].(browser.Copy).Text
	require.Contains(t, text, "Clients retry after a timeout of 500 ms.")
	require.Contains(t, text, "Side A runs with three nodes, with an election timeout of 150 ms,")
}
