package core

import (
	"fmt"
	"math"
	"reflect"
	"slices"
	"strings"
	"unsafe"

	"go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"glassraft/fsm"
	"glassraft/memstore"
)

// CloneDifference compares every field of a cluster and its copy, in all packages. It
// reports where they differ, where they share mutable values, and where their pointers
// are connected differently; "" if the copy is exact.
func CloneDifference(original, clone *Cluster) string {
	w := walker{twin: map[place]unsafe.Pointer{}}
	w.walk("cluster", reflect.ValueOf(original).Elem(), reflect.ValueOf(clone).Elem())
	return strings.Join(w.found, "\n")
}

type walker struct {
	// twin maps each place in the original to its counterpart in the copy.
	twin  map[place]unsafe.Pointer
	found []string
}

type place struct {
	at unsafe.Pointer
	of reflect.Type
}

// immutable holds the types whose values never change, and how to compare two values.
var immutable = map[reflect.Type]func(a, b reflect.Value) bool{
	reflect.TypeFor[*raftpb.Entry]():     equalMessages[raftpb.Entry],
	reflect.TypeFor[*raftpb.Snapshot]():  equalMessages[raftpb.Snapshot],
	reflect.TypeFor[*raftpb.HardState](): equalMessages[raftpb.HardState],
	reflect.TypeFor[*Message]():          equalEnvelopes,
	reflect.TypeFor[*Operation]():        equalOperations,
	reflect.TypeFor[[]byte]():            equalTexts,
	reflect.TypeFor[[]HandleID]():        equalTexts,
	reflect.TypeFor[Membership]():        equalTexts,
	reflect.TypeFor[*memstore.Lineage](): bothThere, // nothing in a run depends on its address
	reflect.TypeFor[*fsm.Version]():      bothThere,
	reflect.TypeFor[*diskContent]():      equalContents,
}

// The values come from unexported fields, which reflection does not return, so this uses
// their addresses.
func equalMessages[T any](a, b reflect.Value) bool {
	one, two := any((*T)(a.UnsafePointer())), any((*T)(b.UnsafePointer()))
	return a.IsNil() == b.IsNil() && proto.Equal(one.(proto.Message), two.(proto.Message))
}

func equalEnvelopes(a, b reflect.Value) bool {
	one, two := (*Message)(a.UnsafePointer()), (*Message)(b.UnsafePointer())
	return one.ID == two.ID && one.Sent == two.Sent && one.Origin == two.Origin && one.Due == two.Due && one.Held == two.Held && one.Lost() == two.Lost() &&
		slices.Equal(one.Handles, two.Handles) && proto.Equal(one.Raft, two.Raft)
}

func equalOperations(a, b reflect.Value) bool {
	one, two := (*Operation)(a.UnsafePointer()), (*Operation)(b.UnsafePointer())
	return one.ID == two.ID && one.Queued == two.Queued && one.Due == two.Due && one.String() == two.String() &&
		slices.EqualFunc(one.Responses(), two.Responses(), func(m, n *raftpb.Message) bool { return proto.Equal(m, n) })
}

func equalContents(a, b reflect.Value) bool {
	one, two := (*diskContent)(a.UnsafePointer()), (*diskContent)(b.UnsafePointer())
	return one.applied == two.applied && one.membership.Equal(two.membership) && string(one.machine) == string(two.machine) &&
		contentOf(one.store) == contentOf(two.store)
}

// contentOf returns everything on a disk, as text.
func contentOf(store *memstore.Store) string {
	hard, _, err := store.InitialState()
	panicOnStorageError(err)
	snapshot, err := store.Snapshot()
	panicOnStorageError(err)
	purged, last := store.LogState()
	var entries []*raftpb.Entry
	if purged != last {
		entries, err = store.Entries(uint64(purged.Index)+1, uint64(last.Index)+1, math.MaxUint64)
		panicOnStorageError(err)
	}
	return fmt.Sprint(hard, snapshot, purged, entries)
}

func bothThere(a, b reflect.Value) bool { return a.IsNil() == b.IsNil() }

func equalTexts(a, b reflect.Value) bool { return fmt.Sprint(a) == fmt.Sprint(b) }

func (w *walker) report(path, format string, args ...any) {
	w.found = append(w.found, path+": "+fmt.Sprintf(format, args...))
}

// met records that b in the copy corresponds to a in the original. It returns false if
// this was known already or is wrong.
func (w *walker) met(path string, a, b unsafe.Pointer, of reflect.Type) bool {
	if before, known := w.twin[place{a, of}]; known {
		if before != b {
			w.report(path, "is another %v in the copy than elsewhere", of)
		}
		return false
	}
	w.twin[place{a, of}] = b
	// Nothing changes what raft has queued; see TestQueuedMessagesNeverChange.
	isQueued := of == reflect.TypeFor[raftpb.Message]() || of.Name() == "readIndexRequest"
	if a == b && !isQueued {
		w.report(path, "shares a %v", of)
	}
	return a != b
}

func (w *walker) walk(path string, a, b reflect.Value) {
	if a.Type() != b.Type() {
		w.report(path, "%v became %v", a.Type(), b.Type())
		return
	}
	switch {
	case a.Type() == reflect.TypeFor[Effects](), a.Type() == reflect.TypeFor[[]Message](): // the last effects and the blank messages are not part of the state
		if b.Cap() > 0 && a.Pointer() == b.Pointer() {
			w.report(path, "shares its array")
		}
		return
	case a.Type() == reflect.TypeFor[map[string]*strings.Builder](): // the store's buffers for appends are not part of the state
		if !b.IsNil() && a.Pointer() == b.Pointer() {
			w.report(path, "shares its map")
		}
		return
	case strings.HasSuffix(path, ".store.borrowsLineage"): // it says which of two disks is the copy
		return
	case immutable[a.Type()] != nil:
		if !immutable[a.Type()](a, b) {
			w.report(path, "%v became %v", a, b)
		}
		return
	}
	switch a.Kind() {
	case reflect.Pointer:
		w.walkPointer(path, a, b)
	case reflect.Struct:
		for i := range a.NumField() {
			w.walkPart(path+"."+a.Type().Field(i).Name, a.Field(i), b.Field(i))
		}
	case reflect.Array:
		for i := range a.Len() {
			w.walkPart(fmt.Sprintf("%s[%d]", path, i), a.Index(i), b.Index(i))
		}
	case reflect.Slice:
		w.walkSlice(path, a, b)
	case reflect.Map:
		w.walkMap(path, a, b)
	case reflect.Interface:
		if a.IsNil() || b.IsNil() {
			w.same(path, a.IsNil(), b.IsNil())
			return
		}
		w.walk(path, a.Elem(), b.Elem())
	case reflect.Func:
		w.same(path, a.Pointer(), b.Pointer())
	case reflect.Bool:
		w.same(path, a.Bool(), b.Bool())
	case reflect.String:
		w.same(path, a.String(), b.String())
	case reflect.Chan, reflect.UnsafePointer:
		w.report(path, "nothing is known of a %v", a.Type())
	default:
		if !a.Equal(b) {
			w.report(path, "%v became %v", a, b)
		}
	}
}

func (w *walker) same(path string, a, b any) {
	if a != b {
		w.report(path, "%v became %v", a, b)
	}
}

// walkPart also records the address of a field, because pointers may refer to it.
// Elements of slices are different: nothing points to them, and slices may overlap in the
// original but not in the copy, because raft's unsaved entries may be a part of a
// message's entries.
func (w *walker) walkPart(path string, a, b reflect.Value) {
	if a.CanAddr() && b.CanAddr() && a.Type().Size() > 0 {
		w.met(path, a.Addr().UnsafePointer(), b.Addr().UnsafePointer(), a.Type())
	}
	w.walk(path, a, b)
}

func (w *walker) walkPointer(path string, a, b reflect.Value) {
	if a.IsNil() || b.IsNil() {
		w.same(path, a.IsNil(), b.IsNil())
		return
	}
	if !w.met(path, a.UnsafePointer(), b.UnsafePointer(), a.Type().Elem()) {
		return
	}
	if a.Type() == reflect.TypeFor[*raftpb.Message]() {
		one, two := (*raftpb.Message)(a.UnsafePointer()), (*raftpb.Message)(b.UnsafePointer())
		w.same(path, proto.Equal(one, two), true)
		if one.GetType() == raftpb.MsgApp {
			path += ".MsgApp"
		}
		w.walkSlice(path+".Entries", reflect.ValueOf(one.Entries), reflect.ValueOf(two.Entries))
		return
	}
	w.walk(path, a.Elem(), b.Elem())
}

func (w *walker) walkSlice(path string, a, b reflect.Value) {
	if a.IsNil() != b.IsNil() || a.Len() != b.Len() {
		w.report(path, "%d elements (nil: %t) became %d (nil: %t)", a.Len(), a.IsNil(), b.Len(), b.IsNil())
		return
	}
	// Disks share the pages of their log on purpose. Clusters that deliver the same
	// message share the array of its entries, which is full, so appending to it allocates
	// a new one. A node that becomes the leader sends parts of that array on.
	mayBeDelivered := strings.HasSuffix(path, ".unstable.entries") || strings.HasSuffix(path, ".MsgApp.Entries")
	isFull := a.Cap() == a.Len() && b.Cap() == b.Len()
	known := strings.Contains(path, ".store.entries.") || mayBeDelivered && isFull
	known = known || a.Type() == reflect.TypeFor[[]*Operation]() && b.Cap() == b.Len() // see operationQueue
	if b.Cap() > 0 && a.Pointer() == b.Pointer() && !known {
		w.report(path, "shares its array")
	}
	for i := range a.Len() {
		w.walk(fmt.Sprintf("%s[%d]", path, i), a.Index(i), b.Index(i))
	}
}

func (w *walker) walkMap(path string, a, b reflect.Value) {
	if a.IsNil() != b.IsNil() || a.Len() != b.Len() {
		w.report(path, "%d keys (nil: %t) became %d (nil: %t)", a.Len(), a.IsNil(), b.Len(), b.IsNil())
		return
	}
	if !a.IsNil() && a.Pointer() == b.Pointer() {
		w.report(path, "shares its map")
	}
	for keys := a.MapRange(); keys.Next(); {
		at := fmt.Sprintf("%s[%v]", path, keys.Key())
		if value := b.MapIndex(keys.Key()); value.IsValid() {
			w.walk(at, keys.Value(), value)
		} else {
			w.report(at, "is gone")
		}
	}
}
