package cli

import (
	"errors"
	"fmt"
)

// Exit statuses.
const (
	StatusOK          = 0
	StatusFailed      = 1   // The input was understood, but the work failed.
	StatusUsage       = 2   // The command line or an input file could not be understood.
	StatusUndecided   = 3   // The answer is neither yes nor no.
	StatusInterrupted = 130 // A signal ended the work early; shells report SIGINT in the same way.
)

// ErrUsage marks errors in the command line or an input file, as opposed to failed work.
var ErrUsage = errors.New("bad usage")

// ErrInterrupted means that a signal ended the work.
var ErrInterrupted = errors.New("interrupted")

// ErrReported leads to exit status 1 without a message, because everything has been printed.
var ErrReported = errors.New("already reported")

// ErrUndecided is like ErrReported, with exit status 3.
var ErrUndecided = errors.New("undecided")

// UsageError returns an error that leads to exit status 2.
func UsageError(format string, args ...any) error {
	return &badUsageError{fmt.Sprintf(format, args...)}
}

type badUsageError struct{ text string }

func (e *badUsageError) Error() string { return e.text }

func (e *badUsageError) Unwrap() error { return ErrUsage }
