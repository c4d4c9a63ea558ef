package main

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestFindLosingMove(t *testing.T) {
	t.Parallel()
	const text = "glassraft 1\nchallenge Try.\nadd-nodes 3 voters=(1,2,3)\nreach Lead | leader = S1\n" +
		"allow once campaign any\nallow stabilize\n"
	answer, err := findLosingMove(text + "result\n  campaign 2\n  stabilize\n")
	require.NoError(t, err)
	require.Equal(t, "1", string(answer))
	_, err = findLosingMove(text)
	require.ErrorContains(t, err, "no result")
}
