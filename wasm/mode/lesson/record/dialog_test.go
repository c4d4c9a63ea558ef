package record_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/dialog"
	"glassraft/wasm/internal/pagetest"
)

func TestTheScriptsDialogDoesNotCoverTheEditor(t *testing.T) {
	t.Parallel()
	for _, id := range []action.ID{action.RunToScript, action.RunToLesson, action.NewScript} {
		m := pagetest.Leading(t)
		pagetest.Act(t, m, action.ListScripts, "")
		require.True(t, m.Dialogs.Shows(dialog.Scripts))
		pagetest.Act(t, m, id, "")
		require.True(t, m.Editor.Open, id)
		require.False(t, m.Dialogs.Shows(dialog.Scripts), id)
	}
}
