package whatif_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app"
	"glassraft/wasm/dialogs/whatif"
	"glassraft/wasm/internal/pagetest"
)

func TestSideAShowsItsDiskTimesIfOnlyThoseOfSideBChange(t *testing.T) {
	t.Parallel()
	const disk = "with disk writes of"
	m := after(t)
	fill(t, m, whatif.FieldHeartbeat, "20")
	require.NotContains(t, m.WhatIf.SettingsOfA, disk)
	pagetest.Send(t, m, app.Input{Field: whatif.FieldWriteMax, Text: "90"})
	require.Contains(t, m.WhatIf.SettingsOfA, disk)

	a := m.WhatIf.Values[whatif.FieldScriptA]
	pagetest.Send(t, m, app.Input{Field: whatif.FieldScriptB, Text: a + "crash 2\n"})
	require.NotContains(t, m.WhatIf.SettingsOfA, disk)
	pagetest.Send(t, m, app.Input{Field: whatif.FieldScriptB, Text: a + "disk 2 1%\n"})
	require.Contains(t, m.WhatIf.SettingsOfA, disk)
}
