package cli

import (
	"io"
	"path/filepath"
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
		line := ProgressLine{name: "find", terminal: &terminal}
		line.Update("run %d of %d", 1, 5000)
		line.Update("run %d of %d", 2, 5000) // too soon
		time.Sleep(time.Second)
		line.Update("run %d of %d", 3, 5000)
		line.Clear()
		require.Equal(t, "\rfind: run 1 of 5000\rfind: run 3 of 5000\r"+strings.Repeat(" ", 21)+"\r", terminal.String())
	})
}

func TestProgressIsShownOnlyOnATerminal(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		line := NewProgressLine("a.txt", &out)
		line.ShowEventCount(5000)
		line.Clear()
		require.Empty(t, out.String())
		line.terminal = &out
		for _, events := range []int{0, 4999, 5000, 5000} {
			line.ShowEventCount(events)
		}
		line.Clear()
		require.Equal(t, "\ra.txt: 5000 events\r"+strings.Repeat(" ", 20)+"\r", out.String())
	})
}

func TestProgressEscapesTheName(t *testing.T) {
	t.Parallel()
	require.Equal(t, filepath.Join("a", `\x1b[2J`), NewProgressLine(filepath.Join("a", "\x1b[2J"), io.Discard).name)
}
