package stack

import (
	"errors"
	"runtime"
	"strconv"
	"strings"
)

// Calls are the calls that led to a panic, the innermost first.
type Calls []runtime.Frame

// OfMachine returns the calls from a state machine's panic down to the method that the engine called.
func OfMachine() Calls {
	calls := ofPanic()
	for i, call := range calls {
		if isMachineCaller(call.Function) {
			return calls[:i]
		}
	}
	return calls
}

// isMachineCaller reports whether a function belongs to one of the packages that call state machines.
func isMachineCaller(function string) bool {
	return strings.HasPrefix(function, "glassraft/core.") || strings.HasPrefix(function, "glassraft/core/internal/machine.")
}

// OfLibrary returns the calls from a run-time error, such as a nil pointer dereference, down to the outermost function
// of etcd/raft. It returns nil for any other panic, because searching the source for its message finds the place.
func OfLibrary(recovered any) Calls {
	if _, is := recovered.(runtime.Error); !is {
		return nil
	}
	calls := ofPanic()
	for end := len(calls); end > 0; end-- {
		if strings.HasPrefix(calls[end-1].Function, "go.etcd.io/raft/") {
			return calls[:end]
		}
	}
	return calls[:min(len(calls), 1)] // The driver itself panicked, on a value that etcd/raft returned.
}

// IsPanicking reports whether the caller was reached from a deferred call during a panic.
func IsPanicking() bool { return len(ofPanic()) > 0 }

// ofPanic returns the calls that led to the current panic, without those in which the runtime raises it.
func ofPanic() Calls {
	const callsMax = 64
	pcs := make([]uintptr, callsMax)
	frames := runtime.CallersFrames(pcs[:runtime.Callers(0, pcs)])
	var calls Calls
	for more, panicked := true, false; more; {
		var f runtime.Frame
		f, more = frames.Next()
		inRuntime := strings.HasPrefix(f.Function, "runtime.") || strings.HasPrefix(f.Function, "internal/runtime/")
		if panicked && (len(calls) > 0 || !inRuntime) {
			calls = append(calls, f)
		}
		panicked = panicked || f.Function == "runtime.gopanic"
	}
	return calls
}

// String returns two indented lines for each call: its function, and its file and line.
func (c Calls) String() string {
	lines := make([]string, len(c))
	for i, call := range c {
		lines[i] = "\t" + call.Function + "\n\t\t" + fileAndLine(call)
	}
	return strings.Join(lines, "\n")
}

// Brief returns the first and the last call as a phrase: "at list.go:7, called from machine.go:40".
func (c Calls) Brief() string {
	switch len(c) {
	case 0:
		return "in the call itself" // a method was called on a nil value
	case 1:
		return "at " + fileAndLine(c[0])
	}
	return "at " + fileAndLine(c[0]) + ", called from " + fileAndLine(c[len(c)-1])
}

func fileAndLine(call runtime.Frame) string {
	return call.File[strings.LastIndexByte(call.File, '/')+1:] + ":" + strconv.Itoa(call.Line)
}

// Error is an error that was caused by a panic. Its text leaves out the stack, because it may appear in a script's
// output.
type Error interface {
	error
	Stack() string
}

// In returns the stack of the Error that err wraps, or "".
func In(err error) string {
	if e, is := errors.AsType[Error](err); is {
		return e.Stack()
	}
	return ""
}
