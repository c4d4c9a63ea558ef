package requests_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/wasm/app/action"
	"glassraft/wasm/internal/pagetest"
	"glassraft/wasm/picture/requests"
)

func TestAConfirmationIsAboutItsOwnRead(t *testing.T) {
	const twoReads = `campaign 1
stabilize
read 2 x
process-ready 2
deliver-msgs 1
process-ready 1
deliver-msgs 3
process-ready 3
read 1 y
deliver-msgs 1
`
	m := pagetest.Page(t, 3)
	require.NoError(t, m.Load("glassraft 1\n"+pagetest.Three+twoReads))
	pagetest.Press(t, m, action.Next)
	require.Equal(t, "S1 confirms the read", m.Session.Description().Headline)
	require.Equal(t, "x", requests.FocusOf(&m.Session, &m.Cards).Request)
}
