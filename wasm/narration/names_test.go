package narration_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"glassraft/fsm"
	"glassraft/wasm/narration"
)

func TestEveryVerbHasItsOwnName(t *testing.T) {
	t.Parallel()
	names, labels := map[string]fsm.Verb{}, map[string]fsm.Verb{}
	for _, verb := range fsm.Verbs() {
		command := fsm.Command{Verb: verb, Key: "x", Old: "1", Value: "2"}
		name := narration.RequestName("@c1/1 " + command.String())
		require.NotContains(t, names, name, verb)
		require.NotContains(t, labels, command.Label(), verb)
		names[name], labels[command.Label()] = verb, verb
	}
}
