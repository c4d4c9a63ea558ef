package clustertest

import "testing"

func TestPlayScriptFails(t *testing.T) {
	t.Parallel()
	const led = "glassraft 1\nadd-nodes 1 voters=(1)\ncampaign 1\nstabilize\n"
	for text, pattern := range map[string]string{
		led + "expect term = 2":                     "line 5: .*term is 1",
		led + "propose-conf-change 1 r1\nstabilize": "line 6: S1 panics",
		led + "camapign 1":                          "did you mean campaign",
		led + "challenge Crash S1.\nreach It is down | not S1.up\nallow crash 1\n": "use PlayFolder",
	} {
		requireFailure(t, pattern, func(t testing.TB) { PlayScript(t, text) })
	}
	requireFailure(t, "^stabilize: S1 panics", func(t testing.TB) { removeLastVoter(PlayScript(t, led)) })
}
