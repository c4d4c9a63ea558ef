package command_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
)

func TestRestoreOffersTheLatestCopy(t *testing.T) {
	t.Parallel()
	copied := []string{"copy-disk 1", "copy-disk 3", "crash 1", "crash 2"}
	for _, row := range []struct{ name, selected, want string }{
		{"of the selected node", "1", "1"},
		{"of any node if the selected one has none", "2", "2"},
		{"of any node if none is selected", "", "2"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			m := after(formed, copied...)(t)
			if row.selected != "" {
				pagetest.Click(t, m, action.SelectNode, row.selected)
			}
			pagetest.Press(t, m, action.RestoreDisk)
			require.Equal(t, row.want, m.Dialogs.Current.Values["copy"])
		})
	}
}
