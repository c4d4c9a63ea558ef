package script_test

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/core/script"
)

func TestValuesWithoutExportedFieldsSurviveJSON(t *testing.T) {
	t.Parallel()
	type values struct {
		Condition script.Condition
		Restart   core.Restart
	}
	full := values{Condition: parseCondition(t, `not safe or any.value(x) = "5 <apples>"`)}
	full.Restart.Node = 2
	for name, value := range map[string]string{"prevote": "true", "checkquorum": "false", "inflight": "3"} {
		require.NoError(t, full.Restart.Options.SetOption(name, value))
	}
	for _, saved := range []values{{}, full} {
		data, err := json.Marshal(saved)
		require.NoError(t, err)
		restored := full
		require.NoError(t, json.Unmarshal(data, &restored))
		require.Equal(t, saved.Condition.String(), restored.Condition.String())
		require.Equal(t, saved.Restart, restored.Restart)
	}
	for _, text := range []string{`{"Condition": "safe ="}`, `{"Restart": {"Options": "inflight=1 prevot=true"}}`} {
		restored := full
		require.Error(t, json.Unmarshal([]byte(text), &restored))
		require.Equal(t, full.Condition.String(), restored.Condition.String())
		require.Equal(t, full.Restart, restored.Restart)
	}
}
