package main

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestProgressShowsTheFirstUpdateAtOnceAndThrottlesTheRest(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var terminal strings.Builder
		line := progressLine{name: "find", terminal: &terminal}
		line.update("run %d of %d", 1, 5000)
		line.update("run %d of %d", 2, 5000) // too soon
		time.Sleep(time.Second)
		line.update("run %d of %d", 3, 5000)
		line.clear()
		require.Equal(t, "\rfind: run 1 of 5000\rfind: run 3 of 5000\r\x1b[K", terminal.String())
	})
}

func TestProgressIsShownOnlyOnATerminal(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		line := newProgressLine("a.txt", &out)
		line.showEventCount(5000)
		line.clear()
		require.Empty(t, out.String())
		line.terminal = &out
		for _, events := range []int{0, 4999, 5000, 5000} {
			line.showEventCount(events)
		}
		line.clear()
		require.Equal(t, "\ra.txt: 5000 events\r\x1b[K", out.String())
	})
}
