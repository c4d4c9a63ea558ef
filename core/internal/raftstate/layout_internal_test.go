package raftstate

import (
	"reflect"
	"slices"
	"testing"
	"unsafe"

	"github.com/stretchr/testify/require"
	"go.etcd.io/raft/v3/tracker"
)

// This test fails if the library adds, removes, moves or retypes a field, or if a plain
// field becomes a reference.
func TestLayoutMatchesThePinnedLibrary(t *testing.T) {
	t.Parallel()
	require.NoError(t, CheckLayout())
}

// sample stands for a type of the library.
type sample struct {
	Term  uint64
	tick  func()
	votes map[uint64]bool
	log   *struct{ entries []int }
}

func TestLayoutCheckNamesTheChangedField(t *testing.T) {
	t.Parallel()
	for _, row := range []struct {
		name   string
		mirror any
		text   string
	}{
		{"nothing did", struct {
			Term  uint64
			tick  func()
			votes map[uint64]bool
			log   *struct{ entries []int }
		}{}, ""},
		{"a field is new", struct {
			Term  uint64
			tick  func()
			votes map[uint64]bool
		}{}, "R.log is new"},
		{"a field is gone", struct {
			Term  uint64
			tick  func()
			votes map[uint64]bool
			log   *struct{ entries []int }
			acks  int
		}{}, "R.acks is missing"},
		{"a field is renamed", struct {
			Term  uint64
			step  func()
			votes map[uint64]bool
			log   *struct{ entries []int }
		}{}, "R.tick at 8 was .step at 8"},
		{"a number became a function", struct {
			Term  uint64
			tick  uint64
			votes map[uint64]bool
			log   *struct{ entries []int }
		}{}, "R.tick is a func(), was a uint64"},
		{"a map is of another type", struct {
			Term  uint64
			tick  func()
			votes map[uint64]int
			log   *struct{ entries []int }
		}{}, "R.votes is a map[uint64]bool, was a map[uint64]int"},
		{"something changed further down", struct {
			Term  uint64
			tick  func()
			votes map[uint64]bool
			log   *struct{ entries []uint }
		}{}, "R.log.entries is a int, was a uint"},
	} {
		t.Run(row.name, func(t *testing.T) {
			t.Parallel()
			err := compareLayout(reflect.TypeOf(sample{tick: nil, votes: nil, log: nil}), reflect.TypeOf(row.mirror), "R")
			if row.text == "" {
				require.NoError(t, err)
				return
			}
			require.EqualError(t, err, "raft's internals changed: "+row.text)
			require.ErrorIs(t, err, ErrLibraryChanged)
		})
	}
}

func TestLayoutCheckFindsUnknownReferences(t *testing.T) {
	t.Parallel()
	require.NoError(t, checkReferences[sample]("tick", "votes", "log"))
	require.NoError(t, checkReferences[struct {
		a [3]struct{ b uint64 }
		c string
	}]())
	err := checkReferences[sample]("tick", "log")
	require.ErrorIs(t, err, ErrLibraryChanged)
	require.EqualError(t, err, "raft's internals changed: raftstate.sample refers to others by tick votes log, did by tick log")
	for _, unknown := range []reflect.Type{
		reflect.TypeFor[any](), reflect.TypeFor[unsafe.Pointer](), reflect.TypeFor[[]int](), reflect.TypeFor[struct{ p *int }](),
		reflect.ChanOf(reflect.BothDir, reflect.TypeFor[int]()), reflect.TypeFor[[2][]int](),
	} {
		require.False(t, isValueType(unknown), "%v", unknown)
	}
}

// Clone relies on the library's Inflights.Clone and on the shape of its types.
func TestInflightsOfTheLibraryCloneThemselves(t *testing.T) {
	t.Parallel()
	one := tracker.NewInflights(3, 0)
	one.Add(1, 10)
	two := one.Clone()
	one.Add(2, 10)
	two.FreeLE(1)
	require.Equal(t, []int{2, 0}, []int{one.Count(), two.Count()})
	require.True(t, slices.Equal([]reflect.Kind{reflect.Int, reflect.Int, reflect.Uint64, reflect.Int, reflect.Uint64, reflect.Slice},
		kindsOf(reflect.TypeFor[tracker.Inflights]())))
}

func kindsOf(t reflect.Type) []reflect.Kind {
	list := make([]reflect.Kind, t.NumField())
	for i := range list {
		list[i] = t.Field(i).Type.Kind()
	}
	return list
}

// This test is not parallel, because it replaces errLayout.
func TestNoAccessAfterALayoutChange(t *testing.T) {
	defer func(err error) { errLayout = err }(errLayout)
	errLayout = ErrLibraryChanged
	_, err := NewAccessor(nil)
	require.ErrorIs(t, err, ErrLibraryChanged)
	_, err = Clone(nil, nil, nil)
	require.ErrorIs(t, err, ErrLibraryChanged)
}
