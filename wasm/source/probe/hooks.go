package probe

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"go.etcd.io/raft/v3/raftpb"
)

// At records the start of a function or a line. It returns true, so that it can stand in front of a condition.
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

// Values records the values of consecutive sites.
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

// Leave records the results of a function, and its end. If the function has recovered a panic to pass it here, Leave records that
// instead, and panics again with the same value.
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

// Sorted walks a map by key. Go allows any order, and this one makes the steps the same each time.
func Sorted[M ~map[K]V, K cmp.Ordered, V any](m M) iter.Seq2[K, V] {
	return func(yield func(K, V) bool) {
		for _, k := range slices.Sorted(maps.Keys(m)) {
			if v, there := m[k]; there && !yield(k, v) {
				return
			}
		}
	}
}
