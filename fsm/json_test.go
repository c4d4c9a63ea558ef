package fsm_test

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/fsm"
)

func TestSessionsSurviveJSON(t *testing.T) {
	type state struct{ Sessions fsm.Sessions }
	for _, values := range [][]string{nil, {"5"}, {"a \"b\"\n", "\xff<é>", ""}} {
		var saved, restored state
		for i, value := range values {
			saved.Sessions.Once(fsm.Request{Client: string(rune('a' + i)), Sequence: 7}, func(string) fsm.Response {
				return fsm.Response{Status: fsm.StatusValue, Value: value}
			})
		}
		for _, each := range []any{saved, &saved} { // encoding/json finds other methods through a pointer
			data, err := json.Marshal(each)
			require.NoError(t, err)
			require.NoError(t, json.Unmarshal(data, &restored))
			require.Equal(t, len(values), restored.Sessions.Len())
			require.Equal(t, slices.Collect(saved.Sessions.All()), slices.Collect(restored.Sessions.All()))
		}
	}
}

func TestMachinesRefuseJSON(t *testing.T) {
	type embedding struct {
		*fsm.KV
		Count int
	}
	for _, each := range []any{fsm.NewKV(), *fsm.NewKV(), fsm.NewAppender(), fsm.Appender{}, embedding{fsm.NewKV(), 1}} {
		_, err := json.Marshal(each)
		require.ErrorContains(t, err, "Snapshot", "%T", each)
	}
}
