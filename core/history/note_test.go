package history_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/history"
)

func TestAnEventIsAnnotatedOnce(t *testing.T) {
	t.Parallel()
	var aboutMessage []bool
	annotate := func(h *history.History, message *core.Message) any {
		aboutMessage = append(aboutMessage, message != nil)
		return h.Event(h.At())
	}
	h, err := history.New(core.Defaults(), func() core.Observer { return history.Annotated{Observer: &watcher{}, Annotate: annotate} })
	require.NoError(t, err)
	events := []core.Event{add, campaign, ready, core.Deliver{Msg: core.MsgID{From: 1, Seq: 1}}}
	for range 2 {
		for _, e := range events {
			_, err := h.Do(e)
			require.NoError(t, err)
		}
		require.Equal(t, events, h.Observer().(*watcher).events)
		require.NoError(t, h.Seek(history.Start))
	}
	require.Equal(t, []bool{false, false, false, true}, aboutMessage)
	require.Nil(t, h.Note(history.Start))
	for i, id := range h.Line() {
		require.Equal(t, events[i], h.Note(id))
	}
}
