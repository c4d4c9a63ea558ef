package notice_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/app/notice"
)

func TestANoticeGoesWithWhatItsButtonsReferTo(t *testing.T) {
	t.Parallel()
	var m notice.Model
	buttons := []notice.Button{notice.NewButton("Save", action.SaveRun, ""), notice.NewButton("Open", action.OpenSavedRun, "a")}
	m.ShowError(errors.New("it failed"), buttons...)
	m.DismissIf(func(a action.Invocation) bool { return a.Arg == "b" })
	require.Equal(t, notice.Notice{Text: "It failed.", Buttons: buttons}, m.Current)
	m.DismissIf(func(a action.Invocation) bool { return a == action.Invocation{ID: action.OpenSavedRun, Arg: "a"} })
	require.Zero(t, m.Current)
}
