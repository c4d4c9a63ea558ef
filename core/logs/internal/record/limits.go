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
	// heldBytesMax limits input that must be held in memory: a log that needs reordering, or a zip archive that is not
	// seekable.
	heldBytesMax = 256 << 20
	membersMax   = 100_000 // files in an archive, including those that are not logs
	nestingMax   = 3       // archives in archives
)

var (
	errFileBytes = errors.New("more than 4 GiB in one file (keep only the hours around the problem)")
	errLines     = errors.New("more than 20 million lines in one file (keep only the hours around the problem)")
	errLineBytes = errors.New("a line of more than 1 GiB (is this a log?)")
	errHeldBytes = errors.New("more than 256 MiB in an export, or in a log with the newest line first (export fewer hours, or reverse the log with tac)")
	errZipBytes  = errors.New("a zip archive of more than 256 MiB (unpack it with unzip FILE)")
	errMembers   = errors.New("more than 100000 files in one archive (unpack only the logs)")
	errNesting   = errors.New("it has too many nested layers of compression or archives (unpack it first)")
)

// limitedReader fails after fileBytesMax bytes. It repeats its first error, because bufio.Reader.Peek forgets errors.
type limitedReader struct {
	from io.Reader
	read int64
	err  error
}

func (l *limitedReader) Read(p []byte) (int, error) {
	if l.err == nil && l.read > fileBytesMax {
		l.err = errFileBytes
	}
	if l.err != nil {
		return 0, l.err
	}
	n, err := l.from.Read(p)
	l.read, l.err = l.read+int64(n), err
	return n, err
}
