package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestProgressShowsTheFirstStepAtOnce(t *testing.T) {
	t.Parallel()
	var terminal strings.Builder
	bar := progressLine{name: "find", terminal: &terminal}
	bar.update("run %d of %d", 1, 5000)
	bar.update("run %d of %d", 2, 5000) // too soon
	bar.clear()
	require.Equal(t, "\rfind: run 1 of 5000\r\x1b[K", terminal.String())
}
