package record

import (
	"bufio"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/require"
)

func TestAllReadsCountTowardsTheSizeOfAFile(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]error{"abc": nil, "abcd": errFileBytes} {
		_, err := io.ReadAll(&limitedReader{from: iotest.OneByteReader(strings.NewReader(text)), read: fileBytesMax - 3})
		require.ErrorIs(t, err, want, text)
	}
}

func TestAFileEndsAtTheLimitOfLines(t *testing.T) {
	t.Parallel()
	for name, row := range map[string]struct {
		lines, items int // read before the text
		text         string
		want         error
	}{
		"the last lines fit": {linesMax - 2, linesMax - 2, "a\nb\n", io.EOF},
		"a line too many":    {linesMax - 2, 0, "a\nb\nc\n", errLines},
		"an item too many":   {0, linesMax - 2, "a\nb\nc\n", errLines},
	} {
		s := newSplitter(strings.NewReader(row.text))
		s.lines, s.last = row.lines, row.items
		require.True(t, s.next(new(item)), name)
		require.True(t, s.next(new(item)), name)
		require.False(t, s.next(new(item)), name)
		require.ErrorIs(t, s.err, row.want, name)
	}
}

// zeros is an endless source of zero bytes.
type zeros struct{}

func (zeros) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

// The splitter has no decoder here, because decoding a gigabyte takes seconds.
func TestAnEndlessLineIsRefusedAndNotKept(t *testing.T) {
	t.Parallel()
	s := splitter{from: bufio.NewReaderSize(io.LimitReader(zeros{}, skippedBytesMax+1), bufferBytes)}
	require.False(t, s.appendLine())
	require.ErrorIs(t, s.err, errLineBytes)
	require.LessOrEqual(t, len(s.text), lineBytesMax+bufferBytes)
}
