//lint:file-ignore U1000 The mirrors must declare every field of the library's structs, even those that no code names.

package raftstate

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/raftpb"
	"go.etcd.io/raft/v3/tracker"
)

// ErrLibraryChanged means that raft's fields differ from those of the pinned version.
var ErrLibraryChanged = errors.New("raft's internals changed")

// These types mirror the library's structs, with the same field names, types and offsets, so that a pointer to a
// library struct can be cast to a pointer to its mirror. Reflection alone would need no mirrors, but it would be
// slow, and Clone would have to guess how to copy each field.
type (
	// rawNode mirrors raft.RawNode.
	rawNode struct {
		raft               *raftState
		asyncStorageWrites bool
		prevSoftSt         *raft.SoftState
		prevHardSt         *raftpb.HardState
		stepsOnAdvance     []*raftpb.Message
	}

	// raftState mirrors raft.raft.
	raftState struct {
		id                          uint64
		Term                        uint64
		Vote                        uint64
		readStates                  []raft.ReadState
		raftLog                     *raftLog
		maxMsgSize                  uint64
		maxUncommittedSize          uint64
		trk                         tracker.ProgressTracker
		state                       raft.StateType
		isLearner                   bool
		msgs                        []*raftpb.Message
		msgsAfterAppend             []*raftpb.Message
		lead                        uint64
		leadTransferee              uint64
		pendingConfIndex            uint64
		disableConfChangeValidation bool
		uncommittedSize             uint64
		readOnly                    *readOnly
		electionElapsed             int
		heartbeatElapsed            int
		checkQuorum                 bool
		preVote                     bool
		heartbeatTimeout            int
		electionTimeout             int
		randomizedElectionTimeout   int
		disableProposalForwarding   bool
		stepDownOnRemoval           bool
		tick                        func() // a method value, bound to this raft
		step                        func() // a plain function; its real signature has unexported types
		logger                      raft.Logger
		pendingReadIndexMessages    []*raftpb.Message
		traceLogger                 raft.TraceLogger
	}

	// raftLog mirrors raft.raftLog.
	raftLog struct {
		storage             raft.Storage
		unstable            unstable
		committed           uint64
		applying            uint64
		applied             uint64
		logger              raft.Logger
		maxApplyingEntsSize uint64
		applyingEntsSize    uint64
		applyingEntsPaused  bool
	}

	// unstable mirrors raft.unstable.
	unstable struct {
		snapshot           *raftpb.Snapshot
		entries            []*raftpb.Entry
		offset             uint64
		snapshotInProgress bool
		offsetInProgress   uint64
		logger             raft.Logger
	}

	// readOnly mirrors raft.readOnly.
	readOnly struct {
		option           raft.ReadOnlyOption
		acks             map[uint64]uint64
		unconfirmedReads []*readIndexRequest
		confirmedReads   uint64
	}

	// readIndexRequest mirrors raft.readIndexRequest.
	readIndexRequest struct {
		req   *raftpb.Message
		index uint64
	}
)

// CheckLayout returns ErrLibraryChanged, with the field's name, if the library has added, removed, moved or retyped a field.
func CheckLayout() error { return errLayout }

// errLayout is computed once, because types cannot change at run time.
var errLayout = errors.Join(
	compareLayout(reflect.TypeFor[raft.RawNode](), reflect.TypeFor[rawNode](), "RawNode"),
	// The exported types need no mirror, but Clone must know all their pointers, slices and
	// maps.
	checkReferences[raft.SoftState](),
	checkReferences[raft.ReadState]("RequestCtx"),
	checkReferences[tracker.ProgressTracker]("Config", "Progress", "Votes"),
	checkReferences[tracker.Config]("Voters", "Learners", "LearnersNext"),
	checkReferences[tracker.Progress]("Inflights"), // Inflights is copied with its own Clone method
)

// compareLayout returns ErrLibraryChanged, with the field's path, if a type of the library differs from its mirror. A basic
// type may mirror a named one; interfaces must be identical.
func compareLayout(library, mirror reflect.Type, path string) error {
	if library == mirror {
		return nil
	}
	if library.Kind() != mirror.Kind() {
		return fmt.Errorf("%w: %s is a %v, was a %v", ErrLibraryChanged, path, library, mirror)
	}
	switch library.Kind() {
	case reflect.Struct:
		return compareFields(library, mirror, path)
	case reflect.Pointer, reflect.Slice:
		return compareLayout(library.Elem(), mirror.Elem(), path)
	case reflect.Array, reflect.Map, reflect.Interface, reflect.Chan, reflect.UnsafePointer:
		return fmt.Errorf("%w: %s is a %v, was a %v", ErrLibraryChanged, path, library, mirror)
	}
	return nil // for numbers and functions, equal kinds mean equal layouts
}

func compareFields(library, mirror reflect.Type, path string) error {
	for i := range max(library.NumField(), mirror.NumField()) {
		switch {
		case i == library.NumField():
			return fmt.Errorf("%w: %s.%s is missing", ErrLibraryChanged, path, mirror.Field(i).Name)
		case i == mirror.NumField():
			return fmt.Errorf("%w: %s.%s is new", ErrLibraryChanged, path, library.Field(i).Name)
		}
		actual, expected := library.Field(i), mirror.Field(i)
		if _, known := mirror.FieldByName(actual.Name); !known && library.NumField() > mirror.NumField() {
			return fmt.Errorf("%w: %s.%s is new", ErrLibraryChanged, path, actual.Name)
		}
		if _, kept := library.FieldByName(expected.Name); !kept && library.NumField() < mirror.NumField() {
			return fmt.Errorf("%w: %s.%s is missing", ErrLibraryChanged, path, expected.Name)
		}
		if actual.Name != expected.Name || actual.Offset != expected.Offset {
			return fmt.Errorf("%w: %s.%s at %d was .%s at %d", ErrLibraryChanged, path, actual.Name, actual.Offset, expected.Name, expected.Offset)
		}
		if err := compareLayout(actual.Type, expected.Type, path+"."+actual.Name); err != nil {
			return err
		}
	}
	return nil
}

// checkReferences returns ErrLibraryChanged if T has other reference fields (pointers, slices, maps) than the known ones.
func checkReferences[T any](known ...string) error {
	return checkReferencesOf(reflect.TypeFor[T](), known)
}

func checkReferencesOf(t reflect.Type, known []string) error {
	var found []string
	for f := range t.Fields() {
		if !isValueType(f.Type) {
			found = append(found, f.Name)
		}
	}
	if slices.Equal(found, known) {
		return nil
	}
	return fmt.Errorf("%w: %v refers to others by %s, did by %s", ErrLibraryChanged, t, strings.Join(found, " "), strings.Join(known, " "))
}

// isValueType reports whether the type holds no references, so that an assignment is a deep copy.
func isValueType(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Struct:
		for field := range t.Fields() {
			if !isValueType(field.Type) {
				return false
			}
		}
		return true
	case reflect.Array:
		return isValueType(t.Elem())
	case reflect.Pointer, reflect.Map, reflect.Slice, reflect.Interface,
		reflect.Func, reflect.Chan, reflect.UnsafePointer:
		return false
	}
	return true
}
