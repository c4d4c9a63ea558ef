package probe

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// At records the start of a function or a line. It always returns true, so that the traced copy can put it in front of
// a condition with &&.
//
//go:noinline
func At(site int) bool {
	if onStep != nil {
		onStep(Step{Site: site})
	}
	return true
}

// Value records a value and returns it.
func Value[T any](site int, v T) T {
	if Recording {
		Values(site, v)
	}
	return v
}

// Values records the first value for site, the second for site+1, and so on.
//
//go:noinline
func Values(site int, values ...any) {
	for i, v := range values {
		if !Recording {
			return
		}
		if onBool != nil {
			if holds, is := v.(bool); is && site > 0 {
				onBool(site+i, holds)
			}
			continue
		}
		message, _ := v.(*raftpb.Message)
		saved := onStep
		Recording, onStep = false, nil // A String method may call traced functions.
		text := format(v)
		Recording, onStep = true, saved
		onStep(Step{Site: site + i, Value: text, Message: message})
	}
}

// Leave records a function's results and its return. The traced copy defers it and passes the result of recover. If
// that is not nil, Leave records the panic instead, and panics again with the same value.
//
//go:noinline
func Leave(recovered any, site int, results ...any) {
	if recovered != nil {
		Values(Panicked, recovered)
		panic(recovered)
	}
	Values(site, results...)
	At(Returned)
}

// Sorted iterates over a map in key order. The traced copy uses it to range over maps, so that recordings are
// repeatable. That is a legal execution of the library, because Go allows any order.
func Sorted[M ~map[K]V, K cmp.Ordered, V any](m M) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for _, k := range slices.Sorted(maps.Keys(m)) {
			if v, there := m[k]; there && !yield(k, v) {
				return
			}
		}
	}
}
