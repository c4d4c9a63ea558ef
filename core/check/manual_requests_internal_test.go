package check

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core"
	"glassraft/fsm"
)

func TestARetryLendsTheFirstAnswerToItsRequest(t *testing.T) {
	ended := func(call, returned int64, outcome core.Outcome, status fsm.Status) operation {
		return operation{call: call, returned: returned, node: core.NodeID(returned), event: int(returned), outcome: outcome, response: core.Response{Status: status}}
	}
	doubted, answered := ended(1, 4, core.InDoubt, 0), ended(1, 4, core.Answered, fsm.StatusOK)
	for name, row := range map[string]struct{ first, retry, want operation }{
		"only the retry is answered": {doubted, ended(5, 6, core.Answered, fsm.StatusOK), ended(1, 6, core.Answered, fsm.StatusOK)},
		"the retry overtakes":        {answered, ended(2, 3, core.Answered, fsm.StatusOK), ended(1, 3, core.Answered, fsm.StatusOK)},
		"the retry comes second":     {answered, ended(2, 5, core.Answered, fsm.StatusOK), answered},
		"the retry is in doubt":      {doubted, ended(5, 6, core.InDoubt, 0), doubted},
		"the retry is stale":         {doubted, ended(5, 6, core.Answered, fsm.StatusError), doubted},
	} {
		t.Run(name, func(t *testing.T) {
			session := sessionKey{client: "a", sequence: 1}
			got := mergeRetries([]keyOperation{{operation: &row.first, session: session}, {operation: &row.retry, session: session}})
			require.Equal(t, []keyOperation{{operation: &row.want, session: session}}, got)
		})
	}
}
