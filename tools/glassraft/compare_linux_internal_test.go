package main

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCompareShowsItsProgressOnATerminal(t *testing.T) {
	t.Parallel()
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0) // A new pseudoterminal echoes what is written to it.
	require.NoError(t, err)
	defer terminal.Close()
	args := []string{"compare", sideFile(t, "crash.txt", "crash $leader\n"), "-with", "nodes=5", "-repeats", "5"}
	require.Zero(t, program.Run(t.Context(), args, io.Discard, terminal))
	fmt.Fprint(terminal, "#")
	shown, err := bufio.NewReader(terminal).ReadString('#')
	require.NoError(t, err)
	require.Contains(t, shown, "compare: 0 of 5 repeats")
}
