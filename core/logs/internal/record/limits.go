package record

import (
	"errors"
	"io"
)

// Limits for one file, so that reading a device, an endless pipe or a gzip bomb comes to an end.
const (
	fileBytesMax = 4 << 30 // applies both before and after decompression
	linesMax     = 20_000_000
	// skippedBytesMax limits the length of a line, including the part that is skipped. It is large because,
	// if logrotate truncates a file that is in use, the first line begins with as many zero bytes as the
	// file had.
	skippedBytesMax = 1 << 30
)

var (
	errFileBytes = errors.New("more than 4 GiB in one file (cut out the hours around the trouble)")
	errLines     = errors.New("more than 20 million lines in one file (cut out the hours around the trouble)")
	errLineBytes = errors.New("a line of more than 1 GiB (is this a log?)")
)

// limitedReader fails after fileBytesMax bytes.
type limitedReader struct {
	from io.Reader
	read int64
}

func (l *limitedReader) Read(p []byte) (int, error) {
	if l.read > fileBytesMax {
		return 0, errFileBytes
	}
	n, err := l.from.Read(p)
	l.read += int64(n)
	return n, err
}
