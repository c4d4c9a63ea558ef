package script_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/script"
)

func TestAdviceKeepsWhatTheUserMeant(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"partition 1,2 3":                     "put | between groups",
		"run until S1.commit >= 1 timeout 2s": "write run until S1.commit >= 1 within 2s",
		"run until S1.up within=2s":           "write run until S1.up within 2s",
		"run until leader = S1 2s":            "write run until leader = S1 within 2s",
		"expect leader = S1 within 2s":        "only works at the end of run until",
		"expect S1.term = S2.term = S3.term":  "cannot be chained",
		"expect 1 < S1.term < 3":              "put the value last",
		"config election-timeout=300ms":       "did you mean election-tick or election-tick-top?",
		"config election-tick=500ms":          "a number of ticks without a unit",
		"config latency-max-us=50ms":          "as in latency-max-us=50000",
		"config seed 7":                       "write seed=VALUE",
		"config nodes=5":                      "add-nodes",
		"crash $candidate":                    "$leader, $follower",
		"crash follower":                      "$leader, $follower",
		"expect $candidate.up":                "$leader, $follower",
		"kill 2":                              "like this: crash 2",
		"kill node S3":                        "like this: crash 3",
		"kill everything":                     "like this: crash 1",
		"kill 2 3":                            "like this: crash 1",
		"isolate 3 2":                         "like this: partition 1",
		"shutdown 2":                          "like this: shut-down 2",
		"Shut down S3":                        "like this: shut-down 3",
		"Stop clients":                        "like this: clients stop",
		"start clients":                       "like this: add-clients 10",
		"remove 2":                            "like this: propose-conf-change 1 r2",
		"put y 7":                             "like this: propose 1 set y 7",
		"sleep 3s":                            "like this: run for 3s",
		"assert safe":                         "like this: expect safe",
	} {
		_, err := script.Parse("glassraft 1\n" + line + "\n")
		require.ErrorContains(t, err, want, line)
	}
}
