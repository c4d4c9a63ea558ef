package transaction

import (
	"errors"
	"fmt"
	"runtime/debug"

	"glassraft/core/say"
)

// Runner runs a function completely or not at all. Transactions can be nested.
type Runner func(do func() error) error

// NoRollback marks an error so that it is reported without a rollback. Use it if the work done so far should stay, or if the
// page already explains the error. It returns nil for nil.
func NoRollback(err error) error {
	if err == nil {
		return nil
	}
	return noRollbackError{err}
}

// Split returns err in one of its two results, and nil in the other. If NoRollback has marked err, report holds it
// without the mark. Otherwise rollback holds it.
func Split(err error) (rollback, report error) {
	if marked, is := errors.AsType[noRollbackError](err); is {
		return nil, marked.error
	}
	return err, nil
}

type noRollbackError struct{ error }

func (e noRollbackError) Unwrap() error { return e.error }

// Panic is a recovered panic: a bug in Glassraft.
type Panic struct {
	Cause any
	Stack string // the stack trace of the panic
}

// Recovered turns the value returned by recover into a Panic, or returns nil if there was no panic.
// Call it in the deferred function, while the stack is still there.
func Recovered(cause any) *Panic {
	if cause == nil {
		return nil
	}
	return &Panic{Cause: cause, Stack: string(debug.Stack())}
}

func (p *Panic) Error() string {
	return say.Fill("a fault of Glassraft itself: {cause}", fmt.Sprint(p.Cause))
}
