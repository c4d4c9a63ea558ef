package compare_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/core/compare"
)

func TestAnAnswerNamesTheClientsTimeoutIfItMeasuresTheWriteOutage(t *testing.T) {
	t.Parallel()
	const patient = led + "add-clients 1 timeout-us=7000000\n"
	require.Contains(t, ask(t, patient, "prevote=true", few).OutageRule(), "a timeout of 7000 ms.")
	require.Regexp(t, "of 500 ms with .* and 7000 ms with ", between(t, led+"add-clients 1\n", patient).OutageRule())
	require.Contains(t, ask(t, patient+"add-clients 1\n", "prevote=true", few).OutageRule(), "of 500 to 7000 ms. Any wait longer than the shortest timeout")
	require.Empty(t, ask(t, led, "prevote=true", few).OutageRule())
}

func TestTheSettingsOfSideAAreThoseInEffect(t *testing.T) {
	t.Parallel()
	const timers = "with an election timeout of 150 ms, with a heartbeat every 50 ms"
	require.Equal(t, "Side A runs with three nodes, "+timers+" and with a network delay of 10 to 20 ms.", compare.SettingsOfA(parse(t, led)))
	require.Regexp(t, "^Side A runs with a single node, with PreVote, "+timers+", .* with disk writes of .* and with “async-storage-writes=true”.$",
		compare.SettingsOfA(parse(t, "add-nodes 1 voters=(1) prevote=true async-storage-writes=true\n")))
}
