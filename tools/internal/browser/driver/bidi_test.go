package driver

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/coder/websocket"
	"github.com/coder/websocket/wsjson"
	"github.com/stretchr/testify/require"
)

func TestBiDi(t *testing.T) {
	t.Parallel()
	// This browser sends two events before each answer, and disconnects at the command leave.
	browser := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		socket, err := websocket.Accept(w, r, nil)
		if err != nil {
			return
		}
		defer socket.CloseNow()
		for {
			var command struct {
				ID     int
				Method string
			}
			if wsjson.Read(r.Context(), socket, &command) != nil || command.Method == "leave" {
				return
			}
			answers := []any{
				map[string]any{"type": "event", "method": "log", "params": map[string]any{"source": map[string]any{"context": "mine"}}},
				map[string]any{"type": "event", "method": "load", "params": map[string]any{"context": "other"}},
				map[string]any{"id": command.ID, "result": map[string]any{"value": command.Method}},
			}
			if command.Method == "fail" {
				answers[2] = map[string]any{"id": command.ID, "error": "unknown command", "message": "no such thing"}
			}
			for _, answer := range answers {
				if wsjson.Write(r.Context(), socket, answer) != nil {
					return
				}
			}
		}
	}))
	t.Cleanup(browser.Close)
	b, err := dialBiDi(t.Context(), strings.Replace(browser.URL, "http", "ws", 1))
	require.NoError(t, err)
	t.Cleanup(b.close)
	var heard []string
	b.listen("mine", func(event bidiMessage) { heard = append(heard, event.Method) })

	answer, err := bidiCall[struct{ Value string }](t.Context(), b, "say", emptyObject{})
	require.NoError(t, err)
	require.Equal(t, "say", answer.Value)
	require.Equal(t, []string{"log"}, heard, "each tab hears its own events")
	_, err = bidiCall[emptyObject](t.Context(), b, "fail", emptyObject{})
	require.EqualError(t, err, "fail: unknown command: no such thing")
	_, err = bidiCall[emptyObject](t.Context(), b, "leave", emptyObject{})
	require.EqualError(t, err, "leave: the browser has gone")
}
