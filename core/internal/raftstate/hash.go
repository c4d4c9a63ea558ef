package raftstate

import (
	"reflect"
	"slices"

	"go.etcd.io/raft/v3/tracker"

	"glassraft/core/internal/splitmix"
)

// Hash is a running hash of raft's state and messages. Each method returns the hash with its argument added. The zero
// value is the hash of nothing.
type Hash uint64

// AddUint adds a number.
func (h Hash) AddUint(word uint64) Hash {
	return Hash(splitmix.Sum(uint64(h), 0, word, 0, 0))
}

// AddBool adds a boolean.
func (h Hash) AddBool(b bool) Hash {
	if b {
		return h.AddUint(1)
	}
	return h.AddUint(0)
}

// AddBytes adds the length of the slice and its bytes.
func (h Hash) AddBytes(b []byte) Hash {
	h = h.AddUint(uint64(len(b)))
	for chunk := range slices.Chunk(b, 8) {
		word := uint64(0)
		for _, each := range chunk {
			word = word<<8 | uint64(each)
		}
		h = h.AddUint(word)
	}
	return h
}

// AddNode adds everything that a node has in memory, except for its timers.
func (h Hash) AddNode(a Accessor) Hash { return h.AddValue(a.node) }

// AddValue adds a value and everything that it refers to, including unexported fields. It skips functions, interfaces and
// protobuf's internal fields. The value must have no cycles.
func (h Hash) AddValue(value any) Hash { return h.walk(reflect.ValueOf(value)) }

// walk adds a value recursively. It uses reflection, so that it cannot miss a field that the library adds.
func (h Hash) walk(v reflect.Value) Hash {
	switch v.Kind() {
	case reflect.Bool:
		return h.AddBool(v.Bool())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		return h.AddUint(uint64(v.Int()))
	case reflect.Uint, reflect.Uint8, reflect.Uint16, reflect.Uint32, reflect.Uint64:
		return h.AddUint(v.Uint())
	case reflect.String:
		return h.AddBytes([]byte(v.String()))
	case reflect.Pointer:
		if v.IsNil() {
			return h.AddUint(0)
		}
		return h.AddUint(1).walk(v.Elem())
	case reflect.Slice, reflect.Array:
		if v.Kind() == reflect.Slice && v.Type().Elem().Kind() == reflect.Uint8 {
			return h.AddBytes(v.Bytes())
		}
		h = h.AddUint(uint64(v.Len()))
		for i := range v.Len() {
			h = h.walk(v.Index(i))
		}
	case reflect.Map:
		sum := Hash(0) // add the hashes, so that the order of iteration does not matter
		for entries := v.MapRange(); entries.Next(); {
			sum += Hash(0).walk(entries.Key()).walk(entries.Value())
		}
		return h.AddUint(uint64(sum))
	case reflect.Struct:
		return h.walkStruct(v)
	}
	return h
}

func (h Hash) walkStruct(v reflect.Value) Hash {
	if v.Type() == reflect.TypeFor[tracker.Inflights]() {
		return h.walkInflights(v)
	}
	skipped := skippedFields[v.Type()]
	for i := range v.NumField() {
		if skipped&(1<<i) == 0 {
			h = h.walk(v.Field(i))
		}
	}
	return h
}

// walkInflights adds only the live part of the ring buffer of unacknowledged messages. The rest holds stale values.
func (h Hash) walkInflights(v reflect.Value) Hash {
	start, count, buffer := int(v.FieldByName("start").Int()), int(v.FieldByName("count").Int()), v.FieldByName("buffer")
	size := int(v.FieldByName("size").Int())
	h = h.AddUint(uint64(count))
	for i := range count {
		h = h.walk(buffer.Index((start + i) % size))
	}
	return h
}

var (
	timerFields    = []string{"electionElapsed", "heartbeatElapsed", "randomizedElectionTimeout"}
	protobufFields = []string{"state", "sizeCache", "unknownFields"}
)

// skippedFields has a bit mask of the fields that are not hashed, for each struct type that a node refers to. Comparing
// the names at each call would take longer than the hashing.
var skippedFields = findSkippedFields(map[reflect.Type]uint64{}, reflect.TypeFor[rawNode]())

// findSkippedFields adds the masks for t and the types that it refers to.
func findSkippedFields(masks map[reflect.Type]uint64, t reflect.Type) map[reflect.Type]uint64 {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Array, reflect.Map:
		findSkippedFields(masks, t.Elem())
	case reflect.Struct:
		if _, seen := masks[t]; seen {
			break
		}
		masks[t] = 0
		names := protobufFields
		if t == reflect.TypeFor[raftState]() { // here the field "state" is the node's role, not protobuf's, and must be hashed
			names = timerFields
		}
		for i := range t.NumField() {
			if f := t.Field(i); slices.Contains(names, f.Name) {
				masks[t] |= 1 << i
			} else {
				findSkippedFields(masks, f.Type)
			}
		}
	}
	return masks
}
