package transcript

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
)

func TestPrinterStopsAtTheFirstTextThatDoesNotFit(t *testing.T) {
	for limit, want := range map[int]string{1: "", 2: "a\n", 8: "a\n", 9: "a\n  bcde\n", 10: "a\n  bcde\nf"} {
		p := Printer{text: &strings.Builder{}, bytesLeft: limit}
		p.Write("a\n")
		require.NoError(t, p.Indented(func() error { p.Write("bcde\n"); return nil }))
		p.Write("f")
		text, _ := p.Take()
		require.Equal(t, want, text, "within %d bytes", limit)
		require.Equal(t, limit < 10, p.full)
	}
}

func TestPrinterIndentsTheExplainedTextToo(t *testing.T) {
	p := Printer{text: &strings.Builder{}, explained: &strings.Builder{}, bytesLeft: 100}
	p.Write("a\n")
	require.NoError(t, p.Indented(func() error { p.Write("b\n"); p.WriteExplained("# why\n"); return nil }))
	text, explained := p.Take()
	require.Equal(t, "a\n  b\n", text)
	require.Equal(t, "a\n  b\n  # why\n", explained)
}

func TestReadyBytesCountsEveryListOfEntries(t *testing.T) {
	entries := func(bytes int) []*raftpb.Entry { return []*raftpb.Entry{{Data: make([]byte, bytes)}} }
	require.Equal(t, 7, readyBytes(raft.Ready{Entries: entries(1), CommittedEntries: entries(2), Messages: []*raftpb.Message{{Entries: entries(4)}}}))
}

func TestStartDiscardsOutputThatWasNotTaken(t *testing.T) {
	p := NewPrinter(false)
	p.Explain()
	p.Start(100)
	p.Write("a")
	p.Start(100)
	text, explained := p.Take()
	require.Empty(t, text+explained)
}
